// The last check of a run: every member must have every write that was acknowledged to the write probe.

import { startOnlyWithData } from '../../model/empty-servers.js';
import type { LostWrites } from '../../model/write-probe.js';
import { notRebuiltYet } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { type Run, pausedBy, type RunEnd } from '../run/run.js';

type LookUp = () => ReturnType<Run['writeProbe']['verify']>;

/** Looks up the writes on each member, and journals the result. The run finishes only if none is lost. `attempt` can repeat the lookup. */
export async function verifyWrites(
  run: Run,
  attempt = (lookUp: LookUp): ReturnType<LookUp> => lookUp(),
): Promise<RunEnd> {
  const { plan } = run.log.state();
  // A member whose host is gone can't answer, unless a stage has rebuilt it.
  const gone = notRebuiltYet(plan.gone, plan.stages);
  const addresses = plan.to.map((member) => member.address).filter((address) => !gone.includes(address));
  const result = await attempt(() => run.writeProbe.verify(addresses, run.signal));
  if (result.kind === 'unknown' && run.signal.aborted) return pausedBy('abort');
  if (result.kind === 'unknown') return { kind: 'stopped', failure: unverifiedFailure(result.reason) };
  const { acknowledged, members } = result;
  await run.log.append({ kind: 'writes-verified', acknowledged, members });
  const incomplete = members.filter((member) => member.lost > 0);
  if (incomplete.length === 0) return { kind: 'finished' };
  return { kind: 'stopped', failure: incompleteMembersFailure(incomplete) };
}

/** The write probe has read from a member during the run, and missed `count` acknowledged writes. */
export function missingWritesFailure(count: number): Failure {
  return lostWritesFailure(
    `${count} acknowledged ${count === 1 ? 'write is' : 'writes are'} missing on a member`,
    [`${count} acknowledged writes are missing`],
  );
}

function incompleteMembersFailure(members: readonly LostWrites[]): Failure {
  return lostWritesFailure(
    `acknowledged writes are missing on ${members.map(({ address }) => address).join(', ')}`,
    members.map(
      ({ address, lost, checked, examples }) =>
        `${address}: ${lost} of ${checked}, e.g. ${examples.join(', ')}`,
    ),
  );
}

function lostWritesFailure(message: string, seen: readonly string[]): Failure {
  return {
    code: 'lost-writes',
    responsible: 'tool',
    message,
    seen,
    expected: 'every acknowledged write on every member',
    next: [
      'keep all disks, also those of removed members, and compare the members with `succession status --deep`',
    ],
  };
}

function unverifiedFailure(reason: string): Failure {
  return {
    code: 'gate-limit',
    responsible: 'cluster',
    message: `the acknowledged writes can't be looked up: ${reason}`,
    seen: [reason],
    expected: 'every member answers',
    next: ['start members that do not serve: the run then looks up the writes', startOnlyWithData],
  };
}
