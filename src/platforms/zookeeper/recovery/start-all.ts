// Starts the servers of a recovery. Whether a server also starts after a reboot must not prolong the outage.

import type { Outcome } from '../../../engine/contract/platform.js';
import type { TaskOutputs } from '../../../engine/contract/task-data.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile } from '../../../remote/shell-file.js';
import { onEachHost, type RecoveryHosts, runOn } from './host-work.js';

const startRecoveredFile = shellFile(new URL('./shell/start-recovered.sh', import.meta.url), ['enables']);

/**
 * Enables each server first, because a service manager can refuse to start a disabled one. If that fails, starts the
 * server all the same, and names it in `notEnabled`.
 */
export async function startAll(
  hosts: RecoveryHosts,
  targets: readonly Address[],
): Promise<Outcome & { readonly outputs: TaskOutputs }> {
  const reasons = new Map<Address, string>();
  const outcome = await onEachHost(targets, async (address) => {
    const enabled = await runOn(hosts, address, startRecoveredFile({ enables: true }));
    // The script reports what it has done. If there is nothing, it has not got past `enable`.
    if (enabled.kind !== 'failed' || enabled.evidence.length > 0) return enabled;
    reasons.set(address, enabled.reason);
    return runOn(hosts, address, startRecoveredFile({ enables: false }));
  });
  const notEnabled = [...reasons].map(([host, reason]) => ({ host, reason }));
  return { ...outcome, outputs: notEnabled.length === 0 ? {} : { notEnabled } };
}
