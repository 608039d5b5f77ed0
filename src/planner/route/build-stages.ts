// Builds the stages of a route, with schedule, explanation and expected cost.

import { idOf, renumbered, type Address, type Ensemble, type IdPolicy } from '../../model/ensemble.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import type { Replicated, ScriptProof } from '../../proof/script-proof.js';
import { explainStage } from '../findings/explain-stage.js';
import { fittingElections, type TimeBasis } from '../durations.js';
import { type GateBasis, gateOfOrder } from '../shortcuts.js';
import { expectedTimes } from '../timeline/timeline.js';
import type { Consents, Expected, Proof, Stage, Step } from '../plan.js';
import { provedSchedule, type ProvedSchedule } from '../schedule/proved-schedule.js';
import { schedule } from '../schedule/schedule.js';
import type { OnStage } from '../request.js';
import type { RouteStage } from './search.js';
import { changesServerList, membershipChange, type Transition } from './transition.js';
import { stageOf, workOf } from '../work/stage-work.js';
import type { StageElections, StageStart } from './stage-elections.js';
import {
  rulesOfWork,
  acceptedHosts,
  stateAtStart,
  notRebuiltYet,
  rebuiltHosts,
  type StageRules,
  type StageState,
} from '../stage-state.js';
import { fullStopHazard, releaseRules } from '../stage-releases.js';
import { knownMembers } from '../known-members.js';

/** Settings that apply to all stages of a route. */
export interface StageOptions extends GateBasis {
  /** Whether the servers authenticate each other by Kerberos. */
  readonly quorumKerberos: boolean;
  readonly policy: IdPolicy;
  readonly family: ZooKeeperFamily;
  /** The releases that the servers run. */
  readonly releases: readonly string[];
  readonly leader: Address | null;
  readonly down: readonly Address[];
  /** Members of `down` whose machines are permanently lost. */
  readonly gone: readonly Address[];
  readonly consents: Consents;
  /** Number of faults that each stage must tolerate. */
  readonly faults: number;
  /** The replicated stores that must stay safe. */
  readonly replicated: readonly Replicated[];
  /** The observers at the start. One that becomes a voter has the data already, so it needs no seed. */
  readonly observers: Ensemble;
  /** Whether the ensemble accepts observers that its server list does not have. */
  readonly acceptsSeeds: boolean;
  /**
   * Whether servers can get a new list one after the other. Otherwise all of them must stop
   * (ZOOKEEPER-3829).
   */
  readonly changesOneByOne: boolean;
  /** Whether its clients have connection strings of their own, which a run can't change. */
  readonly hasOwnClients: boolean;
  readonly onStage: OnStage;
}

/** The first transition without a safe schedule. */
export interface Unscheduled {
  readonly kind: 'unscheduled';
  readonly transition: Transition;
  readonly number: number;
  /** Why the cheapest schedule is not safe. Null when the rules allow no schedule. */
  readonly refuted: Proof | null;
}

/** All stages of a route with their proof. */
export type BuiltStages =
  { readonly kind: 'built'; readonly stages: readonly Stage[]; readonly proof: Proof } | Unscheduled;

/** A stage without its ensembles and steps, and its schedule. */
interface StageDraft extends Pick<Stage, 'fullStop' | 'reason'> {
  readonly found: ProvedSchedule;
}

type DraftStage = (transition: Transition, start: StageStart, index: number) => StageDraft;

/** Each server restarts with the new list. */
export function draftByRestart(transitions: readonly Transition[], setting: StageOptions): DraftStage {
  return (transition, start, index) => {
    const rules = {
      ...rulesIn(transitions, transition, setting),
      ...(setting.hasOwnClients
        ? knownMembers(transitions[0]?.from ?? [], transition.from, transition.to)
        : {}),
    };
    const { fullStop, found } = bestSchedule(transition, setting, start, rules);
    const reason = explainStage({ transitions, index, fullStop, ...setting });
    return { fullStop, reason, found };
  };
}

/** The rules of one of these transitions, as `rulesOf` finds them in the finished plan. */
export function rulesIn(
  transitions: readonly Transition[],
  { work, fresh }: Transition,
  { quorumKerberos, observers, releases }: StageOptions,
): StageRules {
  const works = transitions.map((transition) => transition.work);
  const accepted = quorumKerberos ? acceptedHosts(observers, works) : 'all';
  return { ...rulesOfWork(work, fresh, accepted), ...releaseRules(work, releases) };
}

/**
 * Schedules each transition. A stage starts with the predicted leader of the previous one. `earlier`: number
 * of stages before.
 */
export function buildStages(
  transitions: readonly Transition[],
  setting: StageOptions,
  draft: DraftStage = draftByRestart(transitions, setting),
  earlier = 0,
): BuiltStages {
  const stages: Stage[] = [];
  let proof: Proof = { verdict: 'safe', faults: setting.faults, states: 0, counterexample: null };
  let { leader } = setting;
  for (const [index, transition] of transitions.entries()) {
    const number = earlier + index + 1;
    setting.onStage(number, earlier + transitions.length);
    const [down, gone] = [notRebuiltYet(setting.down, stages), notRebuiltYet(setting.gone, stages)];
    const { found, fullStop, reason } = draft(transition, { leader, down, gone }, index);
    if (found.kind === 'none') return { kind: 'unscheduled', transition, number, refuted: null };
    proof = withStage(proof, number, found.proof);
    if (found.kind === 'refuted') return { kind: 'unscheduled', transition, number, refuted: proof };
    const { kind, from, to, fresh, work } = transition;
    const steps = found.steps.map((step, at): Step => ({ id: `${number}.${at + 1}`, ...step }));
    const lists = { from, ensemble: to, renumbered: renumbered(from, to), fresh };
    const hazard = found.stopsAll && !fullStop ? fullStopHazard(work, setting.releases) : undefined;
    const stop = hazard === undefined ? { fullStop } : { fullStop: true, fullStopFor: hazard.release };
    const why =
      hazard === undefined ? reason : `${reason} All servers stop once, because the leader must end.`;
    stages.push(stageOf({ number, kind, ...lists, ...stop, reason: why, steps }, work));
    leader = steps.at(-1)?.leader ?? null;
  }
  return { kind: 'built', stages, proof };
}

/**
 * For a change of ids, restarts one after the other are better than a full stop. Each needs its own consent.
 */
function bestSchedule(
  transition: Transition,
  setting: StageOptions,
  start: StageStart,
  rules: StageRules,
): Pick<StageDraft, 'fullStop' | 'found'> {
  const attempt = (fullStop: boolean): Pick<StageDraft, 'fullStop' | 'found'> => {
    const state = startOf(transition, setting, start, { fullStop, ...rules });
    return { fullStop, found: provedSchedule(state, setting.faults, setting.replicated) };
  };
  const first = attempt(stopsAll(transition, setting));
  const isBetter = first.fullStop || first.found.kind === 'proved' || transition.kind !== 'renumber';
  return isBetter || !setting.consents.allowOutage ? first : attempt(true);
}

/** Whether the cheapest allowed schedule stops all servers. */
function stopsAll(transition: Transition, { changesOneByOne, consents }: StageOptions): boolean {
  if (transition.isTogether === true || (!changesOneByOne && changesServerList(transition))) return true;
  return transition.kind === 'renumber' && !consents.allowRenumber;
}

function startOf(
  { from, to, fresh }: Transition,
  setting: StageOptions,
  { leader, down, gone }: StageStart,
  rules: StageRules & Pick<StageState, 'fullStop'>,
): StageState {
  const { family, observers, acceptsSeeds, quorumKerberos } = setting;
  // With Kerberos, a member accepts only hosts on the server list that it started with.
  const accepted = fresh.filter((host) => !quorumKerberos || idOf(from, host) !== undefined);
  const seeds = acceptsSeeds ? accepted.filter((host) => idOf(observers, host) === undefined) : [];
  return stateAtStart(
    { from, to, fresh, gone, family, leader, seeds, ...gateOfOrder(setting, from, to), ...rules },
    down,
  );
}

/** The elections of the cheapest schedule, before its proof and without the rules for Kerberos. */
export function electionsIn(stage: RouteStage, setting: StageOptions, start: StageStart): StageElections {
  const transition = membershipChange(stage, 'restart');
  const rules = {
    fullStop: stopsAll(transition, setting),
    ...releaseRules(transition.work, setting.releases),
  };
  const steps = schedule(startOf(transition, setting, start, rules));
  // Without a schedule, the next search avoids this stage.
  if (steps === null) return { elections: 1, leader: null };
  return { elections: countElections(steps), leader: steps.at(-1)?.leader ?? null };
}

/** Adds the proof of one more stage. */
function withStage(proof: Proof, number: number, { verdict, states, refutation }: ScriptProof): Proof {
  return {
    ...proof,
    verdict: verdict === 'unsafe' ? 'unsafe' : verdict === 'cut-short' ? 'unproved' : proof.verdict,
    states: proof.states + states,
    counterexample: refutation === null ? null : { stage: number, events: refutation.counterexample },
  };
}

function countElections(steps: readonly Pick<Step, 'elections'>[]): number {
  return steps.reduce((sum, step) => sum + step.elections, 0);
}

/** Expected cost of all stages together. */
export function expectedOf(stages: readonly Stage[], basis: TimeBasis): Expected {
  const steps = stages.flatMap((stage) => stage.steps);
  return {
    elections: countElections(steps),
    ...expectedTimes(stages, basis),
    measuredStages: fittingElections(basis)?.stages ?? 0,
    rebuiltHosts: new Set(rebuiltHosts(stages)).size,
    configurationRounds: stages.filter((stage) =>
      changesServerList({ kind: stage.kind, work: workOf(stage) }),
    ).length,
  };
}
