// A job as an operator does it with the manual runbook: its commands in its order, and its waits except the optional ones.

import type { Address } from '../../../src/model/ensemble.js';
import { onHost } from '../../dcos-lab/lab/lab-process.js';
import { generatorName } from '../../dcos-lab/stand-ins/installer/bootstrap-files.js';
import {
  activeAgents,
  exhibitorSays,
  type FindMissing,
  hasRecoveredLogs,
  waitUntilComplete,
  zooKeeperLeaders,
  zooKeeperState,
} from './ask-masters.js';
import { bootstrapNode, dcosRelease, finalMasters, type Job, privateAgents, stayingMasters } from './jobs.js';
import { logStep, type MasterUpgrade, type Outcome, runOn, type Workplace } from './workplace.js';

const installMaster = `curl -fsSO http://${bootstrapNode}/dcos_install.sh && bash dcos_install.sh master`;
const stopMaster = 'systemctl stop -- $(systemctl show -p Wants dcos.target | cut -d= -f2)';

/** Clients keep writing, so zxids "match" if they differ by less than this. */
const zxidTolerance = 100n;

export async function doByRunbook(place: Workplace, job: Job): Promise<Outcome> {
  const { change } = job;
  const masters = finalMasters(job);
  // Some waits of the runbook can't end before a later step. The operator gives up after two minutes: a healthy master
  // needs two checks of Exhibitor, and the operator allows one more minute.
  const patienceMs = 2 * place.checkMs + 60_000;
  let waitsGivenUp = 0;
  const wait = async (host: Address, findMissing: FindMissing): Promise<void> => {
    const missing = await waitUntilComplete(findMissing, patienceMs);
    if (missing === null) return;
    waitsGivenUp += 1;
    logStep(place, `${host}: wait given up: ${missing}`);
  };

  const scriptUrl = await generateScripts(place, job);
  const upgrade = (host: Address, role: string): Promise<string> =>
    runOn(place, host, `curl -fsSO ${scriptUrl} && bash dcos_node_upgrade.sh ${role}`);

  for (const address of change.added) await runOn(place, address, installMaster);
  if (change.kind === 'replace') await runOn(place, change.outgoing, stopMaster);
  if (change.kind === 'expand')
    for (const address of change.added) await wait(address, () => notShown(address));

  const upgrades: MasterUpgrade[] = [];
  const waiting = new Set(stayingMasters(job));
  while (waiting.size > 0) {
    const address = await nextMaster([...waiting]);
    waiting.delete(address);
    upgrades.push({ address, atMs: Date.now() });
    await upgrade(address, 'master');
    await wait(address, () => notSettled(place, address, masters));
  }
  for (const address of masters) await wait(address, () => notSettled(place, address, masters));

  for (const agent of privateAgents) {
    await runOn(place, agent, 'docker ps');
    await upgrade(agent, 'slave');
    await wait(agent, async () => (await failedChecks(place, agent)) ?? (await inactiveAgent(masters)));
  }
  return { way: 'runbook', upgrades, waitsGivenUp };
}

/** Edits `master_list` in `config.yaml` and runs the generator. Returns the URL of the upgrade script. */
async function generateScripts(place: Workplace, { change }: Job): Promise<string> {
  const edits = [
    ...change.added.map((address) => `-e '/^master_list:$/a - ${address}'`),
    ...(change.kind === 'expand' ? [] : [`-e '/^- ${change.outgoing}$/d'`]),
  ];
  await runOn(place, bootstrapNode, `sed -i ${edits.join(' ')} /root/dcos/genconf/config.yaml`);
  const generate = `bash ${generatorName(place.variant)} --generate-node-upgrade-script ${dcosRelease}`;
  const output = await runOn(place, bootstrapNode, `cd /root/dcos && ${generate} 2>&1`);
  const url = /Node upgrade script URL: (\S+)/.exec(output)?.[1];
  if (url === undefined) throw new Error(`the generator printed no URL of an upgrade script:\n${output}`);
  return url;
}

/** The runbook upgrades the leader last. */
async function nextMaster(waiting: readonly Address[]): Promise<Address> {
  const leaders = await zooKeeperLeaders(waiting);
  return waiting.reduce((next, address) => (leaders.includes(next) ? address : next));
}

/** An expansion waits until the new masters show in Exhibitor's status. The runbook does not ask that they serve. */
async function notShown(address: Address): Promise<string | null> {
  const state = await exhibitorSays(address);
  return state === 'serving' || state === 'not serving' ? null : 'Exhibitor shows no running ZooKeeper';
}

/** After each upgrade, the runbook waits for matching zxids, for the logs of Mesos and the overlay, and for the checks. */
async function notSettled(
  place: Workplace,
  address: Address,
  masters: readonly Address[],
): Promise<string | null> {
  if ((await exhibitorSays(address)) !== 'serving') return 'Exhibitor does not say "serving"';
  const states = await Promise.all(masters.map(zooKeeperState));
  const own = states[masters.indexOf(address)];
  if (own === undefined || !('zxid' in own)) return 'ZooKeeper does not serve';
  const distances = states.flatMap((state) =>
    'zxid' in state ? [state.zxid - own.zxid, own.zxid - state.zxid] : [],
  );
  if (distances.some((distance) => distance >= zxidTolerance)) return 'the zxids do not match';
  if (!(await hasRecoveredLogs(address))) return 'the logs of Mesos have not recovered';
  return failedChecks(place, address);
}

/** The runbook does not ask for this wait. Without it, both agents could be down at once, which a large cluster never sees. */
async function inactiveAgent(masters: readonly Address[]): Promise<string | null> {
  return (await activeAgents(masters)).length === privateAgents.length ? null : 'an agent is not active';
}

async function failedChecks({ labFolder }: Workplace, host: Address): Promise<string | null> {
  const { status, stdout } = await onHost(labFolder, host, '/opt/mesosphere/bin/3dt --diag');
  return status === 0 ? null : `3dt --diag fails: ${stdout.trim().slice(0, 200)}`;
}
