// Runs the scripts of a recovery on several hosts at once.

import type { Outcome } from '../../engine/contract/platform.js';
import { type RetryClock, untilAnswered } from '../../engine/recovery/late-answers.js';
import type { Address } from '../../model/ensemble.js';
import { shellFile, type ShellPart } from '../../remote/shell-file.js';
import type { Transport } from '../../remote/transport.js';
import { type Ownership, fileLibraries, scriptOutcome, changeLimitMs } from '../actions/change-scripts.js';
import { hostScript } from '../member/host-script.js';
import { knownServer, type ServerView } from '../host/cluster-spec.js';
import type { ReadingHosts } from './source/read-sources.js';
import { backupsLibrary } from '../storage/copies/backup-folder.js';

export const claimFile = shellFile(new URL('./shell/claim.sh', import.meta.url), ['run']);

/** The hosts of one recovery. `run` is its name. */
export interface RecoveryHosts extends ReadingHosts {
  readonly run: string;
}

/** `script` after claim.sh and the libraries that change files. */
export function recoveryScript(
  { run }: RecoveryHosts,
  host: ServerView,
  script: ShellPart,
  ownership?: Ownership,
): string {
  return hostScript(host, fileLibraries(ownership), backupsLibrary, claimFile({ run }), script);
}

/** Runs a script that needs claim.sh, and neither starts nor stops the server. Never throws. */
export async function runOn(
  hosts: RecoveryHosts,
  address: Address,
  script: ShellPart,
  {
    ownership,
    limitMs: timeoutMs = changeLimitMs,
    stdin = '',
  }: { readonly ownership?: Ownership; readonly limitMs?: number; readonly stdin?: string } = {},
): Promise<Outcome> {
  const { cluster, transport, signal } = hosts;
  const host = knownServer(cluster, address);
  const text = recoveryScript(hosts, host, script, ownership);
  return scriptOutcome(host, await transport.run(host.dial, text, { stdin, timeoutMs, signal })).outcome;
}

/** For readers that would go on without a silent host. Only for commands that can be repeated, and have no streams. */
export function patientTransport(transport: Transport, clock: RetryClock): Transport {
  return { ...transport, run: (...command) => untilAnswered(clock, () => transport.run(...command)) };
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
