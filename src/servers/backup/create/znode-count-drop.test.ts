import { expect, test } from 'vitest';
import { change, snapshotWith } from '../../../../test/support/zookeeper/tree-files.js';
import { type DiskFile, parseFileName } from '../../storage/disk/disk-files.js';
import { ZnodeHistory } from './znode-count-drop.js';

const many = (what: string, count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `${what}/${index}`);
const locks = (count: number) => many('/lock', count).flatMap((path) => [`create ${path}`, `delete ${path}`]);
const sessions = (count: number) => many('ephemeral /member', count).flatMap((step) => [step, 'close']);

interface Logs {
  /** The first zxid in the archive, which a snapshot precedes. */
  readonly since?: number;
  readonly logLength?: number;
}

/** The steps have the zxids from 1 on, and are a second apart. Locks have a session of their own. The newest log is read first. */
function fallOf(znodes: number, steps: readonly string[], { since = 1, logLength = 1_000_000 }: Logs = {}) {
  const file = parseFileName(`snapshot.${(since - 1).toString(16)}`) as DiskFile;
  const history = new ZnodeHistory([{ file, tail: snapshotWith({}, since - 1) }]);
  const contents = steps
    .map((step, index) => change(index + 1, step, step.includes('/lock') ? 2 : 1).subarray(12, -1))
    .slice(since - 1);
  for (let end = contents.length; end > 0; end -= logLength)
    contents.slice(Math.max(0, end - logLength), end).forEach(history.nextLog());
  const fall = history.fallTo(znodes);
  return fall && [fall.from, Number(fall.before)];
}

test.for([1_000_000, 97, 7])('an emptied tree, in logs of %i transactions', (logLength) => {
  const steps = [...many('create /app', 600), ...many('delete /app', 600)];
  expect(fallOf(5, steps, { logLength })).toEqual([605, 601]);
});

test('the fall begins with the mistake, and not with an earlier peak', () => {
  const before = [
    ...many('create /app', 600),
    ...many('create /q', 9),
    ...many('delete /q', 9),
    ...locks(100),
    'open',
  ];
  const mistake = many('delete /app', 600).flatMap((step) => [step, ...locks(1)]);
  expect(
    fallOf(5, [...before, ...many('set /app', 70), ...mistake, ...locks(100)], { logLength: 97 }),
  ).toEqual([605, before.length + 71]);
});

test('a fall that began before the oldest snapshot leads back as far as that snapshot does', () => {
  const steps = [...many('create /app', 600), ...many('delete /app', 600)];
  expect(fallOf(5, steps, { since: 901 })).toEqual([304, 902]);
});

test('earlier sessions of 3.4 hide no fall', () => {
  const steps = [...many('create /app', 600), ...many('delete /app', 600), ...sessions(700)];
  expect(fallOf(5, steps)).toEqual([605, 601]);
});

test.for<[string, number, readonly string[]]>([
  ['a queue in a small tree', 5, [...many('create /q', 100), ...many('delete /q', 100)]],
  ['a queue in a large tree', 605, [...many('create /q', 250), ...many('delete /q', 250)]],
  [
    'a queue that drains often',
    5,
    many('', 20).flatMap(() => [...many('create /q', 50), ...many('delete /q', 50)]),
  ],
  ['a tree that was filled again', 605, [...many('delete /app', 600), ...many('create /app', 600)]],
  ['the end of a session', 5, [...many('ephemeral /member', 600), ...locks(1), 'close', ...locks(1)]],
])('%s is no large fall', ([, znodes, steps]) => {
  expect(fallOf(znodes, steps)).toBeNull();
});

test('the test writes of a run are no fall, and do not move the beginning of one', () => {
  const ofRun = ['create', 'delete'].flatMap((what) => many(`${what} /own/writes/20270103-091008-0dfd`, 300));
  expect(fallOf(5, ofRun)).toBeNull();
  expect(fallOf(5, [...many('create /app', 150), ...ofRun, ...many('delete /app', 150)])).toEqual([155, 751]);
});
