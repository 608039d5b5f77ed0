// `resume` and `rollback`: continue an unfinished run on its cluster, or on the lab of its rehearsal.

import * as z from 'zod';
import type { RunDirection } from '../engine/contract/next-command.js';
import { isOver, isRollback } from '../engine/journal/run-state.js';
import { wayBack } from '../engine/lifecycle/way-back.js';
import { isWorkedOn } from '../engine/lock/process-lock.js';
import { ownLab } from '../lab/processes/daemon-client.js';
import { readClusterOfRun } from './cluster/cluster-file.js';
import { removeUnbegun } from '../servers/restore/restore-leftovers.js';
import { unbegunWords } from './recovery/ended-restores.js';
import { chooseOpenRun } from './history/choose-run.js';
import { readRun } from './history/run-report.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator } from './operator.js';
import { badInput, type Failed, notAsExpected, ProblemError } from './problem.js';
import { labOfRun, removeLab } from './rehearsal/rehearsal-lab.js';
import { repeatCommand } from './rehearsal/repeat-simulation.js';
import { concludeRun, type RunOutcome } from './run/conclude-run.js';
import type { Declined } from './run/consent.js';
import { driveRun } from './run/drive-run.js';
import { decideOnLosses, lossFields } from './run/lost-members.js';
import {
  continuedChoices,
  ignoreField,
  notifyFields,
  saveRecipients,
  taskLossField,
  clientsReadyField,
  giveUpDiskField,
} from './run/run-choices.js';
import { soakField } from './run/soak-option.js';
import { refuseObstacle } from './run/start-obstacle.js';
import { makeStateFolder } from './state-folder.js';
import { clusterFileOfRun } from './trusted-files.js';
import { machinesNow } from '../engine/journal/moves.js';
import { givenUpDisksIn } from './planning/given-up-disks.js';
import { lifecycles } from './run/lifecycles.js';
import { runKindOf } from '../planner/work/run-kind.js';

const requestSchema = z.strictObject({
  ...commonFields,
  ...notifyFields,
  ...ignoreField,
  ...taskLossField,
  ...clientsReadyField,
  ...giveUpDiskField,
  ...soakField,
  ...lossFields,
  /** The name of the run. Default: the newest unfinished run in `home`. */
  run: lineSchema.optional(),
  /** Continue while no quorum serves, in a copy of `home`. Make sure that no other process drives the run. */
  force: z.boolean().default(false),
});

export type ResumeOptions = z.input<typeof requestSchema>;

/** It comes only after `down` or `gone`. Like each other outcome of a run, it names that run. */
type LossesDeclined = Declined & { readonly run: string };

export type ResumeOutcome = RunOutcome | LossesDeclined | Failed;

/** Continues a run that was paused, stopped or killed. The consent to its plan still holds. With `down` or `gone`, it asks `operator.confirm`. */
export function resume(options: ResumeOptions = {}, operator: Operator = {}): Promise<ResumeOutcome> {
  return operate(requestSchema, options, operator, (context, request) =>
    continueRun(context, request, 'resume'),
  );
}

/** Undoes the current stage of an unfinished run: outgoing members return, and new members leave. */
export function rollback(options: ResumeOptions = {}, operator: Operator = {}): Promise<ResumeOutcome> {
  return operate(requestSchema, options, operator, (context, request) =>
    continueRun(context, request, 'rollback'),
  );
}

async function continueRun(
  context: OperationContext,
  request: z.output<typeof requestSchema>,
  direction: RunDirection,
): Promise<RunOutcome | LossesDeclined> {
  const folder = await chooseOpenRun(context, request.run);
  const clusterFile = clusterFileOfRun(folder);
  if (await removeUnbegun(folder))
    throw notAsExpected(unbegunWords(folder.run), '  Repeat `succession restore`.');
  const state = await readRun(folder);
  const { kind } = runKindOf(state.plan);
  const isRehearsal = state.purpose === 'rehearsal';
  const lab = labOfRun(context.home, folder.run);
  if (isOver(state)) {
    // The process of a rehearsal can have died before it could end the lab.
    if (isRehearsal) await removeLab(context, lab);
    const over = await concludeRun(context, folder, { kind: 'already-over', state });
    const isTooLate =
      direction === 'rollback' &&
      state.status === 'finished' &&
      state.purpose === 'apply' &&
      !isRollback(state);
    return isTooLate ? { kind: 'refused', run: folder.run, failure: wayBack(state) } : over;
  }
  if (state.simulation !== null)
    throw notAsExpected(
      `Run ${folder.run} is a simulation and can't be continued: its servers ended with its process.`,
      `  repeat: ${repeatCommand(folder, state, state.simulation)}`,
    );
  if (kind === 'recovery' && request.down.length + request.gone.length > 0)
    throw badInput(
      `Run ${folder.run} is a recovery, which can't go on without one of its hosts.`,
      '  Run `succession recover` again, with --gone for each lost host. It replaces this run.',
    );
  if (kind === 'restore' && request.down.length + request.gone.length > 0)
    throw badInput(
      `Run ${folder.run} is a restore, which needs only a quorum.`,
      '  Leave out --down and --gone.',
    );
  // Another `--home` would not help: no other folder has this run.
  const remedy = '  Make room on that disk, or make the folder writable. Then repeat the command.';
  makeStateFolder(folder.path, (fault) => new ProblemError({ kind: 'interrupted', lines: [fault, remedy] }));
  const ownership = isRehearsal ? await ownLab(lab) : null;
  if (isRehearsal && ownership === null)
    throw notAsExpected(
      `The lab of run ${folder.run} has ended, so the run can't be continued. Rehearse again.`,
    );
  try {
    const cluster = await readClusterOfRun(clusterFile, state, context.signal);
    cluster.moves?.follow(machinesNow(state));
    const giveUpDisk = givenUpDisksIn(state.plan, request.giveUpDisk);
    const choices = await continuedChoices(context, folder, state, { ...request, giveUpDisk });
    // An operation that finds the run busy changes nothing, not even its recipients.
    if (await isWorkedOn(folder.path)) return { kind: 'busy', run: folder.run };
    if (kind !== 'restore')
      await refuseObstacle(cluster.runTasks(state.plan, state.observers), choices.ignore, context.signal);
    const losses = await decideOnLosses(context, { cluster, state }, direction, request);
    if (losses.kind !== 'agreed') return { ...losses, run: folder.run };
    await saveRecipients(folder, request);
    const { plan, settings, observers } = losses.state;
    const work = lifecycles[kind][direction];
    const end = await driveRun(
      context,
      {
        folder,
        plan,
        settings,
        choices,
        purpose: state.purpose,
        clusterFile: state.clusterFile,
        servers: { kind: 'live', cluster, observers },
      },
      (ports) => work({ ...ports, force: request.force, givenUp: losses.givenUp }, folder),
    );
    const outcome = await concludeRun(context, folder, end);
    if (isRehearsal && end.kind === 'finished') await removeLab(context, lab);
    return outcome;
  } finally {
    ownership?.release();
  }
}
