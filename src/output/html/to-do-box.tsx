// What the operator must do next. A report and the dashboard begin with it.

import type { ComponentChildren, JSX } from 'preact';
import type { Failure } from '../../engine/contract/failure.js';
import { seenLines } from '../../engine/journal/event-wording.js';
import { capital } from '../../model/wording.js';
import type { RunReport } from '../report/report.js';
import { toDoAnswer } from '../report/to-do-answer.js';
import { toDoBlocks, toDoSections } from '../report/to-do-sections.js';
import {
  commandsAfterFailure,
  corrections,
  nextCommands,
  openRunIn,
  responsibleWords,
} from '../status/failure-text.js';
import { list, paragraph, span } from '../text/document.js';
import { Blocks, Sections } from './blocks.js';
import { Commands, type CommandElement } from './commands.js';

interface BoxProps {
  readonly report: RunReport;
  readonly Command?: CommandElement | undefined;
}

/** The head of the page has the cause of a stop. */
export function ToDoBox({
  report,
  Command,
  children,
}: BoxProps & { readonly children?: ComponentChildren }): JSX.Element {
  const { failure } = report;
  return (
    <section class={`panel to-do needs-${toDoAnswer(report).tone ?? 'nothing'}`} aria-labelledby="now-title">
      {failure === null ? (
        <Answer report={report} Command={Command} />
      ) : (
        <Remedy report={report} failure={failure} Command={Command} />
      )}
      <Blocks blocks={toDoBlocks(report)} />
      <Sections sections={toDoSections(report)} />
      {children}
    </section>
  );
}

function Answer({ report, Command }: BoxProps): JSX.Element {
  const { run, status, canRollBack = true, simulation } = report;
  const { text, more, points = [] } = toDoAnswer(report);
  const lines = [more, ...points].filter((line) => line !== '');
  const isWaiting = status === 'paused' || status === 'interrupted' || status === 'stopped';
  return (
    <>
      <h2 id="now-title">To do: {text}</h2>
      {isWaiting && simulation === null ? (
        <Commands commands={nextCommands({}, { run, canRollBack })} Command={Command} />
      ) : (
        <Blocks blocks={lines.length > 1 ? [list(lines)] : lines.map(paragraph)} />
      )}
    </>
  );
}

function Remedy({ report, failure, Command }: BoxProps & { readonly failure: Failure }): JSX.Element {
  const [steps, seen] = [corrections(failure, openRunIn(report)).map(capital), seenLines(failure)];
  return (
    <>
      <h2 id="now-title">
        What to do now <small>for {responsibleWords[failure.responsible]}</small>
      </h2>
      {steps.length > 0 && <Blocks blocks={[list(steps)]} />}
      <Commands commands={commandsAfterFailure(failure, openRunIn(report))} Command={Command} />
      <Blocks
        blocks={[
          {
            kind: 'details',
            title: 'What the run saw',
            blocks: [list([...seen, [span('strong', 'Expected'), `: ${failure.expected}`]])],
          },
        ]}
      />
    </>
  );
}
