// After a session: the new members in the cluster file, the report, and the last message with the exit status.

import { sameEnsemble } from '../../model/ensemble.js';
import { countWords } from '../../model/wording.js';
import { outputsOf } from '../../engine/tasks/run-tasks.js';
import { agentsCommandLine } from '../../platforms/live-cluster.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { SessionEnd } from '../../engine/lifecycle/lifecycle.js';
import type { LockHolder } from '../../engine/contract/cluster-lock.js';
import { serverListLines, serverListValues } from '../../output/report/server-list-values.js';
import { failureLines } from '../../output/status/failure-text.js';
import type { Palette } from '../../output/text/palette.js';
import { exitStatus, type ExitStatus } from '../exit-status.js';
import { loadClusterFile } from '../../platforms/read-cluster.js';
import { keepReport, printReport, readRun } from '../history/run-report.js';
import type { CommandContext } from '../terminal/terminal.js';

/**
 * Prints the report and how the session ended, and returns the exit status.
 *
 * @param repeat the next commands of a simulation, which can't be resumed
 */
export async function conclude(
  context: CommandContext,
  folder: RunFolder,
  end: SessionEnd,
  repeat?: readonly string[],
): Promise<ExitStatus> {
  if (end.kind === 'finished' || end.kind === 'stopped' || end.kind === 'already-over') {
    const state = await readRun(folder);
    if (state.status === 'finished') await updateClusterFile(context, state);
    // In text the failure comes last, below the report.
    const reported = context.output === 'text' ? { ...state, failure: null } : state;
    if (state.status === 'finished' && state.undoes !== null) context.say(undoneHint(state));
    if (end.kind !== 'already-over') await keepReport(folder, await printReport(context, folder, reported));
    if (state.status === 'finished' && state.purpose === 'apply') context.say(...valuesToCommit(state));
    if (state.status === 'finished') warnOfAgents(context, state);
  }
  return explainEnd(context, folder, end, repeat);
}

function warnOfAgents({ warn }: CommandContext, state: RunState): void {
  const { agentsLeft = [] } = outputsOf(state);
  if (agentsLeft.length === 0) return;
  warn(
    `${countWords(agentsLeft.length, 'agent')} left out or down:`,
    ...agentsLeft.map(({ agent, seen }) => `  ${agent}: ${seen}`),
    `Finish them when they are back: ${agentsCommandLine(state.clusterFile)}`,
  );
}

/** New members of an undone stage keep their data. */
function undoneHint({ plan, undoes }: RunState): string {
  const undone = plan.stages.find((stage) => stage.number === undoes);
  const hosts = (undone?.fresh ?? []).filter(
    (address) => !plan.to.some((member) => member.address === address),
  );
  if (hosts.length === 0) return 'The ensemble is as before the stage.';
  const { clearHost } = traitsOf(plan.platform);
  return `The ensemble is as before the stage. Before you plan it again, ${clearHost} ${hosts.join(', ')}.`;
}

/** Otherwise the next run of a configuration management brings the former server list back. */
function valuesToCommit({ tasks }: RunState): readonly string[] {
  const finished = tasks.map(({ done }) => ({ outputs: done?.outputs ?? {} }));
  const lines = serverListLines(finished);
  if (lines.length === 0) return [];
  return [
    'If a tool writes zoo.cfg, give it the new server list:',
    ...lines.map((line) => `  ${line}`),
    ...serverListValues(finished).map(({ tool, text }) => `  ${tool}: ${text}`),
  ];
}

/** Writes the new members or the new version into the cluster file, unless its members have changed since the start. */
async function updateClusterFile(context: CommandContext, state: RunState): Promise<void> {
  const { purpose, clusterFile, plan } = state;
  const version = plan.stages.at(-1)?.upgrade?.to;
  if (purpose !== 'apply' || (version === undefined && sameEnsemble(plan.from, plan.to))) return;
  const known = await loadClusterFile(clusterFile);
  if (!known.ok || !known.value.hasMembers(plan.from)) return;
  const updated = await (version === undefined
    ? known.value.updateMembers(clusterFile, plan.to)
    : known.value.updateVersion?.(clusterFile, version));
  if (updated === undefined) return;
  if (updated.ok)
    context.say(`${clusterFile} has the ${version === undefined ? 'new members' : `version ${version}`}.`);
  else
    for (const { place, message, remedy } of updated.faults)
      context.warn(`${place}: ${message}`, `  ${remedy}`);
}

/** Prints how a session ended, with the next commands, and returns the exit status. */
function explainEnd(
  context: CommandContext,
  folder: RunFolder,
  end: SessionEnd,
  repeat?: readonly string[],
): ExitStatus {
  const { palette, warn: say } = context;
  const { run } = folder;
  switch (end.kind) {
    case 'finished':
      return exitStatus.done;
    case 'paused':
      say(
        `${palette.warn('Paused')}: ${end.reason}.`,
        ...(repeat ?? [`  continue: succession resume ${run}`, `  roll back: succession rollback ${run}`]),
      );
      return exitStatus.stopped;
    case 'stopped':
      say(...failureLines(end.failure, palette, repeat === undefined ? run : undefined), ...(repeat ?? []));
      return exitStatus.stopped;
    case 'refused':
      say(...failureLines(end.failure, palette), 'Nothing was changed.');
      return exitStatus.notAsExpected;
    case 'lock-lost':
      say(...failureLines(end.failure, palette));
      return exitStatus.locked;
    case 'locked':
      say(...(end.by.run === run ? drivenLines(end.by, palette) : heldLines(end.by, palette)));
      return exitStatus.locked;
    case 'busy':
      say(
        `${palette.bad('Locked')}: another process works on run ${run}. Nothing was changed.`,
        `  Watch it: succession watch ${run}`,
        '  Or stop it: Ctrl-C in its terminal',
      );
      return exitStatus.locked;
    case 'no-such-run':
      say(`There is no run ${run}.`, '  `succession runs` lists them.');
      return exitStatus.badInput;
    case 'damaged':
      say(`${folder.journal}, line ${end.fault.line}: ${end.fault.message}`, `  ${end.fault.remedy}`);
      return exitStatus.badInput;
    case 'already-over':
      say(`Run ${run} is already ${end.state.status}. There is nothing to do.`);
      return end.state.status === 'finished' ? exitStatus.done : exitStatus.badInput;
    case 'nothing-to-undo':
      say(
        `Run ${run} has no incomplete change, and all members serve. There is nothing to undo.`,
        `  To end the run: succession runs --abandon ${run}`,
        '  Then you can make a new plan.',
      );
      return exitStatus.done;
  }
}

/** A live process drives the named run. */
export function drivenLines({ run, owner, pid, since }: LockHolder, palette: Palette): readonly string[] {
  return [
    `${palette.bad('Locked')}: process ${pid} of ${owner} drives run ${run} since ${since}. Nothing was changed.`,
    `  Stop it first with Ctrl-C in its terminal, or as ${owner}: kill -INT ${pid}`,
  ];
}

/** Another run holds the lock. */
function heldLines({ run, owner, since }: LockHolder, palette: Palette): readonly string[] {
  return [
    `${palette.bad('Locked')}: run ${run} of ${owner} holds the lock of this cluster since ${since}. Nothing was changed.`,
    `  Wait until it ends, or continue it as ${owner}: succession resume ${run}`,
    `  If it will not continue: succession runs --abandon ${run} --cluster FILE`,
  ];
}
