// Three ways to make the same change.

import { mkdtemp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Platform } from '../../../src/engine/contract/platform.js';
import { type Lab, waitServing } from '../../../src/lab/processes/lab.js';
import { type Address, addressesIn, type Ensemble } from '../../../src/model/ensemble.js';
import type { Plan } from '../../../src/planner/plan.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { runPlaybook } from '../ansible-restart.js';
import { perform, settles } from '../literal-runbook.js';
import { planOfRun, runApply } from '../apply.js';

export type Change = { readonly from: Ensemble; readonly to: Ensemble; readonly leader: Address } & (
  | { readonly kind: 'restart' }
  | { readonly kind: 'replace'; readonly outgoing: Address; readonly fresh: Address }
);

/** Makes the change, and returns Succession's plan for it, if the way has one. `folder`: for its files. */
export type Way = (lab: Lab, change: Change, folder: string) => Promise<Plan | null>;

/** A careful operator without delay: the leader last, and a wait after each server until it serves and has caught up. */
const byHand: Way = async (lab, change) => {
  const platform = zookeeperPlatform(lab.cluster, localTransport());
  await swapMember(lab, platform, change);
  for (const address of [...stayingFollowers(change), change.leader]) {
    const list = { address, ensemble: change.to, observers: 'unchanged' } as const;
    await perform(platform, { kind: 'switch-list', ...list, isInUse: false, replicas: 'keep' });
    if (!(await settles(platform, address, addressesIn(change.to))))
      throw new Error(`${address} does not serve`);
  }
  return null;
};

/** rolling-restart.yml with its check of the mode. The leader is the host before the last one in the inventory. */
const byAnsible: Way = async (lab, change, folder) => {
  const platform = zookeeperPlatform(lab.cluster, localTransport());
  await swapMember(lab, platform, change);
  const order = stayingFollowers(change).toSpliced(-1, 0, change.leader);
  for (const address of order)
    await perform(platform, { kind: 'write-list', address, ensemble: change.to, observers: 'unchanged' });
  // A server with a large tree can need more than the usual 30 s.
  const hosts = order.map((address) => ({ address, mode_retries: 180 }));
  const { status, output } = await runPlaybook(lab, hosts, true, folder);
  if (status !== 0) throw new Error(output);
  return null;
};

/** The whole command with its defaults: checks, backup, seed and verification. It knows no earlier runs. */
const bySuccession: Way = async (lab, change, folder) => {
  const home = await mkdtemp(join(folder, 'home-'));
  const clusterFile = join(home, 'succession.yaml');
  await writeFile(clusterFile, renderClusterFile({ ...lab.cluster, ensemble: change.from }));
  const options =
    change.kind === 'restart' ? ['--restart'] : [`--replace=${change.outgoing}=${change.fresh}`];
  await runApply(home, clusterFile, options);
  return planOfRun(home);
};

export const ways: Readonly<Record<string, Way>> = {
  hand: byHand,
  ansible: byAnsible,
  succession: bySuccession,
};

function stayingFollowers({ from, to, leader }: Change): readonly Address[] {
  return addressesIn(from).filter((address) => address !== leader && addressesIn(to).includes(address));
}

/** Stops the outgoing member, starts the new one with an empty disk, and waits until it serves. */
async function swapMember(lab: Lab, platform: Platform, change: Change): Promise<void> {
  if (change.kind === 'restart') return;
  await perform(platform, { kind: 'stop', address: change.outgoing, isInUse: false });
  await perform(platform, {
    kind: 'install',
    address: change.fresh,
    ensemble: change.to,
    stamp: 'bench/1',
    leftovers: 'wipe',
    observers: 'unchanged',
  });
  const [late] = await waitServing(lab.cluster, [change.fresh], 180_000);
  if (late !== undefined) throw new Error(`${late} does not serve`);
}
