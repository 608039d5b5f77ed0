// Without digests, a run compares the members between its steps. It ends with the verdict of `status`, and keeps files after a loss.

import { expect, test } from 'vitest';
import { examined } from '../../../test/support/examination.js';
import { host } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import type { Change } from '../../model/change.js';
import type { ExamRequest } from '../contract/examination.js';
import { type MemberChecks, memberFinding, type MemberFinding } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';
import { unreadVerdict } from '../contract/verdict.js';
import { isFailing } from '../journal/run-state.js';

const trials = trialsFolder();
const members = [host(1), host(2), host(3)];

const withOwnWrite = (address: string) => memberFinding('data-differ', address, '/a differs', 'keep it');
const lacking = (address: string) =>
  memberFinding('data-differ', address, '/a is missing', { repair: 'rebuild', commands: [] });

/** A restart of three members, of which the last one leads. `events` has the actions, comparisons and copies in their order. */
async function restarts(
  zookeeper: string,
  findingsOf: (trial: Trial, asked: ExamRequest) => readonly MemberFinding[] = () => [],
  dataCompared: MemberChecks['dataCompared'] = 'znodes',
  change: Change = { kind: 'restart', members: [], work: {} },
) {
  const current = members.map((address, index) => ({ id: index + 1, address }));
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, zookeeper, current, leader: host(3), change }),
  );
  const events: string[] = [];
  const { platform } = trial.cluster;
  const examine: Platform['examine'] = async (asked) => {
    if (asked.depth !== 'hosts' && trial.cluster.actions.length > 0) {
      const services = await Promise.all(members.map((one) => platform.observeService(one, trial.signal)));
      events.push(services.some(({ mode }) => mode === 'leader') ? asked.depth : 'during an outage');
    }
    const all = examined(asked, asked.depth === 'hosts' ? [] : findingsOf(trial, asked));
    return { ...all, checks: { ...all.checks, dataCompared } };
  };
  const keepFiles: Platform['keepFiles'] = async (address) => {
    events.push(`keep ${address}`);
    if (address === host(3)) return { kind: 'not-kept', reason: 'no space' };
    const kept = { host: address, folder: '/data/kept', bytes: 1, name: 'disk-1', reason: '' };
    return { kind: 'kept', kept: { ...kept, history: 'unknown' } };
  };
  Object.assign(platform, { examine, keepFiles });
  trial.onRecord = ({ kind }) => {
    if (kind === 'step-intent') events.push('step');
  };
  return { trial, events };
}

const firstHostOf = ({ cluster }: Trial): string | undefined => cluster.actions[0]?.address;

test('each restart is followed by a comparison, the election by a reading of the logs, and the run ends with the deep check', async () => {
  const { trial, events } = await restarts('3.4.14');
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(events).toEqual(['step', 'quick', 'step', 'quick', 'step', 'quick', 'deep', 'deep']);
  expect((await trial.state()).verdict).toEqual({
    failures: [],
    dataCompared: 'znodes',
    defects: [],
    servers: [1, 2, 3].map((id): unknown => expect.objectContaining({ address: host(id), port: 'open' })),
  });
});

test.each([
  ['digests', 1],
  ['znodes', 3],
] as const)('servers that report digests and are compared by %s get %i comparisons', async (by, count) => {
  const { trial, events } = await restarts('3.8.0', () => [], by);
  await trial.start();
  expect(events.filter((event) => event === 'quick')).toHaveLength(count);
});

test('a full stop does not wait for a comparison', async () => {
  const { trial, events } = await restarts('3.4.10');
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(trial.plan.stages[0]?.fullStop).toBe(true);
  expect(events).not.toContain('during an outage');
});

test('a restarted member with a write of its own stops the run, and its files are kept once', async () => {
  const { trial, events } = await restarts('3.4.14', (one) =>
    [firstHostOf(one) ?? []].flat().map(withOwnWrite),
  );
  for (const end of [await trial.start(), await trial.resume(), await trial.rollback()]) {
    if (end.kind !== 'stopped') return expect.fail(end.kind);
    expect(end.failure).toMatchObject({ code: 'diverged', withOwnWrites: [firstHostOf(trial)] });
    expect(end.failure.next[0]).toContain('keep the copies');
    expect(JSON.stringify(end.failure.commands)).not.toContain('--rebuild');
  }
  expect(events.filter((event) => event !== 'quick')).toEqual(['step', `keep ${firstHostOf(trial)}`]);
});

test('a restarted member that only lacks writes starts again from an empty disk', async () => {
  const { trial } = await restarts('3.4.14', (one, { members: asked }) =>
    one.records.some(({ kind }) => kind === 'reseed')
      ? []
      : asked.filter((member) => member === firstHostOf(one)).map(lacking),
  );
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect((await trial.state()).reseeds).toEqual([{ stage: 1, host: firstHostOf(trial) }]);
});

const hole = (address: string) =>
  memberFinding('damaged-data', address, '0x100000007 is missing', { repair: 'rebuild', commands: [] });
const leaderOnly: Change = { kind: 'restart', members: [host(3)], work: {} };
const holeOn =
  (role: 'leader' | 'follower') =>
  ({ cluster, records }: Trial, { depth }: ExamRequest): readonly MemberFinding[] => {
    const isOpen =
      depth === 'deep' && cluster.actions.length > 0 && records.every(({ kind }) => kind !== 'reseed');
    const hosts = [host(1), host(2)].filter(
      (one) => (one === cluster.servers.leader) === (role === 'leader'),
    );
    return isOpen ? hosts.map(hole) : [];
  };

test.each([
  ['3.8.0', leaderOnly],
  ['3.8.6', { ...leaderOnly, members: [] }],
])(
  'on %s, a follower whose log has a hole after the election gets the data again',
  async (release, change) => {
    const { trial } = await restarts(release, holeOn('follower'), 'digests', change);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(done(trial).slice(-2)).toEqual([`stop ${host(1)}`, `install ${host(1)}`]);
    expect((await trial.state()).verdict?.defects).toEqual([]);
    expectEnd(trial);
  },
);

test('a new leader with a hole in its log stops the run, which offers its rebuild', async () => {
  const { trial } = await restarts('3.8.0', holeOn('leader'), 'digests', leaderOnly);
  const end = await trial.start();
  expect(end).toMatchObject({ kind: 'stopped', failure: { code: 'diverged' } });
  expect(JSON.stringify(end)).toContain(`--rebuild ${host(2)}`);
});

test.each([
  [2, 'finished'],
  [Infinity, 'stopped'],
])(
  'a log that is not read in %d attempts after the election counts for no whole one',
  async (count, kind) => {
    const { trial } = await restarts('3.8.0', holeOn('follower'), 'digests', leaderOnly);
    const { platform } = trial.cluster;
    const examine = platform.examine.bind(platform);
    let attempts = 0;
    platform.examine = async (asked, signal) => {
      const isLost = asked.depth === 'deep' && trial.cluster.actions.length > 0 && (attempts += 1) <= count;
      if (!isLost) return examine(asked, signal);
      const all = examined(asked);
      const data = new Map(all.verdicts.data).set(host(1), unreadVerdict('no answer'));
      return { ...all, verdicts: { ...all.verdicts, data } };
    };
    const end = await trial.start();
    expect(end.kind).toBe(kind);
    if (end.kind === 'stopped') expect(JSON.stringify(end.failure)).toContain('it was not read');
    else expect(done(trial).slice(-2)).toEqual([`stop ${host(1)}`, `install ${host(1)}`]);
  },
);

test('a release without that fault gets only the last reading of the logs', async () => {
  const { trial, events } = await restarts('3.9.4', () => [], 'digests', leaderOnly);
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(events.filter((event) => event === 'deep')).toHaveLength(1);
});

test.each([
  ['other data', withOwnWrite(host(1)), true, [`keep ${host(1)}`]],
  ['a lack of writes', lacking(host(1)), true, []],
  ['a damaged file', memberFinding('damaged-data', host(1), 'a gap', 'rebuild it'), false, []],
])('%s that only the last check finds', async (_, finding, fails, copies) => {
  const { trial, events } = await restarts('3.4.14', ({ cluster }, { depth }) =>
    depth === 'deep' && cluster.actions.length > 0 ? [finding] : [],
  );
  expect(await trial.start()).toEqual({ kind: 'finished' });
  const state = await trial.state();
  expect(isFailing(state)).toBe(fails);
  expect(state.verdict?.defects).toMatchObject([{ code: finding.code, host: host(1) }]);
  expect(events.slice(events.lastIndexOf('deep') + 1)).toEqual(copies);
});

test('the last check says if it could not keep the files of a member with other data', async () => {
  const { trial } = await restarts('3.4.14', ({ cluster }, { depth }) =>
    depth === 'deep' && cluster.actions.length > 0 ? [withOwnWrite(host(3))] : [],
  );
  await trial.start();
  expect((await trial.state()).verdict?.defects).toMatchObject([
    { remedy: 'the run could not keep its files: no space. Keep it' },
  ]);
});

test('the last check names a member whose logs it could not read', async () => {
  const { trial } = await restarts('3.9.4', () => [], 'digests', leaderOnly);
  const { platform } = trial.cluster;
  platform.examine = async (asked) => {
    const all = examined(asked);
    if (asked.depth !== 'deep' || trial.cluster.actions.length === 0) return all;
    const data = new Map(all.verdicts.data).set(host(1), unreadVerdict('no answer'));
    return { ...all, verdicts: { ...all.verdicts, data } };
  };
  await trial.start();
  expect((await trial.state()).verdict?.unreadLogs).toEqual([host(1)]);
});

test.each([
  [3, []],
  [Infinity, ['no Mesos master is elected']],
])('an outage of Mesos in the first %d looks at the end gives the failures %j', async (looks, failures) => {
  const { trial } = await restarts('3.4.14');
  const outage = { effect: 'outage', host: null, seen: 'no Mesos master is elected', remedy: '' };
  let asked = 0;
  const status = async () => ({ findings: (asked += 1) <= looks ? [outage] : [] });
  Object.assign(trial.cluster.platform, { dependent: { runsEverywhere: () => true, status } });
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect((await trial.state()).verdict?.failures).toEqual(failures);
});

test('after a lost write, the files of all members are kept before anything else is read', async () => {
  const { trial, events } = await restarts('3.8.0');
  trial.cluster.trouble.onAction = () => void (trial.cluster.trouble.writeProbe = { readsMissing: 1 });
  const end = await trial.start();
  if (end.kind !== 'stopped') return expect.fail(end.kind);
  expect(end.failure.code).toBe('lost-writes');
  expect(events.slice(1, 4)).toEqual(members.map((member) => `keep ${member}`));
  expect((await trial.state()).keptAfterLoss).toEqual([host(1), host(2)]);
  expect(end.failure.next[0]).toMatch(/^first copy .* on 10\.0\.0\.3 .*no space$/);
});

test('if the only two members that serve differ, no command gives up both', async () => {
  const { trial } = await restarts(
    '3.4.10',
    ({ cluster }, asked) => (cluster.actions.length > 1 ? asked.members.map(withOwnWrite) : []),
    'znodes',
    edits({ replace: [{ old: host(1), new: host(25) }] }),
  );
  const end = await trial.start();
  const { message, commands = [] } = end.kind === 'stopped' ? end.failure : expect.fail(end.kind);
  expect(message).toContain('differ from each other');
  expect(commands.flatMap(({ command }) => /--down.*/.exec(command) ?? [])).toEqual([
    `--down ${host(2)}`,
    `--down ${host(3)}`,
  ]);
});
