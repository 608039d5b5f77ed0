// Reads the state of a stage that works by restarts. Each server has either the old or the new server list.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn, describeEnsemble, idOf, sameEnsemble } from '../../model/ensemble.js';
import { type StageSide, type ServerState, withSeed } from '../../model/stage.js';
import { isRequestedFullStop } from '../../planner/stage-state.js';
import { factsOf } from '../../planner/work/rolling.js';
import { type HostObservation, instanceOf, type StoppedHost } from '../contract/observation.js';
import type { LoadedList } from '../journal/events.js';
import { type ClusterSnapshot, conditionIn, leadersOf, reconfigurableHost } from './cluster-snapshot.js';
import { hasSecondServer, seedState } from './seed-state.js';
import {
  awaitsStart,
  isFenced,
  isInstalled,
  type RefusedState,
  refusedState,
  reseedStamp,
  type ServerReading,
  type StageContext,
  type StateReading,
} from './stage-reading.js';
import {
  hostUnknown,
  memberDown,
  memberStopped,
  twoLeaders,
  unexpectedConfiguration,
  unexpectedServer,
  wrongId,
} from './state-failures.js';
import { readMovingMember } from './move-state.js';

/** Finds the state of the stage, or refuses with the first observation that matches no state. */
export function readRestartState(context: StageContext, snapshot: ClusterSnapshot): StateReading {
  const { stage, reseeds, gone = [] } = context;
  const addresses = addressesIn(stage.from, stage.ensemble);
  const servers: ServerState[] = [];
  for (const address of addresses) {
    const reading = readAnyMember(context, snapshot, address);
    if (reading.kind === 'refused') return reading;
    servers.push(reading.server);
  }
  const leaders = leadersOf(snapshot.services).filter((address) => addresses.includes(address));
  if (leaders.length > 1) return refusedState(twoLeaders(leaders, snapshot));
  const seeds = (context.seeds?.planned ?? []).filter((address) => canSeed(snapshot, address));
  const startable = (context.startable ?? []).filter((address) => canStartAgain(context, snapshot, address));
  return {
    kind: 'state',
    ...instancesIn(snapshot),
    unwritten: context.openHosts.filter((address) => isUnwritten(context, snapshot, address)),
    loaded: newlyLoaded(context, snapshot),
    stageState: {
      from: stage.from,
      to: stage.ensemble,
      fresh: stage.fresh,
      ...(reseeds.length > 0 ? { reseeds } : {}),
      ...(gone.length > 0 ? { gone } : {}),
      fullStop: isRequestedFullStop(stage),
      family: context.family,
      ...context.rules,
      servers,
      leader: leaders[0] ?? null,
      ...(startable.length > 0 ? { startable } : {}),
      ...(seeds.length > 0 ? { seeds } : {}),
      ...(seeds.length > 0 && reconfigurableHost(snapshot) !== null ? { seedsFollow: true } : {}),
    },
  };
}

/** The seed of a serving member is a second server. That of any other is its own server, with other files. */
function canSeed({ hosts, services }: ClusterSnapshot, address: Address): boolean {
  const host = hosts.get(address);
  return (
    host?.kind !== 'observed' || host.hasFixedList !== true || (services.get(address)?.mode ?? null) !== null
  );
}

function instancesIn({ hosts }: ClusterSnapshot): { readonly instances?: ReadonlyMap<Address, string> } {
  const ids = [...hosts].flatMap(([address, host]) => {
    const instance = instanceOf(host);
    return instance === undefined ? [] : [[address, instance.id] as const];
  });
  return ids.length === 0 ? {} : { instances: new Map(ids) };
}

function readAnyMember(context: StageContext, snapshot: ClusterSnapshot, address: Address): ServerReading {
  const move = context.rules?.move;
  const read = (given: StageContext): ServerReading => readMember(given, snapshot, address);
  return move?.member === address ? readMovingMember(context, snapshot, move, read) : read(context);
}

function readMember(context: StageContext, snapshot: ClusterSnapshot, address: Address): ServerReading {
  const { stage, gone = [] } = context;
  // A new machine can have the address of one that is gone.
  const condition = conditionIn(snapshot, address, stage.fresh.includes(address) ? [] : gone);
  if (condition.kind === 'gone') {
    const holds = idOf(stage.from, address) === undefined ? 'nothing' : 'from';
    return found({ address, running: false, fenced: true, installed: true, holds });
  }
  const host = snapshot.hosts.get(address);
  if (host?.kind === 'unknown' && host.obstacle === 'stopped')
    return readWithoutFiles(context, snapshot, host);
  if (host?.kind !== 'observed')
    return refusedState(hostUnknown(address, host?.reason ?? 'it was not asked'));
  const seed = seedState(context, host, condition);
  if (seed !== null) return found(seed);
  const isOutgoing = idOf(stage.ensemble, address) === undefined;
  if (isOutgoing) return found(serverOf(context, host, 'from'));
  return (isInstalled(context, host) ? readInstalled : readBeforeInstall)(context, snapshot, host);
}

/**
 * Reads a stopped member whose files are not known. Only a held one can show that it has had its step. Without its
 * files, it has a state only if the stage keeps the server list, or if its next instance gets the list of a template anyway.
 */
function readWithoutFiles(
  context: StageContext,
  snapshot: ClusterSnapshot,
  host: StoppedHost,
): ServerReading {
  const { stage, work, reseeds, down = [] } = context;
  const { address } = host;
  const isResize = work.kind === 'resize';
  if (!isResize && !sameEnsemble(stage.from, stage.ensemble))
    return refusedState(hostUnknown(address, host.reason));
  const installed = ![...stage.fresh, ...reseeds].includes(address);
  const stopped = { address, running: false, fenced: host.isHeld, installed };
  if (idOf(stage.from, address) === undefined) return found({ ...stopped, holds: 'nothing' });
  if (idOf(stage.ensemble, address) === undefined) return found({ ...stopped, holds: 'from' });
  if (installed && !mayBeDown(context, address) && !down.includes(address))
    return refusedState(memberStopped(host, snapshot));
  const holds = isResize || !installed || stillNeedsRestart(context, host) ? 'from' : 'to';
  return found({ ...stopped, fenced: host.isHeld && !installed, holds });
}

/** A full stop also holds the members that have had their step. Their next step only starts them, as after any stop. */
function stillNeedsRestart(context: StageContext, host: StoppedHost): boolean {
  const { work } = context;
  const hasHadIt = host.isHeld && isReplaced(context, host);
  return work.kind === 'rolling' && work.servers.includes(host.address) && !hasHadIt;
}

/** Reads a member that keeps its disk for the rest of the stage. */
function readInstalled(
  context: StageContext,
  snapshot: ClusterSnapshot,
  host: HostObservation,
): ServerReading {
  const list = readList(context, snapshot, host);
  if (list.kind === 'refused')
    return canRestoreFiles(context, host) ? found(serverOf(context, host, 'from')) : list;
  const isStopped = conditionIn(snapshot, host.address).kind === 'stopped';
  if (isStopped && !mayBeDown(context, host.address) && !awaitsStart(context, host))
    return refusedState(memberDown(host, snapshot));
  return found(serverOf(context, host, list.inUse));
}

/**
 * Whether the step of a rollback repairs the files of this stopped member. Example: the operator's command has switched to a
 * release that has no `zoo.cfg`. The rollback runs the command with the former version, and brings the saved file back.
 */
function canRestoreFiles({ work, openHosts }: StageContext, { address, running }: HostObservation): boolean {
  return (
    work.kind === 'rolling' &&
    work.config.kind === 'restore' &&
    work.servers.includes(address) &&
    openHosts.includes(address) &&
    !running
  );
}

/**
 * Reads a host that must still start from an empty disk: a new member, or one that is rebuilt or reseeded.
 */
function readBeforeInstall(
  context: StageContext,
  snapshot: ClusterSnapshot,
  host: HostObservation,
): ServerReading {
  const { stage, reseeds, openHosts } = context;
  const isRebuilt = idOf(stage.from, host.address) !== undefined;
  const untouched = serverOf(context, host, isRebuilt ? 'from' : 'nothing');
  if (reseeds.includes(host.address)) {
    const list = readList(context, snapshot, host);
    if (list.kind === 'list') return found(serverOf(context, host, list.inUse));
    // An interrupted install can have left half a file. That does no harm while the server is stopped.
    return host.running ? list : found(untouched);
  }
  if (host.running && !isRebuilt && !openHosts.includes(host.address))
    return refusedState(unexpectedServer(host, stage.from, snapshot));
  return hasSecondServer(context, snapshot, host)
    ? found(withSeed(untouched, 'second-server'))
    : found(untouched);
}

function serverOf(context: StageContext, host: HostObservation, holds: StageSide): ServerState {
  const { address, running } = host;
  return { address, running, fenced: isFenced(host), installed: isInstalled(context, host), holds };
}

function found(server: ServerState): ServerReading {
  return { kind: 'server', server };
}

/**
 * Whether the run itself explains why this member is stopped: a step has stopped it, the stage stops all
 * servers, or a rollback will bring this former member back with its own disk.
 */
function mayBeDown({ stage, openHosts, stopped = [], begun }: StageContext, address: Address): boolean {
  const returns = idOf(stage.from, address) === undefined && !stage.fresh.includes(address);
  return [...openHosts, ...stopped].includes(address) || returns || (isRequestedFullStop(stage) && begun);
}

/** `from`: the server still needs its step in this stage. `to`: it has had it. */
type ListReading = { readonly kind: 'list'; readonly inUse: 'from' | 'to' } | RefusedState;

/**
 * Which server list the process uses, or would use after a start. From 3.5 on, a serving server reports its
 * list. Otherwise its file tells, unless the file has changed since the process started.
 */
function readList(context: StageContext, snapshot: ClusterSnapshot, host: HostObservation): ListReading {
  const { stage } = context;
  const reported = host.running ? (snapshot.services.get(host.address)?.ensemble ?? null) : null;
  const isOutdated = isProcessOutdated(context, host);
  if (reported === null && isOutdated) return readOutdatedList(context, host);
  const list = reported ?? host.ensemble;
  if (list === null) return refusedState(unexpectedConfiguration(host, 'it has no server list'));
  const isNew = sameEnsemble(list, stage.ensemble);
  if (!isNew && !sameEnsemble(list, stage.from))
    return refusedState(unexpectedConfiguration(host, `it holds ${describeEnsemble(list)}`, stage));
  const id = idOf(list, host.address) ?? null;
  if (!isOutdated && host.serverId !== id) return refusedState(wrongId(host, id, stage));
  return { kind: 'list', inUse: hasHadStep(context, snapshot, host, isNew) ? 'to' : 'from' };
}

/** Reads a process that has not loaded its present file, and does not report its server list. */
function readOutdatedList(context: StageContext, host: HostObservation): ListReading {
  const { stage } = context;
  // Within a run, only an interrupted `update` writes the file without the restart.
  if (!context.openHosts.includes(host.address))
    return refusedState(unexpectedConfiguration(host, 'its configuration changed after its start'));
  // In a rollback, the list that the process still has is the one that the stage returns to.
  const { ensemble = stage.from } = listAtStart(context, host) ?? {};
  const isNew = sameEnsemble(ensemble, stage.ensemble) && !sameEnsemble(ensemble, stage.from);
  return { kind: 'list', inUse: isNew ? 'to' : 'from' };
}

/**
 * Whether the server shows the result of its step. Some stages change no voter, so the server list does not
 * tell that.
 */
function hasHadStep(
  context: StageContext,
  { services }: ClusterSnapshot,
  host: HostObservation,
  hasNewList: boolean,
): boolean {
  const { work } = context;
  // The step writes the stamp while the server is stopped, so the stamp proves a restart.
  const isStamped = host.stamp === context.stamp || host.stamp === reseedStamp(context.stamp);
  const isRestarted = isStamped || isReplaced(context, host);
  switch (work.kind) {
    case 'membership':
    case 'resize':
    case 'observers':
    case 'recovery':
    case 'move':
      return hasNewList;
    case 'admit': {
      // The list at the start counts: with `reconfigEnabled=true`, the file of a running server changes.
      const { observers = [] } = listAtStart(context, host) ?? host;
      return !isProcessOutdated(context, host) && missingFrom(observers, work.hosts).length === 0;
    }
    case 'rolling': {
      const { versions } = factsOf(work.how);
      const version = services.get(host.address)?.version ?? null;
      const hasVersion = versions === null || version === null || version === versions.to;
      const isRepeated = context.repeats?.includes(host.address) === true;
      return (isRestarted && hasVersion && !isRepeated) || !work.servers.includes(host.address);
    }
  }
}

/** Whether a step has found another instance on this host, and the present one is as a new one would be. */
function isReplaced(
  { replaced }: StageContext,
  { address, instance }: HostObservation | StoppedHost,
): boolean {
  const former = replaced?.get(address);
  return instance !== undefined && former !== undefined && instance.id !== former && !instance.isOutdated;
}

/**
 * Whether a process runs with an older server list than the one in its file. This compares the lists, and not
 * the times of the file and the process, because clocks are set back.
 */
function isProcessOutdated(context: StageContext, host: HostObservation): boolean {
  if (!host.running) return false;
  const started = listAtStart(context, host);
  return (
    host.isBehind === true || (started !== undefined && !sameEnsemble(started.ensemble, host.ensemble ?? []))
  );
}

/** The server list that the journal has for this process. There is none if the process is new to the run. */
function listAtStart({ loaded }: StageContext, host: HostObservation): LoadedList | undefined {
  return loaded.find(({ address, process }) => address === host.address && process === host.process);
}

/**
 * The server lists of the processes that are new to the run. A process reads its list only when it starts, so
 * the file of a new process shows the list that it uses. The journal keeps it for when the file has changed.
 */
function newlyLoaded(context: StageContext, { hosts, services }: ClusterSnapshot): readonly LoadedList[] {
  return [...hosts.values()].flatMap((host) => {
    if (host.kind === 'unknown' || host.process === null) return [];
    const { address, process, observers = [] } = host;
    const ensemble = services.get(address)?.ensemble ?? host.ensemble;
    if (listAtStart(context, host) !== undefined || ensemble === null) return [];
    return [{ address, process, ensemble, ...(observers.length === 0 ? {} : { observers }) }];
  });
}

/** Whether the next start of this running server would fail, or would load another list than the new one. */
function isUnwritten(context: StageContext, { hosts, services }: ClusterSnapshot, address: Address): boolean {
  const { stage } = context;
  const host = hosts.get(address);
  if (host?.kind !== 'observed' || !host.running) return false;
  if (host.start === 'blocked' && idOf(stage.ensemble, address) !== undefined) return true;
  const loaded = services.get(address)?.ensemble ?? listAtStart(context, host)?.ensemble;
  if (loaded === undefined) return false;
  return sameEnsemble(loaded, stage.ensemble) && !sameEnsemble(host.ensemble ?? [], stage.ensemble);
}

/**
 * Whether an outgoing member has failed by itself, and its files are intact. It must have its data: an empty
 * server would vote for a leader that lacks acknowledged writes.
 */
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
