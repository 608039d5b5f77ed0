// Removes the seeds of a stage that the operator gives up. A seed has only copied data, so no member depends on it.

import type { Address } from '../../model/ensemble.js';
import type { PauseWatch } from '../../time/pause-watch.js';
import type { Failure } from '../contract/failure.js';
import { type Run, recordEnd, type RunEnd } from '../run/run.js';
import type { Platform } from '../contract/platform.js';
import type { RunState } from '../journal/run-state.js';

/**
 * Removes the seeds on the hosts `copies` and the seeds beside members, before a rollback. Returns the end of the run if that
 * fails, and otherwise null.
 */
export async function removeSeeds(run: Run, copies: readonly Address[]): Promise<RunEnd | null> {
  const { log, lock, by } = run;
  const hosts = [...new Set([...copies, ...withSecondServer(log.state())])];
  if (hosts.length === 0) return null;
  await log.append({ kind: 'seeds-given-up', by, hosts });
  // If this process is suspended, another one can take over and make a seed a member. The guard then aborts the removal.
  const failure = await lock.guard(async (watch) => {
    const standing = await lock.confirmQuickly();
    return standing.kind === 'lost' ? standing.failure : remove(run, copies, watch);
  });
  return failure === null ? null : recordEnd(run, { kind: 'stopped', failure });
}

async function remove(
  { platform, log }: Run,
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

/** Removes the seeds beside members. A failure is not reported: such a seed removes itself after an hour. */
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
