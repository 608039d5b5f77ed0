// Finds the state of a stage that matches the observations, where the running ensemble changes its server list.

import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { changesList } from '../../planner/predict/reconfigure.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { Failure } from '../contract/failure.js';
import type { HostObservation } from '../contract/observation.js';
import { leadersOf, type ClusterSnapshot } from './cluster-snapshot.js';
import {
  awaitsStart,
  isFenced,
  readStageState,
  reseedStamp,
  type StageContext,
  type StateReading,
} from './stage-state.js';
import { hostUnknown, memberDown, twoLeaders, unexpectedServer } from './state-failures.js';
import type { ListInUse, ServerState } from '../../model/stage.js';

/**
 * Whether the gate before this step must hold for a while: a change of the list needs a quorum of both lists, and the end of a
 * stage is the start of the next. A server without a vote can stop at any time.
 */
export function mustSettle(next: PlannedStep | undefined): boolean {
  return next === undefined || changesList(next.kind);
}

/** The leader reports the list in force. Without a leader, the newest list on a disk counts. */
export function readReconfigureState(context: StageContext, snapshot: ClusterSnapshot): StateReading {
  const { stage } = context;
  const addresses = addressesIn(stage.from, stage.ensemble);
  const leaders = leadersOf(snapshot.services).filter((address) => addresses.includes(address));
  if (leaders.length > 1) return refused(twoLeaders(leaders, snapshot));
  const leader = leaders[0] ?? null;
  const configuration = listInForce(context, snapshot, leader);
  if ('code' in configuration) return refused(configuration);
  const servers: ServerState[] = [];
  for (const address of addresses) {
    const server = toServerState(context, snapshot, address, configuration);
    if ('code' in server) return refused(server);
    servers.push(server);
  }
  const { from, ensemble: to, fullStop } = stage;
  // A leader that has just removed itself reports for a moment that it leads.
  const listedLeader = leader !== null && idOf(configuration, leader) !== undefined ? leader : null;
  const stageState = {
    from,
    to,
    fresh: stage.fresh,
    ...(context.reseeds.length > 0 ? { reseeds: context.reseeds } : {}),
    fullStop,
    family: context.family,
    ...context.rules,
    servers,
    leader: listedLeader,
    configuration,
  };
  return { kind: 'state', unwritten: [], loaded: [], stageState };
}

function refused(failure: Failure): StateReading {
  return { kind: 'refused', failure };
}

function listInForce(
  context: StageContext,
  snapshot: ClusterSnapshot,
  leader: Address | null,
): Ensemble | Failure {
  const { stage, begun } = context;
  const service = leader === null ? undefined : snapshot.services.get(leader);
  // A leader that has just removed itself can answer `srvr` but not `conf`. Then the newest list on a disk counts.
  if (service?.ensemble === null && !begun)
    return notReconfigurable(service.address, 'it does not report its list (`conf`)');
  if (service?.listVersion === '0x0')
    return notReconfigurable(service.address, 'it runs with reconfigEnabled=false');
  const list = service?.ensemble ?? newestOnDisk(snapshot) ?? stage.from;
  const unknown = list.filter(
    (member) =>
      idOf(stage.from, member.address) !== member.id && idOf(stage.ensemble, member.address) !== member.id,
  );
  const stays = stage.from.filter((member) => idOf(stage.ensemble, member.address) === member.id);
  const missing = stays.filter((member) => idOf(list, member.address) === undefined);
  if (unknown.length > 0 || missing.length > 0 || (!begun && !sameEnsemble(list, stage.from)))
    return foreignList(list, context, leader);
  return list;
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

function toServerState(
  context: StageContext,
  snapshot: ClusterSnapshot,
  address: Address,
  configuration: Ensemble,
): ServerState | Failure {
  const host = snapshot.hosts.get(address);
  if (host === undefined || host.kind === 'unknown')
    return hostUnknown(address, host?.reason ?? 'it was not asked');
  const { stage, openHosts } = context;
  const installed = isInstalled(context, host);
  const isMember = idOf(configuration, address) !== undefined;
  const holds: ListInUse = !isMember ? 'nothing' : idOf(stage.from, address) === undefined ? 'to' : 'from';
  const server = { address, holds, running: host.running, fenced: isFenced(host), installed };
  const stays = idOf(stage.from, address) !== undefined && idOf(stage.ensemble, address) !== undefined;
  // The step of a new member without a vote is repeated. Started by hand, it would have a list without itself.
  const mustRun = installed && isMember && (stays || stage.fresh.includes(address));
  if (mustRun && !host.running && !openHosts.includes(address) && !awaitsStart(context, host))
    return memberDown(host, snapshot);
  const isUnexpected = idOf(stage.from, address) === undefined && host.running && !installed;
  return isUnexpected && !isMember && !openHosts.includes(address) && !context.reseeds.includes(address)
    ? unexpectedServer(host, stage.from, snapshot)
    : server;
}

/** A disk that must start empty in this stage has done so if it has the stamp of the stage. */
function isInstalled({ stage, stamp, reseeds }: StageContext, host: HostObservation): boolean {
  const reseed = reseeds.includes(host.address);
  const wasObserver = idOf(stage.observers?.from ?? [], host.address) !== undefined;
  if (!reseed && (wasObserver || !stage.fresh.includes(host.address))) return true;
  const stamped = host.stamp === (reseed ? reseedStamp(stamp) : stamp);
  return stamped && (host.running || host.hasData);
}

function notReconfigurable(address: Address, what: string): Failure {
  return {
    code: 'not-as-planned',
    responsible: 'operator',
    message: `${address} can’t change its server list while it runs: ${what}`,
    seen: [`${address}: ${what}`],
    expected: 'servers with reconfigEnabled=true, which tell their server list',
    next: [
      'set reconfigEnabled=true and 4lw.commands.whitelist=srvr,mntr,conf on every member, one restart each, or plan without --reconfig',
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

/** Finds the state of a stage, by either method. Observations that match no state of the stage are refused. */
export function readState(context: StageContext, snapshot: ClusterSnapshot): StateReading {
  return context.stage.method === 'reconfigure'
    ? readReconfigureState(context, snapshot)
    : readStageState(context, snapshot);
}
