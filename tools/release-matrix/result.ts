// What a cell has shown, and what that means.

import type { Cell } from './cells.js';

/** What the program has said about its job. */
export interface Claim {
  /** Of `apply`, or of `rollback` after it. */
  readonly exitStatus: number | null;
  /** The code and the message of the report's failure, or the end of the error output. */
  readonly failure: string | null;
  /** Whether the report names a loss or a difference of data. */
  readonly reportsLoss: boolean;
  /** The verdict of `status` after the job, and its exit status. */
  readonly status: { readonly verdict: string; readonly exitStatus: number | null };
  /** The time without writes that the plan has announced. Null without a plan. */
  readonly plannedPauseMs: number | null;
}

export interface Result {
  readonly claim: Claim;
  readonly acknowledged: number;
  /** The judge's findings in the trees as they were served, and after a restart of all members. */
  readonly faults: { readonly served: readonly string[]; readonly restarted: readonly string[] };
  readonly pausesMs: readonly number[];
  readonly timesSlowed: number;
}

/**
 * - `data`: a write is lost or wrong, trees differ, or a tree could not be read.
 * - `stopped`: the data are right, but the job has not finished, or `status` objects.
 * - `paused`: all is right, but the pauses of a calm cell miss the target.
 */
export type Outcome = 'passed' | 'data' | 'stopped' | 'paused';

export function outcomeOf({ followers }: Pick<Cell, 'followers'>, result: Result): Outcome {
  const { claim, faults } = result;
  if (faults.served.length + faults.restarted.length > 0) return 'data';
  if (claim.exitStatus !== 0 || claim.status.exitStatus !== 0 || claim.plannedPauseMs === null)
    return 'stopped';
  return followers === 'calm' && sum(result.pausesMs) > 2 * claim.plannedPauseMs + 2000 ? 'paused' : 'passed';
}

/** A line of figures, and one line for each fault. */
export function resultLines({
  claim,
  acknowledged,
  faults,
  pausesMs,
  timesSlowed,
}: Result): readonly string[] {
  const planned = claim.plannedPauseMs === null ? 'no plan' : `plan ${seconds(claim.plannedPauseMs)}`;
  const found = [
    ...faults.served.map((fault) => `as served: ${fault}`),
    ...faults.restarted.map((fault) => `after a restart: ${fault}`),
  ];
  return [
    [
      `${acknowledged} writes`,
      `paused ${seconds(sum(pausesMs))} (${planned})`,
      ...(timesSlowed === 0 ? [] : [`${timesSlowed} × slowed`]),
      `exit ${claim.exitStatus}`,
      `status ${claim.status.verdict}`,
    ].join(', '),
    ...found,
    ...(found.length === 0 ? [] : [`the run has reported ${claim.reportsLoss ? 'a' : 'no'} loss`]),
    ...(claim.failure === null ? [] : [claim.failure]),
  ];
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
