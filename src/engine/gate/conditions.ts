// The conditions of a gate. Each compares one aspect of a sample with the prediction.

import { type Address, describeEnsemble, idOf, sameEnsemble } from '../../model/ensemble.js';
import { duration } from '../../model/duration.js';
import type { WriteProbeReading } from '../../model/write-probe.js';
import type { Condition, Expectation } from '../contract/expectation.js';
import { type DigestTrack, type DigestTracks, oddServers } from '../observe/digest-tracks.js';
import type { FailureCode } from '../contract/failure.js';
import { acceptsConnections, hasNoPath } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { conditionByPort, leadersOf, type Services, servingOf } from '../observe/cluster-snapshot.js';

/** Writes count as interrupted if the newest acknowledged write is older than this. */
const FRESH_WRITE_MS = 1000;

/**
 * The conditions about ZooKeeper, for one sample. Pure. If no server is predicted to serve, as in a full
 * stop, the conditions that need a leader are left out.
 */
export function judge(
  expectation: Expectation,
  services: Services,
  writeProbe: WriteProbeReading,
  digests: DigestTracks,
): readonly Condition[] {
  const leader = soleLeader(services);
  const common = [noUnexpectedServer(expectation, services, leader), noMemberDown(expectation, services)];
  if (expectation.serving.length === 0) return [noneServes(expectation, services), ...common];
  return [
    allServe(expectation, services),
    oneLeader(services),
    ...common,
    ...closingConnections(expectation, services),
    synced(expectation, leader),
    sameEpoch(expectation, services),
    configured(expectation, services),
    digestsAgree(expectation, services, digests),
    writesFlow(writeProbe),
  ];
}

interface Observed {
  readonly expectation: Expectation;
  readonly services: Services;
  readonly writes: WriteProbeReading;
  readonly digests: DigestTracks;
}

/**
 * Whether the voters are ready. This ignores the conditions that only wait for seeds, or for new members that
 * have no vote yet. `further` are the platform's own conditions.
 */
export function votersPass(
  { expectation, services, writes, digests }: Observed,
  further: readonly Condition[],
): boolean {
  const hasVote = (address: Address): boolean => expectation.lists.has(address);
  return [
    ...judge({ ...expectation, serving: expectation.serving.filter(hasVote) }, services, writes, digests),
    ...further.filter(({ about }) => about.length === 0 || about.some(hasVote)),
  ].every(({ state }) => state === 'pass');
}

/** A tenth of the default `globalOutstandingLimit`, at which a server stops reading new requests. */
const MAX_IN_FLIGHT = 100;

/**
 * An open condition while many requests are in flight, and otherwise no condition. An election fails all of
 * these requests, and their clients do not learn whether they were applied.
 */
export function fewInFlight({ serving }: Expectation, services: Services): readonly Condition[] {
  const count = serving.reduce((sum, address) => sum + (services.get(address)?.outstanding ?? 0), 0);
  return count > MAX_IN_FLIGHT ? [condition('few-in-flight', 'wait', `${count}`)] : [];
}

/** The leader, or null if no server leads or several do. */
export function soleLeader(services: Services): ServiceObservation | null {
  const leaders = leadersOf(services);
  return leaders.length === 1 ? (services.get(leaders[0] ?? '') ?? null) : null;
}

/** The epoch that all of `addresses` report, or null if they differ or one reports none. */
export function commonEpoch(addresses: readonly Address[], services: Services): number | null {
  const epochs = new Set(addresses.map((address) => services.get(address)?.epoch ?? null));
  const [epoch] = epochs;
  return epochs.size === 1 ? (epoch ?? null) : null;
}

const labels = {
  'all-serving': 'serving',
  'none-serving': 'no server serves',
  'one-leader': 'one leader',
  'no-unexpected-server': 'no unexpected server',
  'members-up': 'members up',
  answers: 'members answer',
  'synced-followers': 'synced followers',
  'same-epoch': 'same epoch',
  configuration: 'configuration',
  digests: 'digests',
  writes: 'writes',
  'few-in-flight': 'few requests in flight',
} as const;
export type GateConditionCode = keyof typeof labels;

function condition(code: GateConditionCode, state: 'pass' | 'wait', found: string): Condition {
  return { code, label: labels[code], state, seen: found, failureCode: null, about: [] };
}

function alarm(
  code: GateConditionCode,
  failureCode: FailureCode,
  found: string,
  about: readonly Address[],
): Condition {
  return { code, label: labels[code], state: 'alarm', seen: found, failureCode, about };
}

function allServe(expectation: Expectation, services: Services): Condition {
  const serving = servingOf(services);
  const missing = expectation.serving.filter((address) => !serving.includes(address));
  // More servers can serve than predicted: in an election, a new member can vote for a leader that does not
  // list it, and then follow that leader. Such a server is counted. A member that a reconfiguration has
  // removed can still follow too, but it has no entry in `lists` and is not counted.
  const counts = (address: Address): boolean =>
    expectation.serving.includes(address) || expectation.lists.has(address);
  const active = expectation.running.filter((address) => serving.includes(address) && counts(address)).length;
  const unknown = missing.filter((address) => hasNoPath(conditionByPort(services, address)));
  const absent = missing.filter((address) => !unknown.includes(address));
  const notes = [
    ...(absent.length > 0 ? [`${absent.join(', ')} missing`] : []),
    ...(unknown.length > 0 ? [`${unknown.join(', ')} not known`] : []),
  ];
  const found = `${active} of ${active + missing.length}${notes.length > 0 ? ` (${notes.join('; ')})` : ''}`;
  return { ...condition('all-serving', missing.length === 0 ? 'pass' : 'wait', found), about: missing };
}

function noneServes(expectation: Expectation, services: Services): Condition {
  const active = servingOf(services);
  const unexpected = active.filter((address) => expectation.running.includes(address));
  return condition('none-serving', unexpected.length === 0 ? 'pass' : 'wait', active.join(', ') || 'none');
}

function oneLeader(services: Services): Condition {
  const leaders = leadersOf(services);
  if (leaders.length > 1)
    return alarm('one-leader', 'two-leaders', `${leaders.join(' and ')} lead at once`, leaders);
  return condition('one-leader', leaders.length === 1 ? 'pass' : 'wait', leaders[0] ?? 'none');
}

/** Finds a server that answers although it must be stopped, or that follows although the stage lacks it. */
function noUnexpectedServer(
  expectation: Expectation,
  services: Services,
  leader: ServiceObservation | null,
): Condition {
  const unexpected = expectation.stopped.filter((address) =>
    acceptsConnections(conditionByPort(services, address)),
  );
  if (unexpected.length > 0)
    return alarm('no-unexpected-server', 'unexpected-server', `${unexpected.join(', ')} answers`, unexpected);
  const followers = leader?.syncedFollowers ?? 0;
  const most = Math.max(0, expectation.running.length - 1) + (expectation.unlistedObservers ?? []).length;
  if (leader !== null && followers > most) {
    return alarm(
      'no-unexpected-server',
      'unexpected-server',
      `${followers} synced followers where ${most} can be`,
      [leader.address],
    );
  }
  return condition('no-unexpected-server', 'pass', 'none');
}

/**
 * Raises an alarm for a member that should serve, but accepts no connections. The host of the present step is
 * exempt, because its server can still be starting. A member behind a broken tunnel is not known to be down,
 * so the gate only waits for it.
 */
function noMemberDown({ serving, host, starting = [] }: Expectation, services: Services): Condition {
  const missing = serving.filter(
    (address) =>
      ![host, ...starting].includes(address) && !acceptsConnections(conditionByPort(services, address)),
  );
  const down = missing.filter((address) => !hasNoPath(conditionByPort(services, address)));
  if (down.length > 0) return alarm('members-up', 'member-down', `no connection to ${down.join(', ')}`, down);
  const [first] = missing;
  if (first !== undefined) {
    const found = `not known for ${missing.join(', ')}: ${services.get(first)?.evidence}`;
    return { ...condition('members-up', 'wait', found), about: missing };
  }
  return condition('members-up', 'pass', 'all');
}

/**
 * An alarm for members that accept connections and close them without an answer, while others serve. A server does that at
 * its limit of connections, and to wait does not help then. Otherwise no condition.
 */
function closingConnections({ serving, host }: Expectation, services: Services): readonly Condition[] {
  const closing = serving.filter((address) => {
    const found = conditionByPort(services, address);
    return address !== host && found.kind === 'unreachable' && found.obstacle === 'unusable-answer';
  });
  if (closing.length === 0 || servingOf(services).length === 0) return [];
  return [
    alarm(
      'answers',
      'member-down',
      `${closing.join(', ')} accepts connections, but gives no answer`,
      closing,
    ),
  ];
}

function synced(expectation: Expectation, leader: ServiceObservation | null): Condition {
  const needed = expectation.serving.length - 1;
  const followers = leader?.mode === 'standalone' ? 0 : (leader?.syncedFollowers ?? null);
  if (leader === null) return condition('synced-followers', 'wait', 'no leader to ask');
  // Some servers do not allow `mntr`. The gate then relies on `all-serving`, which checks each member's mode.
  if (followers === null) return condition('synced-followers', 'pass', 'not reported by the leader');
  return condition(
    'synced-followers',
    followers >= needed ? 'pass' : 'wait',
    `${followers} of ${Math.max(followers, needed)}`,
  );
}

function sameEpoch(expectation: Expectation, services: Services): Condition {
  const epoch = commonEpoch(expectation.serving, services);
  if (epoch !== null) return condition('same-epoch', 'pass', `${epoch}`);
  const reports = expectation.serving.map(
    (address) => [address, services.get(address)?.epoch ?? null] as const,
  );
  const newest = Math.max(0, ...reports.map(([, reported]) => reported ?? 0));
  const found = reports
    .filter(([, reported]) => reported !== newest)
    .map(([address, reported]) =>
      reported === null ? `${address} reports none` : `${address} has ${reported}, not ${newest}`,
    );
  return condition('same-epoch', 'wait', found.join('; '));
}

function configured(expectation: Expectation, services: Services): Condition {
  for (const [address, list] of expectation.lists) {
    const service = services.get(address);
    if (service === undefined) continue;
    const id = idOf(list, address);
    const wrong = (found: string): Condition => alarm('configuration', 'wrong-member', found, [address]);
    // A standalone server reports the id 0, whatever its `myid` is (measured on 3.4.8 and 3.8.0).
    if (service.serverId !== null && service.serverId !== id && service.mode !== 'standalone')
      return wrong(`${address} reports id ${service.serverId}, not ${id ?? 'none'}`);
    if (service.ensemble !== null && !sameEnsemble(service.ensemble, list))
      return wrong(`${address} loaded ${describeEnsemble(service.ensemble)}`);
  }
  return condition('configuration', 'pass', 'as planned');
}

/**
 * Raises an alarm for servers whose data differ from the leader's, but only when the verdict on every server
 * is known. The run repairs a single such server by itself, so it must not take two of them for one.
 */
function digestsAgree(expectation: Expectation, services: Services, digests: DigestTracks): Condition {
  const counting = [...digests].filter(([address]) => !expectation.distrusted.includes(address));
  if (counting.length === 0) {
    // Only 3.6 and later count mismatches, and some servers do not allow `mntr`.
    const isReported = expectation.serving.some((address) => services.get(address)?.digestMismatches != null);
    return condition('digests', 'pass', isReported ? 'no mismatch' : 'not reported');
  }
  const counts = (verdict: DigestTrack['verdict']): readonly string[] =>
    counting
      .filter(([, track]) => track.verdict === verdict)
      .map(([address, track]) => `${address}: ${track.count}`);
  const unknown = counts('unknown');
  if (unknown.length > 0)
    return condition(
      'digests',
      'wait',
      `earlier mismatches (${unknown.join(', ')}) are harmless unless they rise`,
    );
  const differing = counts('differs');
  if (differing.length === 0)
    return condition('digests', 'pass', `no new mismatch (earlier ones: ${counts('agrees').join(', ')})`);
  const hosts = counting.filter(([, { verdict }]) => verdict === 'differs').map(([address]) => address);
  // A seed has just copied the data of the leader, and is no member.
  const voters = [...services.values()].filter(
    ({ address, mode }) =>
      (mode === 'leader' || mode === 'follower') && !expectation.distrusted.includes(address),
  );
  const about = oddServers(hosts, voters);
  const leader = about.find((address) => !hosts.includes(address));
  const rising = `mismatches rise with each write: ${differing.join(', ')}`;
  const seen =
    leader === undefined
      ? rising
      : `the leader ${leader} has other data than all its followers, whose ${rising}`;
  return alarm('digests', 'diverged', seen, about);
}

function writesFlow(writeProbe: WriteProbeReading): Condition {
  if (writeProbe.readsMissing > 0) {
    return alarm('writes', 'lost-writes', `${writeProbe.readsMissing} acknowledged writes are missing`, []);
  }
  if (writeProbe.held !== undefined) return condition('writes', 'wait', writeProbe.held);
  const since = writeProbe.sinceLastWriteMs;
  if (since !== null && since <= FRESH_WRITE_MS)
    return condition('writes', 'pass', `last one ${since} ms ago`);
  // To wait does not help against a quota or a missing login.
  if (writeProbe.refusal !== undefined)
    return alarm('writes', 'gate-limit', `the write probe is refused by ${writeProbe.refusal}`, []);
  return condition('writes', 'wait', since === null ? 'none yet' : `none for ${duration(since)}`);
}
