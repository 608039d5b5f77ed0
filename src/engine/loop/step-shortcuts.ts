// Which of the plan's shortcuts the next step needs. Pure.

import { type Address, idOf, quorumOf } from '../../model/ensemble.js';
import type { ServerState } from '../../model/stage.js';
import type { Plan, Shortcut, Stage } from '../../planner/plan.js';
import { predict, predictStep } from '../../planner/predict/predict.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import { earlyStartIn, gateOfUpdated } from '../../planner/shortcuts.js';
import { notRebuiltYet, type StageState } from '../../planner/stage-state.js';
import { isServiceGateOpen } from '../../planner/timeline/dependents.js';
import type { StepShortcuts } from '../contract/dependent.js';

/** Undefined if the step needs none. */
export function stepShortcuts(
  plan: Plan,
  stage: Stage,
  stageState: StageState,
  step: PlannedStep,
): StepShortcuts | undefined {
  const allowed = plan.shortcuts ?? [];
  if (allowed.length === 0) return undefined;
  const serving = { before: predict(stageState).serving, after: step.serving };
  const early = earlyStartIn(plan, stage.from, stage.ensemble);
  const gate = gateOfUpdated(plan, stage.from, stage.ensemble);
  const updatedIn = (servers: readonly ServerState[], hosts: readonly Address[]): readonly Address[] =>
    (isServiceGateOpen(gate, stage.ensemble, hosts) ? servers : [])
      .filter(
        ({ address, holds }) =>
          holds === 'to' && hosts.includes(address) && !stageState.fresh.includes(address),
      )
      .map(({ address }) => address);
  const updated =
    early === null
      ? { before: [], after: [] }
      : {
          before: updatedIn(stageState.servers, serving.before).filter((address) => address !== step.host),
          after: updatedIn(predictStep(stageState, step.kind, step.host).after.servers, serving.after),
        };
  const routes = allowed.includes('unreachable-route') ? routesFor(plan, stageState, step) : [];
  const stopsLeader = step.host === stageState.dependentLeader && step.serving.length > 0;
  const kinds: readonly Shortcut[] = [
    ...(early !== null && updated.before.length + updated.after.length > 0 ? [early] : []),
    ...(stopsLeader && allowed.includes('leader-node') ? (['leader-node'] as const) : []),
    ...(routes.length > 0 ? (['unreachable-route'] as const) : []),
  ];
  if (kinds.length === 0) return undefined;
  const quorum = largestQuorum(stageState, step.host);
  return {
    kinds,
    serving,
    ensemble: stage.ensemble,
    updated,
    waitsForOthers: gate !== 'own',
    quorum,
    elects: step.elections > 0 && step.failureTolerance >= 0,
    routes,
  };
}

function largestQuorum({ servers, from, to }: StageState, stopped: Address): number {
  const others = servers.filter(({ address, running }) => running && address !== stopped);
  return Math.max(1, ...others.map(({ holds }) => quorumOf((holds === 'to' ? to : from).length)));
}

/** An address that a new machine takes over gets no route. */
function routesFor(
  { gone, stages }: Plan,
  { servers, from, to }: StageState,
  step: PlannedStep,
): StepShortcuts['routes'] {
  if (step.elections === 0) return [];
  const voters = servers.filter(({ address, running }) => running && address !== step.host);
  return voters.flatMap(({ address: member, holds }) =>
    notRebuiltYet(gone, stages)
      .filter((lost) => idOf(holds === 'to' ? to : from, lost) !== undefined)
      .map((lost) => ({ member, lost })),
  );
}
