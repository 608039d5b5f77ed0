// A rehearsal on real ZooKeeper servers.

import { settingsFor } from '../../engine/contract/settings.js';
import type { LabOptions } from '../../lab/processes/lab.js';
import { labInstallCommand, offerVersions } from '../../lab/processes/lab-versions.js';
import { addressesIn, idOf, noObservers } from '../../model/ensemble.js';
import { isSecurityKey } from '../../model/settings/quorum-security.js';
import { reboots } from '../../planner/reboots.js';
import type { Plan, Stage } from '../../planner/plan.js';
import {
  isByReconfiguration,
  newSettingsOf,
  rebootWorkOf,
  restartWorkOf,
  stageOf,
  upgradeWorkOf,
} from '../../planner/work/stage-work.js';
import { liveZookeeper } from '../../platforms/zookeeper/live-cluster.js';
import type { OperationContext } from '../operate.js';
import { concludeRun } from '../run/conclude-run.js';
import { announceRun, beginRun } from '../run/drive-run.js';
import type { RunChoices } from '../run/run-choices.js';
import { distributionFor, LINGER_MS, rehearsalLab, removeLab } from './rehearsal-lab.js';
import type { Rehearsed } from './rehearsed.js';

type ServerSetting = Pick<LabOptions, 'distribution' | 'tickMs' | 'reconfig'>;

/**
 * Runs the plan on a new lab. The lab ends with the run, or waits for `resume` if the run has not finished.
 */
export async function rehearseOnLab(
  context: OperationContext,
  given: Plan,
  setting: ServerSetting,
  choices: RunChoices,
): Promise<Rehearsed> {
  const folder = await announceRun(context);
  const plan = forThisMachine({ ...given, stages: given.stages.map(withoutSecurity) });
  if (given.stages.some((stage) => withoutSecurity(stage) !== stage))
    context.warn(
      'A lab has no certificates and no JAAS file. So it restarts the servers without the keys for TLS and SASL between them.',
    );
  if (reboots(given))
    context.warn(
      'A rehearsal reboots nothing. It restarts the servers in the same order, without --while-stopped.',
    );
  const { from, to } = plan.observers ?? noObservers;
  const hosts = addressesIn(plan.from, ...plan.stages.map((stage) => stage.ensemble), from, to);
  const offered = [setting.distribution];
  for (const upgrade of plan.stages.map(upgradeWorkOf))
    if (upgrade !== null) offered.push(await distributionFor(upgrade.versions.to));
  const { lab, ownership } = await rehearsalLab(context, folder.run, {
    ...setting,
    idPolicy: plan.idPolicy,
    ensemble: plan.from,
    spareAddresses: hosts.filter((address) => idOf(plan.from, address) === undefined),
    observers: from,
    reconfig: setting.reconfig || plan.stages.some(isByReconfiguration),
  });
  const { directory, clusterFile } = lab;
  let isKept = false;
  try {
    await offerVersions(directory, offered);
    const observers = from.map((observer) => ({ ...observer, served: true }));
    const end = await beginRun(context, {
      purpose: 'rehearsal',
      folder,
      plan,
      settings: settingsFor(setting.tickMs, plan.expected.unavailableMs),
      servers: { kind: 'live', cluster: liveZookeeper(lab.cluster), observers },
      choices,
      clusterFile,
    });
    const outcome = await concludeRun(context, folder, end);
    isKept = end.kind === 'refused' || end.kind === 'paused' || end.kind === 'stopped';
    return {
      ...outcome,
      servers: isKept ? { kind: 'kept', directory, clusterFile, lingerMs: LINGER_MS } : { kind: 'removed' },
    };
  } finally {
    if (!isKept) await removeLab(context, directory);
    // Otherwise a kept lab would run as long as the calling program does.
    ownership?.release();
  }
}

/** The same stage if it has no keys for TLS or SASL between the servers. */
function withoutSecurity(stage: Stage): Stage {
  const work = restartWorkOf(stage);
  const lines = Object.entries(newSettingsOf(stage));
  if (work === null || !lines.some(([key]) => isSecurityKey(key))) return stage;
  const others = lines.filter(([key]) => !isSecurityKey(key));
  const settings = Object.fromEntries(others);
  return stageOf(stage, {
    ...work,
    config: others.length === 0 ? { kind: 'none' } : { kind: 'set', settings },
  });
}

/** A lab runs on this machine. So it must neither reboot, nor run a command that patches hosts or installs ZooKeeper. */
function forThisMachine(plan: Plan): Plan {
  const stages = plan.stages.map((stage) => {
    const reboot = rebootWorkOf(stage);
    if (reboot !== null)
      return stageOf(stage, {
        kind: 'restart',
        servers: reboot.servers,
        config: reboot.config,
        whileStopped: null,
      });
    const upgrade = upgradeWorkOf(stage);
    return upgrade === null ? stage : stageOf(stage, { ...upgrade, whileStopped: labInstallCommand });
  });
  return { ...plan, stages };
}
