import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Services } from '../observe/cluster-snapshot.js';
import type { Platform } from '../contract/platform.js';
import { type SeedTracks, trackSeed } from './seed-progress.js';

/** Between two looks at a host that copies data, in ms. */
const LOOK_MS = 2000;

interface Looker {
  readonly platform: Pick<Platform, 'observeSeed'>;
  /** ms on a clock that is never set. */
  readonly elapsedMs: () => number;
}

/** What the servers report now. `open`: the seeds that do not serve yet. */
interface Seen {
  readonly open: readonly Address[];
  readonly leader: ServiceObservation | null;
  readonly services: Services;
}

/** Looks at the seeds that do not serve yet, now and then. */
export async function lookAtSeeds(
  { platform, elapsedMs }: Looker,
  before: SeedTracks,
  { open, leader, services }: Seen,
  signal: AbortSignal,
): Promise<SeedTracks> {
  if (leader === null || open.length === 0) return new Map();
  const tracks = open.map(async (address) => {
    const known = before.get(address);
    // An answer can take 10 s, and shows the state before that.
    const at = elapsedMs();
    if (known !== undefined && at - known.at < LOOK_MS) return [address, known] as const;
    const seen = await platform.observeSeed?.(address, leader.address, signal);
    const isUp = services.get(address)?.port === 'open';
    return [address, trackSeed(known, seen ?? null, at, leader.dataBytes, isUp)] as const;
  });
  return new Map(await Promise.all(tracks));
}
