// Reads the backups and kept disks of all hosts of a cluster. It needs no quorum and no run folder.

import { withReachabilityMonitor } from '../../clients/reachability-monitor.js';
import { outputsOf } from '../../engine/contract/task.js';
import type { RunWithState } from '../../engine/journal/run-folder.js';
import { parseAddress } from '../../model/address.js';
import { fullName } from '../../model/address-sets/short-names.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { BackupList, ListedBackup } from '../../output/recovery/backup-list.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { LiveCluster, OpenDisks } from '../../platforms/contract/live-cluster.js';
import { whyNoView } from '../../servers/host/cluster-spec.js';
import { readComparedEnsemble } from '../../servers/storage/copies/compare-copy.js';
import {
  type DescribedCopy,
  type HostCopies,
  readHostCopies,
} from '../../servers/storage/copies/host-copies.js';
import { clusterFile, readClusterInOutage } from '../cluster/cluster-file.js';
import { historyOfCluster, identityOf } from '../cluster/cluster-runs.js';
import type { OperationContext } from '../operate.js';
import { refuseIfAborted, valueOf } from '../problem.js';
import { readUnfinishedRuns, runThatNeeds, type UnfinishedRuns } from './unfinished-runs.js';

/** A cluster, and the hosts whose copies are wanted. */
export interface CatalogueScope {
  readonly cluster: LiveCluster;
  readonly hosts: readonly Address[];
  /** The runs of this cluster in the state folder, the oldest first. */
  readonly history: readonly RunWithState[];
  /** The copies that those runs have left on hosts which are no members any more. They are not read: such a host can be gone. */
  readonly onFormerHosts: BackupList['onFormerHosts'];
}

export interface Catalogue extends UnfinishedRuns {
  readonly hosts: readonly HostCopies[];
  readonly unread: BackupList['unread'];
}

/** `on` can be a host that the cluster file does not name, such as a former member. */
export async function catalogueScope(
  context: OperationContext,
  { cluster: named, on }: { readonly cluster?: string | undefined; readonly on?: string | undefined },
): Promise<CatalogueScope> {
  const file = clusterFile(context, named);
  const cluster = await withReachabilityMonitor(context.signal, (monitor) =>
    readClusterInOutage(context, file, monitor),
  );
  const known = [...new Set([...addressesIn(cluster.ensemble), ...cluster.hosts.listed])];
  const history = await historyOfCluster(context.home, identityOf(cluster, file));
  if (on === undefined)
    return { cluster, hosts: known, history, onFormerHosts: backupsOutside(known, history) };
  const typed = valueOf(fullName(on.trim().toLowerCase(), known, '--on'));
  if (known.includes(typed)) return { cluster, hosts: [typed], history, onFormerHosts: [] };
  const address = valueOf(parseAddress(typed, traitsOf(cluster.platform).addressKind, '--on'));
  return {
    cluster: await cluster.withHosts([{ address, replaces: null }]),
    hosts: [address],
    history,
    onFormerHosts: [],
  };
}

function backupsOutside(
  known: readonly Address[],
  history: readonly RunWithState[],
): BackupList['onFormerHosts'] {
  return history.flatMap(({ state }) =>
    (outputsOf(state).backups ?? []).flatMap(({ host }) =>
      known.includes(host) ? [] : [{ name: state.run, host }],
    ),
  );
}

/** Reaches the disks of these hosts during `work`, also those of pods whose container does not run. */
export function withOpenDisks<Result>(
  { signal, say }: OperationContext,
  { cluster, hosts }: CatalogueScope,
  use: 'read' | 'delete',
  work: (disks: OpenDisks) => Promise<Result>,
): Promise<Result> {
  return (
    cluster.withOpenDisks?.({ hosts, use, signal, say }, work) ??
    work({ access: cluster.disks(signal), closed: new Map() })
  );
}

/** `only`: the name of the one copy to describe. Read-only. */
export async function readCatalogue(
  context: OperationContext,
  scope: CatalogueScope,
  { access, closed }: OpenDisks,
  only?: string,
): Promise<Catalogue> {
  const ensemble = await readComparedEnsemble(access, addressesIn(scope.cluster.ensemble));
  const answers = await Promise.all(
    scope.hosts.map(async (host) => {
      const owner = closed.has(host) ? undefined : access.ownerOf(host);
      const reason = closed.get(host) ?? whyNoView(access);
      return {
        host,
        read: owner ? await readHostCopies(ensemble, owner, only) : { kind: 'unknown' as const, reason },
      };
    }),
  );
  const hosts = answers.flatMap(({ read }) => (read.kind === 'listed' ? [read] : []));
  const unread = answers.flatMap(({ host, read }) => {
    if (read.kind === 'unknown') return [{ host, reason: read.reason }];
    const folders = read.unreadFolders;
    return folders.length === 0
      ? []
      : [{ host, reason: `Succession's account can't read ${formatList(folders)}` }];
  });
  const recoveries = hosts.flatMap(({ recovery }) => recovery ?? []);
  const runs = await readUnfinishedRuns(context, scope, { leader: ensemble.leader, recoveries });
  refuseIfAborted(context.signal);
  return { hosts, unread, ...runs };
}

/** The oldest first. The copies with one name stay together. Pure. */
export function backupListOf(
  { cluster, hosts: asked, onFormerHosts }: CatalogueScope,
  { hosts, unread, runs }: Catalogue,
): BackupList {
  const copies = hosts.flatMap((host) => host.copies);
  const firstAt = ({ name }: DescribedCopy): number =>
    Math.min(...copies.filter((copy) => copy.name === name).map(({ createdAt }) => createdAt));
  const sorted = copies.toSorted((a, b) => firstAt(a) - firstAt(b) || a.name.localeCompare(b.name));
  return {
    schema: 'succession.backups/1',
    cluster: cluster.name,
    hosts: asked,
    backups: sorted.map((copy) => listed(copy, runThatNeeds(copy, runs)?.run ?? null)),
    unread,
    onFormerHosts,
  };
}

function listed({ comparison, ...copy }: DescribedCopy, neededBy: string | null): ListedBackup {
  const { name, host, kind, createdAt, bytes, folders, last, isRestorable } = copy;
  const writes =
    comparison.kind === 'contained'
      ? ({ inEnsemble: 'yes', reason: null } as const)
      : ({
          inEnsemble: comparison.kind === 'other-history' ? 'no' : 'unknown',
          reason: comparison.reason,
        } as const);
  return { name, host, kind, createdAt, bytes, folders, last, ...writes, isRestorable, neededBy };
}
