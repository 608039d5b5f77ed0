// What one ZooKeeper server reports about itself over the network.

import * as z from 'zod';
import type { Address } from './ensemble.js';
import type { Explanation } from './explanation.js';
import type { ServerLoad } from './server-load.js';

const nullableInt = z.int().nullable();

/**
 * The part of an answer that the journal and the views keep. Null means "not known", and never counts as
 * health. `conditionOf` in member-condition.ts interprets `port`, `isStatusUnknown` and `mode`.
 */
export const serverReportSchema = z.object({
  address: z.string().min(1),
  /** How the client port took the connection: `silent` is a timeout or an unreachable host. */
  port: z.enum(['open', 'refused', 'silent']),
  /**
   * True if nothing tells whether the server serves. With an `open` port, its answer is of no use. With a
   * `silent` port, the tunnel to the host is broken or forbidden, so the silence is not the server's.
   */
  isStatusUnknown: z.boolean().optional(),
  /** Set only when the server has a leader and has finished its sync (measured on 3.4.8 and 3.8.0). */
  mode: z.enum(['leader', 'follower', 'observer', 'standalone']).nullable(),
  /** Last transaction id, `0x…`. */
  zxid: z.string().nullable(),
  /** The upper 32 bits of the zxid. */
  epoch: nullableInt,
  serverId: nullableInt,
  /** The leader's own figure (`mntr`); null elsewhere, and where `mntr` is not allowed. */
  syncedFollowers: nullableInt,
  /** The server list that the process loaded (`conf`, 3.5 and later); null on 3.4. */
  ensemble: z
    .array(z.object({ id: z.int(), address: z.string() }).readonly())
    .readonly()
    .nullable(),
  /** The release of ZooKeeper. Absent in the journals of 0.5.0 and earlier. */
  version: z.string().nullable().optional(),
  /** The answer in one line, for people. */
  evidence: z.string(),
});

export type ServerReport = Readonly<z.infer<typeof serverReportSchema>>;

/** The whole answer of a server. */
export interface ServiceObservation extends ServerReport {
  /** Why its id, its server list or its digests are missing this time, although it serves. */
  readonly unanswered?: string;
  /** Whether the client port speaks only TLS, so that the server can't be observed; absent: no. */
  readonly speaksTls?: boolean;
  readonly version: string | null;
  /**
   * The version of `ensemble`, a zxid `0x…` (`conf`, 3.5 and later). `0x0` only where the servers run with
   * `reconfigEnabled=false`: otherwise the first leader gives the list a version (measured on 3.8.0).
   */
  readonly listVersion?: string | null;
  /** All connected followers, synced or not. Reported by the leader only, as the next fields. */
  readonly followers?: number | null;
  readonly leaderUptimeMs: number | null;
  /** The times and limits with which it runs, by their keys in `zoo.cfg`. Absent: it does not report them. */
  readonly settings?: Readonly<Record<string, number>>;
  /** 3.6 and later. */
  readonly digestMismatches: number | null;
  /** The approximate size of all data; absent or null: not known. */
  readonly dataBytes?: number | null;
  /** Absent or null: not known. */
  readonly nodeCount?: number | null;
  /** To the client port; absent or null: not known. */
  readonly connections?: number | null;
  /** Requests of its clients that it has not answered yet; absent or null: not known. */
  readonly outstanding?: number | null;
  /** Absent: it does not serve. */
  readonly load?: ServerLoad;
  /** The `server.N` and `group.N` lines as it has told them, with ports and observers. Absent: it has not. */
  readonly listLines?: string;
  /**
   * False: the server allows neither `mntr` nor its admin server, so some of these figures are not known.
   * Absent: true.
   */
  readonly isMonitored?: boolean;
}

/**
 * Whether writes through each server reach the others. `failed`: `address` did not accept a write, or does
 * not show one.
 */
export type RoundTrip =
  | { readonly kind: 'passed' }
  | { readonly kind: 'failed'; readonly address: Address; readonly reason: string }
  /** A setting of the server forbids the write, so another attempt would fail too. */
  | ({ readonly kind: 'refused'; readonly address: Address } & Explanation);

/** Keeps the reported part of each observation. */
export function serverReports(services: ReadonlyMap<Address, ServerReport>): readonly ServerReport[] {
  return Array.from(
    services.values(),
    ({
      address,
      port,
      isStatusUnknown,
      mode,
      zxid,
      epoch,
      serverId,
      syncedFollowers,
      ensemble,
      version,
      evidence,
    }) => ({
      address,
      port,
      ...(isStatusUnknown === true ? { isStatusUnknown } : {}),
      mode,
      zxid,
      epoch,
      serverId,
      syncedFollowers,
      ensemble,
      ...(typeof version === 'string' && { version }),
      evidence,
    }),
  );
}
