import { describe, expect, test } from 'vitest';
import { sortedEnsemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import { proveRest } from './prove-rest.js';
import type { ServerState } from '../../model/stage.js';

const [first, second, third] = ['172.31.27.182', '172.31.27.57', '172.31.30.129'] as const;
const newMembers = ['172.31.30.220', '172.31.31.133'];
const from = sortedEnsemble([first, second, third]);
const to = sortedEnsemble([first, second, third, ...newMembers]);

const stage: Stage = {
  number: 2,
  kind: 'grow',
  method: 'restart',
  from,
  ensemble: to,
  renumbered: [],
  fresh: newMembers,
  fullStop: false,
  reason: '',
  steps: [],
};

function member(address: string, changes: Partial<ServerState> = {}): ServerState {
  return { address, holds: 'to', running: true, fenced: false, installed: true, ...changes };
}

/** The second stage of the runbook's expansion with `--allow-rebuild`, after two updates: the data of the first host differ. */
function halfGrown(changes: Partial<ServerState>, also: Partial<StageState>): StageState {
  const absent = { holds: 'nothing', running: false, installed: false } as const;
  return {
    from,
    to,
    fullStop: false,
    family: '3.5.4',
    servers: [
      member(first, { installed: false, ...changes }),
      member(second),
      member(third, { holds: 'from' }),
      ...newMembers.map((address) => member(address, absent)),
    ],
    fresh: newMembers,
    leader: second,
    ...also,
  };
}

function prove(stageState: StageState): ReturnType<typeof proveRest> {
  return proveRest({ stage, stageState, faults: 1, replicated: ['zookeeper', 'mesos-log'] });
}

describe('the rest of a stage with a host that starts again from an empty disk', () => {
  const reseeds = [first];

  test('starts with the stop of that host', () => {
    const rest = prove(halfGrown({}, { reseeds }));
    const steps = rest.kind === 'proved' ? rest.steps.map(({ kind, host }) => `${kind} ${host}`) : [];
    expect(steps.slice(0, 4)).toEqual([
      `stop ${first}`,
      `stop ${third}`,
      `update ${third}`,
      `install ${first}`,
    ]);
  });

  test('has no order if that host could not join again', () => {
    expect(prove(halfGrown({}, { reseeds, leader: third }))).toEqual({ kind: 'none' });
  });

  test('is proved after the stop: Mesos keeps its log on that host', () => {
    expect(prove(halfGrown({ running: false }, { reseeds }))).toMatchObject({ kind: 'proved' });
  });

  test('is refuted if the whole machine starts empty: too few replicas of the log remain', () => {
    const rebuilt = prove(halfGrown({ running: false }, { fresh: [...newMembers, first] }));
    expect(rebuilt).toMatchObject({ kind: 'refuted', failure: { code: 'refuted' } });
  });
});
