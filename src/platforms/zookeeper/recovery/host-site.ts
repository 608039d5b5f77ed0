// A recovery on hosts: their service managers stop and start the servers, and each gets a new zoo.cfg.

import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Plan } from '../../../planner/plan.js';
import { shellFile } from '../../../remote/shell-file.js';
import type { Transport } from '../../../remote/transport.js';
import { checkPortsClosed } from '../actions/fence.js';
import { prepareFiles } from '../actions/prepare-files.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import { observeHost } from '../observe/observe-host.js';
import { ownershipOn } from '../observe/ownership.js';
import { zookeeperPlatform } from '../platform.js';
import { serverListTasks } from '../tasks/list-tasks.js';
import { checkGone } from './check-gone.js';
import { markDisks, unmarkDisks } from './disk-marks.js';
import { onEachHost, runOn, targetOn } from './host-work.js';
import { requestOf } from './other-recoveries.js';
import { recoveredFiles, recoveredList } from './recovered-files.js';
import type { NewData, RecoverySite, SiteWork } from './recovery-site.js';
import { startAll } from './start-all.js';

const stopSurvivorFile = shellFile(new URL('./shell/stop-survivor.sh', import.meta.url), ['is_left_out']);
const replaceDataFile = shellFile(new URL('./shell/replace-data.sh', import.meta.url));

export function hostSite(cluster: Cluster, transport: Transport, plan: Plan): RecoverySite {
  return {
    cluster,
    platform: zookeeperPlatform(cluster, transport),
    transport,
    diskTransport: () => transport,
    copiesEarly: true,
    claim: async (work) => markDisks(work, await ownershipOn(work.hosts, work.recovery.survivors)),
    stopObstacle: returnedHost,
    stop: stopSurvivors,
    replace: replaceFiles,
    start: ({ hosts, targets }) => startAll(hosts, targets),
    lastChecks: (stages) => serverListTasks(cluster, transport, plan).afterRun(stages),
    release: unmarkDisks,
    lostAmong: async (addresses, signal) => {
      const hosts = { cluster, transport, signal };
      const answers = await Promise.all(addresses.map((address) => observeHost(hosts, address)));
      return answers.flatMap((answer) =>
        answer.kind === 'unknown' && answer.obstacle === 'no-answer' ? [answer.address] : [],
      );
    },
  };
}

/** What the operator has seen counts for this long. Each look at a silent host prolongs the outage by seconds. */
const surveyValidMs = 10_000;

async function returnedHost({ hosts, plan, recovery, context }: SiteWork): Promise<Outcome | null> {
  if (Math.abs(context.now() - recovery.observedAt) <= surveyValidMs) return null;
  const { failure } = await checkGone(
    hosts,
    requestOf(plan, recovery, context.clusterFile),
    recovery.survivors,
  );
  const remedy = 'switch that machine off, or begin another recovery without --gone for it';
  return failure === null ? null : failed(failure.message, remedy, failure.seen);
}

function stopSurvivors({ hosts, recovery: { survivors, leftOut } }: SiteWork): Promise<Outcome> {
  return onEachHost(survivors, async (address) => {
    const outcome = await runOn(hosts, address, stopSurvivorFile({ is_left_out: leftOut.includes(address) }));
    return outcome.kind === 'done' ? checkPortsClosed(targetOn(hosts, address), outcome.evidence) : outcome;
  });
}

async function replaceFiles(
  { hosts, plan, recovery, targets }: SiteWork,
  { library, stamp, limitMs }: NewData,
): Promise<Outcome> {
  const servers = { ensemble: plan.to, observers: plan.observers?.to ?? [], survivors: recovery.survivors };
  const ownership = await ownershipOn(hosts, recovery.survivors);
  return onEachHost(targets, async (address) => {
    const target = targetOn(hosts, address);
    const prepared = await prepareFiles(
      target,
      recoveredList(target, servers),
      recoveredFiles(target, servers),
    );
    if (prepared.kind !== 'files') return prepared;
    const newFiles = { ...prepared, stamp };
    return runOn(hosts, address, [library, replaceDataFile({})], { newFiles, ownership, limitMs });
  });
}
