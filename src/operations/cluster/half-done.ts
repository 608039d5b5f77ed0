// Finds out before planning whether the members still have the server list of the cluster file, and what follows if not.

import {
  type ClusterSnapshot,
  leadersOf,
  reconfigurableHost,
} from '../../engine/observe/cluster-snapshot.js';
import { heldLists, mayBeHalfDone, type HeldList } from '../../engine/observe/server-lists.js';
import { type Change, resolveChange } from '../../model/change.js';
import { halfDoneResize } from '../../model/change/replicas.js';
import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import {
  canJoinLists,
  listLines,
  markFiled,
  targetCommands,
  resizeCommands,
} from '../../output/status/server-lists.js';
import { earlyEditNotes } from '../../output/status/early-edit.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { withFurtherHosts } from './observe-cluster.js';

/** Where a plan starts. */
export type PlanStart = { readonly snapshot: ClusterSnapshot } &
  /** All members have the server list `current`. With `--target`, it can differ from the cluster file. */
  (
    | { readonly kind: 'one-list'; readonly current: Ensemble }
    /** The requested change leads to one of the two lists that members have. */
    | { readonly kind: 'half-done'; readonly current: Ensemble; readonly target: Ensemble }
    /** The lists must be made equal first. `lines` say how. */
    | { readonly kind: 'other-lists'; readonly lines: readonly string[] }
  );

/** `first`: what the hosts of the cluster file have reported. `former`: the hosts of an abandoned run on this machine. */
export async function planStart(
  { cluster, file }: { readonly cluster: LiveCluster; readonly file: string },
  change: Change,
  first: ClusterSnapshot,
  { former, stop }: { readonly former: () => Promise<Ensemble>; readonly stop: AbortSignal },
): Promise<PlanStart> {
  const { ensemble: filed, idPolicy } = cluster;
  const isTarget = change.kind === 'target' || change.kind === 'target-with-ids';
  if (!isTarget && !mayBeHalfDone(first, filed)) return { kind: 'one-list', current: filed, snapshot: first };
  const goal = resolveChange(filed, idPolicy, change);
  const listed = heldLists(first, filed).flatMap(({ list }) => list);
  const snapshot = await withFurtherHosts(
    cluster,
    first,
    [...listed, ...(goal.ok ? goal.value.target : []), ...(await former())],
    stop,
  );
  const held = heldLists(snapshot, filed);
  const [only, ...others] = held.map(({ list }) => list);
  if (only === undefined || (others.length === 0 && sameEnsemble(only, filed)))
    return { kind: 'one-list', current: filed, snapshot: first };
  // Servers that manage their list themselves have one list in force, whatever the file of a stopped one says.
  const inForce = reconfigurableHost(snapshot) === null ? null : listOfLeader(snapshot);
  if (inForce !== null && (isTarget || sameEnsemble(inForce, filed)))
    return { kind: 'one-list', current: inForce, snapshot };
  if (!canJoinLists(cluster.platform)) return startOfPods({ cluster, file }, change, held, snapshot);
  const lists = others.length === 0 ? [only, filed] : [only, ...others];
  const target = lists.find((list) => isMeant(change, list, goal.ok ? goal.value.target : null));
  const current = lists.find((list) => list !== target);
  if (
    target !== undefined &&
    current !== undefined &&
    lists.length === 2 &&
    inForce === null &&
    isOnlyOfVoters(change)
  )
    return { kind: 'half-done', current, target, snapshot };
  if (isTarget && others.length === 0) return { kind: 'one-list', current: only, snapshot };
  const ways = waysToOneList(markFiled(held, filed), snapshot, file);
  return {
    kind: 'other-lists',
    lines: [...listLines(held), ...earlyEditNotes(cluster.platform, held), ...ways],
    snapshot,
  };
}

/** Only `--replicas` leads on, to one of the two sizes. For a dynamic list, `status` has the commands. */
function startOfPods(
  { cluster, file }: { readonly cluster: LiveCluster; readonly file: string },
  change: Change,
  held: readonly HeldList[],
  snapshot: ClusterSnapshot,
): PlanStart {
  if (reconfigurableHost(snapshot) !== null) return { kind: 'other-lists', lines: listLines(held), snapshot };
  const resize = halfDoneResize(
    held.map(({ list }) => list),
    cluster.ensemble,
  );
  const count = change.kind === 'replicas' ? change.count : null;
  if (count === resize?.large.length)
    return { kind: 'half-done', current: resize.small, target: resize.large, snapshot };
  if (count === resize?.small.length)
    return { kind: 'half-done', current: resize.large, target: resize.small, snapshot };
  const ways = resizeCommands(resize, file).map(({ command, purpose }) => `${purpose}: ${command}`);
  return { kind: 'other-lists', lines: [...listLines(held), ...ways], snapshot };
}

function listOfLeader({ services }: ClusterSnapshot): Ensemble | null {
  return services.get(leadersOf(services)[0] ?? '')?.ensemble ?? null;
}

/** A target without ids takes those of the list that has its addresses. */
function isMeant(change: Change, list: Ensemble, resolved: Ensemble | null): boolean {
  if (change.kind !== 'target') return resolved !== null && sameEnsemble(resolved, list);
  return (
    change.addresses.length === list.length &&
    change.addresses.every((address) => idOf(list, address) !== undefined)
  );
}

/** Other changes also lead to the list of the cluster file, but ask for more than that list. */
function isOnlyOfVoters(change: Change): boolean {
  if (change.kind !== 'edits') return change.kind === 'target' || change.kind === 'target-with-ids';
  const edits = change.replace.length + change.add.length + change.remove.length;
  return (
    edits > 0 &&
    change.rebuild.length === 0 &&
    Object.values(change.observers ?? {}).every((hosts) => hosts.length === 0)
  );
}

function waysToOneList(
  held: ReturnType<typeof markFiled>,
  { hosts }: ClusterSnapshot,
  file: string,
): readonly string[] {
  const silent = addressesIn(...held.map(({ list }) => list)).filter(
    (address: Address) => hosts.get(address)?.kind !== 'observed',
  );
  const commands = targetCommands(held, silent, file);
  return [
    ...commands.map(({ command, purpose }) => `${purpose}: ${command}`),
    ...(held.length > 2
      ? [
          `Correct the lists by hand until at most two are left, for example to ${describeEnsemble(held[0]?.list ?? [])}.`,
        ]
      : []),
  ];
}
