// Whether a server loads the same tree from the files of a source as the server that wrote them. Pure.
//
// Each rule names its place in ZooKeeper. Where a server fails, the ensemble stays down. The others are worse: the server
// starts, and serves other data.
//
// No server loads the data for a trial: that would take the memory of a serving member, and a pod has no second heap. On Kubernetes
// the data also arrive only after the stop. So a new release of ZooKeeper can need a new rule. The computed heap is a lower bound:
// real servers of 3.8.0 have needed up to 1.25 times as much.

import {
  hostProblem,
  hostHint,
  type HostProblem,
  notReadProblem,
} from '../../../engine/contract/host-problem.js';
import { compareVersions } from '../../../model/change/upgrade.js';
import { compact } from '../../../model/compact.js';
import { bytesWords, countWords } from '../../../model/wording.js';
import { transactionTypes } from '../../storage/formats/transaction-format.js';
import { transactionLimit } from '../../checks/data/large-transactions.js';
import { isSettingOn } from '../../member/read-server.js';
import { smallRegionBytes } from '../../storage/tree/heap-use.js';
import type { Tree } from '../../storage/tree/read-tree.js';
import type { ServerHeap } from './load-settings.js';
import type { LoadSettings } from '../../member/next-start/start-settings.js';

/** `tree`: null if its znodes were not read. `longestBytes`: the longest transaction in its logs. */
export interface SourceData {
  readonly tree: Tree | null;
  readonly longestBytes: number;
}

/** What the data have, and the Java option without which this server would not load them. */
interface Need {
  readonly because: string;
  readonly option: string;
}

/** A server whose options are not known gets a hint for each need, because it can have that option. */
export function loadProblems(data: SourceData, server: LoadSettings): readonly HostProblem[] {
  const { address, options, version } = server;
  const { tree } = data;
  if (options.kind === 'unread')
    return [notReadProblem(address, `its Java options were not read: ${options.reason}`)];
  const later = tree === null ? undefined : unknownToVersion(tree, version);
  if (later !== undefined)
    return [
      hostProblem(
        address,
        `the data have ${later.what}, and its ZooKeeper ${version} would not load these as they are`,
        `restore the data to servers with ZooKeeper ${later.since} or later, or first upgrade these`,
      ),
    ];
  const needs = compact([
    bufferNeed(data, server),
    ...(tree === null ? [] : [...ownerNeeds(tree, server), snapshotEndNeed(tree, server)]),
  ]);
  return needs.map(({ because, option }) =>
    options.kind === 'known'
      ? hostProblem(address, because, optionRemedy(option))
      : hostHint(address, notCheckedWords(option), `without that option, ${because}`),
  );
}

function optionRemedy(option: string): string {
  return `give its server the Java option ${option}, restart it, and repeat the command`;
}

function notCheckedWords(option: string): string {
  return `must have the Java option ${option}, which can't be checked while its server is stopped`;
}

/** `BinaryInputArchive.checkLength` limits each transaction of a log, and each field of a snapshot. */
function bufferNeed({ tree, longestBytes }: SourceData, { settings, version }: LoadSettings): Need | false {
  const [bytes, limit] = [
    Math.max(longestBytes, tree?.longestBytes ?? 0),
    transactionLimit(settings, version),
  ];
  const what = bytes === longestBytes ? 'a transaction' : 'a znode';
  return (
    bytes > limit && {
      because: `the data have ${what} of ${bytes} bytes, and its server loads at most ${limit}`,
      option: `-Djute.maxbuffer=${bytes}`,
    }
  );
}

const ttlWords = (count: number): string =>
  `its server does not know a time to live, which ${countWords(count, 'znode')} of the source ${count === 1 ? 'has' : 'have'}. A leader would delete such znodes, and a follower would keep them`;

/**
 * `EphemeralType.get` reads the owner of a znode by these settings. What it does not know is an ephemeral znode without a
 * session, and `ZooKeeperServer.loadData` deletes that, on the leader alone.
 */
function ownerNeeds({ ofKind }: Tree, server: LoadSettings): readonly Need[] {
  const [ttl, old] = [ofKind.get('ttl') ?? 0, ofKind.get('ttl-3.5.3') ?? 0];
  const isExtended = isSettingOn(server, 'extendedTypesEnabled');
  if (compareVersions(server.version, '3.5.4') < 0) return [];
  return compact([
    ttl + old > 0 &&
      !isExtended && { because: ttlWords(ttl + old), option: '-Dzookeeper.extendedTypesEnabled=true' },
    old > 0 &&
      !isSettingOn(server, 'emulate353TTLNodes') && {
        because: ttlWords(old),
        option: '-Dzookeeper.emulate353TTLNodes=true',
      },
    ofKind.has('session-255') &&
      isExtended && {
        because:
          'the data have ephemeral znodes from a server with the id 255, at which its server would fail',
        option: '-Dzookeeper.extendedTypesEnabled=false',
      },
  ]);
}

const withoutZxid = '-Dzookeeper.serializeLastProcessedZxid.enabled=false';

/**
 * `FileSnap.deserialize` reads the parts that its own settings would write. From 3.9, it can take one for the other. The
 * remedy makes it read neither: with only the `digest.enabled` of the source, it would fail at its own present snapshots.
 */
function snapshotEndNeed({ snapshotParts: parts }: Tree, { settings, version }: LoadSettings): Need | false {
  const reads = (key: string, since: string): boolean =>
    compareVersions(version, since) >= 0 && (settings.get(key)?.toLowerCase() ?? 'true') === 'true';
  const readsDigest = reads('digest.enabled', '3.6.0');
  const isMisread = parts.hasDigest
    ? !readsDigest && reads('serializeLastProcessedZxid.enabled', '3.9.0')
    : readsDigest && parts.hasLastZxid;
  return (
    isMisread && {
      because: `the snapshot was written ${parts.hasDigest ? 'with' : 'without'} digests, so its server would take it for damaged`,
      option: (parts.hasDigest ? [withoutZxid] : ['-Dzookeeper.digest.enabled=false', withoutZxid]).join(' '),
    }
  );
}

/** `SerializeUtils.deserializeTxn` fails at a type that it does not know. Within a `multi`, `DataTree.processTxn` passes over it. */
function unknownToVersion(
  { ofKind, types, typesInMulti }: Tree,
  version: string,
): { readonly what: string; readonly since: string } | undefined {
  const { create2, reconfig, createContainer, deleteContainer, createTtl } = transactionTypes;
  const has = (...wanted: readonly number[]): boolean =>
    wanted.some((type) => types.has(type) || typesInMulti.has(type));
  return compact([
    typesInMulti.has(create2) && {
      what: 'writes of the type create2 within a multi',
      since: version.startsWith('3.8.') ? '3.8.2' : '3.7.2',
    },
    (has(createTtl) || ofKind.has('ttl')) && { what: 'znodes with a time to live', since: '3.5.4' },
    ofKind.has('ttl-3.5.3') && { what: 'znodes with a time to live', since: '3.5.3' },
    (has(createContainer, deleteContainer) || ofKind.has('container')) && {
      what: 'containers',
      since: '3.5.1',
    },
    has(create2, reconfig) && { what: 'transactions of the type create2 or reconfig', since: '3.5.0' },
  ]).find(({ since }) => compareVersions(version, since) < 0);
}

/** What a server without data keeps in its heap. */
export const emptyServerBytes = 6 * 1024 ** 2;

/** The least heap with which a server can load the tree. `regionBytes`: see {@link ServerHeap}. */
export function leastHeapBytes({ heap }: Tree, version: string, regionBytes: number | null): number {
  // `PureRequestProposal`: later versions keep the last transactions without a copy of their values.
  const use = compareVersions(version, '3.9.2') < 0 ? heap.withCopies : heap.withoutCopies;
  return emptyServerBytes + use.bytes + (regionBytes === smallRegionBytes ? use.regionBytes : 0);
}

/** No usual start has a smaller heap: Kafka's script gives 512 MB, and ZooKeeper's 1000 MB. */
const usualHeapBytes = 256 * 1024 ** 2;

/** Whether the heap of a server can matter for this tree. */
export function needsHeap({ heap }: Tree): boolean {
  return heap.withCopies.bytes > emptyServerBytes / 2;
}

/** Real servers have failed with up to this multiple of the least heap, and a server needs room for its clients too. */
export const doubtfulFactor = 1.3;

/** `heap`: null if it is not known. `isServing`: a quorum serves, so a doubt is enough for a fault. */
export function heapProblems(
  tree: Tree,
  { address, version, options }: LoadSettings,
  heap: ServerHeap | null,
  isServing: boolean,
): readonly HostProblem[] {
  const least = leastHeapBytes(tree, version, heap?.regionBytes ?? null);
  const option = `-Xmx${Math.ceil((3 * least) / 1024 ** 2 / 64) * 64}m`;
  const need = `the data need at least ${bytesWords(least)} of heap and room to work`;
  if (heap === null) {
    const why = options.kind === 'known' ? 'its Java has not told' : 'only a running server shows';
    return 2 * least <= usualHeapBytes
      ? []
      : [hostHint(address, `has a heap whose size ${why}`, `${need}, and ${option} is safe`)];
  }
  if (heap.bytes < (isServing ? doubtfulFactor : 1) * least)
    return [
      hostProblem(address, `${need}, and its server has ${bytesWords(heap.bytes)}`, optionRemedy(option)),
    ];
  if (heap.bytes >= 2 * least) return [];
  return [
    hostHint(
      address,
      `can run out of memory: ${need}, and its server has ${bytesWords(heap.bytes)}`,
      `${option} is safe`,
    ),
  ];
}
