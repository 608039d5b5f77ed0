import { describe, expect, test } from 'vitest';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { plan } from '../../../test/support/run-model/sample-run.js';
import { down, leading, live, records } from '../../../test/support/run-model/watched-run.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import { foldJournal } from '../../engine/journal/fold-journal.js';
import { agentsGrid } from './task-rows.js';
import { pictureNow, picturePlanned } from './ensemble-picture.js';
import { counterexamplesOf } from './plan-draft.js';
import { planPath } from './plan-path.js';

function missing(picture: ReturnType<typeof pictureNow>): readonly string[] {
  return picture?.servers.filter((server) => server.missing).map((server) => server.address) ?? [];
}

const state = foldJournal(records);
const [stage] = plan.stages;
if (state === null || stage === undefined) throw new Error('no state');

describe('what the dashboard draws', () => {
  test('the ensemble as it is seen, with the failure tolerance of the list in force', () => {
    const picture = pictureNow(state, live);
    expect(picture).toMatchObject({
      leader: '10.0.0.3',
      health: { votes: 2, quorum: 2, list: stage.from, writes: 'yes', failureTolerance: 0 },
      basis: 'seen',
    });
    expect(picture?.servers.map(({ id, address, role, change }) => [id, address, role, change])).toEqual([
      [1, '10.0.0.1', 'follower', 'stays'],
      [2, '10.0.0.2', 'silent', 'outgoing'],
      [2, '10.0.0.25', 'silent', 'new member'],
      [3, '10.0.0.3', 'leader', 'stays'],
    ]);
  });

  test('without a leader there is no quorum', () => {
    const services = live.services.map((one) => ({ ...one, mode: null }));
    expect(pictureNow(state, { ...live, services })?.health?.writes).toBe('no');
  });

  test('without a process, as the last gate saw it', () => {
    expect(pictureNow(state, null)).toMatchObject({
      leader: '10.0.0.3',
      health: { votes: 2 },
      basis: 'last-gate',
    });
  });

  test('of a stopped run, the ensemble at its failure', () => {
    const failure = {
      code: 'member-down',
      responsible: 'cluster',
      message: '',
      servers: [{ ...down, address: '10.0.0.1' }, leading],
      seen: [],
      expected: '',
      next: [],
    } as const;
    expect(pictureNow({ ...state, status: 'stopped', failure }, null)).toMatchObject({
      basis: 'end',
      health: { votes: 1, writes: 'no' },
    });
  });

  test('a member that died is not drawn as the last gate saw it', () => {
    const failure = {
      code: 'member-down',
      responsible: 'cluster',
      message: '',
      servers: [{ ...down, address: '10.0.0.1' }],
      seen: [],
      expected: '',
      next: [],
    } as const;
    const picture = pictureNow({ ...state, status: 'stopped', failure }, null);
    expect(picture?.servers.map(({ address, role }) => [address, role])).toEqual([
      ['10.0.0.1', 'silent'],
      ['10.0.0.2', 'silent'],
      ['10.0.0.25', 'unknown'],
      ['10.0.0.3', 'leader'],
    ]);
    expect(picture).toMatchObject({ seenAt: state.lastAt, health: { writes: 'no' } });
  });

  test('marks members that should serve and do not, but no removed or future ones', () => {
    expect(missing(pictureNow(state, live))).toEqual([]);
    const services = live.services.map((one) =>
      one.address === '10.0.0.1' ? { ...one, mode: null, epoch: null, zxid: null } : one,
    );
    expect(missing(pictureNow(state, { ...live, services }))).toEqual(['10.0.0.1']);
    expect(missing(picturePlanned(plan, stage, 1))).toEqual([]);
  });

  test('the plan’s prediction, step by step, ends at the new ensemble with its failure tolerance', () => {
    const last = picturePlanned(plan, stage, stage.steps.length);
    expect(last.servers.map((server) => server.address)).toEqual(['10.0.0.1', '10.0.0.25', '10.0.0.3']);
    expect(last).toMatchObject({ health: { votes: 3, failureTolerance: 1 } });
  });

  test('a seeded host copies the data as an observer until it joins', () => {
    const current = ['zk1', 'zk2', 'zk3'].map((address, index) => ({ id: index + 1, address }));
    const change = edits({ replace: [{ old: 'zk2', new: 'zk4' }] });
    const seeded = planFrom({ ...zookeeperRequest, current, change });
    const first = seeded.stages[0] ?? stage;
    const roles = first.steps.map(
      (_, done) => picturePlanned(seeded, first, done).servers.find(({ address }) => address === 'zk4')?.role,
    );
    expect(first.steps[0]).toMatchObject({ kind: 'seed', host: 'zk4' });
    expect(roles.slice(0, 5)).toEqual(['silent', 'observer', 'observer', 'observer', 'follower']);
  });

  test('has every counterexample of a plan, and that of a run without a provable order', () => {
    expect(counterexamplesOf(state, null)).toEqual([]);
    const seen = ['10.0.0.3 crashes.', 'Two servers have one id.'];
    const failure = {
      code: 'refuted',
      responsible: 'cluster',
      message: '',
      seen,
      expected: '',
      next: [],
    } as const;
    expect(counterexamplesOf({ ...state, failure }, null)).toEqual([
      { where: ' from the observed state', sentences: seen },
    ]);
    const proof = { ...plan.proof, counterexample: { stage: 2, events: seen } };
    expect(counterexamplesOf({ ...state, plan: { ...plan, proof } }, null)).toEqual([
      { where: ' in stage 2', sentences: seen },
    ]);
  });

  test('the path: finished and planned work', () => {
    const [path] = planPath(state);
    expect(path?.progress).toBe('running');
    expect(path?.steps.map((step) => step.progress)).toEqual([
      'done',
      ...stage.steps.slice(1).map(() => 'planned'),
    ]);
  });

  test('the path of a stopped run: its last step was interrupted', () => {
    const [, second] = stage.steps;
    if (second === undefined) throw new Error('no second step');
    const begun: JournalRecord = {
      seq: records.length,
      at: records.at(-1)?.at ?? '',
      previous: '0',
      kind: 'step-intent',
      step: second,
    };
    const running = foldJournal([...records, begun]);
    if (running === null) throw new Error('no state');
    const progress = (status: typeof running.status) =>
      planPath({ ...running, status }).map((one) => [one.progress, one.steps[1]?.progress]);
    expect(progress('running')).toEqual([['running', 'running']]);
    expect(progress('stopped')).toEqual([['interrupted', 'interrupted']]);
  });

  test('the agents: live while the round runs, then from the journal', () => {
    const begun: JournalRecord = {
      seq: 6,
      at: records[0]?.at ?? '',
      previous: '0',
      kind: 'task-intent',
      id: '1.agents',
      task: 'agents',
      place: { when: 'after-stage', stage: 1 },
      sentence: 'give the 40 agents the new list of masters',
    };
    const fault = { agent: '10.0.1.7', seen: 'docker ps ends with 1' };
    const half = { kind: 'agents', total: 40, done: 12, atWork: ['a', 'b'], faults: [], leftMs: 9 } as const;
    const end = { ...half, done: 39, atWork: [], faults: [fault], leftMs: 0 };
    const acted: JournalRecord = {
      seq: 7,
      at: begun.at,
      previous: '0',
      kind: 'task-acted',
      id: '1.agents',
      result: 'done',
      evidence: [],
      agents: end,
    };
    const grid = (more: readonly JournalRecord[], progress: typeof half | null) => {
      const after = foldJournal([...records, ...more]);
      return after && agentsGrid(after, progress);
    };
    expect(grid([begun], half)).toEqual(half);
    expect(grid([begun, acted], null)).toEqual(end);
    expect(grid([], null)).toBeNull();
    // A resume keeps what was done, and the failures.
    expect(grid([begun, acted, { ...begun, seq: 8 }], null)).toMatchObject({
      done: 39,
      faults: [{ agent: '10.0.1.7' }],
    });
  });
});
