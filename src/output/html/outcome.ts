// How a run has ended, for the head of a report and of the dashboard.

import type { Failure } from '../../engine/contract/failure.js';
import { taskKinds } from '../../engine/contract/task-kinds.js';
import { outcomeWords } from '../report/report-facts.js';
import type { RunReport } from '../report/report.js';
import { capital } from '../../model/wording.js';
import { type BadgeProps, statusBadges } from './parts.js';

/** Only a run without harm is green. */
export function outcomeBadge(report: RunReport): BadgeProps {
  const words = outcomeWords(report);
  if (words === report.status) return statusBadges[report.status];
  return report.failure?.isPlanned === true
    ? { ...statusBadges.paused, words }
    : { tone: 'bad', sign: '!', words };
}

/** The message of a task begins with what it was to do. Alone, that would read as an order. */
export function stopTitle({ code, message, isPlanned }: Failure): string {
  if (isPlanned === true) return `Your turn: ${message}`;
  if (code === 'soak') return capital(message);
  return `${taskKinds.some((kind) => kind === code) ? 'A task has failed' : 'Stopped'}: ${message}`;
}
