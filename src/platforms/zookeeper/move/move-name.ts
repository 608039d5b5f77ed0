// The action `move`: runs the operator's hook, if there is one, and waits until the member's name or address leads to its other machine.

import { isIP } from 'node:net';
import type { MoveAction } from '../../../engine/contract/action.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import { isLoopback } from '../../../model/address.js';
import type { Address } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import type { Move } from '../../../planner/work/move.js';
import { pause } from '../../../remote/pause.js';
import { runHook } from '../../../servers/actions/addresses/address-hook.js';
import { obstacleOn } from '../../../servers/host/blocked-ports.js';
import { durationText } from '../../../servers/host/wait-until-ready.js';
import { portsAt } from '../../../servers/host/cluster-spec.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { pathBetween } from '../examine/check-network.js';
import { resolvedOn, hasAddress, machineName, type MachineReading, readMachine } from './read-machine.js';

/** Beyond the time to live of the record. An operator who needs longer resumes the run. */
const limitMs = 600_000;
const pollMs = 500;

export async function moveName(
  hosts: ClusterHosts,
  { move, others }: MoveAction,
  { say, pauseRequested }: Pick<ActionContext, 'say' | 'pauseRequested'>,
): Promise<Outcome> {
  const { member, from, to, ttlMs } = move;
  const { cluster, signal } = hosts;
  const goal =
    isIP(member) > 0
      ? `give ${member} to ${to.host === member ? 'its former machine' : to.host}`
      : `point the name ${member} at ${to.address}`;
  const remedy = cluster.moveHook === undefined ? goal : `${goal}, or correct moveHook in the cluster file`;
  const environment = {
    SUCCESSION_MOVE_MEMBER: member,
    SUCCESSION_MOVE_FROM:
      from.fixedAddress !== undefined && isIP(member) > 0 ? from.fixedAddress : from.address,
    SUCCESSION_MOVE_TO: to.fixedAddress !== undefined && isIP(member) > 0 ? to.fixedAddress : to.address,
  };
  const hook = await runHook({ key: 'moveHook', command: cluster.moveHook, environment, remedy }, signal);
  if (hook.kind !== 'done') return hook;
  const untilMs = performance.now() + limitMs + (ttlMs ?? 0);
  for (;;) {
    const missing = await notArrived(hosts, move, others);
    if (missing.length === 0)
      return {
        kind: 'done',
        evidence: [...hook.evidence, `${member} leads to ${machineName(to)} on ${formatList(others)}`],
      };
    if (signal.aborted || pauseRequested?.() === true)
      return { kind: 'unknown', reason: `paused before ${member} had moved`, evidence: missing, remedy };
    if (performance.now() >= untilMs)
      return failed(`${member} has not moved after ${durationText(limitMs + (ttlMs ?? 0))}`, remedy, missing);
    say?.(`${cluster.moveHook === undefined ? `waiting for you: ${goal}` : 'waiting'} (${missing[0]})`);
    await pause(pollMs, signal);
  }
}

/**
 * What shows that the name does not lead to `move.to` yet, on that machine and on the hosts of `others`. It reads each host's own
 * resolver, so its caches count. A running Java can keep the old address longer. Read-only.
 */
export async function notArrived(
  hosts: ClusterHosts,
  move: Move,
  others: readonly Address[],
): Promise<readonly string[]> {
  const { member, to } = move;
  const [machine, ...readings] = await Promise.all(
    [member, ...others].map((address) => readMachine(hosts, address, [member])),
  );
  if (machine?.kind !== 'known') return [`${machineName(to)}: ${machine?.reason}`];
  const isThere = (ip: string): boolean => ip === to.address || hasAddress(machine, ip);
  if (isIP(member) > 0)
    return isThere(member) || (await isForwarded(hosts, member, others))
      ? []
      : [`${machineName(to)} does not have the address ${member}`];
  const wrongOn = (
    reading: MachineReading,
    where: string,
    fits: (ip: string) => boolean,
  ): readonly string[] => {
    const addresses = resolvedOn(reading, member);
    return addresses.length > 0 && addresses.every(fits)
      ? []
      : [`on ${where}, ${member} leads to ${addresses.join(', ') || 'no address'}`];
  };
  return [
    ...readings.flatMap((reading) =>
      reading.kind === 'known'
        ? wrongOn(reading, reading.address, isThere)
        : [`${reading.address}: ${reading.reason}`],
    ),
    // The server listens at the address of its own name.
    ...wrongOn(machine, machineName(to), (ip) => isThere(ip) || isLoopback(ip)),
  ];
}

/** A router can translate the address, so that no machine has it. The old machine is fenced, so only the seed can answer there. */
async function isForwarded(
  hosts: ClusterHosts,
  member: Address,
  [other]: readonly Address[],
): Promise<boolean> {
  if (other === undefined) return false;
  const ports = [portsAt(hosts.cluster, member).electionPort];
  const obstacle = await obstacleOn(hosts, pathBetween(hosts.cluster, other, member, ports), ports, () =>
    Promise.resolve(),
  );
  return obstacle.kind === 'none';
}
