import type { Outcome } from '../../../engine/contract/platform.js';
import { pause } from '../../../remote/pause.js';
import { shellFile } from '../../../remote/shell-file.js';
import { openPorts } from '../../../servers/host/open-ports.js';
import { failed } from '../../../engine/contract/outcome.js';
import { connectorOver } from '../../../servers/host/connections/cluster-connector.js';
import { type ActionTarget, runScript } from './run-script.js';

const fenceFile = shellFile(new URL('../shell/fence.sh', import.meta.url));

/** Makes sure that a stopped server stays down, also after a reboot. */
export async function fenceServer(target: ActionTarget): Promise<Outcome> {
  const outcome = await fenceStopped(target);
  return outcome.kind === 'done' ? checkPortsClosed(target, outcome.evidence) : outcome;
}

/** The same without the check of its ports, for a machine whose name or address moves. */
export function fenceStopped(target: Pick<ActionTarget, 'hosts' | 'host'>): Promise<Outcome> {
  return runScript(target, fenceFile({}));
}

/** Java's first thread can have ended while others still hold the sockets. */
const closingMs = 5000;
const pollMs = 100;

/** Fails if a port of a fenced server stays open. `commands.running` can overlook a process. */
export async function checkPortsClosed(
  { hosts: { transport, signal }, host }: ActionTarget,
  evidence: readonly string[],
): Promise<Outcome> {
  const { dial } = host;
  const ports = [host.ports.clientPort, host.ports.quorumPort, host.ports.electionPort];
  const probe = (): Promise<readonly number[]> => openPorts(connectorOver(transport), dial, ports, signal);
  let open = await probe();
  const untilMs = performance.now() + closingMs;
  while (open.length > 0 && !signal.aborted && performance.now() < untilMs) {
    await pause(pollMs, signal);
    open = await probe();
  }
  if (signal.aborted) {
    const reason = `stopped before the ports of ${dial} were checked`;
    return { kind: 'unknown', reason, evidence, remedy: 'repeat the step' };
  }
  if (open.length === 0)
    return { kind: 'done', evidence: [...evidence, `no connection to ${ports.join(', ')}`] };
  const reason = `${dial} still accepts connections at ${open.join(', ')}`;
  return failed(reason, 'stop the program that listens there', evidence);
}
