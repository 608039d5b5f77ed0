// The dependent service during a run: what the platform observes of it, and the shortcuts beside a step.

import * as z from 'zod';
import type { Address, Ensemble } from '../../model/ensemble.js';
import type { Shortcut } from '../../planner/plan.js';

/** The service on one host. `leads`: it is elected, and can work. `unknown`: the host has not answered. */
export type DependentState = 'leads' | 'runs' | 'stopped' | 'unknown';

const ms = z.number().min(0);

/**
 * The time without a leader, and the time in which the run does not know whether there was one. Releases up to 0.2.0 asked
 * only at gates, and lack the other fields.
 */
export const dependentTimesSchema = z.object({
  leaderlessMs: ms,
  unknownMs: ms,
  /** The time that these figures cover. */
  watchedMs: ms.optional(),
  /** The time in which the service ran on fewer hosts than its quorum. */
  belowQuorumMs: ms.optional(),
  /** How often a member began to lead after another one, or after a time without a leader. */
  leaderChanges: z.int().min(0).optional(),
});
export type DependentTimes = Readonly<z.infer<typeof dependentTimesSchema>>;

/** The service now, for the views. */
export const dependentReadingSchema = z.object({
  /** `unknown`: no member says that it leads, but one has not answered. */
  state: z.enum(['led', 'leaderless', 'unknown']),
  leader: z.string().nullable(),
  /** For how long it has been in this state. */
  forMs: ms,
  /** Since this process began to watch. */
  leaderlessMs: ms,
});
export type DependentReading = Readonly<z.infer<typeof dependentReadingSchema>>;

/** The shortcuts that the platform takes beside one step. `planner/shortcuts.ts` explains them. */
export interface StepShortcuts {
  readonly kinds: readonly Shortcut[];
  /** The members that serve before the step, and those that will serve after it. */
  readonly serving: { readonly before: readonly Address[]; readonly after: readonly Address[] };
  /** The new server list. */
  readonly ensemble: Ensemble;
  /** For an early start: those of `serving` that have the new server list, and are not new. */
  readonly updated: { readonly before: readonly Address[]; readonly after: readonly Address[] };
  /** Whether an early start must first see all of `serving` serve. */
  readonly waitsForOthers: boolean;
  /** The largest quorum of the other members: any of them can lead the dependent service next. */
  readonly quorum: number;
  /** Whether the step causes an election of ZooKeeper, and no outage. */
  readonly elects: boolean;
  /** The members that vote in the election of this step, and a lost machine on their list. */
  readonly routes: readonly { readonly member: Address; readonly lost: Address }[];
}
