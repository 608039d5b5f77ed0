// A rehearsal on real ZooKeeper servers.

import { copyFile, mkdir } from 'node:fs/promises';
import { newRunName, type RunFolder, runFolder } from '../../engine/journal/run-folder.js';
import { startRun } from '../../engine/lifecycle/lifecycle.js';
import { settingsFor } from '../../engine/contract/settings.js';
import { type LabOptions, stopLab } from '../../lab/processes/lab.js';
import { labInstallCommand, offerVersions } from '../../lab/processes/lab-versions.js';
import { addressesIn, idOf, noObservers } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import { liveZookeeper } from '../../platforms/zookeeper/live-cluster.js';
import type { ExitStatus } from '../exit-status.js';
import { executeRun } from '../run/execute-run.js';
import { conclude } from '../run/finish-run.js';
import { type RunChoices, saveRecipients } from '../run/run-choices.js';
import { makeStateFolder } from '../state-folder.js';
import type { CommandContext } from '../terminal/terminal.js';
import { withDashboard } from './rehearsal-dashboard.js';
import { distributionFor, LINGER_MS, rehearsalLab } from './rehearsal-lab.js';

type ServerSetting = Pick<LabOptions, 'distribution' | 'tickMs' | 'reconfig'>;
type RehearsalChoices = Pick<RunChoices, 'load' | 'notify'>;

/** Runs the plan on a new lab. The lab ends with the run, or waits for `resume` after a failure. */
export async function rehearseOnLab(
  context: CommandContext,
  plan: Plan,
  setting: ServerSetting,
  choices: RehearsalChoices,
  isWatched: boolean,
): Promise<ExitStatus> {
  makeStateFolder(context.home);
  const folder = runFolder(context.home, newRunName(context.terminal.now()));
  return withDashboard(context, folder, isWatched, () =>
    runOnLab(context, folder, withLabInstall(plan), setting, choices),
  );
}

/** The command of the operator would install ZooKeeper on this machine. */
function withLabInstall(plan: Plan): Plan {
  const stages = plan.stages.map((stage) =>
    stage.upgrade === undefined ? stage : { ...stage, whileStopped: labInstallCommand },
  );
  return { ...plan, stages };
}

async function runOnLab(
  context: CommandContext,
  folder: RunFolder,
  plan: Plan,
  setting: ServerSetting,
  choices: RehearsalChoices,
): Promise<ExitStatus> {
  const { from, to } = plan.observers ?? noObservers;
  const hosts = addressesIn(plan.from, ...plan.stages.map((stage) => stage.ensemble), from, to);
  const observers = from.map((observer) => ({ ...observer, served: true }));
  const offered = [setting.distribution];
  for (const { upgrade } of plan.stages) if (upgrade) offered.push(await distributionFor(upgrade.to));
  const lab = await rehearsalLab(context, folder.run, {
    ...setting,
    idPolicy: plan.idPolicy,
    ensemble: plan.from,
    spareAddresses: hosts.filter((address) => idOf(plan.from, address) === undefined),
    observers: from,
    reconfig: setting.reconfig || plan.stages.some((stage) => stage.method === 'reconfigure'),
  });
  let isKept = false;
  try {
    await offerVersions(lab.directory, offered);
    await mkdir(folder.path, { recursive: true, mode: 0o700 });
    await copyFile(lab.clusterFile, folder.cluster);
    await saveRecipients(folder, choices.notify);
    const settings = settingsFor(setting.tickMs, plan.expected.unavailableMs);
    const { name } = lab.cluster;
    const about = { purpose: 'rehearsal', cluster: name, clusterFile: lab.clusterFile } as const;
    const end = await executeRun(
      context,
      { cluster: liveZookeeper(lab.cluster), plan, observers },
      folder,
      settings,
      choices,
      (session) => startRun(session, { folder, ...about, plan, settings, observers }),
    );
    const status = await conclude(context, folder, end);
    isKept = end.kind === 'refused' || end.kind === 'paused' || end.kind === 'stopped';
    if (end.kind === 'refused')
      context.say(`Check the members: succession status --cluster ${lab.clusterFile}`);
    if (isKept)
      context.say(
        `The lab stops after ${LINGER_MS / 60_000} minutes. Stop it now: succession lab down --lab ${lab.directory}`,
      );
    return status;
  } finally {
    if (!isKept) await stopLab(lab.directory, 'remove');
  }
}
