// What a stage does, as a union.
//
// `Stage` is the shape that plans and journals store. It describes its work by `method` and by optional
// fields, because each release must open what earlier releases wrote. This file alone decodes and writes
// those fields, and `checkPlan` refuses a file in which they contradict each other. The views, the proof and
// the engine all use `StageWork`, so they can't disagree on what a stage does.

import { isResize } from '../../model/change/replicas.js';
import type { VersionStep } from '../../model/change/upgrade.js';
import type { Address, Member } from '../../model/ensemble.js';
import type { StepKind } from '../../model/stage.js';
import type { NewConfiguration, ObserverChange, Plan, Stage } from '../plan.js';
import { traitsOf } from '../platform-traits.js';
import type { Recovery } from '../recovery/recovery.js';
import { factsOf, type KeptPods, type RestartFacts, type RollingKind } from './rolling.js';
import type { Move } from './move.js';
import { enablesReconfiguration } from '../../model/change/setting.js';

export type StageWork = CommonWork | ResizeWork;

/** The work that the fields of a stage show without its platform. */
export type CommonWork = MembershipWork | ObserversWork | AdmitWork | RollingWork | RecoveryWork | MoveWork;

/** How a server list changes: each server restarts with the new list, or the running ensemble changes it. */
export type ListMethod = Stage['method'];

/** Voting members join, leave, get another id or are rebuilt. `from`, `ensemble` and `fresh` say which. */
export interface MembershipWork {
  readonly kind: 'membership';
  readonly method: ListMethod;
  /**
   * Null if the observers stay as they are. An observer that becomes a voting member stops being an
   * observer in the same stage. A rollback also removes the hosts that an `admit` stage has listed.
   */
  readonly observers: ObserverChange | null;
}

/** A StatefulSet gets another size. Each pod that starts takes its server list from the set's template. */
interface ResizeWork {
  readonly kind: 'resize';
}

/** Observers join, leave or are rebuilt. Tasks do this work: the steps only start members that are down. */
export interface ObserversWork {
  readonly kind: 'observers';
  readonly method: ListMethod;
  readonly observers: ObserverChange;
}

/**
 * Every member restarts with `hosts` as observers on its server list. With Kerberos between the servers, a
 * member accepts no host that it did not know at its start. A later stage starts the servers of `hosts`.
 */
export interface AdmitWork {
  readonly kind: 'admit';
  readonly hosts: readonly Member[];
}

/** One server after the other stops and starts again. No server list changes. */
export interface RollingWork {
  readonly kind: 'rolling';
  /** The members that restart, and the observers that restart after them. */
  readonly servers: readonly Address[];
  readonly config: ConfigChange;
  /** The operator's shell command, if any. It runs on each host while the server there is stopped. */
  readonly whileStopped: string | null;
  readonly how: RollingKind;
}

/** All servers stop, get the same data and the new server list, and start. Tasks do this work: it has no steps. */
export interface RecoveryWork {
  readonly kind: 'recovery';
  readonly recovery: Recovery;
}

/** A member goes to a new machine. For the ensemble that is a rebuild, so `fresh` names the member. */
export interface MoveWork {
  readonly kind: 'move';
  readonly move: Move;
}

/** What happens to the configuration of a server that restarts. */
export type ConfigChange =
  | { readonly kind: 'none' }
  /** Its `zoo.cfg` gets these lines. */
  | { readonly kind: 'set'; readonly settings: Readonly<Record<string, string>> }
  /** It gets a configuration that the platform has generated, as DC/OS does from `config.yaml`. */
  | { readonly kind: 'roll-out'; readonly configuration: NewConfiguration }
  /** A rollback brings back the configuration that it had before the stage with the stamp `savedBy`. */
  | { readonly kind: 'restore'; readonly savedBy: string; readonly endsReconfiguration?: true };

/** The fields of `Stage` that store its work, and can be absent. */
export type OptionalField = {
  [Field in keyof Stage]-?: undefined extends Stage[Field] ? Field : never;
}[Exclude<keyof Stage, 'fullStopFor'>];

/** The fields that every stage has, whatever its work is. */
export type StageFrame = Omit<Stage, 'method' | OptionalField>;

/** The part of a stage that stores its work. */
export type StoredWork = Pick<Stage, 'kind' | 'method' | OptionalField>;

/**
 * The work of a stage. It never fails, because every journal must open: if `kind` contradicts the other
 * fields, those fields decide. `checkPlan` refuses such a plan before a run starts.
 */
export function workOn(platform: string, stage: Stage): StageWork {
  const work = workOf(stage);
  const isPlain = work.kind === 'membership' && work.method === 'restart' && work.observers === null;
  const isOfPods = isPlain && hasPods({ platform });
  return isOfPods && isResize(stage.from, stage.ensemble) ? { kind: 'resize' } : work;
}

/** The same for readers to which a resize is a change of members like any other. It is stored as one. */
export function workOf(stage: StoredWork): CommonWork {
  const { kind, method, admits, restarts, observers, recovery, move } = stage;
  if (move !== undefined) return { kind: 'move', move };
  if (recovery !== undefined) return { kind: 'recovery', recovery };
  if (restarts !== undefined) {
    const [config, whileStopped] = [configOf(stage), stage.whileStopped ?? null];
    return { kind: 'rolling', servers: restarts, config, whileStopped, how: howOf(stage) };
  }
  if (admits !== undefined) return { kind: 'admit', hosts: admits };
  if (kind === 'observers' && observers !== undefined) return { kind: 'observers', method, observers };
  return { kind: 'membership', method, observers: observers ?? null };
}

function howOf({ upgrade, reboot, keepsPods: isInPod, newPods }: StoredWork): RollingKind {
  if (reboot !== undefined) return { kind: 'reboot', ...reboot };
  if (upgrade !== undefined) return { kind: 'upgrade', versions: upgrade };
  if (isInPod !== true) return { kind: 'restart' };
  return {
    kind: 'container',
    kept: newPods === undefined ? { kind: 'all' } : { kind: 'unchanged', except: newPods },
  };
}

function configOf({ restores, endsReconfiguration, settings, newConfiguration }: StoredWork): ConfigChange {
  if (restores !== undefined)
    return { kind: 'restore', savedBy: restores, ...(endsReconfiguration && { endsReconfiguration }) };
  if (settings !== undefined) return { kind: 'set', settings };
  if (newConfiguration !== undefined) return { kind: 'roll-out', configuration: newConfiguration };
  return { kind: 'none' };
}

/** Restarts without a command of the operator. */
export function plainRestarts(
  servers: readonly Address[],
  config: ConfigChange = { kind: 'none' },
): RollingWork {
  return { kind: 'rolling', servers, config, whileStopped: null, how: { kind: 'restart' } };
}

/** The stage that does this work: the inverse of `workOn`. If `frame` is a stage, its work is replaced. */
export function stageOf(frame: StageFrame, work: StageWork): Stage {
  const { number, kind, from, ensemble, renumbered, fresh, fullStop, fullStopFor, reason, steps } = frame;
  const { method, ...optional } = fieldsOf(work);
  const stop = { fullStop, ...(fullStopFor !== undefined && { fullStopFor }) };
  return { number, kind, method, from, ensemble, renumbered, fresh, ...stop, reason, steps, ...optional };
}

/** The keys come in the order in which released plans and journals have them. */
function fieldsOf(work: StageWork): Omit<StoredWork, 'kind'> {
  switch (work.kind) {
    case 'membership':
    case 'observers':
      return { method: work.method, ...(work.observers === null ? {} : { observers: work.observers }) };
    case 'resize':
      return { method: 'restart' };
    case 'admit':
      return { method: 'restart', admits: work.hosts };
    case 'recovery':
      return { method: 'restart', recovery: work.recovery };
    case 'move':
      return { method: 'restart', move: work.move };
    case 'rolling':
      return { method: 'restart', restarts: work.servers, ...rollingFields(work) };
  }
}

function rollingFields(work: RollingWork): Pick<Stage, OptionalField> {
  const { how, whileStopped } = work;
  const [command, config] = [whileStopped === null ? {} : { whileStopped }, configField(work)];
  switch (how.kind) {
    case 'restart':
      return { ...command, ...config };
    case 'container':
      return {
        ...command,
        ...config,
        keepsPods: true,
        ...(how.kept.kind === 'unchanged' && { newPods: how.kept.except }),
      };
    case 'reboot':
      return { ...command, reboot: { limitMs: how.limitMs } };
    case 'upgrade':
      return work.config.kind === 'restore'
        ? { ...config, ...command, upgrade: how.versions }
        : { upgrade: how.versions, ...command, ...config };
  }
}

function configField({ config }: RollingWork): Pick<Stage, OptionalField> {
  switch (config.kind) {
    case 'none':
      return {};
    case 'set':
      return { settings: config.settings };
    case 'roll-out':
      return { newConfiguration: config.configuration };
    case 'restore':
      return { restores: config.savedBy, ...(config.endsReconfiguration && { endsReconfiguration: true }) };
  }
}

// Questions that many readers have. Each is a switch, so that a new kind of work must answer all of them.

/** Whether the running ensemble changes its own server list in this stage (ZooKeeper 3.5.4 and later). */
export function isByReconfiguration(stage: StoredWork): boolean {
  const work = workOf(stage);
  switch (work.kind) {
    case 'membership':
    case 'observers':
      return work.method === 'reconfigure';
    case 'admit':
    case 'rolling':
    case 'recovery':
    case 'move':
      return false;
  }
}

/** How the stage changes the observers, if it does. */
export function observerChangeOf(stage: StoredWork): ObserverChange | null {
  const work = workOf(stage);
  switch (work.kind) {
    case 'membership':
    case 'observers':
      return work.observers;
    case 'admit':
    case 'rolling':
    case 'recovery':
    case 'move':
      return null;
  }
}

/** The work of a stage that restarts servers with the server list that they have. Null for other stages. */
export function rollingWorkOf(stage: StoredWork): RollingWork | null {
  const work = workOf(stage);
  return work.kind === 'rolling' ? work : null;
}

/** Whether the stage turns dynamic reconfiguration on. All servers then get the key before the first one restarts. */
export function beginsReconfiguration(stage: StoredWork): boolean {
  return enablesReconfiguration(newSettingsOf(stage));
}

/** The member that the stage moves, and its machines. Null for other stages. */
export function moveOf(stage: StoredWork): Move | null {
  const work = workOf(stage);
  return work.kind === 'move' ? work.move : null;
}

/** The moves of these stages, in their order. */
export function movesIn(stages: readonly StoredWork[]): readonly Move[] {
  return stages.flatMap((stage) => moveOf(stage) ?? []);
}

/** The hosts that start from an empty disk. For a member that moves, that is its new machine: the old one keeps its data. */
export function emptyHostsOf(stage: StoredWork & Pick<Stage, 'fresh'>): readonly Address[] {
  const move = moveOf(stage);
  return move === null ? stage.fresh : [move.to.host];
}

/** Whether the stage only stops and starts servers: it changes no file, and runs no command of the operator. */
export function isPlainRestart(stage: StoredWork): boolean {
  const work = rollingWorkOf(stage);
  return (
    work !== null && factsOf(work.how).isPlain && work.config.kind === 'none' && work.whileStopped === null
  );
}

/** What a step `restart` means in this stage. Outside of rolling work it is a plain restart. */
export function restartFactsOf(stage: StoredWork | undefined): RestartFacts {
  return factsOf((stage && rollingWorkOf(stage)?.how) ?? { kind: 'restart' });
}

/** The word for a step of this stage. Plans and journals store a reboot as the step `restart`. */
export function stepVerb(kind: StepKind, stage: StoredWork | undefined): string {
  return kind === 'restart' ? restartFactsOf(stage).verb : kind;
}

/** Whether hosts reboot in these stages. A reboot shares its plan with no other work. */
export function reboots({ stages }: { readonly stages: readonly StoredWork[] }): boolean {
  return stages.some((stage) => restartFactsOf(stage).hostAway !== null);
}

/** The stage that resizes a StatefulSet, if the plan has one. */
export function resizeIn({ platform, stages }: Pick<Plan, 'platform' | 'stages'>): Stage | undefined {
  return stages.find((stage) => workOn(platform, stage).kind === 'resize');
}

/** The rolling work of those stages that belong to an upgrade, or to its rollback. */
export function upgradesIn(stages: readonly Stage[]): readonly UpgradeRound[] {
  return stages.flatMap((stage) => {
    const [work, { versions }] = [rollingWorkOf(stage), restartFactsOf(stage)];
    return work === null || versions === null ? [] : [{ ...work, stage, versions }];
  });
}

export interface UpgradeRound extends RollingWork {
  readonly stage: Stage;
  readonly versions: VersionStep;
}

/** The configuration that the stage rolls out, if it does. */
export function newConfigurationOf(stage: StoredWork): NewConfiguration | null {
  const config = rollingWorkOf(stage)?.config;
  return config?.kind === 'roll-out' ? config.configuration : null;
}

/** The hosts that the members accept from this stage on. Empty unless its work is `admit`. */
export function hostsAdmittedBy(stage: StoredWork): readonly Member[] {
  const work = workOf(stage);
  return work.kind === 'admit' ? work.hosts : [];
}

/** The lines that the stage writes into each `zoo.cfg`. Empty if it writes none. */
export function newSettingsOf(stage: StoredWork): Readonly<Record<string, string>> {
  const work = rollingWorkOf(stage);
  return work === null ? {} : settingsOf(work.config);
}

/** The lines that each `zoo.cfg` gets. Empty unless the change is `set`. */
export function settingsOf(config: ConfigChange): Readonly<Record<string, string>> {
  return config.kind === 'set' ? config.settings : {};
}

/** Whether the members are the pods of a StatefulSet. */
export function hasPods({ platform }: Pick<Plan, 'platform'>): boolean {
  return traitsOf(platform).capabilities.replicas;
}

/** The release whose hazard makes this stage a full stop. */
export function fullStopReleaseOf({ fullStopFor }: StageFrame): string | undefined {
  return fullStopFor;
}

/** That holds for all stages, also for an added one and a rollback. */
export function keptPodsIn({
  stages,
}: {
  readonly stages: readonly StoredWork[];
}): KeptPods | { readonly kind: 'none' } {
  const how = stages.map((stage) => rollingWorkOf(stage)?.how).find((one) => one?.kind === 'container');
  return how?.kept ?? { kind: 'none' };
}

/** A plan of plain restarts, with these pods kept. */
export function withKeptPods(plan: Plan, kept: KeptPods): Plan {
  const stages = plan.stages.map((stage) => {
    const work = rollingWorkOf(stage);
    return work === null ? stage : stageOf(stage, { ...work, how: { kind: 'container', kept } });
  });
  return { ...plan, stages };
}
