// The manual replacement on plain ZooKeeper servers: install the new member, stop the old one, update the others one at a
// time with the leader last, and wait after each until it serves and the zxids are close. On DC/OS hosts: dcos/by-runbook.ts.

import { waitServing } from '../../src/lab/processes/lab.js';
import type { Address } from '../../src/model/ensemble.js';
import type { Plan, Stage } from '../../src/planner/plan.js';
import type { Action } from '../../src/engine/contract/action.js';
import type { Platform } from '../../src/engine/contract/platform.js';
import { leadersOf, observeServices } from '../../src/engine/observe/cluster-snapshot.js';
import { zookeeperPlatform } from '../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../src/remote/local.js';
import { type Scenario, signal, sleep, type Work } from './measure.js';

/** The operator continues after this time, even if the member does not serve. */
const patienceMs = 60_000;

const pollMs = 1000;

/** The change as an operator makes it with the runbook. The plan gives only the order of the replacements: all ids must stay. */
export function byRunbook(plan: Plan, scenario: Scenario): Work {
  return async (lab) => {
    const platform = zookeeperPlatform(lab.cluster, localTransport());
    let timeouts = 0;
    for (const stage of plan.stages) timeouts += await followStage(platform, stage);
    await waitServing(
      lab.cluster,
      scenario.to.map((member) => member.address),
      120_000,
    );
    return timeouts === 0 ? '' : `${timeouts} waits timed out`;
  };
}

/** Returns how many waits timed out. */
async function followStage(platform: Platform, stage: Stage): Promise<number> {
  const { ensemble } = stage;
  const newMembers = stage.fresh;
  const outgoingMembers = stage.from.filter(
    (member) => !ensemble.some((one) => one.address === member.address),
  );
  const survivors = ensemble
    .map((member) => member.address)
    .filter((address) => !newMembers.includes(address));
  for (const address of newMembers) {
    await perform(platform, {
      kind: 'install',
      address,
      ensemble,
      stamp: `runbook/${stage.number}`,
      leftovers: 'wipe',
      observers: 'unchanged',
    });
  }
  for (const { address } of outgoingMembers)
    await perform(platform, { kind: 'stop', address, isInUse: false });
  const [leader] = leadersOf(await observeServices(platform, survivors, signal));
  let timeouts = 0;
  for (const address of [...survivors].sort((a, b) => Number(a === leader) - Number(b === leader))) {
    await perform(platform, {
      kind: 'switch-list',
      address,
      ensemble,
      observers: 'unchanged',
      isInUse: false,
      replicas: 'keep',
    });
    if (!(await settles(platform, address, survivors))) timeouts += 1;
  }
  for (const address of newMembers) if (!(await settles(platform, address, survivors))) timeouts += 1;
  return timeouts;
}

export async function perform(platform: Platform, action: Action): Promise<void> {
  const outcome = await platform.perform(action, { id: 'bench', outputs: {}, signal });
  if (outcome.kind !== 'done') throw new Error(`${action.kind} ${action.address}: ${outcome.reason}`);
}

/** Runbook: "Wait for zookeeper to settle and re-replicate (zxid should match)". Under load: within 100 writes. */
export async function settles(
  platform: Platform,
  address: Address,
  members: readonly Address[],
): Promise<boolean> {
  const until = Date.now() + patienceMs;
  while (Date.now() < until) {
    const services = await observeServices(platform, [...new Set([...members, address])], signal);
    const own = services.get(address)?.zxid ?? null;
    const zxids = [...services.values()].flatMap((service) =>
      service.zxid === null ? [] : [BigInt(service.zxid)],
    );
    const close =
      own !== null &&
      zxids.every((zxid) => (zxid > BigInt(own) ? zxid - BigInt(own) : BigInt(own) - zxid) < 100n);
    if (close) return true;
    await sleep(pollMs);
  }
  return false;
}
