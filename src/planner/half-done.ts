// Plans the rest of a change that somebody has left half done: some members have one server list, and some another.
//
// The plan has one stage, from the list that the operator gives up to the one that stays. To finish a change and to undo it
// are the same stage with the lists exchanged. Unlike other stages, it starts in the middle, from the observed servers.

import { missingFrom } from '../model/change.js';
import { type Address, type Ensemble, idOf, renumbered } from '../model/ensemble.js';
import { formatList } from '../model/wording.js';
import type { Replicated } from '../proof/script-proof.js';
import { isGone } from '../proof/zookeeper/topology.js';
import type { Finding, HalfDoneServer, Plan, StageKind } from './plan.js';
import { traitsOf } from './platform-traits.js';
import { buildStages, type BuiltStages, type StageOptions } from './route/build-stages.js';
import { membershipChange } from './route/transition.js';
import { provedSchedule } from './schedule/proved-schedule.js';
import { gateOfOrder } from './shortcuts.js';
import { releaseRules } from './stage-releases.js';
import type { StageState } from './stage-state.js';
import { hasPods } from './work/stage-work.js';

/** The only stage. If no order is safe while the service runs, it stops all servers, provided the operator allows that. */
export function halfDoneStages(
  { from, to }: Readonly<Record<'from' | 'to', Ensemble>>,
  servers: readonly HalfDoneServer[],
  setting: StageOptions,
): BuiltStages {
  const { family, leader, gone, consents, changesOneByOne } = setting;
  const fresh = servers
    .filter(({ address, installed }) => !installed && !gone.includes(address))
    .map(({ address }) => address);
  const kind = kindOf(from, to);
  const transition = membershipChange({ kind, from, to, fresh }, 'restart');
  const seeds = setting.acceptsSeeds && !setting.quorumKerberos ? fresh : [];
  const attempt = (fullStop: boolean, faults: number): BuiltStages => {
    const start = withServers(
      {
        from,
        to,
        fresh,
        gone,
        family,
        leader,
        fullStop,
        seeds,
        ...releaseRules(transition.work, setting.releases),
        ...gateOfOrder(setting, from, to),
        servers: [],
      },
      servers,
    );
    const replicated = storesOfHalfDone(setting.replicated, from, servers);
    const reason = 'members have two server lists: this stage gives all of them the same one';
    return buildStages([transition], { ...setting, faults }, () => ({
      fullStop,
      reason,
      found: provedSchedule(start, faults, replicated),
    }));
  };
  const mayRoll = changesOneByOne && (kind !== 'renumber' || consents.allowRenumber);
  const rolling = mayRoll ? attempt(false, setting.faults) : null;
  if (rolling?.kind === 'built') return rolling;
  if (consents.allowOutage) {
    // One fault can break a rule before the first step: a stopped server that returns can have the id of a running one. No
    // order avoids that, and to leave the members as they are is worse. The plan then says that it tolerates no fault.
    const stopped = attempt(true, setting.faults);
    return stopped.kind === 'built' ? stopped : attempt(true, 0);
  }
  return rolling ?? { kind: 'unscheduled', transition, number: 1, refuted: null };
}

function kindOf(
  from: Ensemble,
  to: Ensemble,
): Extract<StageKind, 'replace' | 'grow' | 'shrink' | 'renumber'> {
  if (renumbered(from, to).length > 0) return 'renumber';
  if (missingFrom(to, from).length === 0) return 'grow';
  return missingFrom(from, to).length === 0 ? 'shrink' : 'replace';
}

/** The state of a stage with these servers. A machine that is gone counts as fenced. */
export function withServers(stage: StageState, servers: readonly HalfDoneServer[]): StageState {
  return {
    ...stage,
    servers: servers.map((server) =>
      isGone(stage, server.address) ? { ...server, running: false, fenced: true, installed: true } : server,
    ),
  };
}

/** The members that were stopped, and return with their own data. */
function returningMembers(from: Ensemble, servers: readonly HalfDoneServer[]): readonly Address[] {
  return servers
    .filter(({ address, running, holds }) => idOf(from, address) === undefined && holds === 'to' && !running)
    .map(({ address }) => address);
}

/** As in a rollback, a member that returns empties its Mesos logs, and the model of these logs has no such replica. */
function storesOfHalfDone(
  all: readonly Replicated[],
  from: Ensemble,
  servers: readonly HalfDoneServer[],
): readonly Replicated[] {
  return returningMembers(from, servers).length > 0 ? ['zookeeper'] : all;
}

/** The replicated stores that the proof of a plan covers. */
export function provedStores({
  platform,
  from,
  halfDone = [],
}: Pick<Plan, 'platform' | 'from' | 'halfDone'>): readonly Replicated[] {
  return storesOfHalfDone(traitsOf(platform).replicated, from, halfDone);
}

/** What the operator must know about such a plan. */
export function halfDoneFindings(
  plan: Pick<Plan, 'platform' | 'from'>,
  servers: readonly HalfDoneServer[],
): readonly Finding[] {
  const holding = (side: HalfDoneServer['holds']): readonly Address[] =>
    servers.filter(({ holds, running }) => running && holds === side).map(({ address }) => address);
  const returning = formatList(returningMembers(plan.from, servers));
  const isPartlyProved =
    provedStores({ ...plan, halfDone: servers }).length < traitsOf(plan.platform).replicated.length;
  return [
    {
      rule: 'half-done',
      severity: 'warning',
      subject: 'server list',
      message: `A change was left half done. Running with the target's server list: ${formatList(holding('to'))}. With the other list: ${formatList(holding('from'))}. The plan starts from this state.${isPartlyProved ? ` ${returning} will return with empty logs of Mesos, so the proof covers only ZooKeeper.` : ''}`,
      remedy: 'Make sure that nobody continues that change by hand.',
    },
  ];
}

/** Why no order of restarts is safe from this state. */
export function noOrderFinding(
  { platform, from, to }: Pick<Plan, 'platform' | 'from' | 'to'>,
  counterexample: readonly string[],
): Finding {
  const moved = renumbered(from, to);
  const cause =
    counterexample.at(-1) ??
    (moved.length > 0
      ? `The lists give ${formatList(moved)} different ids, so servers with one list can't follow a leader with the other.`
      : 'Each order would stop a server while another one is missing, or start one that can’t join.');
  return {
    rule: 'no-schedule',
    severity: 'error',
    subject: 'half-done change',
    message: `No safe order of restarts leads from the present state to this target. ${cause}`,
    remedy: hasPods({ platform })
      ? `Choose the other size: --replicas ${from.length}.`
      : 'Stop all servers once with --allow-outage, or choose the other server list as the target.',
  };
}
