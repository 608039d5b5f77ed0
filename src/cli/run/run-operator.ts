// The terminal as the operator of a run: its display, Ctrl-C, and typed approvals.

import { hostname } from 'node:os';
import { createInterface, type Interface } from 'node:readline';
import type { ApprovalDecision } from '../../engine/contract/approvals.js';
import { spell } from '../../engine/contract/next-command.js';
import type { Operator, RunAttached } from '../../operations/operator.js';
import { isCutInFrame } from '../../output/live/terminal-display.js';
import type { CommandContext } from '../terminal/terminal.js';
import { terminalOperator } from '../terminal/terminal-operator.js';
import { operatorInterrupts } from './interrupts.js';
import { type RunDisplay, runDisplay } from './run-display.js';
import { inWindow } from './window.js';

/** The operator for an operation that drives a run, and the signal that a second Ctrl-C aborts. */
export function runOperator(context: CommandContext): {
  readonly operator: Operator;
  readonly signal: AbortSignal;
} {
  const { name, onEvent: printEvent } = terminalOperator(context);
  const interrupts = operatorInterrupts();
  let display: RunDisplay | null = null;
  const typed = typedApprovals(context);
  const operator: Operator = {
    name,
    isPauseRequested: interrupts.pauseRequested,
    approve: typed.ask,
    canAnswer: context.terminal.canPrompt,
    endSoak: typed.ask,
    onEvent: (event) => {
      context.terminal.spare(event.kind === 'record' ? event.record : event);
      if (event.kind === 'run-attached') {
        display = displayOf(context, event, interrupts.pauseRequested);
        // Before this, nothing has been changed, and Ctrl-C ends the process as usual.
        interrupts.listen(display.note);
      } else if (event.kind === 'run-detached') {
        display?.end();
        interrupts.release();
        typed.end();
      } else if (event.kind === 'record') {
        display?.onRecord(event.record, event.state);
        context.terminal.onRecord(event.record);
      } else if (event.kind === 'gate') display?.onProgress(event.progress);
      else if (event.kind === 'servers') display?.onServices(event.services);
      else if (event.kind === 'mesos') display?.onDependent(event.reading);
      else if (event.kind === 'task') display?.onTaskProgress(event.progress);
      else if (event.kind === 'waiting') display?.note(event.text);
      else if (event.kind === 'request') display?.warn(...event.text.split('\n'));
      else if (event.kind === 'cause') display?.onCause(event.cause);
      else if (event.kind === 'notification-failed') display?.warn(event.text);
      else printEvent(event);
    },
  };
  return { operator, signal: interrupts.signal };
}

function displayOf(
  context: CommandContext,
  { isSimulated, now, readWrites }: RunAttached,
  isPausing: () => boolean,
): RunDisplay {
  // In a simulation minutes pass in a second: it gets lines with virtual times, and no repainted frame.
  const terminal = isSimulated ? { ...context.terminal, now, repaints: false } : context.terminal;
  return runDisplay({ ...context, terminal }, { read: readWrites }, isPausing);
}

/**
 * Shows a request, and waits for `y` or `n` on the terminal. Without a terminal, only other processes can
 * answer.
 */
function typedApprovals(context: CommandContext): {
  readonly ask: NonNullable<Operator['approve']>;
  readonly end: () => void;
} {
  const { terminal, quiet, verbose, by } = context;
  const warn = (...lines: readonly string[]): void => context.warn(...inWindow(context, lines));
  // It also reads between two questions. A late answer would otherwise wait in the terminal, and answer the next question.
  let prompt: Interface | undefined;
  let waiting: ((decision: ApprovalDecision) => void) | null = null;
  const onLine = (line: string): void => {
    const answer = line.trim();
    if (!/^(?:y|yes|n|no)$/i.test(answer)) return;
    if (waiting === null) warn('Your answer does not count: the run does not wait for it now.');
    else waiting({ approved: /^y/i.test(answer), by, via: 'terminal', from: hostname() });
    waiting = null;
  };
  const ask: NonNullable<Operator['approve']> = ({ run, question, about }, closed) =>
    new Promise((decide) => {
      const here = terminal.canPrompt ? 'Type y or n and Enter here, or approve' : 'Approve it';
      // Also with `--quiet`, so that no run waits unnoticed. The repainted frame shows the question by
      // itself.
      if (quiet || !terminal.repaints || verbose)
        warn(
          question,
          ...about.map((line) => `  ${line}`),
          `${here} from another terminal: ${spell({ kind: 'approve', run })}`,
        );
      // The frame cuts off a word that is wider than the window, such as a connection string.
      else for (const line of about) if (isCutInFrame(line, terminal.size().columns)) warn(line);
      if (!terminal.canPrompt) return;
      prompt ??= createInterface({ input: process.stdin }).on('line', onLine);
      waiting = decide;
      closed.addEventListener('abort', () => (waiting = null));
    });
  return { ask, end: () => prompt?.close() };
}
