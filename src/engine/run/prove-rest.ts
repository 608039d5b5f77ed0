// Proves the remaining steps of a stage from the observed state.

import { startOnlyWithData } from '../../model/empty-servers.js';
import type { ServerState } from '../../model/stage.js';
import type { Stage } from '../../planner/plan.js';
import { predictStep } from '../../planner/predict/predict.js';
import { provedSchedule, type ProvedSchedule } from '../../planner/schedule/proved-schedule.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Replicated } from '../../proof/script-proof.js';
import type { Failure } from '../contract/failure.js';

export type ProvedRest =
  | {
      readonly kind: 'proved';
      readonly steps: readonly PlannedStep[];
      /** Further faults that it tolerates: fewer than the plan if something has failed already. */
      readonly faults: number;
      /** States explored. */
      readonly states: number;
    }
  | { readonly kind: 'refuted'; readonly failure: Failure }
  /** No order of steps keeps the rules. */
  | { readonly kind: 'none' };

/** Plain data, for another thread. */
export interface RestToProve {
  readonly stage: Stage;
  readonly stageState: StageState;
  /** Faults that the plan tolerates in each stage. */
  readonly faults: number;
  /** What must stay safe. */
  readonly replicated: readonly Replicated[];
}

/** Limit of the memory of a long run. */
const maxRemembered = 500;

const remembered = new Map<string, ProvedSchedule>();

/**
 * Proves the remaining steps with the faults of the plan. If that fails, something has failed already, and one fault less is
 * enough. If the present state itself breaks a rule, the steps that correct it are accepted.
 */
export function proveRest({ stage, stageState, faults, replicated }: RestToProve): ProvedRest {
  let found = rememberedSchedule(stageState, faults, replicated);
  let bound = faults;
  while (found.kind === 'refuted' && bound > 0) {
    bound -= 1;
    found = rememberedSchedule(stageState, bound, replicated);
  }
  if (found.kind === 'none') return found;
  const { states, refutation } = found.proof;
  // The rules of the schedule correct a state that breaks a rule.
  if (refutation?.atStart === true) return { kind: 'proved', steps: found.steps, faults: 0, states };
  if (found.kind === 'proved') return { kind: 'proved', steps: found.steps, faults: bound, states };
  return { kind: 'refuted', failure: refuted(stage, refutation?.counterexample ?? []) };
}

/** The states that a run observes after each of these steps, if nothing fails. */
export function statesAfter(start: StageState, steps: readonly PlannedStep[]): readonly StageState[] {
  const states: StageState[] = [];
  for (const { kind, host } of steps) {
    const before = states.at(-1) ?? start;
    const { after } = predictStep(before, kind, host);
    // A prediction knows no seeds, and has its own order of servers.
    const servers = before.servers.map((server): ServerState => {
      const { seeded: _seeded, hasSecondServer: _second, ...plain } = server;
      if (server.address !== host) return server;
      if (kind !== 'seed')
        return {
          ...(kind === 'install' ? plain : server),
          ...after.servers.find((one) => one.address === host),
        };
      return { ...server, seeded: true, ...(server.running ? { hasSecondServer: true } : { fenced: false }) };
    });
    states.push({ ...after, servers });
  }
  return states;
}

function rememberedSchedule(
  stageState: StageState,
  faults: number,
  replicated: readonly Replicated[],
): ProvedSchedule {
  const key = JSON.stringify([faults, replicated, stageState]);
  const known = remembered.get(key);
  if (known !== undefined) return known;
  if (remembered.size >= maxRemembered) remembered.clear();
  const found = provedSchedule(stageState, faults, replicated);
  remembered.set(key, found);
  return found;
}

function refuted(stage: Stage, counterexample: readonly string[]): Failure {
  return {
    code: 'refuted',
    responsible: 'cluster',
    message: `from the present state, every order of the remaining steps of stage ${stage.number} can break a rule: ${counterexample.at(-1) ?? ''}`,
    seen: counterexample,
    expected: 'an order of steps that is proved from the present state',
    next: ['start every member that is down or does not serve, with its disk', startOnlyWithData],
  };
}
