// The answer of a report to the question who must do what.

import { spell } from '../../engine/contract/next-command.js';
import { capital } from '../../model/wording.js';
import { responsibleWords } from '../status/failure-text.js';
import type { Answer } from '../text/document.js';
import { dutiesOf, type Duty } from './duties.js';
import { withOperatorStart } from './paused-operator.js';
import type { RunReport } from './report.js';

export function toDoAnswer(report: RunReport): Answer {
  const { run, status, failure } = report;
  if (failure !== null)
    return {
      text: `${failure.responsible === 'operator' ? 'The operator' : capital(responsibleWords[failure.responsible])} must act`,
      more: `${capital(failure.message)}.`,
      tone: failure.isPlanned === true ? 'warn' : 'bad',
    };
  switch (status) {
    case 'running':
      return { text: 'Nothing', more: `The run continues. Watch it with ${spell({ kind: 'watch', run })}.` };
    case 'stopped':
    case 'paused':
    case 'interrupted':
      return {
        text: 'Continue the run',
        more: `${spell({ kind: 'resume', run })}${report.canRollBack === false ? '' : `, or ${spell({ kind: 'rollback', run })}`}.`,
        tone: 'warn',
      };
    case 'abandoned':
      return { ...afterAbandon(report), tone: 'warn' };
    case 'finished':
      return withOperatorStart(report, answerOf(dutiesOf(report)) ?? nothingToDo(report));
  }
}

function afterAbandon({ run, recovery, restore }: RunReport): Answer {
  if (restore !== undefined)
    return {
      text: 'Check the subtree',
      more: `It can lack znodes, and have low versions and counters: repeat the restore. Unless you have typed it already, ${spell({ kind: 'abandon', run })} removes what this run has left.`,
    };
  return {
    text: 'Check the members',
    more:
      recovery === undefined
        ? 'The run was abandoned between two ensembles.'
        : 'The recovery was given up or replaced.',
  };
}

function nothingToDo({ purpose }: RunReport): Answer {
  const more = purpose === 'apply' ? 'Clients connect as before.' : `The ${purpose} changed no cluster.`;
  return { text: 'Nothing', more };
}

/** The names of all duties, and below them their lines. */
function answerOf(duties: readonly Duty[]): Answer | null {
  if (duties.length === 0) return null;
  const lines = duties.flatMap((duty) => duty.lines);
  const tone = duties.find((duty) => duty.tone === 'bad')?.tone ?? duties.find((duty) => duty.tone)?.tone;
  // With several names, a sentence beside them would seem to explain the last one.
  const [more = '', ...points] = duties.length === 1 ? lines : ['', ...lines];
  return { text: duties.map(({ text }) => text).join('. '), more, points, ...(tone && { tone }) };
}
