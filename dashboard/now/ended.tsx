// The panel of a run on which no process works: its result, and the next commands.

import type { JSX } from 'preact';
import { capital, countWords } from '../../src/model/wording.js';
import { statusCommandLine } from '../../src/output/dashboard/ensemble-picture.js';
import { Blocks } from '../../src/output/html/blocks.js';
import { Commands } from '../../src/output/html/commands.js';
import { changeWords } from '../../src/output/plan/wording.js';
import { recoveredDataWords } from '../../src/output/recovery/recovery-report.js';
import { continuable, nextCommands } from '../../src/output/status/failure-text.js';
import { list } from '../../src/output/text/document.js';
import { CopyCommand } from '../copy.js';
import type { RunView } from '../run-feed.js';

/** The panel. */
export function EndedPanel({ state, report }: RunView): JSX.Element {
  const { run, simulation, status } = state;
  const isOver = status === 'finished' || status === 'abandoned';
  const { verifiedWrites, total, recovery } = report;
  const statusCommand = statusCommandLine(state);
  return (
    <section class="panel now" aria-labelledby="now-title">
      <h2 id="now-title">{isOver ? 'Result' : 'What to do now'}</h2>
      <Blocks
        blocks={[
          list([
            `${capital(changeWords(state.plan))}: ${countWords(report.stages.filter((stage) => stage.endedAt !== null).length, 'stage')} done.`,
            ...(total.elections === null || recovery !== undefined
              ? []
              : [`${countWords(total.elections, 'election')}.`]),
            ...(recovery === undefined ? [] : [recoveredDataWords(report, recovery)]),
            ...(verifiedWrites === null || recovery !== undefined
              ? []
              : [`${verifiedWrites.lost} of ${verifiedWrites.acknowledged} acknowledged writes lost.`]),
          ]),
        ]}
      />
      <Commands
        commands={[
          ...(isOver
            ? [{ command: `succession show ${run} -o html > report.html`, purpose: 'save the report' }]
            : nextCommands({}, simulation === null ? continuable(state) : undefined)),
          ...(statusCommand === null ? [] : [{ command: statusCommand, purpose: 'check the cluster' }]),
        ]}
        Command={CopyCommand}
      />
    </section>
  );
}
