// Writes the name of a recovery onto each disk, and removes it. See shell/claim.sh.

import type { Outcome } from '../../engine/contract/platform.js';
import type { Address } from '../../model/ensemble.js';
import { shellFile } from '../../remote/shell-file.js';
import { type Ownership, unknownOwnership } from '../actions/change-scripts.js';
import { onEachHost, runOn } from './run-on-hosts.js';
import type { RecoveryContext } from './recovery-driver.js';

const claimHostFile = shellFile(new URL('./shell/claim-host.sh', import.meta.url), ['takes_over']);
const releaseHostFile = shellFile(new URL('./shell/release-host.sh', import.meta.url));

function allHostsOf({ recovery, targets }: RecoveryContext): readonly Address[] {
  return [...new Set([...recovery.survivors, ...targets])];
}

export function writeMarkerFiles(
  work: RecoveryContext,
  ownership: Ownership = unknownOwnership,
): Promise<Outcome> {
  const script = claimHostFile({ takes_over: work.recovery.takesOver.join(' ') });
  return onEachHost(allHostsOf(work), (address) => runOn(work.hosts, address, script, { ownership }));
}

/** A host outside the new server list must not keep the run from finishing. A mark that stays there does no harm. */
export function removeMarkerFiles(work: RecoveryContext): Promise<Outcome> {
  return onEachHost(allHostsOf(work), async (address) => {
    const outcome = await runOn(work.hosts, address, releaseHostFile({}));
    if (outcome.kind === 'done' || work.targets.includes(address)) return outcome;
    return { kind: 'done', evidence: [`keeps the mark: ${outcome.reason}`] };
  });
}
