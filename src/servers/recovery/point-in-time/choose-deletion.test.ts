import { expect, test } from 'vitest';
import { chooseDeletion } from './choose-deletion.js';
import { type Deletion, deletionsIn, type SubtreeStep } from '../../storage/tree/group-deletions.js';

/** A step is `SESSION KIND PATH`, a number is a pause in minutes, and `NAME:` marks the next step. */
type Line = string | number | readonly Line[];

const times = (count: number, line: (index: number) => Line): Line =>
  Array.from({ length: count }, (_, index) => line(index));
const flat = (line: Line): readonly (string | number)[] =>
  typeof line === 'object' ? line.flatMap(flat) : [line];

function historyOf(lines: Line) {
  const steps: SubtreeStep[] = [];
  const marks = new Map<bigint, string>();
  let at = 0;
  for (const line of flat(lines)) {
    const zxid = BigInt(steps.length + 1);
    if (typeof line === 'number') at += line * 60_000;
    else if (line.endsWith(':')) marks.set(zxid, line.slice(0, -1));
    else {
      const [session = '', kind, path = ''] = line.split(' ');
      const created =
        kind === 'create' || kind === 'ephemeral' || kind === 'restore'
          ? [{ path, isEphemeral: kind === 'ephemeral' }]
          : [];
      steps.push({
        zxid,
        at: (at += 100),
        session: BigInt(session),
        created,
        deleted: kind === 'delete' ? [path] : [],
        sign: kind === 'not-empty' || kind === 'restore' ? kind : undefined,
      });
    }
  }
  return { steps, marks };
}

/** The mark of the chosen deletion, or the kind of the refusal with the marks of the candidates. */
function outcome(lines: Line, isWholeHistory = true): string {
  const { steps, marks } = historyOf(lines);
  const choice = chooseDeletion(deletionsIn(steps, '/jobs'), isWholeHistory);
  if (choice.kind === 'none') return 'none';
  if (choice.kind === 'chosen')
    return marks.get(choice.deletion.first.zxid) ?? `step ${choice.deletion.first.zxid}`;
  return [choice.kind, ...choice.candidates.flatMap(({ first }) => marks.get(first.zxid) ?? [])].join(' ');
}

const create = (count: number, name = 'job', session = 1) =>
  times(count, (n) => `${session} create /jobs/${name}${n}`);
const remove = (count: number, name = 'job', session = 2) =>
  times(count, (n) => `${session} delete /jobs/${name}${n}`);
const filled = ['1 create /jobs', create(40)];
const mistake = ['mistake:', remove(40)];
const lock = ['1 create /jobs/lock', '1 delete /jobs/lock'];
const item = (n: number): string => `/jobs/queue/item-${String(n).padStart(10, '0')}`;
const queue = (from: number, count: number, name = item, consumer = 4) =>
  times(count, (n) => [`3 create ${name(from + n)}`, `${consumer} delete ${name(from + n)}`]);
const named = (n: number): string => `/jobs/queue/task${n}x`;
const day = 24 * 60;

test.each<[string, Line]>([
  ['the top is deleted too, and created again', [filled, mistake, '2 delete /jobs', '1 create /jobs']],
  ['a lock is released after it', [filled, mistake, lock]],
  [
    'the top was deleted before the znodes were written',
    ['1 create /jobs', '5 delete /jobs', filled, mistake],
  ],
  [
    'the same names were deleted and written a day before',
    [filled, remove(40, 'job', 5), '5 delete /jobs', day, filled, mistake, '2 delete /jobs'],
  ],
  [
    'the same names were deleted and restored just before',
    [
      filled,
      remove(40, 'job', 5),
      '5 delete /jobs',
      '6 restore /jobs',
      times(40, (n) => `6 restore /jobs/job${n}`),
      mistake,
    ],
  ],
  [
    'a consumer takes many items while it removes the top',
    [
      filled,
      times(30, (n) => `3 create ${item(n)}`),
      'mistake:',
      times(40, (n) => [`2 delete /jobs/job${n}`, n < 30 ? `4 delete ${item(n)}` : []]),
      '2 delete /jobs',
    ],
  ],
  ['locks come and go for days', [filled, times(50, () => [lock, 60]), mistake, times(50, () => [lock, 60])]],
  ['a queue works before and after it', [filled, queue(0, 500), mistake, queue(500, 500)]],
  ['a queue has names of its own', [filled, queue(0, 500, named), mistake, queue(500, 500, named)]],
  [
    'a queue always has five items',
    [
      filled,
      times(5, (n) => `3 create ${item(n)}`),
      times(300, (n) => [n === 150 ? mistake : [], `3 create ${item(n + 5)}`, `4 delete ${item(n)}`]),
    ],
  ],
  ['its session consumes a queue after it', [filled, mistake, queue(0, 500, item, 2)]],
  [
    'it meets znodes that are younger',
    [
      filled,
      'mistake:',
      times(40, (n) => [`2 delete /jobs/job${n}`, n % 9 === 1 ? queue(n, 1, named, 2) : []]),
    ],
  ],
  [
    'more ephemerals are deleted',
    [filled, times(99, (n) => `1 ephemeral /jobs/e${n}`), mistake, remove(99, 'e', 5)],
  ],
  ['the leader deletes more containers', [filled, create(99, 'c'), mistake, 1, remove(99, 'c', 0)]],
  ['the top is a container', [filled, mistake, 1, '0 delete /jobs']],
  ['the empty top is deleted some minutes later', [filled, mistake, 5, '5 delete /jobs']],
  ['some znodes are created again', [filled, mistake, create(25), lock]],
  ['all znodes are created again', [filled, mistake, create(40), lock, queue(0, 20)]],
  ['it is one leaf', [filled, 'mistake:', '2 delete /jobs/job7']],
  [
    'it is one leaf among locks and a queue',
    [filled, lock, queue(0, 50), 'mistake:', '2 delete /jobs/job7', lock, queue(50, 50)],
  ],
  [
    'a loop has a session for each step',
    [filled, 'mistake:', times(40, (n) => `${100 + n} delete /jobs/job${n}`)],
  ],
  [
    'such a loop runs among locks and a queue',
    [
      filled,
      queue(0, 5),
      'mistake:',
      times(40, (n) => [`${100 + n} delete /jobs/job${n}`, lock, queue(5 + n, 1)]),
    ],
  ],
  [
    'a loop deletes a subtree in each session',
    [
      filled,
      'mistake:',
      times(20, (n) => [`${100 + n} delete /jobs/job${n}/a`, `${100 + n} delete /jobs/job${n}`]),
    ],
  ],
  ...[1, 5].map((count): [string, Line] => [
    `another session has just taken ${count} from a queue`,
    [
      filled,
      times(12, (n) => `3 create ${item(n)}`),
      times(count, (n) => `4 delete ${item(n)}`),
      'mistake:',
      times(12 - count, (n) => `2 delete ${item(count + n)}`),
      remove(40),
      '2 delete /jobs',
    ],
  ]),
  [
    'a loop deletes the items of a queue, and then the top',
    [
      times(12, (n) => `3 create ${item(n)}`),
      'mistake:',
      times(12, (n) => `${100 + n} delete ${item(n)}`),
      '200 delete /jobs',
    ],
  ],
  ['it was stopped', [filled, 'mistake:', remove(15), lock]],
  [
    'it has met a new child, and a second session completes it',
    [filled, 'mistake:', remove(15), '2 not-empty', remove(25, 'other', 5), '5 delete /jobs'],
  ],
  [
    'single jobs end before and after it',
    [filled, create(9, 'old'), 5, times(9, (n) => [n === 5 ? mistake : [], `1 delete /jobs/old${n}`, 5])],
  ],
  [
    'it takes the top, a day after a smaller clean-up',
    [filled, remove(30, 'old', 5), day, mistake, '2 delete /jobs'],
  ],
  ['the creator of the znodes makes it at once', [filled, 'mistake:', remove(40, 'job', 1), lock]],
])('the mistake is chosen if %s', (_, lines) => {
  expect(outcome(lines)).toBe('mistake');
  expect(outcome(lines, false)).toBe('mistake');
});

test.each<[string, Line]>([
  ['two deletions follow each other', [filled, create(30, 'b'), 'a:', remove(40), 'b:', remove(30, 'b', 5)]],
  ['the second is much smaller', [filled, create(5, 'b'), 'a:', remove(40), 'b:', remove(5, 'b', 5)]],
  [
    'a leaf is deleted a day after a clean-up',
    [filled, '1 create /jobs/x', 'a:', remove(40), day, 'b:', '5 delete /jobs/x'],
  ],
  [
    'a leaf is deleted after all were created again',
    [filled, 'a:', remove(40), create(40), 5, 'b:', '5 delete /jobs/job1'],
  ],
  [
    'an old deletion of the top had other names',
    ['a:', remove(90, 'old', 5), '5 delete /jobs', day, filled, 'b:', remove(40)],
  ],
  ['a first try has removed a few', [filled, 'b:', remove(3, 'b', 5), 5, 'a:', remove(40)]],
  [
    'an earlier one has removed less, and the later one takes the top',
    [filled, create(20, 'b'), 'b:', remove(20, 'b', 5), 5, 'a:', remove(40), '2 delete /jobs'],
  ],
  [
    'the session of a large one consumes a queue later',
    [filled, 'a:', remove(40), 5, 'b:', times(20, (n) => `2 delete ${item(n)}`)],
  ],
  [
    'a second session removes the rest at once',
    [filled, 'b:', remove(15), 'a:', remove(25, 'other', 5), '5 delete /jobs'],
  ],
  [
    'the skeleton that was written after it is deleted too',
    [
      filled,
      'a:',
      mistake.slice(1),
      '2 delete /jobs',
      '1 create /jobs',
      create(2),
      5,
      'b:',
      remove(2, 'job', 5),
      '5 delete /jobs',
    ],
  ],
  [
    'all its names are written again, and deleted again',
    [filled, 'b:', remove(40, 'job', 5), '5 delete /jobs', filled, 5, 'a:', remove(40), '2 delete /jobs'],
  ],
  [
    'an application has removed far more than an operator',
    [filled, create(200, 'part'), 5, 'b:', remove(3), day, 'a:', remove(200, 'part', 1)],
  ],
  [
    'its own session writes in between',
    [filled, create(3, 'b'), 5, 'b:', remove(3, 'b'), '2 set /jobs', 'a:', remove(40), '2 delete /jobs'],
  ],
  [
    'a small one follows a clean-up at once',
    [filled, create(3, 'b'), 'a:', remove(40), 'b:', remove(3, 'b', 5)],
  ],
  [
    'a consumer has taken far more before it',
    [filled, 'b:', times(900, (n) => `4 delete ${item(n)}`), 'a:', remove(3)],
  ],
  [
    'a person types two commands into one shell',
    [
      filled,
      'b:',
      remove(2, 'old/'),
      '2 delete /jobs/old',
      0.1,
      'a:',
      remove(40, 'live/'),
      '2 delete /jobs/live',
    ],
  ],
  ['two leaves are deleted', [filled, 'b:', '2 delete /jobs/job1', 5, 'a:', '5 delete /jobs/job2']],
  [
    'a consumer empties a long queue',
    [filled, 'a:', remove(40), 5, 'b:', times(60, (n) => `4 delete ${item(n)}`)],
  ],
])('the operator must choose if %s', (_, lines) => {
  expect(outcome(lines)).toBe('several a b');
});

const sizes = (lines: Line): readonly (readonly number[])[] =>
  deletionsIn(historyOf(lines).steps, '/jobs').map(({ znodes, absent }) => [znodes, absent]);

test('a deletion has all the young znodes that it has met, and none that another session has taken', () => {
  const taken = ['4 delete /jobs/job38', '5 delete /jobs/job39'];
  const race = [
    filled,
    remove(2),
    create(50, 'new', 3),
    taken,
    remove(50, 'new'),
    '2 delete /jobs/job2',
    '2 delete /jobs',
  ];
  expect(sizes([race, '1 create /jobs'])).toEqual([
    [54, 53],
    [2, 2],
  ]);
});

test('the largest of the usual clean-ups of an application is no mistake', () => {
  const cleanUps = [2, 200, 3].map((count, n) => [
    create(count, `part${n}-`),
    5,
    remove(count, `part${n}-`, 1),
  ]);
  expect(outcome([filled, cleanUps], false)).toBe('several');
});

test('routine does not stand in for a mistake that is older than the logs', () => {
  expect(outcome(['lock:', lock], false)).toBe('only-routine');
  expect(outcome(queue(0, 100), false)).toBe('only-routine');
  expect(outcome(queue(0, 100), true)).toBe('only-routine');
  expect(outcome(['1 ephemeral /jobs/e', 'e:', '1 delete /jobs/e'])).toBe('only-routine e');
  const batch = [times(8, (n) => `3 create ${item(50 + n)}`), times(8, (n) => `4 delete ${item(50 + n)}`)];
  expect(outcome([queue(0, 50), 5, batch], false)).toBe('several');
  // It can be a consumer that has caught up.
  const emptied = [
    times(40, (n) => `3 create ${item(50 + n)}`),
    'all:',
    times(40, (n) => `2 delete ${item(50 + n)}`),
  ];
  expect(outcome([queue(0, 50), emptied, queue(90, 50)])).toBe('only-routine all');
  expect([outcome(emptied, false), outcome(emptied)]).toEqual(['only-routine all', 'all']);
  expect(outcome(filled, false)).toBe('none');
});

test('the only deletion of the whole history is chosen, even if it looks like routine', () => {
  expect(outcome([filled, 'leaf:', '1 delete /jobs/job1'])).toBe('leaf');
});

test('many deletions take linear time', () => {
  const before = process.cpuUsage();
  expect(outcome([filled, mistake, queue(0, 20_000)])).toBe('mistake');
  expect(process.cpuUsage(before).user).toBeLessThan(4_000_000);
});

/** `count` lasting znodes that are still missing. It takes no time, and ten zxids from `zxid` on. */
function deletionAt(zxid: bigint, minute: number, count: number, session = 2n): Deletion {
  const at = minute * 60_000;
  return {
    first: { zxid, at, session },
    last: { zxid: zxid + 10n, at },
    steps: [],
    sessions: 1,
    path: '/jobs/a',
    znodes: count,
    absent: count,
    lost: count,
    missing: count,
    deletedAgain: 0,
    deletesTop: false,
    isRoutine: false,
    isByApplication: false,
    isUndone: false,
    usedUp: [],
  };
}

const cleanUp = (...place: Parameters<typeof deletionAt>): Deletion => ({
  ...deletionAt(...place),
  isByApplication: true,
});
const skeleton = { ...deletionAt(1n, 99, 30, 5n), lost: 1, missing: 0, deletedAgain: 29 };
const withTop = { deletesTop: true };

test.each<[string, string, Deletion, Partial<Deletion>?]>([
  ['its own session goes on at once', 'several', cleanUp(200n, 101, 1)],
  ['its own session cleans up later', 'chosen', cleanUp(200n, 102, 1)],
  ['another session removes the top meanwhile', 'several', { ...deletionAt(105n, 100, 2, 5n), ...withTop }],
  ['an operator has deleted most of them before', 'several', skeleton],
  ['an application has done that', 'chosen', { ...skeleton, isByApplication: true }],
  ['one znode goes hours later', 'several', cleanUp(200n, 300, 1, 5n)],
  ['that znode is back', 'chosen', { ...cleanUp(200n, 300, 1, 5n), missing: 0 }],
  ['most are back, and two others go', 'several', cleanUp(200n, 110, 2, 5n), { missing: 10 }],
  ['all four others are back too', 'chosen', { ...cleanUp(200n, 110, 4, 5n), missing: 0 }, { missing: 10 }],
  ['an application takes a part meanwhile', 'chosen', cleanUp(105n, 100, 20, 5n), withTop],
  ['an operator takes a part meanwhile', 'several', deletionAt(105n, 100, 20, 5n), withTop],
  ['a larger one before it was restored', 'chosen', { ...deletionAt(1n, 99, 90, 5n), isUndone: true }],
])('a deletion of 40 znodes, if %s: %s', (_, kind, other, fields) => {
  const deletion = { ...deletionAt(100n, 100, 40), ...fields };
  const all = other.first.zxid < deletion.first.zxid ? [other, deletion] : [deletion, other];
  expect(chooseDeletion(all, true)).toEqual(
    kind === 'chosen' ? { kind, deletion, others: [other] } : { kind, candidates: [deletion, other] },
  );
});
