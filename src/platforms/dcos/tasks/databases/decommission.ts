import type { Outcome } from '../../../../engine/contract/platform.js';
import type { Task, TaskContext } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import { detachedUnit, forgetDetached, runDetached } from '../../../../remote/detached.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import type { DcosCluster, DcosHosts } from '../../cluster-file.js';
import { waitUntilReady } from '../../../../servers/host/wait-until-ready.js';
import { type Departure, survivorsOf } from './etcd-reading.js';
import { type DatabaseLeftovers, leftoversOf } from './leftovers.js';
import { cockroachStatusCommand, etcdStatusCommand } from './remedies.js';
import { readStores, storesOf } from './stores.js';
import { failed } from '../../../../engine/contract/outcome.js';
import { compact } from '../../../../model/compact.js';

const decommission = shellFile(new URL('../../shell/databases/decommission.sh', import.meta.url), [
  'cockroach_nodes',
  'etcd_addresses',
  'etcd_unstarted',
  'etcd_uses_tls',
]);

/**
 * CockroachDB takes 5 min to declare a node dead and 10 min to change the number of replicas. Then it copies
 * ranges.
 */
const limitMs = 2_700_000;
const commandMs = 1_200_000;

function remedyFor(cluster: DcosCluster): string {
  const { cockroach, etcd } = storesOf(cluster);
  const commands = compact([cockroach && cockroachStatusCommand(cluster), etcd && etcdStatusCommand]);
  return `check the databases on a master with ${commands.map((command) => `\`${command}\``).join(' and ')}`;
}

/** A stage, and the state of its hosts after it. */
export interface DecommissionOrder extends Departure {
  readonly stage: number;
}

/**
 * The task after a stage: removes masters that left from CockroachDB and etcd, and waits until both are
 * healthy.
 */
export function decommissionTask(hosts: DcosHosts, order: DecommissionOrder): Task {
  const { left, stage } = order;
  const remedy = remedyFor(hosts.cluster);
  const readLeftovers = async (signal: AbortSignal): Promise<DatabaseLeftovers> =>
    leftoversOf(await readStores({ ...hosts, signal }, order), order, hosts.cluster);
  return {
    id: `${stage}.decommission`,
    kind: 'decommission',
    sentence: `${left.length === 0 ? '' : `remove ${left.join(', ')} from the databases on the masters, and `}check that the databases are healthy`,
    check: async ({ signal }) => {
      const leftovers = await readLeftovers(signal);
      const missing = inLines(leftovers);
      return missing.length > 0
        ? { kind: 'to-do', evidence: missing }
        : {
            kind: 'done',
            evidence: evidenceOf(hosts.cluster, order, leftovers),
            isRoutine: leftovers.notes.length === 0 && order.down.length === 0,
          };
    },
    perform: async (context) => {
      const { signal, sleep } = context;
      const removed = new Set<string>();
      const outcome = await waitUntilReady(context, limitMs, async () => {
        const leftovers = await readLeftovers(signal);
        const [through] = survivorsOf(order);
        const isRemovable = leftovers.cockroachNodes.length + leftovers.etcdOutgoingMembers.length > 0;
        if (through === undefined || !isRemovable || signal.aborted)
          return { kind: 'checked', missing: inLines(leftovers), remedy };
        const removal = await remove(hosts, through, leftovers, context);
        if (removal.kind !== 'done') return removal;
        for (const line of removal.evidence) removed.add(line);
        await sleep(1_000, signal);
        return { kind: 'checked', missing: inLines(await readLeftovers(signal)), remedy };
      });
      return { ...outcome, evidence: [...removed, ...outcome.evidence] };
    },
  };
}

function inLines({ cockroachNodes, etcdOutgoingMembers, faults }: DatabaseLeftovers): readonly string[] {
  return [
    ...cockroachNodes.map((id) => `CockroachDB: node ${id} is not decommissioned yet`),
    ...etcdOutgoingMembers.map((address) => `etcd: ${address} is still a member`),
    ...faults.map(({ host, seen }) => `${host}: ${seen}`),
  ];
}

function evidenceOf(
  cluster: DcosCluster,
  { left, down, late, masters }: DecommissionOrder,
  { notes, isEtcdOff }: DatabaseLeftovers,
): readonly string[] {
  const { cockroach, etcd } = storesOf(cluster);
  const healthy = masters.filter((address) => !down.includes(address) && !late.includes(address));
  return compact([
    !cockroach &&
      !etcd &&
      `DC/OS ${cluster.dcos.version} (${cluster.dcos.variant}) has neither CockroachDB nor etcd`,
    cockroach &&
      `CockroachDB: ${down.length === 0 ? 'all ranges have all replicas' : 'all ranges that the running masters report are available'}`,
    etcd &&
      !isEtcdOff &&
      `etcd: only masters are members, and ${healthy.join(', ')} ${healthy.length === 1 ? 'is' : 'are'} healthy`,
    ...notes,
    left.length > 0 && `not checked: navstar or dcos-net can still name ${left.join(', ')} as a peer`,
  ]);
}

async function remove(
  { cluster, transport }: DcosHosts,
  through: Address,
  leftovers: DatabaseLeftovers,
  { id, signal, progress }: TaskContext,
): Promise<Outcome> {
  const remedy = remedyFor(cluster);
  const unit = detachedUnit(id, through, 'decommission');
  const result = await runDetached(transport, through, {
    unit,
    script: removeScript(cluster, leftovers),
    timeoutMs: commandMs,
    signal,
    say: (text) => progress({ kind: 'note', text }),
  });
  if (result.kind === 'unknown') return { ...result, evidence: [], remedy };
  // The next attempt must run the commands again.
  await forgetDetached(transport, through, unit, signal);
  if (result.kind === 'cut-off') return { kind: 'unknown', reason: result.reason, evidence: [], remedy };
  if (result.status !== 0) {
    const output = `${result.stdout}${result.stderr}`.trim().slice(-500);
    const reason = `the commands on ${through} ended with status ${result.status}`;
    return failed(reason, remedy, [output]);
  }
  const evidence = [
    ...leftovers.cockroachNodes.map(
      (node) => `the command that decommissions node ${node} of CockroachDB ended with status 0`,
    ),
    ...leftovers.etcdOutgoingMembers.map(
      (address) => `the command that removes ${address} from etcd ended with status 0`,
    ),
  ];
  return { kind: 'done', evidence };
}

/** Removes these nodes and members from the databases. */
export function removeScript(
  { dcos }: DcosCluster,
  leftovers: Pick<DatabaseLeftovers, 'cockroachNodes' | 'etcdOutgoingMembers' | 'etcdUnstarted'>,
): string {
  return shellScript(
    decommission({
      cockroach_nodes: leftovers.cockroachNodes.map(String),
      etcd_addresses: leftovers.etcdOutgoingMembers,
      etcd_unstarted: leftovers.etcdUnstarted,
      etcd_uses_tls: dcos.variant === 'enterprise',
    }),
  );
}
