// The steps and tasks of a run in time, and which of them caused a gap between writes.

import { slicesOf } from '../../model/slices.js';
import type { ReportBody, StepReport, TaskReport } from './report.js';

/** A span of time in ms since the epoch. */
export interface TimeSpan {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A step or a task in time. `toMs` is infinite while it continues. */
export interface TimedWork extends TimeSpan {
  readonly id: string;
  /** `stop 10.0.0.3`, or the sentence of a task. */
  readonly label: string;
}

/** All steps and tasks that were started. */
export function timedWork({
  stages,
  tasks,
  status,
  endedAt,
}: Pick<ReportBody, 'stages' | 'tasks' | 'status' | 'endedAt'>): readonly TimedWork[] {
  const openMs = status === 'running' ? Number.POSITIVE_INFINITY : Date.parse(endedAt);
  const timed = ({ id, startedAt, tookMs }: StepReport | TaskReport, label: string): TimedWork => {
    const fromMs = Date.parse(startedAt);
    return { id, label, fromMs, toMs: tookMs === null ? openMs : fromMs + tookMs };
  };
  return [
    ...stages
      .flatMap((stage) => stage.steps)
      .map((step) => timed(step, `${reportedVerb(step.kind, stages)} ${step.host}`)),
    ...tasks.map((task) => timed(task, task.sentence)),
  ];
}

/** The work that overlaps a gap most: a gap begins with the last write before the server stops. Null for none. */
export function causeOf(gap: TimeSpan, work: readonly TimedWork[]): string | null {
  let cause: string | null = null;
  let maxMs = 0;
  for (const { id, fromMs, toMs } of work) {
    const overlapMs = Math.min(gap.toMs, toMs) - Math.max(gap.fromMs, fromMs);
    if (overlapMs > maxMs) [cause, maxMs] = [id, overlapMs];
  }
  return cause;
}

/** The cause of each gap. The work is searched once for each group of gaps, because a long run has many of both. */
export function causesOf(gaps: readonly TimeSpan[], work: readonly TimedWork[]): readonly (string | null)[] {
  const causes: (string | null)[] = [];
  for (const group of slicesOf(gaps, gapsPerGroup)) {
    const fromMs = Math.min(...group.map((gap) => gap.fromMs));
    const toMs = Math.max(...group.map((gap) => gap.toMs));
    const near = work.filter((period) => period.toMs > fromMs && period.fromMs < toMs);
    causes.push(...group.map((gap) => causeOf(gap, near)));
  }
  return causes;
}

const gapsPerGroup = 32;

/** The word for a kind of step. A reboot shares its plan with no other work, so the first stage decides. */
export function reportedVerb(kind: string, [first]: ReportBody['stages']): string {
  return kind === 'restart' && first?.reboots === true ? 'reboot' : kind;
}
