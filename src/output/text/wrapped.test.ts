import { expect, test } from 'vitest';
import { textWidth, wrapped } from './wrapped.js';

test.each([
  ['held 0 ms of 6.0 s', ['held 0 ms of', '  6.0 s']],
  ['after 2 min 00 s in all', ['after', '  2 min 00 s in', '  all']],
  ['waits 4 h 12 min longer', ['waits', '  4 h 12 min', '  longer']],
])('breaks "%s" outside its durations', (text, lines) => {
  expect(wrapped(text, '  ', '', 15)).toEqual(lines);
});

test.each([
  ['zk1 – leader ✓', 14],
  ['東京', 4],
  ['e\u0301', 1],
  ['\u001B[31mred\u001B[39m', 3],
])('"%s" takes %i columns', (text, columns) => {
  expect(textWidth(text)).toBe(columns);
});

test.each([
  'sudo chown -R zk /data /log && sudo chmod -R u+rwX /data /log',
  'kubectl --context=a.b --namespace=zk logs zk-0 -c zookeeper',
  `printf %s '{"a": 1, "b": 2}' | kubectl --context=a replace --force --filename=-`,
  '`journalctl -u zookeeper`',
])('%s stays on one line, and the prose around it does not', (command) => {
  expect(wrapped(`if that fails, run ${command}, and check the disk`, '', '', 14)).toEqual([
    'if that fails,',
    'run',
    `${command},`,
    'and check the',
    'disk',
  ]);
});

test('a command stays on one line, so that it can be copied', () => {
  expect(wrapped('Start it: succession apply --restart zk1. Or not', '', '', 20)).toEqual([
    'Start it:',
    'succession apply --restart zk1.',
    'Or not',
  ]);
  expect(wrapped('Run `ssh-keygen -R zk1` here', '', '', 10)).toEqual(['Run', '`ssh-keygen -R zk1`', 'here']);
});
