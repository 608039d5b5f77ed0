// Finds the state of a stage that matches the observations, or the first observation that matches none.

import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { missingFrom } from '../../model/change.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import type { Stage } from '../../planner/plan.js';
import type { StageRules, StageState } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import type { LoadedList } from '../journal/events.js';
import type { HostObservation } from '../contract/observation.js';
import { leadersOf, reconfigurableHost, type ClusterSnapshot } from './cluster-snapshot.js';
import type { ListInUse, ServerState } from '../../model/stage.js';
import { hasSecondServer, type SeedContext, seedState } from './seed-state.js';
import {
  hostUnknown,
  memberDown,
  twoLeaders,
  unexpectedConfiguration,
  unexpectedServer,
} from './state-failures.js';

/** What the journal adds to the observations. */
export interface StageContext {
  readonly stage: Stage;
  readonly family: ZooKeeperFamily;
  /** The stamp that the installs of this stage leave on a disk. */
  readonly stamp: string;
  /** Hosts of steps without an observed end: the steps can be incomplete. */
  readonly openHosts: readonly Address[];
  /** Hosts that the run has stopped and not started again; absent: none. */
  readonly stopped?: readonly Address[];
  /** Hosts whose data differed. They start again from an empty disk, with another stamp. */
  readonly reseeds: readonly Address[];
  /** Members whose machines are gone. They are not observed. */
  readonly gone?: readonly Address[];
  /** `rulesOf`, and that of the platform; absent: none. */
  readonly rules?: StageRules & Pick<StageState, 'isNewListFinal'>;
  /** The server list that each process was started with, if the run observed it. */
  readonly loaded: readonly LoadedList[];
  /** Absent: the run has not begun. */
  readonly seeds?: SeedContext;
  /** Members that the plan starts with their present data, and the run has not started yet; absent: none. */
  readonly down?: readonly Address[];
  /** Outgoing members that the run can start if they fail; absent: none. */
  readonly startable?: readonly Address[];
  /** Whether the stage has begun: before that, every other member of its first ensemble must be up. */
  readonly begun: boolean;
}

export type StateReading =
  /** `unwritten`: servers that run with the new list, but an incomplete step left another one in their file. */
  | {
      readonly kind: 'state';
      readonly stageState: StageState;
      readonly unwritten: readonly Address[];
      /** Lists of the processes that the run observes for the first time. */
      readonly loaded: readonly LoadedList[];
    }
  | { readonly kind: 'refused'; readonly failure: Failure };

/** Finds the state of a stage. Observations that match no state of the stage are refused. */
export function readStageState(context: StageContext, snapshot: ClusterSnapshot): StateReading {
  const { stage } = context;
  const addresses = addressesIn(stage.from, stage.ensemble);
  const servers: ServerState[] = [];
  for (const address of addresses) {
    const server = toServerState(context, snapshot, address);
    if ('code' in server) return { kind: 'refused', failure: server };
    servers.push(server);
  }
  const leaders = leadersOf(snapshot.services).filter((address) => addresses.includes(address));
  if (leaders.length > 1) return { kind: 'refused', failure: twoLeaders(leaders, snapshot) };
  const planned = context.seeds?.planned ?? [];
  const startable = (context.startable ?? []).filter((address) => canStartAgain(context, snapshot, address));
  return {
    kind: 'state',
    unwritten: context.openHosts.filter((address) => isUnwritten(context, snapshot, address)),
    loaded: newlyLoaded(context, snapshot),
    stageState: {
      from: stage.from,
      to: stage.ensemble,
      fresh: stage.fresh,
      ...(context.reseeds.length > 0 ? { reseeds: context.reseeds } : {}),
      ...(context.gone === undefined || context.gone.length === 0 ? {} : { gone: context.gone }),
      fullStop: stage.fullStop,
      family: context.family,
      ...context.rules,
      servers,
      leader: leaders[0] ?? null,
      ...(startable.length > 0 ? { startable } : {}),
      ...(planned.length > 0 ? { seeds: planned } : {}),
      ...(planned.length > 0 && reconfigurableHost(snapshot) !== null ? { seedsFollow: true } : {}),
    },
  };
}

/** Whether an outgoing member has failed with its files intact. Without data it would vote for a server that lacks writes. */
function canStartAgain(
  { stage, stopped = [] }: StageContext,
  { hosts }: ClusterSnapshot,
  address: Address,
): boolean {
  const host = hosts.get(address);
  if (host?.kind !== 'observed' || host.running || isFenced(host) || stopped.includes(address)) return false;
  return (
    host.hasData &&
    host.serverId === idOf(stage.from, address) &&
    sameEnsemble(host.ensemble ?? [], stage.from)
  );
}

/** A process reads its server list only when it starts. So the list in the file of a new process is its list. */
function newlyLoaded({ loaded }: StageContext, { hosts, services }: ClusterSnapshot): readonly LoadedList[] {
  return [...hosts.values()].flatMap((host) => {
    if (host.kind === 'unknown' || host.process === null) return [];
    const { address, process, observers = [] } = host;
    const ensemble = services.get(address)?.ensemble ?? host.ensemble;
    const isKnown = loaded.some((one) => one.address === address && one.process === process);
    if (isKnown || ensemble === null) return [];
    return [{ address, process, ensemble, ...(observers.length === 0 ? {} : { observers }) }];
  });
}

/** Whether the process runs with an older list than the one in its file. Clocks can't show this: they are set back. */
function isBehind(context: StageContext, { ensemble, ...host }: HostObservation): boolean {
  const started = listAtStart(context, host);
  return host.isBehind === true || (started !== undefined && !sameEnsemble(started.ensemble, ensemble ?? []));
}

/** Undefined: the run observes this process for the first time. */
function listAtStart(
  { loaded }: StageContext,
  { address, process }: Pick<HostObservation, 'address' | 'process'>,
): LoadedList | undefined {
  return loaded.find((one) => one.address === address && one.process === process);
}

function isUnwritten(context: StageContext, { hosts, services }: ClusterSnapshot, address: Address): boolean {
  const { stage } = context;
  const host = hosts.get(address);
  if (host === undefined || host.kind === 'unknown' || !host.running) return false;
  if ((host.start === 'blocked' || host.isStartable === false) && idOf(stage.ensemble, address) !== undefined)
    return true;
  const loaded = services.get(address)?.ensemble ?? listAtStart(context, host)?.ensemble;
  if (loaded === undefined) return false;
  return sameEnsemble(loaded, stage.ensemble) && !sameEnsemble(host.ensemble ?? [], stage.ensemble);
}

/** The stamp of a host that starts again from an empty disk. */
export function reseedStamp(stamp: string): string {
  return `${stamp}/reseed`;
}

function toServerState(
  context: StageContext,
  snapshot: ClusterSnapshot,
  address: Address,
): ServerState | Failure {
  const host = snapshot.hosts.get(address);
  if (context.gone?.includes(address) === true && !context.stage.fresh.includes(address))
    return { address, running: false, fenced: true, installed: true, holds: 'from' };
  if (host === undefined || host.kind === 'unknown')
    return hostUnknown(address, host?.reason ?? 'it was not asked');
  const seed = seedState(context, snapshot, host);
  if (seed !== null) return seed;
  const { stage } = context;
  const fenced = isFenced(host);
  const reseed = context.reseeds.includes(address);
  const fresh = reseed || stage.fresh.includes(address);
  const stamped = host.stamp === (reseed ? reseedStamp(context.stamp) : context.stamp);
  // An install that broke off before the first start left a stamp, but no data. It is repeated.
  const installed = !fresh || (stamped && (host.running || host.hasData));
  const base = { address, running: host.running, fenced, installed };
  if (idOf(stage.ensemble, address) === undefined) return { ...base, holds: 'from' };
  if (!installed) {
    const rebuilt = idOf(stage.from, address) !== undefined;
    if (host.running && !rebuilt && !reseed && !context.openHosts.includes(address))
      return unexpectedServer(host, stage.from, snapshot);
    const held = reseed ? listHeld(context, snapshot, host) : rebuilt ? 'from' : 'nothing';
    const seeded =
      !reseed && hasSecondServer(context, snapshot, host)
        ? ({ seeded: true, hasSecondServer: true } as const)
        : {};
    if (typeof held === 'string') return { ...base, holds: held, ...seeded };
    // An incomplete start from an empty disk could have left half a file.
    return host.running ? held : { ...base, holds: rebuilt ? 'from' : 'nothing' };
  }
  const holds = listHeld(context, snapshot, host);
  if (typeof holds !== 'string') return holds;
  if (!host.running && !mayBeDown(context, address) && !awaitsStart(context, host))
    return memberDown(host, snapshot);
  return { ...base, holds };
}

/** Whether neither a reboot nor a supervisor can bring the server back. */
export function isFenced({ running, enabled, start, isStartable }: HostObservation): boolean {
  return !running && !enabled && start !== 'allowed' && isStartable !== true;
}

/** Stopped by the run itself: by a step, in a full stop, or before it returns with its own disk (a rollback). */
function mayBeDown({ stage, openHosts, stopped = [], begun }: StageContext, address: Address): boolean {
  const returns = idOf(stage.from, address) === undefined && !stage.fresh.includes(address);
  return [...openHosts, ...stopped].includes(address) || returns || (stage.fullStop && begun);
}

/** Whether the plan starts this member. Without data it would vote for a server that lacks writes. */
export function awaitsStart({ down = [] }: StageContext, { address, hasData }: HostObservation): boolean {
  return hasData && down.includes(address);
}

function listHeld(
  context: StageContext,
  snapshot: ClusterSnapshot,
  host: HostObservation,
): ListInUse | Failure {
  const { stage } = context;
  const service = snapshot.services.get(host.address);
  const loaded = host.running ? (service?.ensemble ?? null) : null;
  const staleProcess = host.running && isBehind(context, host);
  if (loaded === null && staleProcess) {
    // The process has not read its file. Only an incomplete `update` of the run does this.
    if (!context.openHosts.includes(host.address))
      return unexpectedConfiguration(host, 'its configuration changed after its start');
    // A rollback returns to the list that the process still has.
    const { ensemble = stage.from } = listAtStart(context, host) ?? {};
    return sameEnsemble(ensemble, stage.ensemble) && !sameEnsemble(ensemble, stage.from) ? 'to' : 'from';
  }
  const list = loaded ?? host.ensemble;
  if (list === null) return unexpectedConfiguration(host, 'it has no server list');
  const holds = sameEnsemble(list, stage.ensemble) ? 'to' : sameEnsemble(list, stage.from) ? 'from' : null;
  if (holds === null) return unexpectedConfiguration(host, `it holds ${describeEnsemble(list)}`, stage);
  const held: Ensemble = holds === 'to' ? stage.ensemble : stage.from;
  if (!staleProcess && host.serverId !== (idOf(held, host.address) ?? null)) {
    return unexpectedConfiguration(host, `its myid is ${host.serverId ?? 'missing or no number'}`, stage);
  }
  if (stage.admits !== undefined) {
    // With `reconfigEnabled=true`, the file of a running server changes.
    const { observers = [] } = listAtStart(context, host) ?? host;
    return !staleProcess && missingFrom(observers, stage.admits).length === 0 ? 'to' : 'from';
  }
  if (stage.restarts === undefined) return holds;
  // The stamp gets on the disk while the server is stopped.
  const isRestarted = host.stamp === context.stamp || host.stamp === reseedStamp(context.stamp);
  const version = stage.upgrade?.to;
  const hasVersion = version === undefined || (service?.version ?? version) === version;
  return (isRestarted && hasVersion) || !stage.restarts.includes(host.address) ? 'to' : 'from';
}
