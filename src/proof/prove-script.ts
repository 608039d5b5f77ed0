// Proves that a script keeps every rule, whatever happens within a number of faults.

import { at } from '../model/invariant.js';
import { defaultMaxStates, explore, type Violation } from './explorer/explore.js';
import { decoded, type ProtocolModel, type StateEncoding } from './explorer/protocol-model.js';
import { logCounterexample } from './mesos-log/counterexample.js';
import { logModel } from './mesos-log/model.js';
import { logEncoding } from './mesos-log/state.js';
import { listFinishCheck } from './reconfigure/can-finish.js';
import { compileReconfiguration, fitsLists } from './reconfigure/compiled-schedule.js';
import { listCounterexample } from './reconfigure/counterexample.js';
import { listModel } from './reconfigure/model.js';
import { listEncoding } from './reconfigure/state.js';
import { finishCheck } from './zookeeper/can-finish.js';
import { compileSchedule, maxServers } from './zookeeper/compiled-schedule.js';
import { counterexampleOf } from './zookeeper/counterexample.js';
import { coveringFamilies } from './zookeeper/mixed-versions.js';
import { withEvictions } from './zookeeper/evictions.js';
import { type EnsembleModel, ensembleModel } from './zookeeper/model.js';
import type { ProofBounds, Refutation, Replicated, ScriptProof, AnyRule } from './script-proof.js';
import { isReconfigureState, type ObservedState, type Script } from './zookeeper/script.js';
import { ensembleEncoding } from './zookeeper/state.js';
import { topologyOf } from './zookeeper/topology.js';
import { ensembleTrace } from './zookeeper/trace.js';
import { coversLateMembers, withBothMachines } from './zookeeper/moved-member.js';

/** Whether another order of the remaining steps is known from an observed state. */
type Replan = (observed: ObservedState) => boolean;

const tooLarge: ScriptProof = { verdict: 'cut-short', refutation: null, states: 0, transitions: 0, bytes: 0 };

/**
 * Explores all states of a script, for each replicated store and each version. Throws `InvariantError` for a
 * step on a host outside the stage.
 */
export function proveScript(
  script: Script,
  bounds: ProofBounds,
  replan: Replan,
  replicated: readonly Replicated[] = ['zookeeper'],
): ScriptProof {
  // DC/OS has sorted ids, so a stage by reconfiguration has no Mesos log.
  if (isReconfigureState(script)) return proveReconfiguration(script, bounds, replan);
  const ofMachines = withBothMachines(script);
  if (ofMachines !== script) return proveMove(ofMachines, bounds);
  const families = coveringFamilies(script);
  if (families === null || topologyOf(script).addresses.length > maxServers) return tooLarge;
  let proof: ScriptProof = { ...tooLarge, verdict: 'safe' };
  for (const [store, family] of replicated.flatMap((name) =>
    families.map((rules) => [name, rules] as const),
  )) {
    const next =
      store === 'zookeeper' ? proveEnsemble({ ...script, family }, bounds, replan) : proveLog(script, bounds);
    proof = {
      ...next,
      states: proof.states + next.states,
      transitions: proof.transitions + next.transitions,
      bytes: Math.max(proof.bytes, next.bytes),
    };
    if (next.verdict !== 'safe') return proof;
  }
  return proof;
}

/** A move has one order of steps, so no other one can lead on. A lab has no names that move, so it can't repeat a trace. */
function proveMove(script: Script, bounds: ProofBounds): ScriptProof {
  if (!coversLateMembers(script)) return tooLarge;
  const { refutation, ...proof } = proveEnsemble(script, bounds, () => false);
  return { ...proof, refutation: refutation && { ...refutation, trace: [] } };
}

function proveEnsemble(script: Script, bounds: ProofBounds, replan: Replan): ScriptProof {
  const { faults } = bounds;
  const modelOf = (start: Script): EnsembleModel =>
    ensembleModel(start, { faults, canFinish: finishCheck(compileSchedule(start), replan) });
  const newModel = (): EnsembleModel =>
    script.byTemplate === true ? withEvictions(script, faults, modelOf) : modelOf(script);
  const model = newModel();
  return proofOf(model, ensembleEncoding, bounds, (violation) => {
    const { trace, end } = ensembleTrace(newModel(), violation);
    const counterexample = counterexampleOf(model.compiled, violation.broken, trace, end);
    // A lab has no template, so it can't repeat an eviction.
    return { trace: end.evicted === 0 ? trace : [], counterexample };
  });
}

function proveLog(script: Script, bounds: ProofBounds): ScriptProof {
  const compiled = compileSchedule(script);
  const model = { ...logModel(compiled, bounds.faults), compiled };
  return proofOf(model, logEncoding, bounds, (violation) => ({
    trace: [],
    counterexample: logCounterexample(compiled, bounds.faults, violation),
  }));
}

function proveReconfiguration(script: Script, bounds: ProofBounds, replan: Replan): ScriptProof {
  if (!fitsLists(script)) return tooLarge;
  const compiled = compileReconfiguration(script);
  const canFinish = listFinishCheck(compiled, replan);
  const options = { faults: bounds.faults, canFinish };
  const model = { ...listModel(compiled, options), compiled };
  return proofOf(model, listEncoding, bounds, (violation) => ({
    trace: [],
    counterexample: listCounterexample(compiled, options, violation),
  }));
}

/** A model with the points of its script. */
interface ScriptModel<Rule extends string> extends ProtocolModel<string, Rule> {
  readonly compiled: { readonly points: readonly { readonly phase: string; readonly step: number }[] };
}

function proofOf<State extends { readonly point: number }, Rule extends AnyRule>(
  model: ScriptModel<Rule>,
  encoding: StateEncoding<State>,
  { maxStates = defaultMaxStates }: ProofBounds,
  explain: (violation: Violation<Rule>) => Pick<Refutation, 'trace' | 'counterexample'>,
): ScriptProof {
  const { violation, ...figures } = explore(model, maxStates);
  if (violation === null) return { ...figures, refutation: null };
  const { broken, path } = violation;
  const end = decoded(encoding, at(path, path.length - 1));
  const { phase, step } = at(model.compiled.points, end.point);
  const atStart = path.length === 1;
  return {
    ...figures,
    refutation: { broken, ...explain(violation), step: phase === 'down' ? step : step - 1, atStart },
  };
}

/** Without faults, a script has a few hundred states. */
const maxStatesWithoutFaults = 200_000;

const noFaults = { faults: 0, canFinish: () => true };

/**
 * The number of steps that some sequence of events completes, with the predicted result. For a sound script
 * these are all steps. Broken rules are ignored, also two running servers with one id.
 */
export function stepsReached(script: Script): number {
  const lenient = { ...script, allowSharedIds: true };
  if (isReconfigureState(script)) {
    if (!fitsLists(script)) return script.steps.length;
    const compiled = compileReconfiguration(lenient);
    return furthestStep({ ...listModel(compiled, noFaults), compiled }, listEncoding);
  }
  if (topologyOf(script).addresses.length > maxServers) return script.steps.length;
  return furthestStep(ensembleModel(lenient, noFaults), ensembleEncoding);
}

function furthestStep<State extends { readonly point: number }>(
  model: ScriptModel<string>,
  encoding: StateEncoding<State>,
): number {
  let reached = 0;
  explore<'done'>(
    {
      ...model,
      expand: (words, next, emit) => {
        model.expand(words, next, emit);
        const { phase, step } = at(model.compiled.points, decoded(encoding, words).point);
        if (phase !== 'gate') reached = Math.max(reached, step);
        return phase === 'done' ? 'done' : null;
      },
    },
    maxStatesWithoutFaults,
  );
  return reached;
}
