// The rehearsal of a recovery: a lab writes some data, loses the gone hosts, and is recovered from its best disk.

import { serverReach } from '../../clients/zookeeper/access.js';
import { makeNode, statNode, syncServer } from '../../clients/zookeeper/client.js';
import { withConnection } from '../../clients/zookeeper/connection.js';
import { settingsFor } from '../../engine/contract/settings.js';
import { orderServer } from '../../lab/processes/lab.js';
import { type Address, addressesIn, type Ensemble, type IdPolicy } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { formatList } from '../../model/wording.js';
import type { LostAndNew } from '../../planner/recovery/recovery-plan.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { liveZookeeper } from '../../platforms/zookeeper/live-cluster.js';
import { deadline } from '../cluster/cluster.js';
import type { OperationContext } from '../operate.js';
import { badInput } from '../problem.js';
import { distributionFor, LINGER_MS, rehearsalLab, removeLab } from '../rehearsal/rehearsal-lab.js';
import type { Rehearsed } from '../rehearsal/rehearsed.js';
import { concludeRun } from '../run/conclude-run.js';
import { announceRun, beginRun } from '../run/drive-run.js';
import type { RunChoices } from '../run/run-choices.js';
import { planRecovery } from './plan-recovery.js';

/** The ensemble of the lab, and what happens to it. */
export interface RecoveryScene {
  readonly ensemble: Ensemble;
  readonly observers: Ensemble;
  readonly idPolicy: IdPolicy;
  readonly gone: readonly Address[];
  readonly replacements: readonly LostAndNew[];
  /** Null: the installed version. */
  readonly zookeeper: string | null;
  readonly tickMs: number;
  readonly reconfig: boolean;
}

const witnessNode = '/written-before-the-loss';

/** The lab ends with the run, or waits for `resume` if the run has not finished. */
export async function rehearseRecovery(
  context: OperationContext,
  scene: RecoveryScene,
  choices: RunChoices,
): Promise<Rehearsed> {
  const { ensemble, observers, idPolicy, gone, replacements, tickMs, reconfig } = scene;
  const servers = addressesIn(ensemble, observers);
  const survivors = servers.filter((address) => !gone.includes(address));
  const [survivor] = survivors;
  const unknown = gone.find((address) => !servers.includes(address));
  if (unknown !== undefined)
    throw badInput(
      `--gone names ${unknown}, which is no server.`,
      `  The servers are ${formatList(servers)}.`,
    );
  if (survivor === undefined)
    throw badInput('A rehearsal needs a surviving disk.', '  Leave out --gone for one server.');
  const distribution = await distributionFor(scene.zookeeper);
  const folder = await announceRun(context);
  const spareAddresses = [
    ...new Set([...addressesIn(observers), ...replacements.map(({ added }) => added)]),
  ].filter((address) => !addressesIn(ensemble).includes(address));
  const setting = { distribution, tickMs, reconfig, idPolicy, ensemble, observers, spareAddresses };
  const { lab, ownership } = await rehearsalLab(context, folder.run, setting);
  const { directory, clusterFile } = lab;
  let isKept = false;
  try {
    const described = liveZookeeper(lab.cluster);
    await connected(described, survivor, (connection) => makeNode(connection, witnessNode));
    // The survivors end too, as after a loss of power. So the quorum is lost also if only a minority is gone.
    context.say(
      `The lab loses ${gone.length === 0 ? 'its power' : `${formatList(gone)} for good`}, and no server runs.`,
    );
    await Promise.all(servers.map((address) => orderServer(directory, 'kill', address)));
    const request = {
      clusterFile,
      gone,
      replacements,
      source: { kind: 'best-disk' },
      takesOver: [],
      overrides: [],
    } as const;
    const { cluster, plan } = await planRecovery(context, described, request, {
      ensembles: [],
      changedHosts: [],
      runs: [],
      highestEpoch: 0,
    });
    const end = await beginRun(context, {
      purpose: 'rehearsal',
      folder,
      plan,
      settings: settingsFor(tickMs, 0),
      servers: { kind: 'live', cluster, observers: [] },
      choices,
      clusterFile,
    });
    if (end.kind === 'finished') await confirmWitness(context, cluster, addressesIn(plan.to));
    const outcome = await concludeRun(context, folder, end);
    isKept = end.kind === 'paused' || end.kind === 'stopped';
    return {
      ...outcome,
      servers: isKept ? { kind: 'kept', directory, clusterFile, lingerMs: LINGER_MS } : { kind: 'removed' },
    };
  } finally {
    if (!isKept) await removeLab(context, directory);
    ownership?.release();
  }
}

async function confirmWitness(
  { say }: OperationContext,
  cluster: LiveCluster,
  members: readonly Address[],
): Promise<void> {
  for (const member of members) {
    const node = await connected(cluster, member, async (connection) => {
      await syncServer(connection);
      return statNode(connection, witnessNode);
    });
    invariant(node !== null, `${member} has ${witnessNode} after the recovery`);
  }
  say(`The znode ${witnessNode} is on ${formatList(members)}.`);
}

function connected<T>(
  { reach }: LiveCluster,
  address: Address,
  work: Parameters<typeof withConnection<T>>[1],
): Promise<T> {
  return withConnection({ ...serverReach(reach, address), signal: deadline(30_000) }, work);
}
