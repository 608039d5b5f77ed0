// Why members can't move, what a move waits for, and when a move would save an election.

import { isIpAddress } from '../../model/address.js';
import { missingFrom } from '../../model/change.js';
import { idOf } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import { needsRemedy } from '../../model/releases.js';
import { countWords, formatList, secondsWords } from '../../model/wording.js';
import type { Finding, Stage } from '../plan.js';
import { traitsOf } from '../platform-traits.js';
import type { PlanRequest } from '../request.js';
import type { Move } from '../work/move.js';
import { movesIn } from '../work/stage-work.js';

/** The errors that forbid the moves of this request. Empty for other requests. */
export function moveObstacles(request: PlanRequest): readonly Finding[] {
  const { change } = request;
  if (change.kind !== 'move') return [];
  const replace = change.moves.map((item) => `--replace ${item.old}=${item.new}`).join(' ');
  const subject = formatList(change.moves.map(({ old }) => old));
  const found = ensembleObstacle(request, replace) ?? memberObstacle(request, replace);
  return found === null ? [] : [{ rule: 'no-move', severity: 'error', subject, ...found }];
}

type Obstacle = Pick<Finding, 'message' | 'remedy'>;

function ensembleObstacle(request: PlanRequest, replace: string): Obstacle | null {
  const { platform, current, reconfigure, quorumKerberos, moves, halfDone } = request;
  const { capabilities, title } = traitsOf(platform);
  const remedy = `Use ${replace}.`;
  if (!capabilities.moves) return { message: `A member of ${title} can't move.`, remedy };
  if (reconfigure === true)
    return {
      message: "With reconfigEnabled=true, the servers write their own files, and a member can't move.",
      remedy: `${remedy} That replaces a follower without an election too.`,
    };
  if (quorumKerberos === true)
    return {
      message: 'With Kerberos between the servers, the members accept no new machine before it has the name.',
      remedy,
    };
  if (current.length < 3)
    return {
      message: `An ensemble of ${countWords(current.length, 'member')} has no quorum while a member moves.`,
      remedy,
    };
  if (halfDone !== undefined)
    return {
      message: 'The members have different server lists.',
      remedy: '`succession status` shows how to finish that change.',
    };
  if (moves === undefined)
    return {
      message:
        'A move depends on the machines, on DNS and on the Java of each member, so its plan needs the hosts.',
      remedy: 'Plan with a cluster file. `succession init HOST` writes one.',
    };
  return null;
}

function memberObstacle(
  { change, current, zookeeper, gone = [], moves = [] }: PlanRequest,
  replace: string,
): Obstacle | null {
  const lost = change.kind === 'move' ? change.moves.find(({ old }) => gone.includes(old)) : undefined;
  if (lost !== undefined)
    return {
      message: `The machine of ${lost.old} is gone, so the run has nothing to stop.`,
      remedy: `Point ${lost.old} at ${lost.new}, and then use --rebuild ${lost.old} --gone ${lost.old}.`,
    };
  // From 3.5 on, a server with a higher id calls back at the address that the new machine tells it (M.1).
  if (familyOf(zookeeper) === '3.5.4') return null;
  for (const { member, stale } of moves) {
    const higher = stale.filter((other) => (idOf(current, other) ?? -1) > (idOf(current, member) ?? 0));
    if (higher.length > 0)
      return {
        message: `${member} could not join after its move. ${staleCause(zookeeper, higher)}, and in ZooKeeper 3.4 the higher id opens each connection.`,
        remedy: `Use ${replace}, or upgrade ZooKeeper first.`,
      };
  }
  return null;
}

function staleCause(zookeeper: string, stale: readonly string[]): string {
  return !needsRemedy([zookeeper], 'restart-for-address')
    ? `Java on ${formatList(stale)} keeps the address of a name (names-cached)`
    : `ZooKeeper ${zookeeper} resolves a name only at its start (ZOOKEEPER-1506)`;
}

/** With a longer time to live, the operator should lower it first. */
const shortTtlMs = 60_000;

/** What the moves in these stages wait for, and why other members restart. */
export function moveFindings({ zookeeper }: PlanRequest, stages: readonly Stage[]): readonly Finding[] {
  return movesIn(stages).flatMap((move) => [...ttlFindings(move), ...staleFindings(zookeeper, move)]);
}

function ttlFindings({ member, ttlMs }: Move): readonly Finding[] {
  if (isIpAddress(member) || (ttlMs !== null && ttlMs <= shortTtlMs)) return [];
  const message =
    ttlMs === null
      ? `The time to live of ${member} in DNS is not known. The ensemble can be one member short for that much longer.`
      : `DNS resolvers can keep the old address of ${member} for ${secondsWords(ttlMs)}. The ensemble is one member short meanwhile.`;
  const remedy =
    'Before the run, lower the time to live to some seconds, and wait until the former one has passed. If the name is in /etc/hosts, change it on each host.';
  return [{ rule: 'name-ttl', severity: 'warning', subject: member, message, remedy }];
}

function staleFindings(zookeeper: string, { member, stale }: Move): readonly Finding[] {
  if (stale.length === 0) return [];
  return [
    {
      rule: 'stale-address',
      severity: 'warning',
      subject: member,
      message: `${staleCause(zookeeper, stale)}. So ${formatList(stale)} must restart after the move, and can't follow ${member} until then.`,
      remedy: 'Do not pause the run between the move and these restarts.',
    },
  ];
}

/** One line for a replacement of followers with an election that a move or reconfiguration would avoid. */
export function avoidableElectionFindings(
  request: PlanRequest,
  stages: readonly Stage[],
): readonly Finding[] {
  const { platform, current, zookeeper, leader, reconfigure, quorumKerberos, down = [] } = request;
  const replacing = stages.filter(({ kind }) => kind === 'replace');
  const leaving = replacing.flatMap(({ from, ensemble }) => missingFrom(ensemble, from));
  const elections = replacing.flatMap(({ steps }) => steps).reduce((sum, step) => sum + step.elections, 0);
  const isAvoidable = elections > (leader !== null && leaving.includes(leader) ? 1 : 0);
  const isUsual = reconfigure !== true && quorumKerberos !== true && current.length >= 3 && down.length === 0;
  const [first] = replacing;
  if (!traitsOf(platform).capabilities.moves || !isAvoidable || !isUsual || first === undefined) return [];
  const [old = '', added = ''] = [...missingFrom(first.ensemble, first.from), ...first.fresh];
  const ways = [
    ...(!needsRemedy([zookeeper], 'restart-for-address') || isIpAddress(old)
      ? [`with --move ${old}=${added}`]
      : []),
    ...(familyOf(zookeeper) === '3.5.4' ? ['after --restart --set reconfigEnabled=true'] : []),
  ];
  if (ways.length === 0) return [];
  return [
    {
      rule: 'avoidable-election',
      severity: 'info',
      subject: formatList(leaving),
      message: `${old === leader ? 'The leader needs only one' : 'A follower needs no'} election ${ways.join(', or ')}.`,
      remedy:
        'With --move, the new machine takes the name or address of the member. Reconfiguration costs one election, once.',
    },
  ];
}
