// What a stage does, as a union.
//
// `Stage` is the shape that plans and journals store. It describes its work by `method` and by optional
// fields, because each release must open what earlier releases wrote. This file alone decodes and writes
// those fields, and `checkPlan` refuses a file in which they contradict each other. The views, the proof and
// the engine all use `StageWork`, so they can't disagree on what a stage does.

import type { VersionStep } from '../../model/change/upgrade.js';
import type { Address, Member } from '../../model/ensemble.js';
import type { NewConfiguration, ObserverChange, Stage } from '../plan.js';
import type { Recovery } from '../recovery/recovery.js';

export type StageWork = MembershipWork | ObserversWork | AdmitWork | RollingWork | RecoveryWork;

/** Work that stops and starts one server after the other, and changes no server list. */
export type RollingWork = RestartWork | UpgradeWork | RebootWork;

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

/** Servers restart one after the other. No server list changes. */
export interface RestartWork {
  readonly kind: 'restart';
  /** The members that restart, and the observers that restart after them. */
  readonly servers: readonly Address[];
  readonly config: ConfigChange;
  /** The operator's shell command, if any. It runs on each host while the server there is stopped. */
  readonly whileStopped: string | null;
}

/**
 * Like a restart, but each server must report `versions.to` afterwards. `whileStopped` installs that
 * version. Both versions are equal in a last round that only changes a setting.
 */
export interface UpgradeWork extends Omit<RestartWork, 'kind'> {
  readonly kind: 'upgrade';
  readonly versions: VersionStep;
}

/** Like a restart, but each host reboots while its server is stopped. `config` is always `none`. */
export interface RebootWork extends Omit<RestartWork, 'kind'> {
  readonly kind: 'reboot';
  /** The run stops if a host has not returned after this time. */
  readonly limitMs: number;
}

/** All servers stop, get the same data and the new server list, and start. Tasks do this work: it has no steps. */
export interface RecoveryWork {
  readonly kind: 'recovery';
  readonly recovery: Recovery;
}

/** What happens to the configuration of a server that restarts. */
export type ConfigChange =
  | { readonly kind: 'none' }
  /** Its `zoo.cfg` gets these lines. */
  | { readonly kind: 'set'; readonly settings: Readonly<Record<string, string>> }
  /** It gets a configuration that the platform has generated, as DC/OS does from `config.yaml`. */
  | { readonly kind: 'roll-out'; readonly configuration: NewConfiguration }
  /** A rollback brings back the configuration that it had before the stage with the stamp `savedBy`. */
  | { readonly kind: 'restore'; readonly savedBy: string };

/** The fields of `Stage` that can be absent. */
export type OptionalField = {
  [Field in keyof Stage]-?: undefined extends Stage[Field] ? Field : never;
}[keyof Stage];

/** The fields that every stage has, whatever its work is. */
export type StageFrame = Omit<Stage, 'method' | OptionalField>;

/** The part of a stage that stores its work. */
export type StoredWork = Pick<Stage, 'kind' | 'method' | OptionalField>;

/**
 * The work of a stage. It never fails, because every journal must open: if `kind` contradicts the other
 * fields, those fields decide. `checkPlan` refuses such a plan before a run starts.
 */
export function workOf(stage: StoredWork): StageWork {
  const { kind, method, admits, restarts, upgrade, reboot, observers, recovery } = stage;
  if (recovery !== undefined) return { kind: 'recovery', recovery };
  if (restarts !== undefined) {
    const round = { servers: restarts, config: configOf(stage), whileStopped: stage.whileStopped ?? null };
    if (reboot !== undefined) return { kind: 'reboot', ...round, ...reboot };
    return upgrade === undefined
      ? { kind: 'restart', ...round }
      : { kind: 'upgrade', ...round, versions: upgrade };
  }
  if (admits !== undefined) return { kind: 'admit', hosts: admits };
  if (kind === 'observers' && observers !== undefined) return { kind: 'observers', method, observers };
  return { kind: 'membership', method, observers: observers ?? null };
}

function configOf({ restores, settings, newConfiguration }: StoredWork): ConfigChange {
  if (restores !== undefined) return { kind: 'restore', savedBy: restores };
  if (settings !== undefined) return { kind: 'set', settings };
  if (newConfiguration !== undefined) return { kind: 'roll-out', configuration: newConfiguration };
  return { kind: 'none' };
}

/** The stage that does this work: the inverse of `workOf`. If `frame` is a stage, its work is replaced. */
export function stageOf(frame: StageFrame, work: StageWork): Stage {
  const { number, kind, from, ensemble, renumbered, fresh, fullStop, reason, steps } = frame;
  const { method, ...optional } = fieldsOf(work);
  return { number, kind, method, from, ensemble, renumbered, fresh, fullStop, reason, steps, ...optional };
}

/** The keys come in the order in which released plans and journals have them. */
function fieldsOf(work: StageWork): Omit<StoredWork, 'kind'> {
  switch (work.kind) {
    case 'membership':
    case 'observers':
      return { method: work.method, ...(work.observers === null ? {} : { observers: work.observers }) };
    case 'admit':
      return { method: 'restart', admits: work.hosts };
    case 'recovery':
      return { method: 'restart', recovery: work.recovery };
    case 'restart':
      return { method: 'restart', restarts: work.servers, ...commandField(work), ...configField(work) };
    case 'reboot':
      return {
        method: 'restart',
        restarts: work.servers,
        ...commandField(work),
        reboot: { limitMs: work.limitMs },
      };
    case 'upgrade': {
      const [command, config, upgrade] = [commandField(work), configField(work), work.versions];
      return work.config.kind === 'restore'
        ? { method: 'restart', restarts: work.servers, ...config, ...command, upgrade }
        : { method: 'restart', restarts: work.servers, upgrade, ...command, ...config };
    }
  }
}

function commandField({ whileStopped }: RollingWork): Pick<Stage, 'whileStopped'> {
  return whileStopped === null ? {} : { whileStopped };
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
      return { restores: config.savedBy };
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
    case 'restart':
    case 'upgrade':
    case 'reboot':
    case 'recovery':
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
    case 'restart':
    case 'upgrade':
    case 'reboot':
    case 'recovery':
      return null;
  }
}

/** The work of a stage that restarts servers with the server list that they have. Null for other stages. */
export function restartWorkOf(stage: StoredWork): RollingWork | null {
  const work = workOf(stage);
  switch (work.kind) {
    case 'restart':
    case 'upgrade':
    case 'reboot':
      return work;
    case 'membership':
    case 'observers':
    case 'admit':
    case 'recovery':
      return null;
  }
}

/** The work of a stage that belongs to an upgrade, or to its rollback. Null for other stages. */
export function upgradeWorkOf(stage: StoredWork): UpgradeWork | null {
  const work = restartWorkOf(stage);
  return work?.kind === 'upgrade' ? work : null;
}

/** The work of a stage that reboots hosts. Null for other stages. */
export function rebootWorkOf(stage: StoredWork): RebootWork | null {
  const work = workOf(stage);
  return work.kind === 'reboot' ? work : null;
}

/** The configuration that the stage rolls out, if it does. */
export function newConfigurationOf(stage: StoredWork): NewConfiguration | null {
  const config = restartWorkOf(stage)?.config;
  return config?.kind === 'roll-out' ? config.configuration : null;
}

/** The hosts that the members accept from this stage on. Empty unless its work is `admit`. */
export function hostsAdmittedBy(stage: StoredWork): readonly Member[] {
  const work = workOf(stage);
  return work.kind === 'admit' ? work.hosts : [];
}

/** The lines that the stage writes into each `zoo.cfg`. Empty if it writes none. */
export function newSettingsOf(stage: StoredWork): Readonly<Record<string, string>> {
  const work = restartWorkOf(stage);
  return work === null ? {} : settingsOf(work.config);
}

/** The lines that each `zoo.cfg` gets. Empty unless the change is `set`. */
export function settingsOf(config: ConfigChange): Readonly<Record<string, string>> {
  return config.kind === 'set' ? config.settings : {};
}
