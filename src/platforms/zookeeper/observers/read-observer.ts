// Reads the state of an observer, and waits until it serves.

import { type Address, describeEnsemble, type Ensemble, sameEnsemble } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import type { HostObservation } from '../../../engine/contract/observation.js';
import type { Outcome, Platform } from '../../../engine/contract/platform.js';
import type { TaskContext } from '../../../engine/contract/task.js';
import { failed } from '../../outcome.js';

const pollMs = 500;

/** The observer to wait for, and the members in its list. `isUnlisted`: the ensemble does not list it yet. */
interface Awaited {
  readonly address: Address;
  readonly ensemble: Ensemble;
  readonly limitMs: number;
  readonly isUnlisted?: boolean;
}

/** Waits until the observer serves with the list of `ensemble`. `before`: evidence of what was done. */
export async function waitUntilServes(
  platform: Platform,
  { address, ensemble, limitMs, isUnlisted = false }: Awaited,
  { signal, elapsedMs, sleep, progress }: TaskContext,
  before: readonly string[],
): Promise<Outcome> {
  const until = elapsedMs() + limitMs;
  for (;;) {
    const reading = await readObserver(platform, address, ensemble, signal);
    if (reading.kind === 'seen' && reading.hasList && (reading.serves || (isUnlisted && reading.follows)))
      return { kind: 'done', evidence: [...before, reading.evidence] };
    if (signal.aborted || elapsedMs() >= until) {
      return failed(
        `no leader found within ${Math.round(limitMs / 1000)} s`,
        `read the log of ZooKeeper on ${address}`,
        [...before, reading.evidence],
      );
    }
    progress({ kind: 'waiting', for: [reading.evidence], leftMs: until - elapsedMs() });
    await sleep(pollMs, signal);
  }
}

/** The state of an observer. `unknown`: its host did not answer. `evidence`: the state in one line. */
export type ObserverReading =
  | {
      readonly kind: 'seen';
      readonly runs: boolean;
      /** Whether its file and its process have the new server list. */
      readonly hasList: boolean;
      readonly serves: boolean;
      /** Whether it follows as a member would. With `reconfigEnabled=true` an unlisted server does, without a vote (seen on 3.8.0). */
      readonly follows: boolean;
      /** `myid`. */
      readonly id: number | null;
      /** `HostObservation.stamp`. */
      readonly stamp: string | null;
      readonly evidence: string;
    }
  | { readonly kind: 'unknown'; readonly evidence: string };

/** Reads the state of an observer's host and server. Never throws. */
export async function readObserver(
  platform: Platform,
  address: Address,
  ensemble: Ensemble,
  signal: AbortSignal,
): Promise<ObserverReading> {
  const host = await platform.observeHost(address, signal);
  if (host.kind === 'unknown')
    return { kind: 'unknown', evidence: `${address} does not answer: ${host.reason}` };
  const service = host.running ? await platform.observeService(address, signal) : null;
  const list = service?.ensemble ?? host.ensemble;
  const state = service === null ? 'no process' : service.evidence;
  return {
    kind: 'seen',
    runs: host.running,
    hasList: listsEnsemble(host, service, ensemble),
    serves: service?.mode === 'observer',
    follows: service?.mode === 'follower',
    id: host.serverId,
    stamp: host.stamp,
    evidence: `${address}: ${state}; server list ${list === null ? 'not readable' : describeEnsemble(list)}`,
  };
}

/** ZooKeeper 3.4 does not report the list of its process. */
function listsEnsemble(
  host: HostObservation,
  service: ServiceObservation | null,
  ensemble: Ensemble,
): boolean {
  if (host.ensemble === null || !sameEnsemble(host.ensemble, ensemble)) return false;
  if (service === null) return true;
  if (service.ensemble !== null) return sameEnsemble(service.ensemble, ensemble);
  return host.isBehind !== true;
}
