// Says why a member does not serve, from its log and its sockets. Pure.

import { memberFinding, type MemberFinding } from '../../engine/contract/member-checks.js';
import { conditionOf } from '../../model/member-condition.js';
import { formatList } from '../../model/wording.js';
import { knownMessages } from './known-messages.js';
import type { CheckedMember } from './read-server.js';

/** Null if the member serves, or if only this machine fails to reach it. */
export function whyNotServing(member: CheckedMember): MemberFinding | null {
  const { address, service, host } = member;
  const condition = conditionOf({ report: service, process: host.account === undefined ? 'none' : 'runs' });
  if (condition.kind === 'serves' || service.speaksTls === true) return null;
  if (host.state === 'T')
    return memberFinding(
      'not-serving',
      address,
      'a signal has suspended its process',
      'continue it with kill -CONT',
    );
  if (condition.kind === 'unreachable' && condition.obstacle === 'unusable-answer') return noAnswer(member);
  const known = knownCause(member) ?? socketCause(member) ?? otherPortCause(member);
  if (known !== null || condition.kind === 'unreachable') return known;
  if (condition.kind !== 'stopped')
    return (
      unreachedPeers(member) ??
      unknownCause(member, 'it runs', `read the whole log of the server on ${address}`)
    );
  const start =
    host.logs + host.snapshots > 0
      ? `unless somebody has stopped it on purpose, start it: succession apply --restart ${address}`
      : `it has no data, so run succession apply --rebuild ${address}`;
  return unknownCause(member, 'it is stopped', start);
}

function knownCause(member: CheckedMember): MemberFinding | null {
  for (const { pattern, cause, remedy } of knownMessages) {
    const lines = member.host.error.filter((error) => pattern.test(error));
    // ZooKeeper also prints some errors without their exceptions.
    const line = lines.findLast((error) => error.includes(' | ')) ?? lines.at(-1);
    if (line !== undefined)
      return memberFinding('not-serving', member.address, cause, remedy(member), partsWith(line, pattern));
  }
  return null;
}

/** An error has its exceptions after ` | `. The part with the known message and the last cause say most. */
function partsWith(line: string, pattern: RegExp): readonly string[] {
  const parts = line.split(' | ');
  const known = parts.findLast((part) => pattern.test(part));
  return known === undefined ? [line] : [...new Set([known, ...parts.slice(-1)])];
}

/** The sockets that listen at this port. */
function socketsAt({ host }: Pick<CheckedMember, 'host'>, port: number): readonly string[] {
  return host.listens.filter((socket) =>
    socket.endsWith(`:${port.toString(16).toUpperCase().padStart(4, '0')}`),
  );
}

function otherPortCause(member: CheckedMember): MemberFinding | null {
  const { address, settings, ports, paths } = member;
  const named = Number(settings.get('clientPort'));
  if (socketsAt(member, named).length === 0 || socketsAt(member, ports.clientPort).length > 0) return null;
  const seen = `it listens for clients at port ${named}, and Succession asks port ${ports.clientPort}`;
  const remedy = `correct clientPort in ${paths.configuration} and restart it, or correct the port in the cluster file`;
  return memberFinding('not-serving', address, seen, remedy);
}

/** The kernel writes an address in hexadecimal, with the bytes of each 32 bits reversed. */
function isLoopbackSocket(socket: string): boolean {
  return /^(?:0{16}FFFF0000)?[0-9A-F]{6}7F:|^0{24}01000000:/.test(socket);
}

function socketCause({ address, host, ports, shell, paths }: CheckedMember): MemberFinding | null {
  const sockets = socketsAt({ host }, ports.electionPort);
  // In a lab, all servers have addresses of the loopback.
  if (
    sockets.length === 0 ||
    !sockets.every(isLoopbackSocket) ||
    /^(?:127\.|localhost$|::1$)/.test(shell.dial)
  )
    return null;
  const seen = `its election port ${ports.electionPort} listens only at a loopback address, which no other member reaches`;
  const remedy = `correct the line for ${shell.dial} in /etc/hosts, or set quorumListenOnAllIPs=true in ${paths.configuration}. Then restart it`;
  return memberFinding('not-serving', address, seen, remedy);
}

function noAnswer({ address, service, settings, paths }: CheckedMember): MemberFinding {
  const limit = settings.get('maxClientCnxns') ?? '60';
  const remedy = `if that names no cause, count its connections: a server closes those above maxClientCnxns=${limit} from one address, and above maxCnxns in all. Close some, or raise the limit in ${paths.configuration}`;
  return memberFinding(
    'no-answer',
    address,
    `its client port gives no usable answer: ${service.evidence}`,
    remedy,
  );
}

/** `QuorumCnxManager.connectOne`. The exception tells a stopped peer from a network that drops packets. */
function unreachedPeers({ address, host }: CheckedMember): MemberFinding | null {
  const last = new Map(
    host.error.flatMap((line) => {
      const peer = /Cannot open (?:secure )?channel to \d+ at election address (\S+)/.exec(line)?.[1];
      return peer === undefined ? [] : [[peer.replace(/^\//, ''), line] as const];
    }),
  );
  if (last.size === 0) return null;
  const lines = [...last.values()];
  const peers = formatList([...last].map(([peer, line]) => `${peer} (${obstacleIn(line)})`));
  const remedy = lines.every((line) => line.includes('Connection refused'))
    ? 'start the servers there, with their data'
    : 'check that these addresses are right, that the hosts run, and that the network lets this member reach them';
  return memberFinding(
    'waits-for-others',
    address,
    `it has no leader, and its last attempts to connect to ${peers} have failed`,
    remedy,
    lines.slice(-1),
  );
}

function obstacleIn(line: string): string {
  if (line.includes('UnknownHostException')) return 'unknown name';
  return (
    /Connection refused|No route to host|onnect timed out/
      .exec(line)?.[0]
      .replace('onnect ', '')
      .toLowerCase() ?? 'see the log'
  );
}

/** So many errors fit on a screen. */
const shownErrors = 3;

function unknownCause(
  { address, host: { logSource, error } }: CheckedMember,
  state: string,
  remedy: string,
): MemberFinding {
  const evidence =
    logSource === undefined
      ? 'no log was found'
      : error.length === 0
        ? `${logSource} has no error`
        : `the last errors are from ${logSource}`;
  return memberFinding(
    'cause-unknown',
    address,
    `${state}, cause unknown: ${evidence}`,
    remedy,
    error.slice(-shownErrors),
  );
}
