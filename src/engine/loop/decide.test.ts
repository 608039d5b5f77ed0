import { expect, test } from 'vitest';
import { host, planFor } from '../../../test/support/run-model/model-plans.js';
import { planFrom, upgradeRequest } from '../../../test/support/run-model/plan-request.js';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import type { RunState } from '../journal/run-state.js';
import { decide, type Situation } from './decide.js';
import type { ProvedRound } from './observe-and-prove.js';

const plan = planFor('one of three replaced', '3.8.0');
const stage = plan.stages[0] as Stage;
const stageState = { servers: [], leader: host(3) } as unknown as StageState;
const failure = { code: 'member-down', message: 'why', seen: [], next: [] } as unknown as Failure;

function stepOf(kind: PlannedStep['kind'], more: Partial<PlannedStep> = {}): PlannedStep {
  return {
    kind,
    host: host(2),
    reason: '',
    failureTolerance: 0,
    elections: 0,
    serving: [],
    leader: host(3),
    ...more,
  };
}

const stop = stepOf('stop');
const outage = stepOf('update', { host: host(1), failureTolerance: -1 });
const moveLeader = stepOf('restart', { elections: 1 });

/** A round whose gate has passed in epoch 7, with these remaining steps. */
function proved(remaining: readonly PlannedStep[], more: object = {}): ProvedRound {
  const gate = { evidence: { epoch: 7, leader: host(3) }, services: new Map() };
  const round = {
    kind: 'proved',
    gate,
    stageState,
    remaining,
    step: remaining[0] ?? null,
    isQuietTimeDue: false,
  };
  return { ...round, ...more } as unknown as ProvedRound;
}

function stateWith(more: object = {}): RunState {
  return {
    run: 'r',
    plan,
    stages: [],
    approvals: [],
    undoes: null,
    resumes: 0,
    ...more,
  } as unknown as RunState;
}

/** The state after the first process has taken these steps. */
function after(steps: readonly PlannedStep[], more: object = {}): RunState {
  const taken = steps.map((step) => ({ step, session: 0, result: 'done' }));
  return stateWith({ stages: [{ number: 1, steps: taken }], ...more });
}

const usual: Situation = {
  stage,
  round: proved([stop]),
  state: stateWith(),
  interruption: 'none',
  writes: { unavailableMs: 0 },
  unavailableBudgetMs: 35_000,
};

const onOldRelease = { plan: { ...plan, zookeeper: '3.4.10' } };
const outliving = { stageState: { ...stageState, mustNotOutlive: { from: true, to: true } } };

const taken = { kind: 'take-step' };
const refused = (code: string, message = '') => ({
  kind: 'refuse-step',
  failure: { code, message: expect.stringContaining(message) as string },
});
const stopped = (code: string) => ({ kind: 'end', end: { kind: 'stopped', failure: { code } } });
const paused = (reason: string) => ({
  kind: 'end',
  end: { kind: 'paused', reason: expect.stringContaining(reason) as string },
});

const differs = { kind: 'data-differ', host: host(1), failure: { ...failure, code: 'diverged' } } as const;
const byHost = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ ...moveLeader, host: host(index) }));
const approved = { id: `1.1-stop-${host(2)}`, given: { by: 'op' } };

// zk1 has got 3.5.10 and leads, so a rollback to 3.4.14 could not read its transaction log.
const upgrade = planFrom(upgradeRequest('3.4.14', '3.5.10'));
const downgrade = { ...upgrade.stages[0], number: 2, upgrade: { from: '3.5.10', to: '3.4.14' } } as Stage;
const upgraded = new Map([['zk1', { address: 'zk1', mode: 'leader', version: '3.5.10', epoch: 9 }]]);

test.each<[string, Partial<Situation>, object]>([
  ['the first proved step is taken', { round: proved([stop, stepOf('fence')]) }, { ...taken, step: stop }],
  ['without steps the stage is finished', { round: proved([]) }, { kind: 'finish-stage', epoch: 7 }],
  [
    'a complete stage is finished before a pause',
    { round: proved([]), interruption: 'pause' },
    { kind: 'finish-stage' },
  ],
  [
    'a quiet time comes before a step',
    { round: proved([stop], { isQuietTimeDue: true }) },
    { kind: 'quiet-time' },
  ],
  [
    'a quiet time comes before the end of the stage',
    { round: proved([], { isQuietTimeDue: true }) },
    { kind: 'quiet-time' },
  ],

  ['a pause comes before the next step', { interruption: 'pause' }, paused('between two steps')],
  [
    'a pause waits for the end of an outage',
    {
      round: proved([stop], { gate: { evidence: { leader: null }, services: new Map() } }),
      interruption: 'pause',
    },
    taken,
  ],
  ['a stop at once comes before the next step', { interruption: 'abort' }, paused('at once')],
  ['an aborted observation pauses', { round: { kind: 'aborted' }, interruption: 'abort' }, paused('at once')],

  ['an unexpected state stops', { round: { kind: 'unexpected-state', failure } }, stopped('member-down')],
  [
    'a pause comes before an unexpected state',
    { round: { kind: 'unexpected-state', failure }, interruption: 'pause' },
    paused('between two steps'),
  ],
  [
    'a failed gate or proof stops, also if a pause is requested',
    { round: { kind: 'unsafe', failure }, interruption: 'pause' },
    stopped('member-down'),
  ],
  [
    'a state without an order of steps stops',
    { round: { kind: 'no-schedule', stageState } },
    stopped('no-schedule'),
  ],
  [
    'the death of an outgoing member is observed again',
    { round: { kind: 'outgoing-member-died' } },
    { kind: 'observe-again' },
  ],
  ['an outdated copy is observed again', { round: { kind: 'copy-outdated' } }, { kind: 'observe-again' }],
  [
    'different data are wiped if that is proved',
    { round: { ...differs, rest: { kind: 'proved', steps: [], faults: 0, states: 1 } } },
    { kind: 'reseed', host: host(1) },
  ],
  [
    'different data stop the run if their wipe is refuted',
    { round: { ...differs, rest: { kind: 'refuted', failure } } },
    stopped('diverged'),
  ],
  [
    'different data stop the run if their wipe has no order',
    { round: { ...differs, rest: { kind: 'none' } } },
    stopped('diverged'),
  ],

  [
    'too long without writes',
    { writes: { unavailableMs: 40_000, interruptedMs: 35_001 } },
    refused('budget-spent'),
  ],
  [
    'too long without writes, by a probe that knows no slow writes',
    { writes: { unavailableMs: 35_001 } },
    refused('budget-spent'),
  ],
  ['slow writes are no outage', { writes: { unavailableMs: 40_000, interruptedMs: 35_000 } }, taken],

  ['a step is tried three times', { state: after([stop, stop]) }, taken],
  [
    'a step is not tried a fourth time',
    { state: after([stop, stop, stop]) },
    refused('action-failed', '3 times'),
  ],
  ['tries before a resume do not count', { state: after([stop, stop, stop], { resumes: 1 }) }, taken],
  ['tries on other hosts do not count', { state: after([stop, stop, { ...stop, host: host(1) }]) }, taken],
  ['the leader is moved five times', { round: proved([moveLeader]), state: after(byHost(4)) }, taken],
  [
    'the leader is not moved a sixth time',
    { round: proved([moveLeader]), state: after(byHost(5)) },
    refused('no-schedule', 'moved'),
  ],
  [
    'a stage of restarts has no limit for elections',
    {
      stage: planFor('all members restarted', '3.8.0').stages[0] as Stage,
      round: proved([moveLeader]),
      state: after(byHost(5)),
    },
    taken,
  ],

  [
    'an outage that the stage does not have is refused',
    { round: proved([outage]) },
    refused('no-schedule', 'outage'),
  ],
  [
    'no member stops for a later step with such an outage',
    { round: proved([stop, outage]) },
    refused('no-schedule', 'outage'),
  ],
  ['other steps before such an outage are taken', { round: proved([stepOf('start'), outage]) }, taken],
  [
    'an outage that the stage has is accepted',
    { stage: { ...stage, steps: [{ ...outage, id: '1.1' }] }, round: proved([outage]) },
    taken,
  ],
  [
    'an outage of another stage is refused',
    {
      state: stateWith({ plan: { ...plan, stages: [stage, { ...stage, number: 2, steps: [outage] }] } }),
      round: proved([outage]),
    },
    refused('no-schedule', 'outage'),
  ],
  ['a rollback accepts an outage', { state: stateWith({ undoes: 0 }), round: proved([outage]) }, taken],
  [
    'no member goes back to a version that cannot read its data',
    {
      stage: downgrade,
      state: after([stepOf('restart')], { plan: upgrade, undoes: 1 }),
      round: proved([stepOf('restart', { host: 'zk1' })], {
        gate: { evidence: { leader: 'zk1' }, services: upgraded },
      }),
    },
    refused('no-way-back'),
  ],

  [
    'a step waits for its approval',
    { state: stateWith({ approvalScope: 'steps' }) },
    { kind: 'await-approval', step: stop },
  ],
  [
    'an approved step is taken',
    { state: stateWith({ approvalScope: 'steps', approvals: [approved] }) },
    taken,
  ],
  ['a rollback needs no approval', { state: stateWith({ approvalScope: 'steps', undoes: 0 }) }, taken],
  [
    'nobody is asked to approve a step that is refused',
    { state: stateWith({ approvalScope: 'steps' }), round: proved([outage]) },
    refused('no-schedule'),
  ],
  [
    'a full stop that only the release needs is refused until the operator resumes',
    { state: stateWith(onOldRelease), round: proved([stop, outage], outliving) },
    refused('no-schedule', 'ZOOKEEPER-2845'),
  ],
  [
    'a resumed run takes that full stop',
    { state: stateWith({ ...onOldRelease, resumes: 1 }), round: proved([stop, outage], outliving) },
    taken,
  ],
])('%s', (_, situation, decision) => {
  expect(decide({ ...usual, ...situation })).toMatchObject(decision);
});
