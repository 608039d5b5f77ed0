// Runs the scripts of a recovery on several hosts at once.

import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import { type ActionTarget, runScript, type ScriptOptions } from '../actions/run-script.js';
import { viewOf } from '../tasks/backup/backup-task.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import type { ReadingHosts } from './read-sources.js';

const claimFile = shellFile(new URL('./shell/claim.sh', import.meta.url), ['run']);

/** The hosts of one recovery. `run` is its name. */
export interface RecoveryHosts extends ReadingHosts {
  readonly run: string;
}

/** Throws `InvariantError` if the cluster has no such host. */
export function targetOn(hosts: ClusterHosts, address: Address): ActionTarget {
  return { hosts, host: viewOf(hosts.cluster, address), knownObservers: [] };
}

/** Runs a script that needs claim.sh. Never throws. */
export function runOn(
  hosts: RecoveryHosts,
  address: Address,
  script: ShellPart,
  options?: ScriptOptions,
): Promise<Outcome> {
  return runScript(targetOn(hosts, address), [claimFile({ run: hosts.run }), script], options);
}

/** Does the work on all hosts at the same time, and waits for all. The outcome is that of the first that has failed. */
export async function onEachHost(
  addresses: readonly Address[],
  work: (address: Address) => Promise<Outcome>,
): Promise<Outcome> {
  const results = await Promise.all(
    addresses.map(async (address) => ({ address, outcome: await work(address) })),
  );
  const evidence = results.flatMap(({ address, outcome }) => {
    const lines = outcome.kind === 'done' ? outcome.evidence : [...outcome.evidence, outcome.reason];
    return lines.length === 0 ? [] : [`${address}: ${lines.join(', ')}`];
  });
  for (const { address, outcome } of results) {
    if (outcome.kind === 'failed') return { ...outcome, evidence };
    if (outcome.kind === 'unknown') return { ...outcome, reason: `${address}: ${outcome.reason}`, evidence };
  }
  return { kind: 'done', evidence };
}
