// Watches new members that copy the data as unlisted observers.

import type { Address } from '../../model/ensemble.js';
import { duration } from '../../model/duration.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Services } from '../observe/cluster-snapshot.js';
import { isOlder } from '../../model/family.js';
import type { SeedObservation } from '../contract/observation.js';
import type { Failure } from '../contract/failure.js';
import type { Condition, Expectation } from '../contract/expectation.js';

/** A copy at the last look. `at` and `movedAt` in ms on a clock that is never set. */
export interface SeedTrack {
  readonly at: number;
  readonly seen: (SeedObservation & { readonly connection: string | null }) | null;
  /** When the seed last had received more than ever before. */
  readonly movedAt: number;
  readonly mostBytes: number;
  /** Since the look before; null: not known. */
  readonly bytesPerMs: number | null;
  /** When the seed last had a connection to the leader, or did not try yet. */
  readonly connectedAt: number;
  /** Its first connection to the leader; null: there was none. */
  readonly firstConnection: string | null;
}

/** Of the new members that do not serve yet. */
export type SeedTracks = ReadonlyMap<Address, SeedTrack>;

/** A serving ensemble answers a seed at once. It asks 0.2 s after its start, and then again in doubling intervals. */
const CONNECT_LIMIT_MS = 30_000;

/**
 * The track after another look. More bytes than all data have are no progress: they are new writes, or another attempt after a
 * failed one. `dataBytes`: what the leader reports. Its newest snapshot can be much older and smaller than its data. `isUp`: whether
 * its client port is open.
 *
 * Where the host does not count bytes, the first connection is progress while it lasts. Further ones can be attempts that fail again
 * and again.
 */
export function trackSeed(
  before: SeedTrack | undefined,
  observed: SeedObservation | null,
  at: number,
  dataBytes: number | null = null,
  isUp = true,
): SeedTrack {
  const totalBytes = Math.max(observed?.totalBytes ?? 0, dataBytes ?? 0) || null;
  const seen = observed && { ...observed, totalBytes, connection: connectionName(observed.connection) };
  const received = Math.min(seen?.receivedBytes ?? 0, seen?.totalBytes ?? 0);
  const { mostBytes = 0, movedAt = at, connectedAt = at } = before ?? {};
  const connection = seen?.connection ?? '';
  const firstConnection = before?.firstConnection ?? (connection === '' ? null : connection);
  const copies = seen?.receivedBytes === null && connection !== '' && connection === firstConnection;
  const gained = received - mostBytes;
  return {
    at,
    seen,
    movedAt: gained > 0 || copies ? at : movedAt,
    mostBytes: Math.max(received, mostBytes),
    bytesPerMs: before === undefined || at <= before.at || gained <= 0 ? null : gained / (at - before.at),
    connectedAt: isUp && seen?.connection === '' ? connectedAt : at,
    firstConnection,
  };
}

function connectionName(connection: SeedObservation['connection']): string | null {
  if (connection === null || typeof connection === 'string') return connection;
  return connection.kind === 'connected' ? connection.id : connection.kind === 'searching' ? '' : null;
}

/** Whether a copy has begun. Where the host does not count bytes, a connection to the leader counts as its begin. */
export function hasReceived({ seen, mostBytes, firstConnection }: SeedTrack): boolean {
  return mostBytes > 0 || (seen?.receivedBytes === null && firstConnection !== null);
}

/**
 * The seeds that do not serve yet. A server reports a mode when it has all data of its leader. A second server reports nothing: the
 * member on its host answers.
 */
export function openSeeds(
  { seeds = [], secondServers = [] }: Pick<Expectation, 'seeds' | 'secondServers'>,
  services: Services,
  leader: ServiceObservation | null,
): readonly Address[] {
  return seeds.filter((address) => {
    const seed = services.get(address);
    // Right after its sync, it can still report an older epoch.
    return secondServers.includes(address) || seed?.mode == null || seed.epoch !== leader?.epoch;
  });
}

/** Whether a second server follows the leader, and has the data of its epoch. */
export function hasCopied(track: SeedTrack | undefined, leader: ServiceObservation | null): boolean {
  const { epoch, running = false, connection = '' } = track?.seen ?? {};
  return running && connection !== '' && epoch !== undefined && epoch === leader?.epoch;
}

/** Whether all seeds have the data. A seed whose process has ended, or that finds no leader, is an alarm. */
export function seeded(open: readonly Address[], services: Services, tracks: SeedTracks): Condition {
  const about = { code: 'seeded', label: 'data copied' };
  const failures = open.flatMap((address) => {
    const failure = failureOf(tracks.get(address));
    return failure === null ? [] : [{ address, seen: `the server on ${address} ${failure}` }];
  });
  if (failures.length > 0) {
    const seen = failures.map((one) => one.seen).join('; ');
    const addresses = failures.map((one) => one.address);
    return { ...about, state: 'alarm', seen, failureCode: 'seed-failed', about: addresses };
  }
  const seen = open.map(
    (address) => `${address}: ${progressOf(tracks.get(address)) ?? services.get(address)?.evidence}`,
  );
  const state = open.length === 0 ? 'pass' : 'wait';
  return { ...about, state, seen: seen.join('; ') || 'all', failureCode: null, about: open };
}

/**
 * Whether the seeds run a ZooKeeper that is not older than that of the leader. An older one can lack functions that the data need, and
 * join by other rules than the plan expects. A newer one is an upgrade.
 */
export function seedVersions(
  seeds: readonly Address[],
  services: Services,
  leader: ServiceObservation | null,
): Condition {
  const usual = leader?.version ?? null;
  const older = seeds.filter((address) => {
    const own = services.get(address)?.version ?? null;
    return own !== null && usual !== null && isOlder(own, usual);
  });
  const about = { code: 'seed-version', label: 'no older ZooKeeper', about: older };
  if (older.length === 0) return { ...about, state: 'pass', seen: 'none', failureCode: null };
  const seen = older.map(
    (address) =>
      `${address} has ZooKeeper ${services.get(address)?.version}, and the leader ${usual}: install ${usual} there and stop its server`,
  );
  return { ...about, state: 'alarm', seen: seen.join('; '), failureCode: 'seed-failed' };
}

function failureOf(track: SeedTrack | undefined): string | null {
  if (track?.seen?.running === false) return 'has ended';
  return track !== undefined && track.at - track.connectedAt >= CONNECT_LIMIT_MS
    ? `has found no leader for ${CONNECT_LIMIT_MS / 1000} s`
    : null;
}

/** Adds why the copies failed, if they can be the reason of the failure. */
export function withLogs(failure: Failure, open: readonly Address[], copies: SeedTracks): Failure {
  if (open.length === 0 || !['gate-limit', 'seed-failed'].includes(failure.code)) return failure;
  return seedFailure(
    failure,
    [...copies.values()].flatMap(({ seen }) => seen ?? []),
  );
}

/** Adds what the logs say about these seeds. No member was changed yet, so the failure has a code of its own. */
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

/** From this share on, a copy counts as complete. */
const completeShare = 0.99;

function megabytes(bytes: number): string {
  return (bytes / 1e6).toFixed(bytes < 1e7 ? 1 : 0);
}

/** `212 of about 1000 MB, 4.0 MB/s, 3 min 17 s left`, or `…, nothing received for 30 s`; null: nothing is known. */
function progressOf(track: SeedTrack | undefined): string | null {
  const { receivedBytes = null, totalBytes = null } = track?.seen ?? {};
  if (track === undefined || receivedBytes === null || totalBytes === null) return null;
  const copied = `${megabytes(track.mostBytes)} of about ${megabytes(totalBytes)} MB`;
  // The size is an estimate. After the last byte, the server writes the data to its disk.
  if (track.mostBytes >= totalBytes * completeShare) return copied;
  const stillS = Math.round((track.at - track.movedAt) / 1000);
  if (track.bytesPerMs === null) return stillS === 0 ? copied : `${copied}, nothing received for ${stillS} s`;
  const leftMs = (totalBytes - track.mostBytes) / track.bytesPerMs;
  return `${copied}, ${(track.bytesPerMs / 1000).toFixed(1)} MB/s, ${duration(leftMs)} left`;
}
