// The servers of a stage with their roles and server lists: as observed, or as a plan predicts them.

import { spell } from '../../engine/contract/next-command.js';
import { type Address, addressesIn, idOf, sameEnsemble } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import type { Plan, Stage, Step } from '../../planner/plan.js';
import { type EnsembleHealth, ensembleHealth } from '../../engine/observe/ensemble-health.js';
import { conditionOf, hasNoPath } from '../../model/member-condition.js';
import type { ServerReport } from '../../model/server-report.js';
import type { RunState, StageProgress } from '../../engine/journal/run-state.js';
import { isSameStep } from '../../engine/journal/unneeded-steps.js';
import { isByReconfiguration } from '../../planner/work/stage-work.js';
import { leavesServerDown } from '../../model/stage.js';

/** `silent`: it does not serve. `unknown`: not observed yet. */
export type PictureRole = 'leader' | 'follower' | 'observer' | 'silent' | 'unknown';

/** A server of the ensemble before or after a stage. */
export interface PictureServer {
  readonly address: Address;
  /** In the ensemble after the stage; for an outgoing member, before it. */
  readonly id: number;
  /** Its id before the stage, when that was another one. */
  readonly idBefore: number | null;
  readonly role: PictureRole;
  readonly epoch: number | null;
  /** Which server list of the stage it has; null: neither, or unknown. */
  readonly list: 'old' | 'new' | null;
  readonly change: 'stays' | 'new member' | 'outgoing' | 'rebuilt' | 'moves';
  /** Whether a step works on it. */
  readonly busy: boolean;
  /** Whether it should serve and does not. */
  readonly missing: boolean;
}

export interface EnsemblePicture {
  readonly servers: readonly PictureServer[];
  /** Null: no leader, or several. */
  readonly leader: Address | null;
  /** Null: not observed yet. */
  readonly health: EnsembleHealth | null;
  /** Source of the data. */
  readonly basis: 'seen' | 'predicted' | 'last-gate' | 'end';
  /** Time of an observation from the journal, ms since the epoch; null for other sources. */
  readonly seenAt: number | null;
}

/** The present stage: the last one that was started, or the first. */
export function stageAt(state: RunState): Stage | undefined {
  const begun = state.stages.at(-1);
  return state.plan.stages.find((stage) => stage.number === begun?.number) ?? state.plan.stages[0];
}

/** The ensemble as `live` shows it, or as the last gate saw it. Null for a plan without stages. */
export function pictureNow(
  state: RunState,
  live: { readonly services: readonly ServerReport[] } | null,
): EnsemblePicture | null {
  const stage = stageAt(state);
  if (stage === undefined) return null;
  const begun = state.stages.at(-1);
  const taken = begun?.number === stage.number ? begun.steps : [];
  const over = begun?.number === stage.number && begun.endedAt !== null;
  const done = taken.filter((step) => step.result === 'done' || step.done !== null).map((step) => step.step);
  const open = taken.filter((step) => step.done === null).map((step) => step.step);
  // An interrupted step never ends; a later step on the same host replaces it.
  const last = new Map(taken.map(({ step }) => [step.host, step]));
  const underWay = open.filter((step) => last.get(step.host) === step);
  const lists = listsAfter(stage, done);
  // A step that has not ended could have changed the list already.
  for (const step of open) if (!done.some((other) => isSameStep(step, other))) lists.delete(step.host);
  // A rollback takes no step on a member that had not got the list which it undoes.
  if (over) for (const { address } of stage.ensemble) lists.set(address, 'new');
  const present = live !== null && live.services.length > 0 ? live.services : null;
  const past = present === null ? lastObservation(state, stage, begun) : null;
  const services = new Map((present ?? past?.services ?? []).map((service) => [service.address, service]));
  const servers = serversOf(stage, over, (address) => {
    const service = services.get(address);
    return {
      role: roleOf(service),
      epoch: service?.epoch ?? null,
      list: reportedList(stage, service) ?? lists.get(address) ?? null,
      busy: state.status === 'running' && underWay.some(({ host }) => host === address),
    };
  });
  const { basis, seenAt } = past ?? { basis: 'seen', seenAt: null };
  return { ...pictureOf(state.plan, stage, markMissing(servers, done), services), basis, seenAt };
}

/** The newest observation in the journal: what the last gate of the stage saw, and what was seen when the run stopped or finished. */
function lastObservation(
  { failure, serversAtStop, lastAt }: RunState,
  stage: Stage,
  begun: StageProgress | undefined,
): Pick<EnsemblePicture, 'basis' | 'seenAt'> & { readonly services: readonly ServerReport[] } {
  const first = begun?.number === stage.number ? { gate: begun.gate, at: begun.startedAt } : null;
  const last = (first && begun?.steps.findLast((step) => step.done !== null)?.done) ?? first;
  const isInStage = ({ address }: ServerReport): boolean =>
    idOf(stage.from, address) !== undefined || idOf(stage.ensemble, address) !== undefined;
  const before = (last?.gate.servers ?? []).filter(isInStage);
  const after = (failure?.servers ?? serversAtStop).filter(isInStage);
  const unchanged = before.filter(({ address }) => after.every((report) => report.address !== address));
  const services = [...after, ...unchanged];
  if (after.length > 0) return { basis: 'end', seenAt: lastAt, services };
  return { basis: 'last-gate', seenAt: last?.at ?? null, services };
}

/** What a plan does not predict. */
const notPredicted = { zxid: null, serverId: null, syncedFollowers: null, ensemble: null, evidence: '' };

/** The prediction of the plan after `done` steps of the stage; `done` is at least 1. */
export function picturePlanned(plan: Plan, stage: Stage, done: number): EnsemblePicture {
  const taken = stage.steps.slice(0, done);
  const last = taken.at(-1);
  const lists = listsAfter(stage, taken);
  const services = new Map(
    addressesIn(stage.from, stage.ensemble).map((address): [Address, ServerReport] => {
      // A seeded host copies the data until it joins.
      const isSeed = taken.findLast(({ host }) => host === address)?.kind === 'seed';
      const serves = last?.serving.includes(address) === true;
      const mode = last?.leader === address ? 'leader' : serves ? 'follower' : isSeed ? 'observer' : null;
      return [
        address,
        { ...notPredicted, address, port: mode === null ? 'refused' : 'open', mode, epoch: null },
      ];
    }),
  );
  const servers = serversOf(stage, done === stage.steps.length, (address) => ({
    role: roleOf(services.get(address)),
    epoch: null,
    list: lists.get(address) ?? null,
    busy: false,
  }));
  return { ...pictureOf(plan, stage, servers, services), basis: 'predicted', seenAt: null };
}

type Appearance = Pick<PictureServer, 'role' | 'epoch' | 'list' | 'busy'>;

/** `taken`: the finished steps. The run itself stopped some servers. */
function markMissing(
  servers: readonly PictureServer[],
  taken: readonly Pick<Step, 'kind' | 'host'>[],
): readonly PictureServer[] {
  return servers.map((server) => {
    const last = taken.findLast(({ host }) => host === server.address)?.kind;
    const away = server.change === 'outgoing' || (last !== undefined && leavesServerDown(last));
    const there = server.change === 'stays' || server.list === 'new';
    return { ...server, missing: server.role === 'silent' && !server.busy && !away && there };
  });
}

/** In the order of ids, outgoing members before new ones. After the stage, outgoing members are left out. */
function serversOf(
  stage: Stage,
  over: boolean,
  appearanceOf: (address: Address) => Appearance,
): readonly PictureServer[] {
  const renewal = stage.kind === 'move' ? 'moves' : 'rebuilt';
  const after = stage.ensemble.map(({ id, address }): PictureServer => {
    const before = idOf(stage.from, address);
    const renewed = before !== undefined && stage.fresh.includes(address);
    return {
      address,
      id,
      idBefore: before === undefined || before === id ? null : before,
      missing: false,
      change: over ? 'stays' : before === undefined ? 'new member' : renewed ? renewal : 'stays',
      ...appearanceOf(address),
    };
  });
  const gone = over
    ? []
    : stage.from
        .filter(({ address }) => idOf(stage.ensemble, address) === undefined)
        .map(({ id, address }): PictureServer => ({
          address,
          id,
          idBefore: null,
          missing: false,
          change: 'outgoing',
          ...appearanceOf(address),
        }));
  return [...gone, ...after].sort((a, b) => a.id - b.id);
}

/** The server list of each server. A reconfiguration changes all of them, other steps that of one host. */
function listsAfter(
  stage: Stage,
  taken: readonly Pick<Step, 'kind' | 'host'>[],
): Map<Address, 'old' | 'new'> {
  const lists = new Map<Address, 'old' | 'new'>(stage.from.map(({ address }) => [address, 'old']));
  for (const { kind, host } of taken) {
    if (kind === 'install' || kind === 'update' || kind === 'join') lists.set(host, 'new');
    if (kind === 'restart') lists.set(host, 'old');
    if (kind === 'add' || kind === 'remove')
      for (const { address } of stage.ensemble) lists.set(address, 'new');
  }
  return lists;
}

function reportedList(stage: Stage, service: ServerReport | undefined): 'old' | 'new' | null {
  const list = service?.ensemble ?? null;
  if (list === null) return null;
  if (sameEnsemble(list, stage.ensemble)) return 'new';
  return sameEnsemble(list, stage.from) ? 'old' : null;
}

function roleOf(service: ServerReport | undefined): PictureRole {
  if (service === undefined) return 'unknown';
  const condition = conditionOf({ report: service });
  switch (condition.kind) {
    case 'serves':
      return condition.mode === 'standalone' ? 'leader' : condition.mode;
    case 'unreachable':
      return hasNoPath(condition) ? 'unknown' : 'silent';
    case 'runs-without-serving':
    case 'stopped':
    case 'gone':
      return 'silent';
  }
}

/** Adds the health. When a server does not report its server list, the finished steps tell it. */
function pictureOf(
  { zookeeper }: Plan,
  stage: Stage,
  servers: readonly PictureServer[],
  services: ReadonlyMap<Address, ServerReport>,
): Omit<EnsemblePicture, 'basis' | 'seenAt'> {
  const lists = { old: stage.from, new: stage.ensemble };
  const reports = servers.flatMap(({ address, list }) => {
    const service = services.get(address);
    if (service === undefined) return [];
    return [{ ...service, ensemble: service.ensemble ?? (list === null ? null : lists[list]) }];
  });
  const health =
    reports.length === 0
      ? null
      : ensembleHealth(reports, {
          family: familyOf(zookeeper) ?? '3.5.4',
          expected: stage.from,
          next: stage.ensemble,
          reconfigures: isByReconfiguration(stage),
        });
  const [leader = null, ...others] = health?.leaders ?? [];
  return { servers, leader: others.length > 0 ? null : leader, health };
}

/** Null when there is no cluster: for simulations, plans and finished rehearsals. */
export function statusCommandLine({ purpose, status, clusterFile }: RunState): string | null {
  const isOver = status === 'finished' || status === 'abandoned';
  if (clusterFile === '' || purpose === 'simulation' || (purpose === 'rehearsal' && isOver)) return null;
  return spell({ kind: 'status' }, clusterFile);
}
