import type { Step } from '../plan.js';

/** A step without its position in a plan. */
export type PlannedStep = Omit<Step, 'id'>;

/** A step without its prediction. */
export type PlannedAction = Pick<Step, 'kind' | 'host' | 'reason'>;

/** A schedule, and the keys by which its steps can be excluded from the next search. Seeds have no keys. */
export interface KeyedSchedule {
  readonly steps: readonly PlannedStep[];
  readonly keys: readonly string[];
  /** Whether the steps are a full stop, or end with one. */
  readonly stopsAll: boolean;
}
