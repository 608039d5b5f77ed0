import { expect, test } from 'vitest';
import { cacheSecondsOf } from '../dns-cache.js';
import { nextOptionsOf } from './next-options.js';
import type { FileAge } from './start-files.js';

const running = [
  '-Xmx1g',
  '-Djute.maxbuffer=9',
  '-XX:OnOutOfMemoryError=kill -9 %p',
  '-Dzookeeper.log.dir=/l',
];

function nextWith(text: string, start = 'systemctl start zookeeper', missingFile: string[] = []) {
  const next = nextOptionsOf(
    running,
    { startFile: [{ path: 'java.env', age: 'edited', text }], missingFile },
    { command: start, isRepeated: false },
  );
  const added = next.changes.flatMap(({ asked }) => asked ?? []);
  return { ...next, added, dropped: next.changes.flatMap((one) => (one.asked === null ? one.running : [])) };
}

test.each([
  ['FLAGS="-Xmx1g -Djute.maxbuffer=9 -XX:OnOutOfMemoryError=\'kill -9 %p\'"', [], []],
  ['FLAGS="-Xmx${HEAP}m -Djute.maxbuffer=$SIZE"', [], []],
  ['FLAGS=-Xmx2g', ['-Xmx2g'], ['-Djute.maxbuffer=9']],
  ['JAVA_HOME=/opt/java-X1\nFLAGS=-Djute.maxbuffer=5', ['-Djute.maxbuffer=5'], []],
])('%s', (text, added, dropped) => {
  expect(nextWith(text)).toMatchObject({ added, dropped });
});

test.each([
  ['ExecStart=/usr/bin/java -Xmx1gb -cp /a.jar', 'refuses the option -Xmx1gb'],
  ['JVMFLAGS="-Xmx96"', 'refuses the option -Xmx96'],
  ['JVMFLAGS="-XX:+UseG1GC -XX:+UseSerialGC"', '-XX:+UseG1GC with -XX:+UseSerialGC'],
  ['JVMFLAGS="-Xmx1g Dfoo=bar"', 'word 2 of JVMFLAGS is no option'],
  ['export SERVER_JVMFLAGS="-Dssl.keyStore.password=two secrets"', 'word 2 of SERVER_JVMFLAGS is no option'],
])('Java would not start with %s', (text, fault) => {
  expect(nextWith(text).javaFault).toContain(fault);
  expect(nextWith(text).javaFault).not.toContain('secrets');
});

test.each([
  'A="-XX:+UseG1GC"\nA="-XX:+UseSerialGC"',
  'JVMFLAGS="-XX:+UseG1GC -XX:-UseG1GC -XX:+UseSerialGC"',
  'JVMFLAGS="$JVMFLAGS ${MORE:--Da=1 -Db=2} --add-opens java.base/java.lang=ALL-UNNAMED @/etc/options -cp /a.jar"',
  `JVMFLAGS="-XX:OnOutOfMemoryError='kill -9 %p'"`,
  'JVMFLAGS="$(cat /etc/flags) -Xmx2097152"',
])('no fault is found in %s', (text) => {
  expect(nextWith(text).javaFault).toBeUndefined();
});

test('a start by hand keeps a variable, unless a file gives it another value', () => {
  const start = "export 'JVMFLAGS=-Djute.maxbuffer=9'; zkServer.sh start";
  expect(nextWith('JVMFLAGS="$JVMFLAGS -Xmx1g"', start).dropped).toEqual([]);
  expect(nextWith('export JVMFLAGS=-Xmx1g', start).dropped).toEqual(['-Djute.maxbuffer=9']);
});

/** Each change as `RUNNING>ASKED`, with `?` if it is not certain. */
function changesOf(
  options: string,
  files: readonly (readonly [string, FileAge, string])[],
  start = {},
  more = {},
) {
  const startFile = files.map(([path, age, text]) => ({ path, age, text }));
  return nextOptionsOf(
    options.split(' '),
    { startFile, missingFile: [], ...more },
    { command: '', isRepeated: false, ...start },
  )
    .changes.map((one) => `${one.running ?? ''}>${one.asked ?? ''}${one.isCertain ? '' : '?'}`)
    .join(' ');
}

const zkEnv = [
  '/opt/zk/bin/zkEnv.sh',
  'unchanged',
  'ZK_SERVER_HEAP="${ZK_SERVER_HEAP:-1000}"\nexport SERVER_JVMFLAGS="-Xmx${ZK_SERVER_HEAP}m $SERVER_JVMFLAGS"',
] as const;

test.each([
  ['-Xmx96m', 'ZK_SERVER_HEAP=192', '-Xmx96m>-Xmx192m'],
  ['-Xmx1000m', 'export ZK_SERVER_HEAP="192"\r\n', '-Xmx1000m>-Xmx192m'],
  ['-Xmx96m', 'ZK_SERVER_HEAP=96\nOTHER=1', ''],
  ['-Xmx8192m', 'OTHER=1', '-Xmx8192m>-Xmx1000m?'],
  ['-Xmx1000m', 'OTHER=1', ''],
  ['-Xmx8192m', 'ZK_SERVER_HEAP=$(cat /etc/heap)', ''],
  ['-Xmx1000m -Xmx1g', 'JVMFLAGS=-Xmx1024m', ''],
  ['-Xmx1000m -Xmx1g', 'HEAP=2g\nJVMFLAGS="-Xms$HEAP -Xmx${HEAP}"', '>-Xms2g -Xmx1g>-Xmx2g'],
  ['-Xmx1000m -Xmx1g', 'JVMFLAGS=-Xmx3g\nJVMFLAGS=-Xmx1g', ''],
  ['-Xmx1000m -Xmx1g', 'JVMFLAGS="-Xmx1g \\\n -XX:+UseG1GC"', '>-XX:+UseG1GC'],
  ['-Xmx96m -Xmx1g', 'ZK_SERVER_HEAP=96', '-Xmx1g>-Xmx96m'],
  ['-Xmx96m -Xmx1g', 'ZK_SERVER_HEAP=96\nJVMFLAGS=-Xmx1g', ''],
  ['-Xmx1g', 'if [ -e /big ]; then\n JVMFLAGS=-Xmx8g\nelse\n JVMFLAGS=-Xmx1g\nfi', '-Xmx1g>-Xmx8g?'],
  ['-Xmx1g', 'JVMFLAGS="-Xmx$(cat /etc/heap) -Da.b=`hostname`"\ncurl -XPOST http://x', ''],
  ['-Xmx1g -Dfoo=1 -Dfoo.bar=2', 'JVMFLAGS="-Xmx1g -Dfoo.bar=2"', '-Dfoo=1>?'],
])('with %s, an edited java.env %j changes %j', (options, text, changes) => {
  expect(changesOf(options, [['java.env', 'edited', text], zkEnv])).toBe(changes);
});

test.each([
  ['exec "$ZK_HOME/bin/zkServer.sh" start-foreground', '-Djute.maxbuffer=9> -XX:+UseG1GC>?'],
  ['. "$CONF/java.env"', '-Djute.maxbuffer=9> -XX:+UseG1GC>?'],
  ['start) "$(dirname "$0")"/zk.sh start;;', '-Djute.maxbuffer=9>?'],
  ['[ -r /etc/default/$NAME ] && . /etc/default/$NAME', '-Djute.maxbuffer=9>?'],
])('an option that no file has is lost only if no script is unread: %s', (text, changes) => {
  const files = [
    ['/conf/java.env', 'unchanged', ''],
    ['/service.sh', 'edited', text],
  ] as const;
  expect(changesOf('-Djute.maxbuffer=9 -XX:+UseG1GC', files)).toBe(changes);
});

test('a file that is older than the process asks for nothing, except against a heap that was passed on', () => {
  const files = [['java.env', 'unchanged', 'ZK_SERVER_HEAP=192\nUNUSED=-Da.b=c'], zkEnv] as const;
  expect(changesOf('-Xmx192m -Djute.maxbuffer=9', files)).toBe('');
  expect(changesOf('-Xmx192m -Xmx96m', files)).toBe('-Xmx96m>-Xmx192m?');
  expect(changesOf('-Xmx192m -Xmx8g', files, { command: "export 'JVMFLAGS=-Xmx8g'" })).toBe('');
});

test('a file with a new owner stops no run, and a new release brings no heap if a file has one', () => {
  expect(changesOf('-Xmx1g -Djute.maxbuffer=9', [['java.env', 'touched', 'UNUSED=-Xmx2g']])).toBe(
    '-Xmx1g>-Xmx2g?',
  );
  const script = 'if [ -z "$HEAP" ]; then\n HEAP="-Xmx512M -Xms512M"\n MORE=-Da.b=c\nfi';
  const release = ['/k/bin/zookeeper-server-start.sh', 'edited', script] as const;
  expect(changesOf('-Xmx4g', [['/zk.service', 'unchanged', 'Environment=HEAP=-Xmx4g'], release])).toBe('');
  // The release has overwritten the operator's edit of that script.
  expect(changesOf('-Xmx4g', [release])).toBe('-Xmx4g>-Xmx512M?');
});

test('an edited variable does not bring an option that only some starts of the release get', () => {
  const script =
    'if [ -z "$JMXDISABLE" ]; then\n MAIN="-Dcom.sun.management.jmxremote.local.only=$JMXLOCALONLY"\nfi';
  const files = [
    ['environment', 'edited', 'JMXLOCALONLY=true'],
    ['/bin/zkServer.sh', 'unchanged', script],
  ] as const;
  expect(changesOf('-Xmx1g', files)).toBe('');
});

test('a drop-in replaces the values of its unit', () => {
  const unit = [
    '/lib/zk.service',
    'touched',
    'Environment=HEAP=-Xmx1g "OPTS=-Da.b=1 -Dc.d=2"\nExecStart=/bin/zk',
  ] as const;
  const dropIn = ['/etc/zk.service.d/own.conf', 'edited', 'Environment="HEAP=-Xmx2g" OPTS=-Da.b=1'] as const;
  const loaded = { loadedUnit: 'Environment=HEAP=-Xmx1g OPTS=-Da.b=1 -Dc.d=2' };
  expect(changesOf('-Xmx1g -Da.b=1 -Dc.d=2', [unit, dropIn], {}, loaded)).toBe('-Xmx1g>-Xmx2g -Dc.d=2>');
  expect(changesOf('-Xmx2g -Da.b=1', [unit, dropIn])).toBe('');
});

test.each<[unit: string, dropIn: string, age: FileAge, file: string, overridden: string[], changes: number]>([
  ['', 'Environment=OPTS=-Xmx768m', 'edited', 'OPTS="-Xmx512m"', ['OPTS'], 0],
  ['', 'Environment=OPTS=-Xmx768m', 'unchanged', 'OPTS="-Xmx512m"', ['OPTS'], 0],
  ['', 'Environment=OPTS=-Xmx512m', 'edited', 'OPTS="-Xmx512m"', [], 0],
  ['', 'Environment=OPTS=-Xmx768m', 'edited', 'OTHER="1"', [], 1],
  ['', 'EnvironmentFile=\nEnvironment=OPTS=-Xmx768m', 'edited', 'OPTS="-Xmx512m"', [], 1],
  ['Environment=OPTS=-Xmx1g', 'Restart=no', 'edited', 'OPTS="-Xmx512m"', [], 0],
])(
  'unit %j, drop-in %j (%s), environment file %j: %j is overridden',
  (unit, text, age, file, names, changes) => {
    const startFile = [
      { path: '/etc/default/zk', age: 'unchanged', text: file },
      { path: '/lib/zk.service', age: 'unchanged', text: `EnvironmentFile=-/etc/default/zk\n${unit}` },
      { path: '/etc/zk.service.d/own.conf', age, text },
    ] as const;
    const next = nextOptionsOf(
      ['-Xmx512m'],
      { startFile: [...startFile], missingFile: [] },
      { command: '', isRepeated: false },
    );
    expect(next.overridden).toEqual(
      names.map((name) => ({ name, path: startFile[2].path, winner: startFile[0].path })),
    );
    expect(next.changes).toHaveLength(changes);
  },
);

const values = (heap: string, flags: string) =>
  new Map(Object.entries({ ZOO_HEAP_SIZE: heap, JVMFLAGS: flags, UNUSED: '-Xmx9g' }));

test('of a container, only what its definition changes counts', () => {
  const definition = { source: 'the template', former: values('1024', '-Da.b=1'), next: values('2048', '') };
  const options = '-Xmx1024m -Da.b=1 -Dzookeeper.ofImage=1';
  expect(changesOf(options, [], { isInImage: true, definition })).toBe('-Xmx1024m>-Xmx2048m -Da.b=1>');
  expect(
    changesOf(options, [], { isInImage: true, definition: { ...definition, next: definition.former } }),
  ).toBe('');
});

test('a missing file counts only while a file names it', () => {
  expect(nextWith('A=-javaagent:/new.jar', undefined, ['/old.jar', '/new.jar']).missing).toEqual([
    '/new.jar',
  ]);
});

test.each([
  [[], undefined, 30],
  [['-Dsun.net.inetaddr.ttl=-1'], undefined, Infinity],
  [['-Dsun.net.inetaddr.ttl=-1'], 5, 5],
  [['-Djava.security.manager'], undefined, Infinity],
  [['-Djava.security.manager=allow'], undefined, 30],
  [['-Djava.security.manager', '-Dsun.net.inetaddr.ttl=0'], undefined, 0],
])('with %j and the setting %s, Java keeps an address for %s s', (options, setting, seconds) => {
  expect(cacheSecondsOf(options, setting)).toBe(seconds);
});

const both = '"JVMFLAGS=-Xmx96m -Djute.maxbuffer=9"';
const withoutBoth = '-Xmx96m>-Xmx1000m? -Djute.maxbuffer=9>';

test.each([
  ['Environment=JVMFLAGS=-Xmx192m -Djute.maxbuffer=9', '-Xmx96m>-Xmx192m -Djute.maxbuffer=9>'],
  ['Environment = "JVMFLAGS=-Xmx192m -Djute.maxbuffer=9"', '-Xmx96m>-Xmx192m'],
  ['Environment=', withoutBoth],
  [`Environment=\nEnvironment=${both}`, ''],
  ['UnsetEnvironment=A JVMFLAGS', withoutBoth],
  ['UnsetEnvironment=JVMFLAGS=other', ''],
  ['UnsetEnvironment=JVMFLAGS\nUnsetEnvironment=', ''],
])('the drop-in %j changes %j', (text, changes) => {
  const unit = ['/zk.service', 'unchanged', `Environment=${both}`] as const;
  expect(
    changesOf('-Xmx1000m -Xmx96m -Djute.maxbuffer=9', [
      unit,
      ['/zk.service.d/a.conf', 'edited', text],
      zkEnv,
    ]),
  ).toBe(changes);
});

test.each([
  ['export JVMFLAGS=-Xmx192m -Djute.maxbuffer=9', '', '-Xmx96m>-Xmx192m -Djute.maxbuffer=9>'],
  ['JVMFLAGS=-Xmx192m -Djute.maxbuffer=9', '', withoutBoth],
  ['JVMFLAGS=-Xmx192m -Djute.maxbuffer=9', 'EnvironmentFile = /java.env', '-Xmx96m>-Xmx192m'],
])('without quotes, %j in java.env and %j in the unit change %j', (text, unit, changes) => {
  expect(
    changesOf('-Xmx1000m -Xmx96m -Djute.maxbuffer=9', [
      ['/zk.service', 'unchanged', unit],
      ['/java.env', 'edited', text],
      zkEnv,
    ]),
  ).toBe(changes);
});
