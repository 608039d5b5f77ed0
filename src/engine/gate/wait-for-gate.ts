// Waits before a step: samples until all conditions have held, an alarm has lasted, or the limit is reached.

import type { Address } from '../../model/ensemble.js';
import type { WriteProbe } from '../contract/write-probe.js';
import type { Condition, Expectation } from '../contract/expectation.js';
import { type DigestTracks, trackDigests } from '../observe/digest-tracks.js';
import type { Failure } from '../contract/failure.js';
import { alarmed, isOnlyOpen, notMet, stalled, writeRefused } from './gate-failures.js';
import { beginWatch, watch, type GateDuration } from './gate-watch.js';
import { commonEpoch, fewInFlight, judge, soleLeader, votersPass } from './gate.js';
import type { GateEvidence } from '../journal/events.js';
import type { LiveGate } from '../journal/live-state.js';
import type { Platform } from '../contract/platform.js';
import { lookAtSeeds } from './look-at-seeds.js';
import {
  hasCopied,
  hasReceived,
  openSeeds,
  seeded,
  seedVersions,
  type SeedTracks,
  withLogs,
} from './seed-progress.js';
import { serverReports } from '../../model/server-report.js';
import type { RunSettings } from '../contract/settings.js';
import { type Services, observeServices } from '../observe/cluster-snapshot.js';

/** State of a gate, for the views. Times in ms. */
export interface GateProgress extends Omit<LiveGate, 'conditions'> {
  readonly conditions: readonly Condition[];
  readonly services: Services;
}

/** How a gate ended. `interrupted`: the operator stopped the run at once. */
export type GateResult =
  | {
      readonly kind: 'passed';
      readonly heldMs: number;
      readonly evidence: GateEvidence;
      readonly services: Services;
      /** When the servers were asked, by `elapsedMs`. The slowest answer can come seconds later. */
      readonly askedAtMs: number;
      readonly expectation: Expectation;
      /** In ms. */
      readonly longestBreakMs: number;
    }
  /** `about`: the addresses that an alarm is about; `leader`: who led then. */
  | {
      readonly kind: 'failed';
      readonly failure: Failure;
      readonly about: readonly Address[];
      readonly leader: Address | null;
    }
  | { readonly kind: 'interrupted' };

export type GateHost = GatePorts;

export interface GatePorts {
  readonly platform: Platform;
  readonly writeProbe: WriteProbe;
  readonly settings: RunSettings;
  /** ms since the epoch, for time stamps. The clock can be set at any moment, so no duration is computed from it. */
  readonly now: () => number;
  /** ms on a clock that is never set, for durations. */
  readonly elapsedMs: () => number;
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>;
  readonly onProgress: (progress: GateProgress) => void;
}

/**
 * What a gate must see under this leader (null: none yet). Which servers can follow depends on the leader and, after some
 * waiting, on the servers that already serve.
 */
export type ExpectationAt = (leader: Address | null, services: Services, waitedMs: number) => Expectation;

/** How long a gate must hold. */
export interface GateWait extends Pick<GateDuration, 'holdMs'> {
  /** In this epoch a gate has held already: the leader is stable, so `holdMs` does not apply. Null or absent: none. */
  readonly heldEpoch?: number | null;
  /**
   * The stage before has ended in this epoch, and has left its hold to this gate. That hold is about the voters, so it runs while new
   * members start and copy the data. Null or absent: none.
   */
  readonly owedEpoch?: number | null;
  /** The next step causes an election. The gate then also waits until few requests are in flight, for at most the time of a hold. */
  readonly elects?: boolean;
  /** How long a break can last after the conditions held; absent: until the limit of the gate. */
  readonly breakMs?: number;
  /** All conditions held right before, so an open condition in the first sample is a break. */
  readonly hasPassed?: boolean;
}

/**
 * Waits until all conditions have held without a break, and a write went through each server. The conditions are then checked once
 * more: data that differ show only after a write.
 */
export async function waitForGate(
  host: GateHost,
  predicted: ExpectationAt,
  {
    holdMs,
    heldEpoch = null,
    owedEpoch = null,
    elects = false,
    breakMs = host.settings.gateLimitMs,
    hasPassed = false,
  }: GateWait,
  signal: AbortSignal,
): Promise<GateResult> {
  const { settings } = host;
  const { running, stopped, seeds = [] } = predicted(null, new Map(), 0);
  let state = beginWatch(host.elapsedMs(), hasPassed);
  let digests: DigestTracks = new Map();
  let copies: SeedTracks = new Map();
  // When a new member last received data. The limit of the gate counts from then.
  let movedAt = state.startedAt;
  // Since when the conditions had passed when a write went through each server; null: not yet.
  let writtenSince: number | null = null;
  // When the gate could have passed first, if fewer requests had been in flight.
  let busySince: number | undefined;
  for (;;) {
    const askedAtMs = host.elapsedMs();
    const services = await observeServices(host.platform, [...running, ...stopped, ...seeds], signal);
    if (signal.aborted) return { kind: 'interrupted' };
    const leader = soleLeader(services);
    const failed = (failure: Failure, about: readonly Address[] = []): GateResult => ({
      kind: 'failed',
      failure,
      about,
      leader: leader?.address ?? null,
    });
    const at = host.elapsedMs();
    const waitedMs = at - state.startedAt;
    const expectation = predicted(leader?.address ?? null, services, waitedMs);
    const further = await host.platform.furtherConditions?.({ expectation, services }, signal);
    if (signal.aborted) return { kind: 'interrupted' };
    digests = trackDigests(digests, services);
    const silent = openSeeds(expectation, services, leader);
    const copying = silent.length > 0 ? silent : joiningEmpty(expectation, services);
    copies = await lookAtSeeds(host, copies, { open: copying, leader, services }, signal);
    const open = silent.filter((address) => !hasCopied(copies.get(address), leader));
    const moved = [...copies.values()].filter(hasReceived);
    movedAt = Math.max(movedAt, ...moved.map((one) => one.movedAt));
    const writes = host.writeProbe.read();
    const conditions = [
      ...judge(expectation, services, writes, digests),
      ...(expectation.seeds === undefined
        ? []
        : [seeded(open, services, copies), seedVersions(expectation.seeds, services, leader)]),
      ...(further ?? []),
    ];
    const epoch = commonEpoch(expectation.serving, services);
    const neededMs = epoch !== null && epoch === heldEpoch ? 0 : holdMs;
    const step = watch(
      state,
      {
        at,
        conditions,
        leader: leader?.address ?? null,
        leaderUptimeMs: leader?.leaderUptimeMs ?? null,
        movedAt,
        isSteady:
          owedEpoch !== null &&
          owedEpoch === leader?.epoch &&
          votersPass({ expectation, services, writes, digests }, further ?? []),
      },
      { holdMs: neededMs, breakMs },
      settings,
    );
    state = step.state;
    const { verdict } = step;
    const moment = elects ? fewInFlight(expectation, services) : [];
    host.onProgress({
      conditions: [...conditions, ...moment],
      services,
      waitedMs,
      limitMs: settings.gateLimitMs + movedAt - state.startedAt,
      heldMs: 'heldMs' in verdict ? verdict.heldMs : 0,
      holdMs: neededMs,
    });
    switch (verdict.kind) {
      case 'held': {
        if (moment.length > 0 && at - (busySince ??= at) < settings.holdMs) break;
        if (writtenSince === state.passingSince) {
          return {
            kind: 'passed',
            askedAtMs,
            heldMs: verdict.heldMs,
            evidence: evidenceOf(expectation, services),
            services,
            expectation,
            longestBreakMs: verdict.longestBreakMs,
          };
        }
        const refusal = await writeThroughEach(host, expectation, signal);
        if (refusal === null) {
          writtenSince = state.passingSince;
          continue;
        }
        if (at - movedAt >= settings.gateLimitMs) return failed(writeRefused(refusal, services));
        state = { ...state, passingSince: null, steadySince: null };
        break;
      }
      case 'alarm':
        return failed(
          withLogs(alarmed(verdict.condition, verdict.forMs, services), open, copies),
          verdict.condition.about,
        );
      case 'broken':
        return failed(
          notMet(
            `the conditions held, and for ${seconds(verdict.forMs)} s some do not`,
            conditions,
            services,
          ),
        );
      case 'limit':
        return failed(
          withLogs(
            movedAt > state.startedAt && isOnlyOpen('seeded', conditions)
              ? stalled(open, conditions, services)
              : notMet(`conditions not met within ${seconds(waitedMs)} s`, conditions, services),
            open,
            copies,
          ),
        );
      case 'waiting':
        break;
    }
    await host.sleep(settings.pollMs, signal);
  }
}

/** Members without a seed that copy all data before they serve. */
function joiningEmpty({ serving, startedEmpty = [] }: Expectation, services: Services): readonly Address[] {
  return startedEmpty.filter((one) => serving.includes(one) && services.get(one)?.mode === null);
}

function seconds(ms: number): number {
  return Math.round(ms / 1000);
}

async function writeThroughEach(
  host: GateHost,
  expectation: Expectation,
  signal: AbortSignal,
): Promise<string | null> {
  if (expectation.serving.length === 0) return null;
  const { serving, seeds = [], secondServers = [] } = expectation;
  const servers = [...serving, ...seeds.filter((address) => !secondServers.includes(address))];
  const result = await host.platform.roundTrip(servers, signal);
  return result.kind === 'passed' ? null : `${result.address}: ${result.reason}`;
}

function evidenceOf(expectation: Expectation, services: Services): GateEvidence {
  return {
    leader: soleLeader(services)?.address ?? null,
    epoch: commonEpoch(expectation.serving, services),
    servers: serverReports(services),
  };
}
