// The end of a replay: what happened to the acknowledged writes, and whether the proof predicted it.

import { leavesServerDown } from '../../model/stage.js';
import { formatList } from '../../model/wording.js';
import type { Address } from '../../model/ensemble.js';
import type { Script } from '../../proof/zookeeper/script.js';
import { servingOf } from '../../engine/observe/cluster-snapshot.js';
import { roles, areServing, type StageLab } from './stage-lab.js';

export interface ReplayState {
  readonly acknowledged: string[];
  lost: number;
  reproduced: boolean;
  outcome: string;
  /** Indices of completed steps. */
  readonly done: Set<number>;
}

const stuckLimitMs = 20_000;

/** Checks whether two running servers have the same id. */
export async function checkDuplicateIds(lab: StageLab, state: ReplayState): Promise<string> {
  const hosts = await lab.hosts();
  const running = hosts.flatMap((host) => (host.kind === 'observed' && host.running ? [host] : []));
  const twin = running.find((host, index) =>
    running.some((other, place) => place < index && other.serverId === host.serverId),
  );
  const both = running.filter((host) => twin !== undefined && host.serverId === twin.serverId);
  state.reproduced = both.length > 1;
  state.outcome = state.reproduced
    ? `as predicted: ${both.map((host) => host.address).join(' and ')} run with id ${twin?.serverId ?? '?'} at the same time`
    : 'not as predicted: no two running servers have the same id';
  return state.outcome;
}

/** Checks whether the gate never passes. */
export async function stuck(lab: StageLab, state: ReplayState, hosts: readonly Address[]): Promise<string> {
  await lab.wake([...lab.halted]);
  const passes = await lab.until(
    (services) => areServing(services, hosts) && servingOf(services).length === hosts.length,
    stuckLimitMs,
  );
  state.reproduced = !passes;
  state.outcome = passes
    ? `not as predicted: ${formatList(hosts)} serve`
    : `as predicted: for ${stuckLimitMs / 1000} s the gate did not pass: ${await roles(lab)}`;
  return state.outcome;
}

/** Takes the remaining steps without our gates. Each waits for the previous one, up to a limit. */
export async function finish(lab: StageLab, script: Script, state: ReplayState): Promise<string> {
  await lab.wake([...lab.halted]);
  const rest = script.steps.filter((_, index) => !state.done.has(index));
  const gone = new Set(script.steps.filter(({ kind }) => kind === 'stop').map(({ host }) => host));
  const later = new Set(rest.filter(({ kind }) => kind === 'install').map(({ host }) => host));
  for (const host of await lab.hosts()) {
    const { address } = host;
    const isDown = host.kind === 'observed' && !host.running && host.hasData;
    if (isDown && !gone.has(address) && !later.has(address) && rest[0]?.host !== address)
      await lab.restart(address);
  }
  for (const { kind, host } of rest) {
    await lab.take(kind, host);
    if (!leavesServerDown(kind)) await lab.until((services) => areServing(services, [host]), 15_000);
  }
  const members = lab.stage.ensemble.map((member) => member.address);
  await lab.until((services) => areServing(services, members), 60_000);
  const steps = rest.map(({ kind, host }) => `${kind} ${host}`).join(', ');
  return `all servers resumed${steps === '' ? '' : `; ${steps}`}: ${await roles(lab)}`;
}

/** Looks up every acknowledged write on every member. */
export async function findLostWrites(lab: StageLab, state: ReplayState): Promise<string> {
  const members = lab.stage.ensemble.map((member) => member.address);
  const lines: string[] = [];
  for (const path of state.acknowledged) {
    const found = await Promise.all(members.map((host) => lab.has(host, path)));
    const lacking = members.filter((_, index) => found[index] === false);
    const answered = found.filter((answer) => answer !== null).length;
    if (lacking.length > 0) state.lost += 1;
    lines.push(`${path} is missing on ${lacking.length} of ${answered} members`);
  }
  state.reproduced = state.lost > 0;
  const figures = `${state.lost} of ${state.acknowledged.length} acknowledged writes lost`;
  state.outcome = `${state.reproduced ? 'as predicted' : 'not as predicted'}: ${figures}`;
  return lines.join('; ');
}
