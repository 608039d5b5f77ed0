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
  const commands = { start, stop: '', running: '', enable: '', disable: '', enabled: '' };
  return nextOptionsOf(
    running,
    { changedFile: ['java.env'], changedText: text, startText: text, missingFile },
    commands,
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
