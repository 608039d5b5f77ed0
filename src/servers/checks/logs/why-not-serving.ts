// Says why a member does not serve, from its log and its sockets. Pure.

import {
  memberFinding,
  type MemberFinding,
  needsRebuild,
  type Remedy,
} from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
import { isLoopback } from '../../../model/address.js';
import { emptyQuorumDanger } from '../../../model/empty-servers.js';
import { conditionOf } from '../../../model/member-condition.js';
import { formatList } from '../../../model/wording.js';
import { type KnownMessage, knownMessages } from './known-messages.js';
import {
  type CheckedMember,
  listensAt,
  rebuildRemedy,
  hasProcess,
  foundOn,
} from '../../member/read-server.js';
import { noticedErrorsIn } from './notice-table.js';

/**
 * Null if the member serves, or if only this machine fails to reach it. `spare`: how many of its peers it can do without. That
 * is none while another member leads, because the one that it does not reach can be that leader.
 */
export function whyNotServing(read: CheckedMember, spare = 0): MemberFinding | null {
  const member = withPresentErrors(read);
  const { service, host } = member;
  const condition = conditionOf({ report: service, process: hasProcess(member) ? 'runs' : 'none' });
  if (condition.kind === 'serves' || service.speaksTls === true) return null;
  if (host.state === 'T')
    return {
      ...foundOn(member, 'not-serving', 'a signal has suspended its process', { kind: 'continue-process' }),
      suspended: true,
    };
  // A limit is not the only reason for closed connections. A server also closes them if it fails to load its data, and
  // after each election if its epoch is later than the leader's (the subject `history`).
  const isExplained = (): boolean =>
    failsToStart(member) || knownErrorOf(member)?.message.subject === 'history';
  if (condition.kind === 'unreachable' && condition.obstacle === 'unusable-answer' && !isExplained())
    return foundOn(member, 'no-answer', `its client port gives no usable answer: ${service.evidence}`, {
      kind: 'raise-connections',
    });
  const known = idCause(member) ?? knownCause(member) ?? socketCause(member) ?? otherPortCause(member);
  if (condition.kind === 'stopped' && host.logs + host.snapshots === 0)
    // The log can still have errors about the data that are gone.
    return known === null || needsRebuild(known) ? whyNeverStarted(member) : known;
  if (known !== null) return known;
  if (condition.kind === 'unreachable') return failsToStart(member) ? unknownCause(member, 'read-log') : null;
  if (condition.kind !== 'stopped') return unreachedPeers(member, spare) ?? unknownCause(member, 'read-log');
  return unknownCause(member, 'start-server');
}

/** Such a server tries to listen at the address of another member, and its log blames that address. */
function idCause(member: CheckedMember): MemberFinding | null {
  if (member.wrongId === undefined) return null;
  const { inFile, listed } = member.wrongId;
  const path = `${member.paths.data}/myid`;
  const seen = `${path} has ${inFile}, but its line is server.${listed}`;
  return lasting(
    foundOn(member, 'not-serving', seen, { kind: 'restore-file', edit: `write ${listed} into ${path}` }),
  );
}

function lasting(finding: MemberFinding): MemberFinding {
  return { ...finding, lasts: true };
}

/** The server of a new ensemble has no data either. */
function whyNeverStarted(member: CheckedMember): MemberFinding {
  const errors = endingErrors(member.host.error);
  const other = knownErrorOf(member) === null ? otherErrorIn(errors) : null;
  return other === null
    ? { ...noData(member), log: knownErrorOf(member) === null ? errors.slice(-shownErrors) : [] }
    : lasting(errorFinding(member, other));
}

function noData({ address, paths }: CheckedMember): MemberFinding {
  const seen = `it is stopped, and its data folder is empty: ${paths.data}/version-2 has no snapshot`;
  const purpose = `check that its disk is mounted. Do not start it without data: ${emptyQuorumDanger}. If its data are lost, copy the data from the other members`;
  return memberFinding('no-data', address, seen, rebuildRemedy(address, purpose));
}

/** A supervisor starts a failing server again and again. It then has a process, no client port, and errors in its log. */
function failsToStart(member: CheckedMember): boolean {
  const { host, ports, settings } = member;
  const clientPorts = [ports.clientPort, Number(settings.get('clientPort'))];
  const isListening = clientPorts.some((port) => listensAt(member, port).length > 0);
  return !isListening && host.error.some((line) => /\b(?:ERROR|FATAL)\b|status=[1-9]/.test(line));
}

/** Whether the server has loaded its data, and takes part in elections. */
function hasStarted(member: CheckedMember): boolean {
  return listensAt(member, member.ports.electionPort).length > 0;
}

/** The mark of log-errors.sh. */
const ofEarlierStart = '(earlier start) ';

/** The member without the errors of an earlier start, if the present one has succeeded. */
function withPresentErrors(member: CheckedMember): CheckedMember {
  const error = member.host.error.filter((line) => !line.startsWith(ofEarlierStart));
  return hasStarted(member) ? { ...member, host: { ...member.host, error } } : member;
}

function knownCause(member: CheckedMember): MemberFinding | null {
  const known = knownErrorOf(member);
  if (known === null) return null;
  const finding = errorFinding(member, known);
  const isStartOpen = hasProcess(member) && known.line.startsWith(ofEarlierStart);
  return isStartOpen || !needsPerson(known) ? finding : lasting(finding);
}

/** DNS can still learn the name of a new host. */
export function needsPerson({ message }: KnownError): boolean {
  return message.subject !== 'own-name' && message.isHint !== true;
}

function errorFinding(member: CheckedMember, known: KnownError): MemberFinding {
  const { message, line } = known;
  const remedy = member.remedy(
    { kind: 'known-error', message, onHost: message.remedy(member, line) },
    member,
  );
  const finding = knownErrorFinding(member.address, known, remedy);
  // The operator can have removed the cause since.
  return hasProcess(member) ? finding : { ...finding, seen: `${finding.seen} (at its last start)` };
}

/** An error that only the table of `explain` knows. A healthy server can log it too, so it counts only if nothing else does. */
export function otherErrorIn(errors: readonly string[]): KnownError | null {
  const found = noticedErrorsIn(errors).find(({ notice }) => !notice.isKnown);
  if (found === undefined) return null;
  const { pattern, cause, advice } = found.notice;
  return {
    message: { pattern, cause: `its log says that ${cause}`, advice, remedy: () => advice },
    line: found.line,
  };
}

/** An error in a log that explains why its server does not serve. */
export interface KnownError {
  readonly message: KnownMessage;
  readonly line: string;
}

function knownErrorOf(member: CheckedMember): KnownError | null {
  const { host } = withPresentErrors(member);
  return knownErrorIn(host.error, hasStarted(member) ? 'end' : hasProcess(member) ? 'none' : 'wait');
}

/** `unfit`: what the state of the server rules out, as in `KnownMessage.explains`. */
export function knownErrorIn(errors: readonly string[], unfit: 'end' | 'wait' | 'none'): KnownError | null {
  for (const message of knownMessages) {
    const lines = message.explains === unfit ? [] : errors.filter((error) => message.pattern.test(error));
    // ZooKeeper also prints some errors without their exceptions.
    const line = lines.findLast((error) => error.includes(' | ')) ?? lines.at(0);
    if (line !== undefined) return { message, line };
  }
  return null;
}

export function knownErrorFinding(
  address: Address,
  { message, line }: KnownError,
  remedy: Remedy,
): MemberFinding {
  const { pattern, cause, isHint, isSecret } = message;
  const [code, seen] =
    isHint === true
      ? (['cause-unknown', `the cause is not known. Its log has a hint that ${cause}`] as const)
      : (['not-serving', cause] as const);
  return memberFinding(code, address, seen, remedy, isSecret === true ? [] : partsWith(line, pattern));
}

/** An error has its exceptions after ` | `. The part with the known message and the last cause say most. */
function partsWith(line: string, pattern: RegExp): readonly string[] {
  const parts = line.split(' | ');
  const known = parts.findLast((part) => pattern.test(part));
  return known === undefined ? [line] : [...new Set([known, ...parts.slice(-1)])];
}

function otherPortCause(member: CheckedMember): MemberFinding | null {
  const { settings, ports, paths } = member;
  const named = Number(settings.get('clientPort'));
  if (listensAt(member, named).length === 0 || listensAt(member, ports.clientPort).length > 0) return null;
  const seen = `it listens for clients at port ${named}, and Succession asks port ${ports.clientPort}`;
  const edit = `correct clientPort in ${paths.configuration} and restart it, or correct the port in the cluster file`;
  // No lasting cause: that would count the member as down, and it can well serve at its own port.
  return foundOn(member, 'not-serving', seen, { kind: 'correct-address', edit });
}

function socketCause(member: CheckedMember): MemberFinding | null {
  const { ports, shell, paths } = member;
  const addresses = listensAt(member, ports.electionPort);
  // In a lab, all servers have addresses of the loopback.
  if (addresses.length === 0 || !addresses.every(isLoopback) || isLoopback(shell.dial)) return null;
  const seen = `its election port ${ports.electionPort} listens only at a loopback address, which no other member reaches`;
  const edit = `correct the line for ${shell.dial} in /etc/hosts, or set quorumListenOnAllIPs=true in ${paths.configuration}. Then restart it`;
  return lasting(foundOn(member, 'not-serving', seen, { kind: 'correct-address', edit }));
}

/** `QuorumCnxManager.connectOne`. The exception tells a stopped peer from a network that drops packets. */
function unreachedPeers(member: CheckedMember, spare: number): MemberFinding | null {
  const last = new Map(
    member.host.error.flatMap((line) => {
      const peer = /Cannot open (?:secure )?channel to \d+ at election address (\S+)/.exec(line)?.[1];
      return peer === undefined ? [] : [[peer.replace(/^\//, ''), line] as const];
    }),
  );
  if (last.size <= spare) return null;
  const lines = [...last.values()];
  const peers = formatList([...last].map(([peer, line]) => `${peer} (${obstacleIn(line)})`));
  const kind = lines.every((line) => line.includes('Connection refused')) ? 'start-peers' : 'reach-peers';
  const seen = `it has no leader, and its last attempts to connect to ${peers} have failed`;
  return foundOn(member, 'waits-for-others', seen, { kind }, lines.slice(-1));
}

/** Java's exceptions for a failed connection, each with its words in a finding. */
const connectionObstacles: readonly (readonly [RegExp, string])[] = [
  [/UnknownHostException/, 'unknown name'],
  [/Connection refused/, 'connection refused'],
  [/No route to host/, 'no route to host'],
  [/[Cc]onnect timed out/, 'timed out'],
];

function obstacleIn(line: string): string {
  return connectionObstacles.find(([pattern]) => pattern.test(line))?.[1] ?? 'see the log';
}

/** A warning never ends a server. */
export function endingErrors(errors: readonly string[]): readonly string[] {
  return errors.filter((line) => !/\bWARN\b/.test(line));
}

/** So many errors fit on a screen. */
const shownErrors = 3;

function unknownCause(member: CheckedMember, kind: 'read-log' | 'start-server'): MemberFinding {
  const { logSource, error } = member.host;
  const isStopped = !hasProcess(member);
  const errors = isStopped ? endingErrors(error) : error;
  const other = otherErrorIn(errors);
  const ending = (finding: MemberFinding): MemberFinding => (isStopped ? lasting(finding) : finding);
  if (other !== null) return ending(errorFinding(member, other));
  const lines = errors.slice(-shownErrors);
  const evidence =
    logSource === undefined
      ? 'no log was found'
      : lines.length === 0
        ? `${logSource} has no error since the server last started or served`
        : `no error in ${logSource} names one. The last ones follow, and they can be unrelated`;
  const seen = `${isStopped ? 'it is stopped, and ' : ''}the cause is not known: ${evidence}`;
  return ending(foundOn(member, 'cause-unknown', seen, { kind }, lines));
}
