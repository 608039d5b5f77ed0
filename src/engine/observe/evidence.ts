// What a plan and each kind of step must know about a member. Less knowledge never gives more permission.

import type { Address } from '../../model/ensemble.js';
import type { ExamRequest } from '../contract/examination.js';
import type { MemberFinding } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';
import {
  verdictIn,
  whyUnread,
  unreadFinding,
  checksOfDepth,
  type Verdicts,
  type CheckName,
} from '../contract/verdict.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';

/** How a step relies on a member: it stops the member and must start it again, or it needs its vote. */
export type Reliance = Readonly<Record<'restarts' | 'votes', readonly Address[]>>;

const neededFor: Readonly<Record<keyof Reliance, readonly CheckName[]>> = {
  restarts: checksOfDepth('hosts'),
  votes: ['start', 'access', 'space', 'election-port', 'peers', 'service'],
};

/** The members that a step relies on, and about which it knows too little. They have served at its gate. Pure. */
export function unreadForStep(relied: Reliance, verdicts: Verdicts): readonly MemberFinding[] {
  return (['restarts', 'votes'] as const).flatMap((reliance) =>
    relied[reliance].flatMap((member) => {
      const reason = whyUnread(verdicts, neededFor[reliance], member) ?? whyNotAsServing(verdicts, member);
      return reason === null ? [] : [unreadFinding(member, reason)];
    }),
  );
}

/** Some checks need a server that serves. */
function whyNotAsServing(verdicts: Verdicts, member: Address): string | null {
  const verdict = verdictIn(verdicts, 'service', member);
  if (verdict.kind === 'passed') return null;
  return verdict.kind === 'unread' ? verdict.reason : 'it did not serve during the checks';
}

/**
 * What a plan does with a member, before it relies on that member for anything.
 *
 * - `removes`: it stops the member for good, and leaves its disk as it is. `copies-and-removes`: a seed first copies its data.
 * - `repairs`: it restarts or rebuilds the member.
 */
export type MemberFate = 'removes' | 'copies-and-removes' | 'repairs' | 'relies-on';

/**
 * The checks that a plan needs of a member. It does not wait for the member that it removes, or that it repairs while it is down:
 * a hung disk would keep that member forever. But a member that does not serve can have the only copy of a write.
 */
function neededOfMember(
  fate: MemberFate,
  { serves, isDiskGivenUp }: Readonly<Record<'serves' | 'isDiskGivenUp', boolean>>,
): readonly CheckName[] | 'all' {
  const history: readonly CheckName[] = serves || isDiskGivenUp ? [] : ['history'];
  switch (fate) {
    case 'removes':
      return history;
    case 'copies-and-removes':
      return [...history, 'same-data'];
    case 'repairs':
      return serves ? 'all' : ['platform', ...history];
    case 'relies-on':
      return 'all';
  }
}

/**
 * A defect of any member can refuse a plan, so a plan needs all checks of its depth from each host that it relies on. Only a host
 * that does not answer now either is left out: the snapshot before each step reports it, together with the option `--gone`. Read-only.
 */
export async function unreadForPlan(
  platform: Pick<Platform, 'observeHost' | 'observeService'>,
  { depth, members, added = [], givenUpDisks = [] }: ExamRequest,
  { verdicts, fateOf }: { readonly verdicts: Verdicts; readonly fateOf: (member: Address) => MemberFate },
  signal: AbortSignal,
): Promise<readonly MemberFinding[]> {
  const ofMember = checksOfDepth(depth).filter((check) => check !== 'service');
  const serves = async (host: Address): Promise<boolean> =>
    (await platform.observeService(host, signal)).mode !== null;
  const reasonOf = async (host: Address): Promise<string | null> => {
    const isMember = members.includes(host);
    const ofFiles = whyUnread(verdicts, isMember ? ofMember : ['platform'], host);
    if (ofFiles !== null) {
      const now = await platform.observeHost(host, signal);
      return now.kind === 'observed' || now.obstacle === 'stopped' || signal.aborted ? ofFiles : null;
    }
    const ofService = isMember ? whyNotAsServing(verdicts, host) : null;
    return ofService !== null && (await serves(host)) ? ofService : null;
  };
  const findingsOn = async (host: Address): Promise<readonly MemberFinding[]> => {
    const reason = await reasonOf(host);
    if (reason === null) return [];
    const finding = unreadFinding(host, reason);
    const fate = members.includes(host) ? fateOf(host) : 'relies-on';
    if (fate === 'relies-on') return [finding];
    const needed = neededOfMember(fate, {
      serves: await serves(host),
      isDiskGivenUp: givenUpDisks.includes(host),
    });
    if (needed === 'all') return [finding];
    const lacking = needed.filter((check) => whyUnread(verdicts, [check], host) !== null);
    if (lacking.some((check) => check !== 'history')) return [finding];
    const remedy = `${finding.remedy}. If the ensemble serves your znodes, and ${host} has no newer ones, repeat your command with --give-up-disk ${host}`;
    return lacking.length === 0 ? [] : [{ ...finding, remedy }];
  };
  return (await Promise.all([...members, ...added].map(findingsOn))).flat();
}

/** The plan is made from `snapshot`. It counts on each member that has answered then, also if that member is silent now. */
export function asObserved(
  platform: Platform,
  snapshot: ClusterSnapshot | null,
): Pick<Platform, 'examine' | 'observeHost' | 'observeService'> {
  return {
    examine: (request, signal) => platform.examine(request, signal),
    observeHost: async (host, signal) => snapshot?.hosts.get(host) ?? platform.observeHost(host, signal),
    observeService: async (host, signal) => {
      const then = snapshot?.services.get(host);
      return then?.mode == null ? platform.observeService(host, signal) : then;
    },
  };
}
