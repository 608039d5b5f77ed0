import { expect, test } from 'vitest';
import { cacheSecondsOf } from './name-cache.js';
import { nextOptionsOf } from './next-options.js';

const running = [
  '-Xmx1g',
  '-Djute.maxbuffer=9',
  '-XX:OnOutOfMemoryError=kill -9 %p',
  '-Dzookeeper.log.dir=/l',
];

function nextWith(text: string, start = 'systemctl start zookeeper', missingFile: string[] = []) {
  return nextOptionsOf(
    running,
    { changedFile: ['java.env'], changedText: text, startText: text, missingFile },
    { command: start, isRepeated: false },
  );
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
