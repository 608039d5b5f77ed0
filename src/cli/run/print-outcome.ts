// Prints how a run has ended: its report, and the last message with the exit status.

import { resolve } from 'node:path';
import type { LockHolder } from '../../engine/contract/cluster-lock.js';
import { offer, spell } from '../../engine/contract/next-command.js';
import { readableRun, runFolder } from '../../engine/journal/run-folder.js';
import { heldBeforeInstall, isFailing, isRollback, type RunState } from '../../engine/journal/run-state.js';
import { setAsideAdvice } from '../../model/data-advice.js';
import { moment } from '../../model/wording.js';
import { usualClusterFile } from '../../operations/cluster/cluster-file.js';
import { drivenLines } from '../../operations/explain-problem.js';
import { readOpenRun } from '../../operations/history/read-open-run.js';
import type { RunOutcome } from '../../operations/run/conclude-run.js';
import { operatorStartLines } from '../../output/report/paused-operator.js';
import { reportTextAboveEnd } from '../../output/report/report-document.js';
import {
  commandLines,
  continuable,
  type ContinuableRun,
  failureLines,
  nextCommands,
} from '../../output/status/failure-text.js';
import { hasRunProcess, openRunCommands, openRunWords } from '../../output/status/open-run.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { exitStatus, type ExitStatus } from '../exit-status.js';
import type { CommandContext } from '../terminal/terminal.js';
import { printReport } from './print-report.js';
import { inWindow, wrapInWindow } from './window.js';
import { emptyHostsOf } from '../../planner/work/stage-work.js';

/**
 * Prints the report and how the run has ended, and returns the exit status.
 *
 * @param repeat the next commands of a simulation, which can't be resumed
 */
export async function printOutcome(
  context: CommandContext,
  outcome: RunOutcome,
  repeat?: readonly string[],
): Promise<ExitStatus> {
  if ('state' in outcome) {
    const { state } = outcome;
    // `resume` and `rollback` have no option --cluster, but the commands after them need it.
    if (
      context.clusterFile === '' &&
      state.purpose === 'apply' &&
      state.clusterFile !== resolve(usualClusterFile)
    )
      context.terminal.nameOptions({ cluster: state.clusterFile });
    if (state.status === 'finished' && isRollback(state))
      context.say(...inWindow(context, [undoneHint(state)]));
    if (outcome.kind !== 'already-over') printReport(context, outcome.report, reportTextAboveEnd);
  }
  return explainEnd(context, outcome, repeat);
}

/** New members of an undone stage keep their data. */
function undoneHint({ plan, undoes }: RunState): string {
  const undone = plan.stages.find((stage) => stage.number === undoes);
  const hosts = (undone === undefined ? [] : emptyHostsOf(undone)).filter(
    (address) => !plan.to.some((member) => member.address === address),
  );
  if (hosts.length === 0) return 'The ensemble is as before the stage.';
  const advice = setAsideAdvice(traitsOf(plan.platform).dataStorage, hosts.join(', '));
  return `The ensemble is as before the stage. Before you plan it again: ${advice}.`;
}

function withHeldPods(state: RunState): ContinuableRun {
  return {
    ...continuable(state),
    held: heldBeforeInstall(state),
  };
}

/** Prints how the run has ended, with the next commands, and returns the exit status. */
async function explainEnd(
  context: CommandContext,
  end: RunOutcome,
  repeat?: readonly string[],
): Promise<ExitStatus> {
  const { palette, warn } = context;
  const say = (...lines: readonly string[]): void => warn(...inWindow(context, lines));
  const { run } = end;
  const wrap = wrapInWindow(context);
  switch (end.kind) {
    case 'finished':
      return exitStatus.done;
    case 'failing':
      return explainFailing(context, end.state);
    case 'paused': {
      const state = await readableRun(runFolder(context.home, run));
      const commands = nextCommands({}, state ? withHeldPods(state) : { run, canRollBack: true });
      say(`${palette.warn('Paused')}: ${end.reason}${end.reason.endsWith('?') ? '' : '.'}`);
      warn(...(repeat ?? commandLines(commands, '  ', wrap)));
      return exitStatus.stopped;
    }
    case 'stopped':
      warn(
        ...failureLines(
          end.failure,
          palette,
          repeat === undefined ? withHeldPods(end.state) : undefined,
          wrap,
        ),
        ...(repeat ?? []),
      );
      return exitStatus.stopped;
    case 'refused':
      warn(...failureLines(end.failure, palette, undefined, wrap), 'Nothing was changed.');
      return exitStatus.notAsExpected;
    case 'lock-lost':
      warn(...failureLines(end.failure, palette, undefined, wrap));
      return exitStatus.locked;
    case 'locked':
      say(...(end.by.run === run ? drivenLines(end.by, palette) : await heldLines(context, run, end.by)));
      return exitStatus.locked;
    case 'busy':
      say(
        `${palette.bad('Locked')}: another process works on run ${run}. Nothing was changed.`,
        `  Watch it: ${spell({ kind: 'watch', run })}`,
        '  Or stop it: Ctrl-C in its terminal',
      );
      return exitStatus.locked;
    case 'already-over':
      say(`Run ${run} is already ${end.state.status}. There is nothing to do.`);
      if (isFailing(end.state)) return explainFailing(context, end.state);
      return end.state.status === 'finished' ? exitStatus.done : exitStatus.badInput;
    case 'recovery-given-up':
      say(`The recovery ${run} has ended. It had not stopped a server, and had not changed any data.`);
      warn(...operatorStartLines(await readableRun(runFolder(context.home, run))));
      return exitStatus.done;
    case 'nothing-to-undo':
      say(
        `Run ${run} has no incomplete change. There is nothing to undo.`,
        `  To end the run: ${spell({ kind: 'abandon', run })}`,
        '  Then you can make a new plan.',
      );
      return exitStatus.done;
  }
}

function explainFailing(context: CommandContext, { verdict, clusterFile }: RunState): ExitStatus {
  context.warn(
    ...inWindow(context, [
      `${context.palette.bad('Failing')} at the end of the run: ${verdict?.failures.join('; ') ?? ''}. All its steps are done.`,
      `  See the present state, and what to do: ${spell({ kind: 'status', isDeep: true }, clusterFile)}`,
    ]),
  );
  return exitStatus.failing;
}

/** Another run than `refused` holds the lock. */
async function heldLines(
  { home, clusterFile, palette }: CommandContext,
  refused: string,
  { run, owner, since }: LockHolder,
): Promise<readonly string[]> {
  const headline = `${palette.bad('Locked')}: run ${run} of ${owner} holds the lock of this cluster since ${moment(since)}. Nothing was changed.`;
  const open = await readOpenRun(home, run);
  if (open === null) {
    // `resume` and `rollback` have no option --cluster.
    const file = (await readableRun(runFolder(home, refused)))?.clusterFile ?? clusterFile;
    return [
      headline,
      `  Wait until it ends, or continue it as ${owner}: ${spell({ kind: 'resume', run })}`,
      `  If it will not continue: ${spell({ kind: 'abandon', run }, file)}`,
    ];
  }
  const offered = openRunCommands(open);
  const last = hasRunProcess(open)
    ? offer({ kind: 'watch', run }, 'watch it until it ends')
    : offer({ kind: 'abandon', run }, 'end it, and leave the members as they are');
  const commands = offered.some(({ command }) => command === last.command) ? offered : [...offered, last];
  return [
    headline,
    `  ${openRunWords(open)}`,
    ...commands.map(({ command, purpose }) => `    ${purpose}: ${command}`),
  ];
}
