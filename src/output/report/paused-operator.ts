// What a report says about the operator of a StatefulSet, which is paused for the run.

import { outputsOf } from '../../engine/contract/task.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import { capital } from '../../model/wording.js';
import { type Answer, paragraph, type Section, section, span, verbatim } from '../text/document.js';
import type { RunReport } from './report.js';

function operatorStartIn({ tasks }: RunReport): TaskOutputs['operatorStart'] {
  return tasks.findLast(({ outputs }) => outputs.operatorStart !== undefined)?.outputs.operatorStart;
}

/** For the end of a run that prints no report. */
export function operatorStartLines(state: RunState | null): readonly string[] {
  const start = state === null ? undefined : outputsOf(state).operatorStart;
  if (start === undefined) return [];
  return [`  ${capital(start.words)}${start.command === undefined ? '.' : `: ${start.command}`}`];
}

export function withOperatorStart(report: RunReport, other: Answer): Answer {
  if (operatorStartIn(report) === undefined) return other;
  const start = 'Start the operator again';
  return {
    ...other,
    text: other.text === 'Nothing' ? start : `${start}. ${other.text}`,
    tone: other.tone ?? 'warn',
  };
}

export function operatorSection(report: RunReport): readonly Section[] {
  const start = operatorStartIn(report);
  if (start === undefined) return [];
  const { words, command } = start;
  const isOver = report.status === 'finished' || report.status === 'abandoned';
  const sentence = isOver ? capital(words) : `Only when this run has ended, ${words}`;
  return section(
    span('warn', 'The operator of the StatefulSet'),
    ...(command === undefined
      ? [paragraph(`${sentence}.`)]
      : [paragraph(`${sentence}:`), verbatim([command])]),
  );
}
