// Notices each answer that a check has waited for in vain, so that no check can take it for "nothing found".

import type { Examination, ExamRequest } from '../../engine/contract/examination.js';
import {
  verdictIn,
  whyUnread,
  verdictFrom,
  type ByMember,
  unreadVerdict,
  unreadFinding,
  checksOfDepth,
} from '../../engine/contract/verdict.js';
import type { Address } from '../../model/ensemble.js';
import type { Transport } from '../../remote/transport.js';
import type { HostClient } from '../host/run-script.js';

/** Why an answer of each of these hosts is missing. */
export type LostAnswers = ReadonlyMap<Address, string>;

/** Runs `check` with the same ports, and watches its commands to `hosts`. `dial` is the name of a host for the transport. */
export async function watchAnswers<Ports extends HostClient, Result>(
  ports: Ports,
  hosts: readonly { readonly address: Address; readonly dial: string }[],
  check: (watched: Ports) => Promise<Result>,
): Promise<{ readonly result: Result; readonly lost: LostAnswers }> {
  const { transport, signal } = ports;
  const lost = new Map<Address, string>();
  const run: Transport['run'] = async (host, command, options) => {
    const answer = await transport.run(host, command, options);
    // A check ends the commands that it no longer needs.
    if (answer.kind === 'unknown' && (signal.aborted || !options.signal.aborted))
      for (const { address, dial } of hosts) if (dial === host) lost.set(address, answer.reason);
    return answer;
  };
  const { tunnels, machines } = transport;
  const result = await check({
    ...ports,
    transport: { run, tunnels, machines, close: () => transport.close() },
  });
  return { result, lost };
}

/** The same verdicts, but `unread` for each host that has not given all its answers. */
export function unlessLost(verdicts: ByMember, lost: LostAnswers): ByMember {
  const unread = [...lost].map(([host, reason]) => {
    // What a check says about a missing answer is a guess, such as "install curl".
    const findings = verdicts.get(host)?.findings.filter(({ effect }) => effect !== 'unchecked');
    return [host, unreadVerdict(reason, findings)] as const;
  });
  return new Map([...verdicts, ...unread]);
}

/** Ends an examination with the check `platform`, which has run for all hosts, and gives each unread member its finding. */
export function withPlatformCheck(
  { checks, verdicts: ofServers }: Pick<Examination, 'checks' | 'verdicts'>,
  { depth, members, added = [] }: ExamRequest,
  lost: LostAnswers,
): Pick<Examination, 'checks' | 'verdicts'> {
  const ended = new Map([...members, ...added].map((host) => [host, verdictFrom([])]));
  const verdicts = { ...ofServers, platform: unlessLost(ended, lost) };
  const unread = members.flatMap((member) => {
    // A server that hangs does not answer either, and its cause says more.
    const hasCause = verdictIn(verdicts, 'service', member).findings.length > 0;
    const needed = checksOfDepth(depth).filter((check) => check !== 'service' || !hasCause);
    const reason = whyUnread(verdicts, needed, member);
    return reason === null ? [] : [unreadFinding(member, reason)];
  });
  return { verdicts, checks: { ...checks, findings: [...checks.findings, ...unread] } };
}
