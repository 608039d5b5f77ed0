// Removes servers that have only copied data, when the operator gives up their stage. No member depends on them.

import type { Address } from '../../model/ensemble.js';
import type { PauseWatch } from '../../time/pause-watch.js';
import type { Failure } from '../contract/failure.js';
import { type EngineHost, recordEnd, type RunEnd } from '../run/run.js';
import type { Platform } from '../contract/platform.js';
import type { RunState } from '../journal/run-state.js';

/** Before a rollback: journals and removes the seeds on `copies`, and all second servers. Returns the end of the run if that fails. */
export async function removeSeeds(host: EngineHost, copies: readonly Address[]): Promise<RunEnd | null> {
  const { log, lock, by } = host;
  const hosts = [...new Set([...copies, ...withSecondServer(log.state())])];
  if (hosts.length === 0) return null;
  await log.append({ kind: 'seeds-given-up', by, hosts });
  // During a pause of this process, another one can make a seed a member.
  const failure = await lock.guard(async (watch) => (await lock.loss()) ?? remove(host, copies, watch));
  return failure === null ? null : recordEnd(host, { kind: 'stopped', failure });
}

async function remove(
  { platform, log }: EngineHost,
  copies: readonly Address[],
  { signal, check }: PauseWatch,
): Promise<Failure | null> {
  for (const address of copies) {
    check();
    const context = { id: `${log.state().run}-copy`, outputs: {}, signal };
    const outcome = await platform.perform({ kind: 'discard-seed', address }, context);
    if (outcome.kind !== 'done')
      return {
        code: 'action-failed',
        responsible: 'cluster',
        message: `the server on ${address}, which copies the data, was not removed: ${outcome.reason}`,
        seen: outcome.evidence,
        expected: `no server on ${address}`,
        next: [outcome.remedy],
      };
  }
  check();
  await removeSecondServers(platform, log.state(), signal);
  return null;
}

/** Removes the seeds beside members. One that stays removes itself later. */
export async function removeSecondServers(
  platform: Platform,
  state: RunState,
  signal: AbortSignal,
): Promise<void> {
  for (const address of withSecondServer(state)) await platform.removeSecondServer?.(address, signal);
}

/** The members that the open stage has seeded. */
function withSecondServer({ stages, plan }: RunState): readonly Address[] {
  return stages
    .filter(({ endedAt }) => endedAt === null)
    .flatMap(({ number, steps }) => {
      const members = plan.stages.find((stage) => stage.number === number)?.from ?? [];
      const seeded = new Set(steps.flatMap(({ step }) => (step.kind === 'seed' ? step.host : [])));
      return members.map(({ address }) => address).filter((address) => seeded.has(address));
    });
}
