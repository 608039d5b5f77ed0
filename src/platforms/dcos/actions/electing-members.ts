import { type Address, addressesIn, type Ensemble } from '../../../model/ensemble.js';
import { quote } from '../../../remote/quote.js';
import { pause } from '../../../remote/pause.js';
import { askHost, type HostReach } from '../../hosts/ask-host.js';
import { openMasterPorts } from './explain-failure.js';
import { masterFunctions } from '../masters/host-script.js';
import { portsScript } from '../../hosts/blocked-ports.js';

/** Exhibitor restarts a ZooKeeper that does not serve every minute. Its port is closed for some seconds then. */
const startingMs = 90_000;
const pollMs = 1000;
const timeoutMs = 40_000;
/** The engine saw each host answer just before: one failure can be a short fault of the network. */
const tries = 2;
/** ZooKeeper: followers, elections. */
const peerPorts: readonly number[] = [2888, 3888];

/** `failed`: too few members take part, so the new member would wait for a quorum, or one does not reach it. */
export type Electing =
  | { readonly kind: 'found'; readonly members: readonly Address[]; readonly evidence: readonly string[] }
  | { readonly kind: 'failed'; readonly reason: string; readonly remedy: string };

interface Member {
  readonly address: Address;
  readonly state: 'elects' | 'starting' | 'down' | 'silent';
  readonly seen: string;
  /** A port of the new member that does not answer, not even with a refusal: a firewall blocks it. */
  readonly blockedPort?: number | undefined;
}

/**
 * Finds the members whose ZooKeeper takes part in elections, and checks that they reach the new one. Each host reports its own
 * state: a firewall between it and this machine does not matter. Read-only; never throws.
 */
export async function electingMembers(
  hosts: HostReach,
  ensemble: Ensemble,
  newMember: Address,
): Promise<Electing> {
  const others = addressesIn(ensemble).filter((address) => address !== newMember);
  const until = performance.now() + startingMs;
  let asked: readonly Member[] = [];
  for (let round = 1; ; round += 1) {
    asked = await Promise.all(others.map((address) => askMember(hosts, address, newMember)));
    const waits = asked.some(({ state }) => state === 'starting' || (state === 'silent' && round < tries));
    if (hosts.signal.aborted || !waits || performance.now() >= until) break;
    await pause(pollMs, hosts.signal);
  }
  const electing = asked.filter(({ state }) => state === 'elects');
  const rest = asked
    .filter((one) => !electing.includes(one))
    .map(({ address, seen }) => `${address} ${seen}`);
  const members = electing.map(({ address }) => address);
  const needed = Math.floor(ensemble.length / 2);
  if (members.length < needed) {
    const reason = `${newMember} needs ${needed} members that take part in elections, and ${members.length} do: ${rest.join('; ')}; nothing was installed`;
    const remedy = 'check that commands reach the masters and that ZooKeeper runs there';
    return { kind: 'failed', reason, remedy };
  }
  const blocked = electing.find(({ blockedPort }) => blockedPort !== undefined);
  if (blocked !== undefined) {
    const reason = `port ${blocked.blockedPort} of ${newMember} does not answer ${blocked.address}, not even with a refusal; nothing was installed`;
    return { kind: 'failed', reason, remedy: openMasterPorts };
  }
  return {
    kind: 'found',
    members,
    evidence: [`members in elections: ${members.join(', ') || 'none'}`, ...rest],
  };
}

async function askMember(hosts: HostReach, address: Address, newMember: Address): Promise<Member> {
  const script = electionScript(address, newMember);
  const answer = await askHost(hosts, address, script, { timeoutMs });
  if (answer.kind === 'unknown')
    return { address, state: 'silent', seen: `does not answer: ${answer.reason}` };
  const { exhibitor, zookeeper, elections } = Object.fromEntries(answer.lines);
  const blockedPort = peerPorts.find((port) => answer.values.get(String(port)) === 'silent');
  if (zookeeper === 'runs' && elections === 'open')
    return { address, state: 'elects', seen: '', blockedPort };
  if (elections === 'unknown')
    return { address, state: 'silent', seen: "can't tell whether its port 3888 is open: curl fails" };
  return exhibitor === 'runs'
    ? { address, state: 'starting', seen: 'runs Exhibitor, but no ZooKeeper listens on port 3888' }
    : { address, state: 'down', seen: 'is down' };
}

/** Prints the state of the member, and the ports of the new member as {@link portsScript} does. */
export function electionScript(address: Address, newMember: Address): string {
  return `${masterFunctions}
if exhibitor_runs; then say exhibitor runs; else say exhibitor down; fi
if find_zookeeper; then say zookeeper runs; else say zookeeper down; fi
say elections "$(port_state ${quote(address)} 3888)"
${portsScript(newMember, peerPorts)}`;
}
