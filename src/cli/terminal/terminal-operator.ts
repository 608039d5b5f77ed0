// The terminal as the operator of an operation: it prints events, and turns problems into exit statuses.

import { problemLines } from '../../operations/explain-problem.js';
import { tunnelWords } from '../../operations/operate.js';
import type { Operator } from '../../operations/operator.js';
import type { Failed } from '../../operations/problem.js';
import { findingLines } from '../../output/status/failure-text.js';
import { blocksText } from '../../output/text/document-text.js';
import { table } from '../../output/text/document.js';
import { withConnections } from '../../servers/host/connections/connections.js';
import { CommandError, exitStatusOf } from '../exit-status.js';
import { wrapInWindow } from '../run/window.js';
import { calculationProgress } from './progress.js';
import type { CommandContext } from './terminal.js';

/** An operator that answers no question. `runOperator` adds what a run needs. */
export function terminalOperator(context: CommandContext): Required<Pick<Operator, 'name' | 'onEvent'>> {
  const progress = calculationProgress(context);
  return {
    name: context.by,
    onEvent: (event) => {
      switch (event.kind) {
        case 'note':
          return context.say(...event.lines);
        case 'warning':
          return context.warn(...event.lines);
        case 'finding':
          return context.warn(...findingLines(event.finding, context.palette));
        case 'calculation-began':
          return progress.begin();
        case 'proving':
          return progress.onStage(event.stage, event.stages);
        case 'calculation-ended':
          return progress.end();
        case 'lab-started': {
          const rows = event.hosts.map(({ id, address, standIn }) => [id ?? '-', address, standIn]);
          return context.say(
            ...blocksText([table(['id', 'address', 'listens on'], rows)], '', context.palette),
          );
        }
        case 'simulation-event':
          return context.verbose ? context.say(event.line) : undefined;
        // The display of a run shows these.
        case 'run-attached':
        case 'record':
        case 'gate':
        case 'servers':
        case 'mesos':
        case 'task':
        case 'waiting':
        case 'request':
        case 'cause':
        case 'notification-failed':
        case 'run-detached':
          return undefined;
      }
    },
  };
}

/** For a command that reaches hosts outside of an operation: closes its SSH connections after `work`. */
export function withCommandConnections<T>({ say }: CommandContext, work: () => Promise<T>): Promise<T> {
  return withConnections(work, (notice) => say(tunnelWords(notice)));
}

/**
 * The outcome of an operation. If it has failed, this ends the command with the problem and its exit status.
 */
export function unlessFailed<Outcome extends { readonly kind: string }>(
  context: CommandContext,
  outcome: Outcome | Failed,
): Outcome {
  const { palette, terminal } = context;
  // The `message` of a problem repeats our commands.
  terminal.spare(isFailed(outcome) ? outcome.problem : outcome);
  if (!isFailed(outcome)) return outcome;
  throw new CommandError(
    exitStatusOf(outcome.problem),
    problemLines(outcome.problem, palette, wrapInWindow(context)),
  );
}

export function isFailed(outcome: { readonly kind: string }): outcome is Failed {
  return outcome.kind === 'failed';
}
