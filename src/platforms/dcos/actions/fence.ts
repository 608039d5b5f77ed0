import type { Address } from '../../../model/ensemble.js';
import { mesosReplicas } from '../../../clients/mesos.js';
import { pause } from '../../../remote/pause.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { openPorts } from '../../hosts/open-ports.js';
import { askHost, type HostReach } from '../../hosts/ask-host.js';
import { portsScript } from '../../hosts/blocked-ports.js';
import { masterFunctions } from '../masters/host-script.js';
import { failed } from '../../outcome.js';
import { directConnector } from '../../../clients/connector.js';
import { connectorOver } from '../../tunnels/cluster-connector.js';

/** ZooKeeper: clients, followers, elections. Mesos. */
const masterPorts: readonly number[] = [2181, 2888, 3888, 5050];
/** The node of a replica disappears with its session, at most 40 s later. An election can come between. */
const forgottenMs = 90_000;
const pollMs = 2000;

/** `others`: masters to ask, in this order. */
export interface FenceProof extends HostReach {
  readonly address: Address;
  readonly others: readonly Address[];
}

/** Proves that a fenced master is unreachable, and that Mesos no longer lists it. `evidence`: what the fence did. */
export async function proveFence(proof: FenceProof, evidence: readonly string[]): Promise<Outcome> {
  const { address, others, signal } = proof;
  const stopped: Outcome = {
    kind: 'unknown',
    reason: 'the run was stopped during the check of the fence',
    evidence,
    remedy: `check that ${address} is down`,
  };
  const reachable = (from: string, open: readonly number[]): Outcome =>
    failed(
      `${address} still accepts connections from ${from} on port ${open.join(', ')}`,
      `find the program that listens on ${address}, and stop it`,
      evidence,
    );
  // Directly: a tunnel would only show what the master reaches of itself, and the witness below shows more.
  const open = await openPorts(directConnector, address, masterPorts, signal);
  if (open.length > 0) return reachable('this machine', open);
  const witness = await askAnother(proof);
  if (signal.aborted) return stopped;
  if (witness === null) {
    const reason = `no other master could try to reach ${address}`;
    const remedy = 'check that commands reach the masters, and that curl works there';
    return { kind: 'unknown', reason, evidence, remedy };
  }
  const { from } = witness;
  if (witness.open.length > 0) return reachable(from, witness.open);
  // If this machine does not reach a running master either, a firewall can be the cause, and its own attempt proves nothing.
  const compared = await openPorts(directConnector, from, masterPorts, signal);
  if (signal.aborted) return stopped;
  const proved = [
    ...evidence,
    compared.length === 0
      ? `this machine can't judge: it does not reach ${from} either`
      : `this machine reaches port ${compared.join(', ')} of ${from}, and no port of ${address}`,
    `${from}, whose ZooKeeper ${witness.runs ? 'runs' : 'is down'}, reaches none of the ports ${masterPorts.join(', ')}`,
  ];
  const replica = await awaitForgotten({ ...proof, others: [from, ...others.filter((one) => one !== from)] });
  if (signal.aborted) return { ...stopped, evidence: proved };
  if (replica.isGone) return { kind: 'done', evidence: [...proved, replica.seen] };
  return failed(replica.seen, 'find the Mesos master that keeps this node alive, and stop it', proved);
}

/** `open`: ports of the fenced master that accepted a connection. `runs`: whether the witness is a running member. */
interface Witness {
  readonly from: Address;
  readonly open: readonly number[];
  readonly runs: boolean;
}

/**
 * Tries from the first running master. If all are stopped, an installed one will do; a host without DC/OS proves nothing.
 * Null: no master could try.
 */
async function askAnother(proof: FenceProof): Promise<Witness | null> {
  const { address, others, signal } = proof;
  let stoppedOne: Witness | null = null;
  for (const from of others) {
    const answer = await askHost(proof, from, witnessScript(address), { timeoutMs: 30_000 });
    if (signal.aborted) return null;
    if (answer.kind === 'unknown') continue;
    const states = masterPorts.map((port) => answer.values.get(String(port)));
    const open = masterPorts.filter((_, index) => states[index] === 'open');
    const runs = answer.values.get('member') === 'runs';
    if (open.length > 0) return { from, open, runs };
    // A host that can't measure proves nothing.
    if (!states.every((state) => state === 'refused' || state === 'silent')) continue;
    if (runs) return { from, open, runs };
    if (answer.values.get('member') === 'stopped') stoppedOne ??= { from, open, runs };
  }
  return stoppedOne;
}

/** Prints the state of the master that runs it, and the ports of `address` as {@link portsScript} does. */
export function witnessScript(address: Address): string {
  return `${masterFunctions}
if find_zookeeper; then say member runs; elif has_dcos; then say member stopped; else say member no; fi
${portsScript(address, masterPorts)}`;
}

/** If no server answers, or the ACLs refuse access, the fence still holds: the process was seen to be gone. */
async function awaitForgotten({
  address,
  others,
  transport,
  signal,
}: FenceProof): Promise<{ readonly isGone: boolean; readonly seen: string }> {
  const until = performance.now() + forgottenMs;
  for (;;) {
    const replicas = await mesosReplicas(others, 2181, {
      timeoutMs: 10_000,
      signal,
      connector: connectorOver(transport),
    });
    const isLate = performance.now() > until;
    if (replicas.kind === 'read' && !replicas.addresses.includes(address))
      return { isGone: true, seen: `/mesos/log_replicas has ${replicas.count} replicas, none of ${address}` };
    if (replicas.kind === 'forbidden' || (replicas.kind === 'unknown' && isLate))
      return { isGone: true, seen: `/mesos/log_replicas can't be read: ${replicas.reason}` };
    if (signal.aborted || isLate)
      return { isGone: false, seen: `/mesos/log_replicas still names ${address}` };
    await pause(pollMs, signal);
  }
}
