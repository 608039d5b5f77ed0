// Looks up every acknowledged write on every member at the end of a run.

import { startOnlyWithData } from '../../model/empty-servers.js';
import type { WriteProbeReading } from '../../model/write-probe.js';
import type { EngineHost, RunEnd } from '../run/run.js';
import type { Failure } from '../contract/failure.js';
import { notRebuiltYet } from '../../planner/stage-state.js';

/** Journals the result. The run finishes only if no write is lost. */
export async function verifyWrites(host: EngineHost): Promise<RunEnd> {
  const { plan } = host.log.state();
  const gone = notRebuiltYet(plan.gone, plan.stages);
  const addresses = plan.to.map((member) => member.address).filter((address) => !gone.includes(address));
  const result = await host.writeProbe.verify(addresses, host.signal);
  if (result.kind === 'unknown' && host.signal.aborted)
    return { kind: 'paused', reason: 'stopped at once by the operator' };
  if (result.kind === 'unknown') return { kind: 'stopped', failure: unasked(result.reason) };
  const { acknowledged, members } = result;
  await host.log.append({ kind: 'writes-verified', acknowledged, members });
  const incomplete = members.filter((member) => member.lost > 0);
  if (incomplete.length === 0) return { kind: 'finished' };
  return {
    kind: 'stopped',
    failure: {
      code: 'lost-writes',
      responsible: 'tool',
      message: `acknowledged writes are missing on ${incomplete.map((member) => member.address).join(', ')}`,
      seen: incomplete.map(
        (member) =>
          `${member.address}: ${member.lost} of ${member.checked}, e.g. ${member.examples.join(', ')}`,
      ),
      expected: 'every acknowledged write on every member',
      next: [KEEP_DISKS],
    },
  };
}

/** The failure if the write probe missed a write; null: it did not. */
export function lostWhileWaiting({ readsMissing }: WriteProbeReading): Failure | null {
  if (readsMissing === 0) return null;
  return {
    code: 'lost-writes',
    responsible: 'tool',
    message: `${readsMissing} acknowledged ${readsMissing === 1 ? 'write is' : 'writes are'} missing on a member`,
    seen: [`${readsMissing} acknowledged writes are missing`],
    expected: 'every acknowledged write on every member',
    next: [KEEP_DISKS],
  };
}

const KEEP_DISKS =
  'keep all disks, also those of removed members, and compare the members before you wipe anything';

function unasked(reason: string): Failure {
  return {
    code: 'gate-limit',
    responsible: 'cluster',
    message: `the acknowledged writes can't be looked up: ${reason}`,
    seen: [reason],
    expected: 'every member answers',
    next: ['start members that do not serve: the run then looks up the writes', startOnlyWithData],
  };
}
