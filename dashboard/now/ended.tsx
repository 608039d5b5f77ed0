// The panels of a run on which no process works: what to do, and what has happened.

import type { JSX } from 'preact';
import { spell } from '../../src/engine/contract/next-command.js';
import { isOver } from '../../src/engine/journal/run-state.js';
import { statusCommandLine } from '../../src/output/dashboard/ensemble-picture.js';
import { Blocks } from '../../src/output/html/blocks.js';
import { Commands } from '../../src/output/html/commands.js';
import { ToDoBox } from '../../src/output/html/to-do-box.js';
import { reportTopics } from '../../src/output/report/report-facts.js';
import { summaryOf } from '../../src/output/report/weights.js';
import { CopyCommand } from '../copy.js';
import type { RunView } from '../run-feed.js';

/** As in the report, unless the cause of the stop has gone. */
export function EndedPanel({ state, report, returned }: RunView): JSX.Element {
  const { run, failure } = state;
  const statusCommand = statusCommandLine(state);
  const commands = [
    ...(statusCommand === null ? [] : [{ command: statusCommand, purpose: 'check the cluster' }]),
    { command: `${spell({ kind: 'show', run })} -o html > report.html`, purpose: 'save the report' },
  ];
  return (
    <ToDoBox report={returned.length > 0 ? { ...report, failure: null } : report} Command={CopyCommand}>
      {returned.length > 0 && <p class="soft">The cause of the stop was: {failure?.message}.</p>}
      {isOver(state) && <Commands commands={commands} Command={CopyCommand} />}
    </ToDoBox>
  );
}

/** The summary of the report. */
export function FactsPanel({ report }: RunView): JSX.Element {
  return (
    <section class="panel summary" aria-labelledby="result-title">
      <h2 id="result-title">Result</h2>
      <Blocks blocks={[{ kind: 'facts', facts: summaryOf(reportTopics(report)) }]} />
    </section>
  );
}
