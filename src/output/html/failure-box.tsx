// What to do after a run stopped, with the evidence: for reports and for the dashboard.

import { capital } from '../../model/wording.js';
import type { JSX } from 'preact';
import type { Failure } from '../../engine/contract/failure.js';
import { seenLines } from '../../engine/journal/event-wording.js';
import {
  commandsAfterFailure,
  type ContinuableRun,
  corrections,
  responsibleWords,
} from '../status/failure-text.js';
import { list, paragraph, span } from '../text/document.js';
import { Blocks } from './blocks.js';
import { Commands, type CommandElement } from './commands.js';

/** The head of the page has the message of the failure. */
export function FailureBox({
  failure,
  run,
  Command,
}: {
  readonly failure: Failure;
  /** The stopped run, when it can be continued. */
  readonly run: ContinuableRun | undefined;
  readonly Command?: CommandElement;
}): JSX.Element {
  return (
    <section class="panel failure" aria-labelledby="failure-title">
      <h2 id="failure-title">
        What to do now <small>for {responsibleWords[failure.responsible]}</small>
      </h2>
      <Blocks blocks={[list(corrections(failure).map(capital))]} />
      <Commands commands={commandsAfterFailure(failure, run)} Command={Command} />
      <Blocks
        blocks={[
          paragraph([span('strong', 'Expected'), `: ${failure.expected}`]),
          { kind: 'details', title: 'What the run saw', blocks: [list(seenLines(failure))] },
        ]}
      />
    </section>
  );
}
