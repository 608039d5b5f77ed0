// Reads the state of a stage in which the running ensemble changes its own server list (`reconfig`).

import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import type { StageSide, ServerState } from '../../model/stage.js';
import { observerChangeOf } from '../../planner/work/stage-work.js';
import type { Failure } from '../contract/failure.js';
import type { HostObservation } from '../contract/observation.js';
import { type ClusterSnapshot, conditionIn, leadersOf } from './cluster-snapshot.js';
import {
  awaitsStart,
  isFenced,
  isInstalled,
  type RefusedState,
  refusedState,
  type ServerReading,
  type StageContext,
  type StateReading,
} from './stage-reading.js';
import { isGone } from '../../proof/zookeeper/topology.js';
import { hostUnknown, memberDown, twoLeaders, unexpectedServer } from './state-failures.js';

/** Finds the state of the stage, or refuses with the first observation that matches no state. */
export function readReconfigureState(context: StageContext, snapshot: ClusterSnapshot): StateReading {
  const { stage } = context;
  const addresses = addressesIn(stage.from, stage.ensemble);
  const leaders = leadersOf(snapshot.services).filter((address) => addresses.includes(address));
  if (leaders.length > 1) return refusedState(twoLeaders(leaders, snapshot));
  const leader = leaders[0] ?? null;
  const inForce = readListInForce(context, snapshot, leader);
  if (inForce.kind === 'refused') return inForce;
  const configuration = inForce.list;
  const servers: ServerState[] = [];
  for (const address of addresses) {
    const reading = readMember(context, snapshot, address, configuration);
    if (reading.kind === 'refused') return reading;
    servers.push(reading.server);
  }
  const { from, ensemble: to, fullStop } = stage;
  // A leader that has just removed itself from the list still reports for a moment that it leads.
  const listedLeader = leader !== null && idOf(configuration, leader) !== undefined ? leader : null;
  const stageState = {
    from,
    to,
    fresh: stage.fresh,
    ...(context.reseeds.length > 0 ? { reseeds: context.reseeds } : {}),
    ...((context.gone ?? []).length > 0 ? { gone: context.gone ?? [] } : {}),
    fullStop,
    family: context.family,
    ...context.rules,
    servers,
    leader: listedLeader,
    configuration,
  };
  return { kind: 'state', unwritten: [], loaded: [], stageState };
}

/** The leader reports the server list in force. Without its report, the newest list on a disk counts. */
function readListInForce(
  context: StageContext,
  snapshot: ClusterSnapshot,
  leader: Address | null,
): { readonly kind: 'list'; readonly list: Ensemble } | RefusedState {
  const service = leader === null ? undefined : snapshot.services.get(leader);
  // During the stage this is no fault: a leader that has just removed itself answers `srvr`, but not `conf`.
  if (service?.ensemble === null && !context.begun)
    return refusedState(notReconfigurable(service.address, 'it does not report its list (`conf`)'));
  if (service?.listVersion === '0x0')
    return refusedState(notReconfigurable(service.address, 'it runs with reconfigEnabled=false'));
  const list = service?.ensemble ?? newestOnDisk(snapshot) ?? context.stage.from;
  return belongsToStage(context, list)
    ? { kind: 'list', list }
    : refusedState(foreignList(list, context, leader));
}

/** Whether the steps of the stage can lead to this list: it has all members that stay, and no foreign one. */
function belongsToStage({ stage, begun }: StageContext, list: Ensemble): boolean {
  const areKnown = list.every(
    ({ id, address }) => idOf(stage.from, address) === id || idOf(stage.ensemble, address) === id,
  );
  const staying = stage.from.filter(({ id, address }) => idOf(stage.ensemble, address) === id);
  const isComplete = staying.every(({ address }) => idOf(list, address) !== undefined);
  return areKnown && isComplete && (begun || sameEnsemble(list, stage.from));
}

function newestOnDisk({ hosts }: ClusterSnapshot): Ensemble | null {
  const lists = [...hosts.values()].flatMap((host) =>
    host.kind === 'observed' && host.ensemble !== null && typeof host.listVersion === 'string'
      ? [{ version: BigInt(host.listVersion), ensemble: host.ensemble }]
      : [],
  );
  const newest = lists.sort((a, b) => (a.version < b.version ? 1 : a.version > b.version ? -1 : 0));
  return newest[0]?.ensemble ?? null;
}

function readMember(
  context: StageContext,
  snapshot: ClusterSnapshot,
  address: Address,
  configuration: Ensemble,
): ServerReading {
  if (isGone({ gone: context.gone ?? [], fresh: context.stage.fresh }, address)) {
    const holds = sideOf(context, address, configuration);
    return { kind: 'server', server: { address, holds, running: false, fenced: true, installed: true } };
  }
  const host = snapshot.hosts.get(address);
  if (host?.kind !== 'observed')
    return refusedState(hostUnknown(address, host?.reason ?? 'it was not asked'));
  const server = serverOf(context, host, configuration);
  // An interrupted step explains both a missing process and an unexpected one.
  if (context.openHosts.includes(address)) return { kind: 'server', server };
  const isStopped = conditionIn(snapshot, address).kind === 'stopped';
  const isExplained = awaitsStart(context, host) || context.stopped?.includes(address) === true;
  if (isStopped && mustRun(context, server) && !isExplained) return refusedState(memberDown(host, snapshot));
  if (!isStopped && mustBeStopped(context, server))
    return refusedState(unexpectedServer(host, context.stage.from, snapshot));
  return { kind: 'server', server };
}

function sideOf({ stage }: StageContext, address: Address, configuration: Ensemble): StageSide {
  if (idOf(configuration, address) === undefined) return 'nothing';
  return idOf(stage.from, address) === undefined ? 'to' : 'from';
}

function serverOf(context: StageContext, host: HostObservation, configuration: Ensemble): ServerState {
  const { stage, reseeds } = context;
  const { address, running } = host;
  const holds = sideOf(context, address, configuration);
  // An observer that becomes a voter keeps its data, so it needs no install.
  const wasObserver = idOf(observerChangeOf(stage)?.from ?? [], address) !== undefined;
  const installed = (wasObserver && !reseeds.includes(address)) || isInstalled(context, host);
  return { address, holds, running, fenced: isFenced(host), installed };
}

/**
 * Whether a stop of this server is a failure: it has a vote, and it stays or is new. If a new member stops
 * before it has a vote, the run repeats its `join` instead. The operator could not start that server by hand,
 * because the server list in its file lacks the server itself.
 */
function mustRun({ stage }: StageContext, { address, holds, installed }: ServerState): boolean {
  const stays = idOf(stage.from, address) !== undefined && idOf(stage.ensemble, address) !== undefined;
  return installed && holds !== 'nothing' && (stays || stage.fresh.includes(address));
}

/** Whether this is a new member that the run has not started yet. A server there belongs to somebody else. */
function mustBeStopped(
  { stage, reseeds }: StageContext,
  { address, holds, installed }: ServerState,
): boolean {
  const isNew = idOf(stage.from, address) === undefined;
  return isNew && !installed && holds === 'nothing' && !reseeds.includes(address);
}

function notReconfigurable(address: Address, what: string): Failure {
  return {
    code: 'not-as-planned',
    responsible: 'operator',
    message: `${address} can’t change its server list while it runs: ${what}`,
    seen: [`${address}: ${what}`],
    expected: 'servers with reconfigEnabled=true, which tell their server list',
    next: [
      'set reconfigEnabled=true and add srvr, mntr and conf to 4lw.commands.whitelist on every member, one restart each, or plan without --reconfig',
    ],
  };
}

function foreignList(list: Ensemble, { stage }: StageContext, leader: Address | null): Failure {
  return {
    code: 'unexpected-configuration',
    responsible: 'operator',
    message: `the server list of the ensemble belongs to no state of this stage: ${describeEnsemble(list)}`,
    seen: [`${leader ?? 'the newest list on a disk'}: ${describeEnsemble(list)}`],
    expected: `${describeEnsemble(stage.from)} before the stage, ${describeEnsemble(stage.ensemble)} after it`,
    next: ['find out what changed the list, and make a new plan from the present ensemble'],
  };
}
