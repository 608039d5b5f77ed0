// Continues an unfinished run on its cluster, or on the lab of its rehearsal.

import { ownLab } from '../../lab/processes/daemon-client.js';
import { stopLab } from '../../lab/processes/lab.js';
import { isWorkedOn } from '../../engine/lock/process-lock.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import type { SessionEnd, SessionHost } from '../../engine/lifecycle/lifecycle.js';
import { executeRun } from './execute-run.js';
import { continuedChoices, type FurtherChoices, saveRecipients } from './run-choices.js';
import { chooseOpenRun } from '../history/choose-run.js';
import { conclude } from './finish-run.js';
import { CommandError, exitStatus, type ExitStatus } from '../exit-status.js';
import { labOfRun } from '../rehearse/rehearsal-lab.js';
import { readCluster } from '../cluster/observe-cluster.js';
import { readRun } from '../history/run-report.js';
import { repeatLines } from '../rehearse/repeat-simulation.js';
import { makeStateFolder } from '../state-folder.js';
import type { CommandContext } from '../terminal/terminal.js';
import { clusterFileOfRun } from '../trusted-files.js';

/** The options of `resume` and `rollback`. */
export interface ContinueOptions extends FurtherChoices {
  readonly force?: true;
}

/** Continues the named run, or the newest unfinished one, by `work`. */
export async function continueRun(
  context: CommandContext,
  name: string | undefined,
  work: (host: SessionHost, folder: RunFolder) => Promise<SessionEnd>,
  { force, ...further }: ContinueOptions,
): Promise<ExitStatus> {
  const folder = await chooseOpenRun(context, name);
  const clusterFile = clusterFileOfRun(folder);
  const state = await readRun(folder);
  if (state.simulation !== null && state.status !== 'finished' && state.status !== 'abandoned') {
    const why = `Run ${folder.run} is a simulation and can't be continued: its servers ended with its process.`;
    throw new CommandError(exitStatus.notAsExpected, [why, ...repeatLines(folder, state, state.simulation)]);
  }
  const rehearsal = state.purpose === 'rehearsal';
  const lab = labOfRun(context.home, folder.run);
  if (state.status === 'finished' || state.status === 'abandoned') {
    // Its process could have died before it could end the lab.
    if (rehearsal) await stopLab(lab, 'remove');
    return conclude(context, folder, { kind: 'already-over', state });
  }
  // No other folder has this run.
  const remedy = '  Make room on that disk, or make the folder writable. Then repeat the command.';
  makeStateFolder(folder.path, (fault) => new CommandError(exitStatus.stopped, [fault, remedy]));
  const ownership = rehearsal ? await ownLab(lab) : null;
  if (rehearsal && ownership === null) {
    throw new CommandError(exitStatus.notAsExpected, [
      `The lab of run ${folder.run} has ended, so the run can't be continued. Rehearse again.`,
    ]);
  }
  try {
    const cluster = await readCluster(clusterFile);
    const choices = await continuedChoices(context, folder, state, further);
    // A command that finds the run busy changes nothing.
    if (!(await isWorkedOn(folder.path))) await saveRecipients(folder, further);
    const end = await executeRun(
      context,
      { cluster, plan: state.plan, observers: state.observers },
      folder,
      state.settings,
      { ...choices, force: force === true },
      (session) => work(session, folder),
    );
    const status = await conclude(context, folder, end);
    if (rehearsal && end.kind === 'finished') await stopLab(lab, 'remove');
    return status;
  } finally {
    ownership?.release();
  }
}
