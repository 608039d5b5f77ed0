// Looks at the machine that a member has left. It can be switched off or without an address by now, so the run never waits for it.

import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { isFenced } from '../../../engine/observe/stage-reading.js';
import type { Move } from '../../../planner/work/move.js';
import { withLimit } from '../../../time/limit.js';
import { fenceStopped } from '../actions/fence.js';
import type { ActionTarget } from '../actions/run-script.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { machineName, onMachine } from './read-machine.js';

/** The ensemble is one member short meanwhile. */
const limitMs = 3000;

/**
 * Fails if a server runs there: it would have the id of the new one, and can still connect to the others. A stopped server that
 * could start is fenced again. `target` is the member.
 */
export async function keepFenced(
  target: Pick<ActionTarget, 'hosts' | 'host'>,
  { member, from }: Move,
): Promise<Outcome> {
  const name = `the former machine ${machineName(from)}`;
  if (from.fixedAddress === undefined && from.host === member)
    return {
      kind: 'done',
      evidence: [`the former machine of ${member} has no other address, so it was not checked again`],
    };
  const hosts = onMachine(target.hosts, from);
  const host = await withLimit({ limitMs, stop: hosts.signal }, ({ signal }) =>
    observeHost({ ...hosts, signal }, member),
  );
  if (host.kind === 'unknown')
    return { kind: 'done', evidence: [`${name} does not answer; it was fenced before the move`] };
  if (host.running)
    return failed(
      `a server runs again on ${name}, with the id of ${member}`,
      `find out what has started it, such as Puppet or a job of cron, and pause that. Then stop that server, or switch off ${machineName(from)}`,
    );
  if (isFenced(host)) return { kind: 'done', evidence: [`${name} is still fenced`] };
  const outcome = await fenceStopped({ ...target, hosts });
  return { ...outcome, evidence: [`${name} could start again, and was fenced again`, ...outcome.evidence] };
}
