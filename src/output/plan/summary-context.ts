// What the text of a plan shows besides the plan itself.

import type { OfferedCommand } from '../../engine/contract/next-command.js';
import type { MeasuredTimes } from './timetable.js';

export interface SummaryContext {
  readonly measured?: MeasuredTimes | null;
  /** Facts about the hosts that the operator must know. */
  readonly notes?: readonly string[];
  /** Whether a member does not respond, and the plan assumes that it is healthy. */
  readonly assumesHealth?: boolean;
  /** Why `apply` would not start now. */
  readonly notReady?: readonly string[];
  /** If there is only one such reason: the one of `notes` that is about it, and what to do. */
  readonly correction?: { readonly note: string; readonly instruction: string };
  /** The commands that bring back the disks which the run will keep, and that free their space. */
  readonly laterCommands?: readonly OfferedCommand[];
  /** DC/OS: how many agents an update of the agents restarts. Absent if they were not read. */
  readonly agentCount?: number;
  readonly next?: OfferedCommand | null;
  /** `next` with an option that a warning offers. Each purpose is the condition for that option. */
  readonly variants?: readonly OfferedCommand[];
  /** Width of the window. */
  readonly columns?: number;
}
