// Finds the cheapest order of steps that is safe under faults. Search and proof alternate.

import type { Replicated, ScriptProof } from '../../proof/script-proof.js';
import { proveScript } from '../../proof/prove-script.js';
import type { Script, ScriptStep, ObservedState } from '../../proof/zookeeper/script.js';
import type { Address } from '../../model/ensemble.js';
import type { Step } from '../plan.js';
import { completionCheck } from './can-complete.js';
import { predict } from '../predict/predict.js';
import type { KeyedSchedule } from './planned-step.js';
import { keyedSchedule } from './schedule.js';
import type { StageState } from '../stage-state.js';
import { seedOf, withSeed } from '../../model/stage.js';

/** A proved schedule, or the cheapest schedule under the rules with the reason why it is not safe. */
export type ProvedSchedule =
  | ({ readonly kind: 'proved'; readonly proof: ScriptProof } & Omit<KeyedSchedule, 'keys'>)
  | ({ readonly kind: 'refuted'; readonly proof: ScriptProof } & Omit<KeyedSchedule, 'keys'>)
  /** No order satisfies the rules. */
  | { readonly kind: 'none' };

/** Maximum number of schedules to prove. */
const maxTries = 48;

/**
 * Proves the cheapest schedule. A step that leads to a broken rule is excluded in that situation, and the
 * search continues without it. `faults`: number of faults until the end of the stage. `replicated`: the
 * stores that must stay safe.
 */
export function provedSchedule(
  stageState: StageState,
  faults: number,
  replicated: readonly Replicated[] = ['zookeeper'],
): ProvedSchedule {
  const excluded = new Set<string>();
  const canComplete = completionCheck();
  let first: ProvedSchedule = { kind: 'none' };
  for (let tries = 0; tries < maxTries; tries += 1) {
    const found = keyedSchedule(stageState, excluded);
    if (found === null) return first;
    const { keys, ...order } = found;
    const replan = (observed: ObservedState): boolean => canComplete({ ...stageState, ...observed });
    const proof = proveScript(scriptOf(stageState, order.steps), { faults }, replan, replicated);
    if (proof.verdict !== 'unsafe') return { kind: 'proved', ...order, proof };
    if (first.kind === 'none') first = { kind: 'refuted', ...order, proof };
    const unsafeStep = keys[proof.refutation?.step ?? -1];
    if (unsafeStep === undefined) return first;
    excluded.add(unsafeStep);
  }
  return first;
}

/**
 * Input of the proof: a state and its remaining steps. The serving members are observed or, at the start of a
 * stage, predicted. Seeds change no member, so the proof starts after them.
 */
export function scriptOf(
  stageState: StageState,
  steps: readonly Pick<Step, 'kind' | 'host' | 'serving'>[],
): Script {
  const isInstalledBefore = (host: Address, index: number): boolean =>
    steps.slice(0, index).some((step) => step.kind === 'install' && step.host === host);
  const seeds = steps
    .filter(({ kind, host }, index) => kind === 'seed' && !isInstalledBefore(host, index))
    .map((step) => step.host);
  const servers = stageState.servers.map((server) =>
    seeds.includes(server.address) && !server.running && seedOf(server) !== 'second-server'
      ? withSeed(server, 'started')
      : server,
  );
  const serving = stageState.serving ?? predict(stageState).serving;
  return { ...stageState, servers, serving, steps: provedSteps(steps) };
}

/** The steps that a proof has, in its order. */
export function provedSteps<Some extends Pick<Step, 'kind'>>(
  steps: readonly Some[],
): readonly (Some & Pick<ScriptStep, 'kind'>)[] {
  return steps.filter((step): step is Some & Pick<ScriptStep, 'kind'> => step.kind !== 'seed');
}
