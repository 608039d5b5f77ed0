// Brings a newly installed cluster into the state in which a job begins.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Address } from '../../../src/model/ensemble.js';
import { giveOrder } from '../../dcos-lab/lab/lab.js';
import {
  activeAgents,
  exhibitorSays,
  type FindMissing,
  hasRecoveredLogs,
  leadsMesos,
  waitUntilComplete,
  zooKeeperLeaders,
  zooKeeperState,
} from './ask-masters.js';
import { type Job, privateAgents, stayingMasters } from './jobs.js';
import { logStep, runOn, type Workplace } from './workplace.js';

const limitMs = 5 * 60_000;
const electionMs = 15_000;
const maxElections = 8;
/** Longer than the session of a Mesos master (10 s), so that the election of another one is over before the job. */
const sessionEndMs = 12_000;

/**
 * Makes `job.leader` the leader of ZooKeeper, and `mesosLeader` that of Mesos. For a recovery, it also cuts the power of the
 * outgoing master.
 */
export async function reachStartingState(place: Workplace, job: Job, mesosLeader: Address): Promise<void> {
  await electLeader(place, job);
  await queueMesosMasters(place, job.masters, mesosLeader);
  if (job.change.kind === 'recover') {
    logStep(place, `${job.change.outgoing}: cut the power`);
    const killed = await giveOrder(place.labFolder, `kill ${job.change.outgoing}`);
    if (killed.kind !== 'done')
      throw new Error(`can't cut the power of ${job.change.outgoing}: ${killed.reason}`);
  }
  await sleep(sessionEndMs);
  await demand(async () => ((await leadsMesos(mesosLeader)) ? null : `${mesosLeader} does not lead Mesos`));
  await demand(() => notHealthy(job.change.kind === 'recover' ? stayingMasters(job) : job.masters));
  await demand(async () =>
    (await activeAgents([mesosLeader])).length === privateAgents.length
      ? null
      : 'an agent has not registered',
  );
}

/** Waits until ZooKeeper serves on all these masters. Throws after five minutes. */
export function demandServing(masters: readonly Address[]): Promise<void> {
  return demand(async () => {
    const states = await Promise.all(masters.map(zooKeeperState));
    const missing = masters.filter((_, index) => !('zxid' in (states[index] ?? {})));
    return missing.length === 0 ? null : `ZooKeeper does not serve on ${missing.join(', ')}`;
  });
}

/** Restarts each other leader. Of the remaining servers, ZooKeeper usually elects the one with the highest id. */
async function electLeader(place: Workplace, { masters, leader }: Job): Promise<void> {
  for (let elections = 0; elections < maxElections; elections += 1) {
    await demandServing(masters);
    const [present] = await zooKeeperLeaders(masters);
    if (present === leader) return;
    if (present === undefined) continue;
    const others = masters.filter((address) => address !== present);
    await runOn(place, present, 'curl -fsS http://localhost:8181/exhibitor/v1/cluster/stop');
    // A check of Exhibitor can start the old leader at once. If the others need a second for their vote, it wins again by its
    // higher id, and none of them ever leads. The next round then stops it again.
    await waitUntilComplete(
      async () => ((await zooKeeperLeaders(others)).length > 0 ? null : 'no other leader'),
      electionMs,
    );
    await runOn(place, present, 'curl -fsS http://localhost:8181/exhibitor/v1/cluster/start');
  }
  throw new Error(`${leader} does not lead after ${maxElections} elections`);
}

/** The master that has run longest leads. The others restart in the order of their ids, so both ways get the same queue. */
async function queueMesosMasters(
  place: Workplace,
  masters: readonly Address[],
  leader: Address,
): Promise<void> {
  await demand(() => notHealthy(masters));
  for (const address of masters.filter((other) => other !== leader)) {
    // The gate of DC/OS can still be closed after the elections. Then systemd tries again.
    await runOn(place, address, 'systemctl restart dcos-mesos-master || true');
    await demand(async () =>
      (await hasRecoveredLogs(address)) ? null : `Mesos has not started on ${address}`,
    );
  }
}

async function notHealthy(masters: readonly Address[]): Promise<string | null> {
  for (const address of masters) {
    if ((await exhibitorSays(address)) !== 'serving') return `Exhibitor does not say "serving" on ${address}`;
    if (!(await hasRecoveredLogs(address))) return `the logs of Mesos have not recovered on ${address}`;
  }
  return (await Promise.all(masters.map(leadsMesos))).includes(true) ? null : 'no Mesos master leads';
}

/** Waits until nothing is missing. Throws after five minutes. */
export async function demand(findMissing: FindMissing): Promise<void> {
  const missing = await waitUntilComplete(findMissing, limitMs);
  if (missing !== null) throw new Error(`after ${limitMs / 1000} s, ${missing}`);
}
