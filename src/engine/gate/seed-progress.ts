// Follows the progress of new members while they copy the data. Most of them are seeds: observers that are in
// no server list. A server reports nothing on its client port until its copy is complete, so the progress
// comes from its host.

import { compareVersions } from '../../model/change/upgrade.js';
import { duration } from '../../model/duration.js';
import type { Address } from '../../model/ensemble.js';
import { isOlder } from '../../model/family.js';
import { acceptsConnections } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { formatList } from '../../model/wording.js';
import { spansGenerations } from '../../planner/stage-releases.js';
import type { Condition, Expectation } from '../contract/expectation.js';
import type { Failure } from '../contract/failure.js';
import type { LeaderConnection, SeedObservation } from '../contract/observation.js';
import type { Platform } from '../contract/platform.js';
import { conditionByPort, type Services } from '../observe/cluster-snapshot.js';

/** The progress of one copy. All times are in ms, on a clock that is never set. */
interface SeedTrack {
  /** When the host was last polled. */
  readonly at: number;
  /** What the host answered then. Null if it did not answer, or if the platform can't observe a copy. */
  readonly observation: SeedObservation | null;
  /** When the copy last made progress. */
  readonly movedAt: number;
  /** The most bytes that any poll has shown. */
  readonly mostBytes: number;
  /** The rate between the last two polls. Null if no further bytes arrived between them. */
  readonly bytesPerMs: number | null;
  /** The last poll at which the seed was not searching for a leader. */
  readonly connectedAt: number;
  /** The id of the seed's first connection to the leader. Null until it has had one. */
  readonly firstConnection: string | null;
}

/** Has a track for each new member that is copying the data. */
export type SeedTracks = ReadonlyMap<Address, SeedTrack>;

/** The time between two polls of a host that copies data. */
const POLL_MS = 2000;

/**
 * How long a seed can search for a leader. It asks the members 0.2 s after its start, and then at doubling
 * intervals. An ensemble that serves answers at once.
 */
const CONNECT_LIMIT_MS = 30_000;

interface SeedPorts {
  readonly platform: Pick<Platform, 'seeds'>;
  readonly elapsedMs: () => number;
}

/** What the client ports show in the present sample. */
interface CopyingServers {
  readonly copying: readonly Address[];
  readonly leader: ServiceObservation | null;
  readonly services: Services;
}

/**
 * Polls the hosts of the copying servers, each at most every 2 s. Without a leader, all tracks are dropped.
 */
export async function pollSeeds(
  { platform, elapsedMs }: SeedPorts,
  before: SeedTracks,
  { copying, leader, services }: CopyingServers,
  signal: AbortSignal,
): Promise<SeedTracks> {
  if (leader === null || copying.length === 0) return new Map();
  const tracks = copying.map(async (address) => {
    const known = before.get(address);
    // The time of the question counts. The answer can take 10 s, and shows the state before that delay.
    const at = elapsedMs();
    if (known !== undefined && at - known.at < POLL_MS) return [address, known] as const;
    const observation = await platform.seeds?.observe(address, leader.address, signal);
    const isUp = acceptsConnections(conditionByPort(services, address));
    return [address, trackSeed(known, observation ?? null, at, leader.dataBytes, isUp)] as const;
  });
  return new Map(await Promise.all(tracks));
}

/**
 * The track after one more poll.
 *
 * `dataBytes` is the size of the data as the leader reports it. Its newest snapshot can be much older and
 * smaller than that. `isUp` is whether the seed's client port is open: before that, its Java process is still
 * starting, and the time for the search of a leader does not count.
 */
export function trackSeed(
  before: SeedTrack | undefined,
  answer: SeedObservation | null,
  at: number,
  dataBytes: number | null = null,
  isUp = true,
): SeedTrack {
  const observation = answer && {
    ...answer,
    totalBytes: largerSize(answer.totalBytes, dataBytes),
  };
  const last = before ?? { at, mostBytes: 0, movedAt: at, connectedAt: at, firstConnection: null };
  const connection: LeaderConnection = answer?.connection ?? { kind: 'unknown' };
  const firstConnection = last.firstConnection ?? idOfConnection(connection);
  const gainedBytes = copiedBytes(observation) - last.mostBytes;
  const hasMoved =
    (gainedBytes > 0 && isSameCopy(before, connection)) || copiesUncounted(observation, firstConnection);
  return {
    at,
    observation,
    movedAt: hasMoved ? at : last.movedAt,
    mostBytes: last.mostBytes + Math.max(gainedBytes, 0),
    bytesPerMs: at > last.at && gainedBytes > 0 ? gainedBytes / (at - last.at) : null,
    connectedAt: isUp && connection.kind === 'searching' ? last.connectedAt : at,
    firstConnection,
  };
}

/** Null if neither size is known. */
function largerSize(first: number | null, second: number | null): number | null {
  return Math.max(first ?? 0, second ?? 0) || null;
}

/**
 * Bytes beyond the size of the data are no progress. They are new writes, or a repetition of a failed copy.
 */
function copiedBytes(observation: SeedObservation | null): number {
  return Math.min(observation?.receivedBytes ?? 0, observation?.totalBytes ?? 0);
}

/**
 * Whether the bytes since the previous poll can belong to an unfinished copy. A server that the leader refuses also
 * receives bytes, at each new attempt. And the size of the data grows after a copy, as long as clients write.
 */
function isSameCopy(before: SeedTrack | undefined, connection: LeaderConnection): boolean {
  const previous = before?.observation ?? null;
  if (previous === null) return true;
  if ((previous.receivedBytes ?? 0) >= (previous.totalBytes ?? Infinity)) return false;
  if (connection.kind !== 'connected') return connection.kind === 'unknown';
  return idOfConnection(previous.connection) === connection.id;
}

function idOfConnection(connection: LeaderConnection): string | null {
  return connection.kind === 'connected' ? connection.id : null;
}

/**
 * On a host that does not count bytes, the first connection to the leader counts as progress while it lasts.
 * Later connections do not count, because they can be attempts that fail again and again.
 */
function copiesUncounted(observation: SeedObservation | null, firstConnection: string | null): boolean {
  if (observation?.receivedBytes !== null) return false;
  const { connection } = observation;
  return connection.kind === 'connected' && connection.id === firstConnection;
}

/** Whether a copy has begun. On a host that does not count bytes, a connection to the leader shows that. */
export function hasReceived({ observation, mostBytes, firstConnection }: SeedTrack): boolean {
  return mostBytes > 0 || (observation?.receivedBytes === null && firstConnection !== null);
}

/**
 * The seeds whose client ports do not show a complete copy. A seed serves as soon as it has all data of its
 * leader. A second server is always in this list, because the member on its host answers in its place:
 * {@link hasCopied} judges it.
 */
export function openSeeds(
  { seeds = [], secondServers = [] }: Pick<Expectation, 'seeds' | 'secondServers'>,
  services: Services,
  leader: ServiceObservation | null,
): readonly Address[] {
  return seeds.filter(
    (address) =>
      secondServers.includes(address) ||
      conditionByPort(services, address).kind !== 'serves' ||
      // Right after its sync, a seed can still report an older epoch.
      services.get(address)?.epoch !== leader?.epoch,
  );
}

/** Whether a second server follows the leader, and has the data of the leader's epoch on its disk. */
export function hasCopied(track: SeedTrack | undefined, leader: ServiceObservation | null): boolean {
  const observation = track?.observation ?? null;
  if (observation === null || !observation.running || observation.connection.kind === 'searching')
    return false;
  return observation.epoch !== undefined && observation.epoch === leader?.epoch;
}

/**
 * The condition that all seeds have the data. `open` are those that lack it. A seed whose process has ended,
 * or that finds no leader, raises an alarm.
 */
export function seeded(open: readonly Address[], services: Services, tracks: SeedTracks): Condition {
  const name = { code: 'seeded', label: 'data copied' };
  const failures = open.flatMap((address) => {
    const failure = failureOf(tracks.get(address));
    return failure === null ? [] : [{ address, text: `the server on ${address} ${failure}` }];
  });
  if (failures.length > 0) {
    const seen = failures.map(({ text }) => text).join('; ');
    const about = failures.map(({ address }) => address);
    return { ...name, state: 'alarm', seen, failureCode: 'seed-failed', about };
  }
  const lines = open.map(
    (address) => `${address}: ${progressOf(tracks.get(address)) ?? services.get(address)?.evidence}`,
  );
  const state = open.length === 0 ? 'pass' : 'wait';
  return { ...name, state, seen: lines.join('; ') || 'all', failureCode: null, about: open };
}

/**
 * The condition that each seed runs a release that fits the members. One that is older than all of theirs can lack features
 * that the data need. A newer one is accepted as an upgrade, but not from 3.4, whose members would join by other rules.
 */
export function seedVersions(seeds: readonly Address[], services: Services): Condition {
  const releases = [...services].flatMap(([address, { version }]) =>
    seeds.includes(address) ? [] : (version ?? []),
  );
  const [oldest] = releases.toSorted(compareVersions);
  const faults = seeds.flatMap((address) => {
    const own = services.get(address)?.version ?? null;
    if (own === null || oldest === undefined) return [];
    const seen = `${address} has ZooKeeper ${own}, and the members ${formatList([...new Set(releases)])}`;
    const remedy = `install ${oldest} there and stop its server`;
    if (isOlder(own, oldest)) return { address, line: `${seen}: ${remedy}` };
    if (!spansGenerations([own, oldest]) || spansGenerations(releases)) return [];
    return {
      address,
      line: `${seen}, which join by other rules: ${remedy}, or roll back and first upgrade the members with --upgrade-to ${own}`,
    };
  });
  const about = {
    code: 'seed-version',
    label: 'a fitting ZooKeeper',
    about: faults.map(({ address }) => address),
  };
  if (faults.length === 0) return { ...about, state: 'pass', seen: 'all', failureCode: null };
  return {
    ...about,
    state: 'alarm',
    seen: faults.map(({ line }) => line).join('; '),
    failureCode: 'seed-failed',
  };
}

function failureOf(track: SeedTrack | undefined): string | null {
  if (track?.observation?.running === false) return 'has ended';
  return track !== undefined && track.at - track.connectedAt >= CONNECT_LIMIT_MS
    ? `has found no leader for ${CONNECT_LIMIT_MS / 1000} s`
    : null;
}

/**
 * Adds the logs of the seeds to a failure that their copies can have caused. `open` are seeds without data.
 */
export function withLogs(failure: Failure, open: readonly Address[], copies: SeedTracks): Failure {
  if (open.length === 0 || !['gate-limit', 'seed-failed'].includes(failure.code)) return failure;
  return seedFailure(
    failure,
    [...copies.values()].flatMap(({ observation }) => observation ?? []),
  );
}

/**
 * Adds what the logs say about these seeds. The failure gets the code `seed-failed`, which tells the operator
 * that no member has been changed yet.
 */
export function seedFailure(failure: Failure, seeds: readonly SeedObservation[]): Failure {
  const refusals = seeds.flatMap(({ refusal }) => refusal ?? []);
  return {
    ...failure,
    code: 'seed-failed',
    message: [failure.message, ...refusals.map(({ cause }) => cause)].join(': '),
    seen: [...failure.seen, ...seeds.flatMap(({ logs }) => logs)],
    next:
      refusals.length === 0 ? failure.next : refusals.map(({ remedy }) => `${remedy}. No member was changed`),
  };
}

/** From this share of the estimated size on, the progress shows neither a rate nor a standstill. */
const completeShare = 0.99;

function megabytes(bytes: number): string {
  return (bytes / 1e6).toFixed(bytes < 1e7 ? 1 : 0);
}

/**
 * `212 of about 1000 MB, 4.0 MB/s, 3 min 17 s left`, or `…, nothing received for 30 s`. Null if the host does
 * not tell the sizes.
 */
function progressOf(track: SeedTrack | undefined): string | null {
  const { receivedBytes = null, totalBytes = null } = track?.observation ?? {};
  if (track === undefined || receivedBytes === null || totalBytes === null) return null;
  const copied = `${megabytes(track.mostBytes)} of about ${megabytes(totalBytes)} MB`;
  // After the last byte, the server writes the data to its disk. That is no standstill.
  if (track.mostBytes >= totalBytes * completeShare) return copied;
  const stillS = Math.round((track.at - track.movedAt) / 1000);
  if (track.bytesPerMs === null) return stillS === 0 ? copied : `${copied}, nothing received for ${stillS} s`;
  const leftMs = (totalBytes - track.mostBytes) / track.bytesPerMs;
  return `${copied}, ${(track.bytesPerMs / 1000).toFixed(1)} MB/s, ${duration(leftMs)} left`;
}
