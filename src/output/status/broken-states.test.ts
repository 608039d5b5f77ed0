// What `status` says and offers in broken states. zookeeper-runs/advice.test.ts has such states on real servers.

import { expect, test } from 'vitest';
import {
  type MemberChecks,
  memberFinding,
  type MemberFinding,
  unchecked,
} from '../../engine/contract/member-checks.js';
import { rebuildOf, spell } from '../../engine/contract/next-command.js';
import { unreadFinding } from '../../engine/contract/verdict.js';
import { documentText } from '../text/document-text.js';
import { plainPalette } from '../text/palette.js';
import { corrections, instructionsText } from './failure-text.js';
import { withFittingRemedies } from './fit-remedies.js';
import { commandsAfterStatus } from './next-commands.js';
import type { OpenRun } from './open-run.js';
import { statusDocument, withChecks } from './status.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';

function member(id: number | null, state: Partial<MemberStatus>): MemberStatus {
  const unknown = { mode: null, epoch: null, zxid: null, version: null, enabled: null, noAnswer: null };
  return { id, address: `zk${id ?? 4}`, running: true, ...unknown, ...state };
}

const [follower, leader] = [member(2, { mode: 'follower' }), member(3, { mode: 'leader' })];
const off = { running: null, noAnswer: 'no route', noAnswerCause: 'unreachable' };

function statusOf(members: readonly MemberStatus[], more: Partial<ClusterStatus> = {}): ClusterStatus {
  const about = { schema: 'succession.status/1', cluster: 'west', conflicts: [], run: null } as const;
  return { ...about, leader: 'zk3', failureTolerance: 0, writes: 'yes', members, ...more };
}

const leaderless = { leader: null, failureTolerance: -1 };
const checksOf = (...findings: readonly MemberFinding[]): MemberChecks => ({
  isDeep: false,
  dataCompared: 'nothing',
  findings,
});
const offered = (status: ClusterStatus) => commandsAfterStatus(status, 'zookeeper', 'west.yaml');
const commandsOf = (status: ClusterStatus) => offered(status).map(({ command }) => command);
const textOf = (status: ClusterStatus): string => documentText(statusDocument(status), plainPalette, 500);

test('with two of three hosts off, the first lines say that no quorum answers', () => {
  const text = textOf(
    statusOf([member(1, off), member(2, off), member(3, {})], { ...leaderless, writes: 'unknown' }),
  );
  expect(text).toMatch(/^west: no quorum answers\nNo quorum can be seen: .* zk1 and zk2 do not answer/);
});

const deepTextOf = (first: MemberStatus, ...findings: MemberFinding[]): string =>
  textOf(statusOf([first, follower, leader], { checks: { ...checksOf(...findings), isDeep: true } }));

test('a deep check does not claim the files of a member that serves, but was not read', () => {
  const unread = member(1, { mode: 'follower', running: null, noAnswer: 'no shell' });
  expect(deepTextOf(unread, unreadFinding('zk1', 'no shell'))).toContain('has data, except as noted above.');
  expect(deepTextOf(member(1, { mode: 'follower' }))).toContain('has data.');
});

test('if no host answers, nothing is said about the quorum', () => {
  const status = statusOf(
    [1, 2, 3].map((id) => member(id, off)),
    { ...leaderless, writes: 'unknown' },
  );
  expect(textOf(status)).not.toContain('quorum');
  expect(offered(status)).toEqual([]);
});

test.each([
  { noAnswer: 'let this machine reach the port', noAnswerCause: 'client-port' },
  { noAnswer: 'port open, closed without an answer' },
])(
  'a server that a supervisor starts again and again does not serve, and its port is not blamed: $noAnswer',
  (port) => {
    const starting = member(1, port);
    const status = statusOf([starting, follower, leader]);
    expect(textOf(withChecks(status, checksOf()))).toContain('it is unknown whether zk1 serves');
    const text = textOf(
      withChecks(
        status,
        checksOf(
          memberFinding('not-serving', 'zk1', 'its disk is full', 'free space', ['No space left on device']),
        ),
      ),
    );
    expect(text).toMatch(/zk1 +not serving/);
    expect(text).not.toMatch(/unknown|reach the port/);
  },
);

test('a spare host is not a member, but a stopped host of a half-done change is one', () => {
  const members = [member(1, { mode: 'follower' }), follower, leader, member(null, { running: false })];
  expect(textOf(statusOf(members))).toMatch(/zk4 +not a member/);
  const lists = [{ list: [{ id: 1, address: 'zk4' }], holders: ['zk4'] }];
  expect(textOf(statusOf(members, { lists }))).toMatch(/zk4 +stopped/);
});

const listWith = (first: string) =>
  [first, 'zk2', 'zk3'].map((address, index) => ({ id: index + 1, address }));

test('each --target command says whether it finishes or undoes the change', () => {
  const lists = [
    { list: listWith('zk1'), holders: ['zk3'], isFiled: true },
    { list: listWith('zk4'), holders: ['zk2', 'zk4'], isFiled: false },
  ];
  const [back, forward] = offered(statusOf([follower, leader], { lists }));
  expect(`${back?.purpose}: ${back?.command}`).toMatch(/^undo .*with zk1, without zk4.* --target 1:zk1,/);
  expect(`${forward?.purpose}: ${forward?.command}`).toMatch(
    /finish .*with zk4, without zk1.* --target 1:zk4,/,
  );
});

const during = (openRun: OpenRun, members: readonly MemberStatus[], more: Partial<ClusterStatus> = {}) =>
  statusOf(members, { run: 'r1', openRun, ...more });
const run = { run: 'r1', isRecovery: false };

test('a soak is named with its end, and with the command that ends it', () => {
  const status = during({ ...run, state: 'soak', until: '2026-11-23T06:31:44.000Z' }, [follower, leader]);
  expect(textOf(status)).toContain('(the soak) until 2026-11-23 06:31:44 UTC');
  expect(commandsOf(status)).toEqual(['succession approve r1 --yes']);
});

test('nothing is offered while a process works on the run, not even without a quorum', () => {
  const stopped = [1, 2, 3].map((id) => member(id, { running: false }));
  expect(offered(during({ ...run, state: 'running' }, stopped, { ...leaderless, writes: 'no' }))).toEqual([]);
});

test('the commands of a stopped run are offered only while a member is broken', () => {
  const commands = [{ command: 'succession resume r1 --down zk1', purpose: 'go on' }];
  const stopped = { ...run, state: 'stopped', reason: 'zk1 is down', commands } as const;
  const plain = ['succession resume r1', 'succession rollback r1'];
  expect(commandsOf(during(stopped, [member(1, { running: false }), follower, leader]))).toEqual([
    commands[0]?.command,
    ...plain,
  ]);
  expect(commandsOf(during(stopped, [member(1, { mode: 'follower' }), follower, leader]))).toEqual(plain);
});

test('a member with a defect counts as broken, although it serves', () => {
  const commands = [{ command: 'succession rollback r1', purpose: 'first end this run' }];
  const stopped = { ...run, state: 'stopped', reason: 'zk1 has a defect', commands } as const;
  const checks = checksOf(memberFinding('epoch-files', 'zk1', 'currentEpoch has no number', 'rebuild it'));
  const members = [member(1, { mode: 'follower' }), follower, leader];
  expect(commandsOf(during(stopped, members, { checks }))[0]).toBe('succession rollback r1');
});

test('without a quorum, the start of a stopped member with data comes before a recovery', () => {
  const members = [member(1, { running: false, empty: true }), member(2, { running: false }), member(3, {})];
  const checks = checksOf(memberFinding('cause-unknown', 'zk2', 'it is stopped', 'start it'));
  const [first, second] = offered(statusOf(members, { ...leaderless, writes: 'no', checks }));
  expect(first?.purpose).toMatch(/^first start the service on zk2 by hand/);
  expect(second?.command).toBe('succession recover --cluster west.yaml');
});

test('that start has a warning if a further disk can be newer, because a running member can be empty', () => {
  const silent = member(3, { running: null, noAnswerCause: 'timeout' });
  const members = [member(1, {}), member(2, { running: false }), silent];
  const checks = checksOf(memberFinding('cause-unknown', 'zk2', 'it is stopped', 'start it'));
  const [first] = offered(statusOf(members, { ...leaderless, writes: 'no', checks }));
  expect(first?.purpose).toMatch(/^if a running member has lost its data, first stop it.* service on zk2/);
});

test('after a heap that was too small, only the members with good data get a line that starts them', () => {
  const members = [1, 2, 3].map((id) => member(id, { running: false }));
  const checks = checksOf(
    ...['zk1', 'zk2'].map((host) => memberFinding('not-serving', host, 'out of memory', 'raise -Xmx')),
    memberFinding('not-serving', 'zk3', 'damaged', { repair: 'rebuild', commands: [] }),
  );
  const status = statusOf(members, { ...leaderless, writes: 'no', checks });
  const next = commandsAfterStatus(status, 'zookeeper', '', (host) => `ssh ${host} sv start zk`);
  expect(next[0]?.purpose).toMatch(/raise -Xmx\. If a running member has lost its data, first stop it/);
  expect(textOf({ ...status, next })).toMatch(
    /\n +ssh zk1 sv start zk\n +ssh zk2 sv start zk\n +succession status\n/,
  );
});

test('a slow host is not taken for gone, and the start of the others keeps its warning', () => {
  const slow = member(3, { running: null, noAnswerCause: 'timeout', slow: true });
  const members = [member(1, {}), member(2, { running: false }), slow];
  const checks = checksOf(memberFinding('cause-unknown', 'zk2', 'it is stopped', 'start it'));
  const commands = offered(statusOf(members, { ...leaderless, writes: 'no', checks }));
  expect(commands[0]?.purpose).toMatch(/^if a running member has lost its data/);
  expect(commands.filter(({ command }) => command.includes('--gone'))).toEqual([]);
});

test('sentences and clauses are joined with one full stop', () => {
  expect(instructionsText(['Deploy it before that master leaves.', 'or add --ignore audit'])).toBe(
    'Deploy it before that master leaves. Or add --ignore audit',
  );
});

test('a failure names the narrowest value of --ignore', () => {
  const failure = { code: 'checks', responsible: 'operator', message: '', expected: '', next: [] } as const;
  expect(corrections({ ...failure, ignoredAs: 'clients' })).toEqual([
    expect.stringMatching(/--ignore clients$/),
  ]);
  expect(corrections(failure)).toEqual([expect.stringContaining('--ignore checks')]);
});

test('a remedy says when its command is not refused', () => {
  const checks = checksOf(
    memberFinding('epoch-files', 'zk1', 'bad', {
      repair: 'rebuild',
      commands: [{ purpose: 'copy', command: spell(rebuildOf(['zk1'])) }],
    }),
  );
  const remedyIn = (more: Partial<ClusterStatus>) =>
    withFittingRemedies(statusOf([], more), checks).findings[0]?.remedy;
  expect(remedyIn({})).toBe('copy: succession apply --rebuild zk1');
  expect(remedyIn({ run: 'r1' })).toContain('only after the end of run r1');
  expect(remedyIn({ writes: 'no' })).toContain('only when a quorum serves');
});

test('advice has no command while the server lists differ', () => {
  const commands = [{ purpose: 'move them', command: 'succession apply --restart zk1 --set dataDir=/zk' }];
  const checks = checksOf(memberFinding('data-in-tmp', 'zk1', 'in /tmp', { repair: 'other', commands }));
  const adviceIn = (more: Partial<ClusterStatus>) =>
    JSON.stringify(withFittingRemedies(statusOf([], more), checks));
  expect(adviceIn({})).toContain('--restart');
  expect(adviceIn({ lists: [] })).not.toContain('--restart');
});

test('a question of a task comes with what the operator must know', () => {
  const asking = {
    ...run,
    state: 'waits-for-approval',
    question: 'ready?',
    about: ['Use zk4:2181'],
  } as const;
  expect(textOf(during(asking, [follower, leader]))).toContain('ready? Use zk4:2181');
});

test('a run whose lock is gone is named, and its command comes after the repair of a member', () => {
  const status = statusOf([member(1, { running: false, empty: true }), follower, leader], { lostLock: 'r1' });
  expect(textOf(status)).toMatch(/Run r1 .*lost its data/);
  expect(offered(status)[0]?.purpose).toContain('copy every disk first');
  expect(commandsOf(status)).toEqual([
    'succession apply --rebuild zk1 --cluster west.yaml',
    'succession runs --abandon r1',
  ]);
});

test('the offer of a rebuild says if the disk was not compared with the leader', () => {
  const members = [member(1, { idle: true }), follower, leader];
  const purposeWith = (...findings: readonly MemberFinding[]) =>
    offered(statusOf(members, { checks: { ...checksOf(...findings), isDeep: true } })).at(-1)?.purpose;
  expect(purposeWith(unchecked('newer-data', 'zk1', 'no answer', 'repeat'))).toContain(
    'zk1 can have data that the leader lacks',
  );
  expect(purposeWith()).not.toContain('lacks');
});

test('a recovery without a lock is continued, although all its servers serve', () => {
  const openRun = { run: 'r1', isRecovery: true, state: 'interrupted' } as const;
  const status = statusOf([member(1, { mode: 'follower' }), follower, leader], { openRun });
  expect(commandsOf(status)).toEqual(['succession resume r1']);
});

test('a spare host does not hide that no member has data', () => {
  const members = [1, 2, 3].map((id) => member(id, { running: false, empty: true }));
  const status = statusOf([...members, member(null, { running: false })], { ...leaderless, writes: 'no' });
  expect(commandsOf(status)[0]).toContain('recover --from-file FILE');
});

test.each([
  ['not-serving', 0],
  ['no-data', 2],
] as const)('without any data and with %s, the start of a new ensemble has the place %i', (code, place) => {
  const members = [1, 2, 3].map((id) => member(id, { running: false, empty: true }));
  const remedy = { repair: 'rebuild', commands: [{ command: 'x', purpose: 'y' }] } as const;
  const checks = checksOf(memberFinding(code, 'zk1', 'seen', code === 'no-data' ? remedy : 'correct myid'));
  const all = offered(statusOf(members, { ...leaderless, writes: 'no', checks }));
  expect(all.findIndex(({ purpose }) => /only if this ensemble is new.*start/.test(purpose))).toBe(place);
  expect(all.map(({ command }) => command).join()).toContain('--from-file');
});

test.each([true, false])('a stopped run that is at rest (%s) lets members be started', (isAtRest) => {
  const members = [member(1, { running: false }), member(2, { running: false }), member(3, {})];
  const stopped = {
    ...run,
    state: 'stopped',
    reason: 'no quorum',
    commands: [],
    ...(isAtRest && { isAtRest }),
  } as const;
  const checks = checksOf(memberFinding('cause-unknown', 'zk1', 'it is stopped', 'start it'));
  const [first] = offered(withChecks(during(stopped, members, { ...leaderless, writes: 'no' }), checks));
  expect(first?.purpose.includes('start the service on zk1')).toBe(isAtRest);
});
