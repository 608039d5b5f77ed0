// `tree`: what fills a subtree, now or at a past moment. It only reads snapshots and logs.

import * as z from 'zod';
import { compact } from '../model/compact.js';
import { typedCommand } from '../model/shell-word.js';
import { capital } from '../model/wording.js';
import type { Subtree, TreeSummary } from '../output/tree/tree-schema.js';
import { recoverySourceWords, transactionWords } from '../planner/recovery/recovery-wording.js';
import { clientPath, storedPath } from '../servers/restore/wanted-znodes.js';
import { partBytes } from '../servers/storage/disk/disk-content.js';
import { zxidText } from '../servers/storage/disk/disk-files.js';
import { countingOpen, readingProgress } from '../servers/storage/disk/read-disk.js';
import { isCompressionFault } from '../servers/storage/formats/snapshot-format.js';
import type { AclEntry } from '../servers/storage/formats/transaction-format.js';
import { OneZnode, type ZnodeDetails } from '../servers/storage/tree/one-znode.js';
import { type FullZnode, isInOrAbove, readZnodes } from '../servers/storage/tree/read-znodes.js';
import { type SizedPath, type Usage, UsageCount } from '../servers/storage/tree/subtree-usage.js';
import { listSource, sourceFields } from './inspection/open-source.js';
import { readTreeState, type TreeState } from './inspection/read-state.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator } from './operator.js';
import { type Failed, notAsExpected, type ProblemError, refuseIfAborted } from './problem.js';
import { recoveryFields } from './recovery/recovery-fields.js';
import { restoredPathOf } from './recovery/restore-fields.js';

const requestSchema = z.strictObject({
  ...commonFields,
  ...sourceFields,
  /** The top of the subtree. */
  path: lineSchema.default('/'),
  before: recoveryFields.before,
  beforeDelete: recoveryFields.beforeDelete,
  /** Also return the value of that znode, in `tree.znode.value`. */
  value: z.boolean().default(false),
});
type TreeRequest = z.output<typeof requestSchema>;

export type TreeOptions = z.input<typeof requestSchema>;

/** `read`: also if the files are damaged. Then `tree.isIntact` is false. */
export type TreeOutcome = { readonly kind: 'read'; readonly tree: TreeSummary } | Failed;

/** Sums up the subtrees below a znode, and gives its stat and its ACL. It needs no quorum, and writes nothing. */
export function tree(options: TreeOptions = {}, operator: Operator = {}): Promise<TreeOutcome> {
  return operate(requestSchema, options, operator, async (context, request) => {
    const top = storedPath(restoredPathOf(request.path, []));
    const source = await listSource(context, request, Date.now());
    const state = await readTreeState(context, source);
    const { usage, named, ancestor, details, fault } = await readUsage(context, state, top);
    const damages = [state.damage, fault].filter((damage) => damage !== null);
    const words = capital(recoverySourceWords(state.place));
    const warnings = compact([
      damages.length > 0 &&
        `${words} is not intact, so znodes can be missing or wrong: ${damages.join('; ')}.`,
      ...source.warnings,
      ...state.warnings,
    ]);
    if (usage === null || named === null) throw noZnode(request, top, ancestor, { ...state, warnings });
    const summary: TreeSummary = {
      schema: 'succession.tree/1',
      source: state.place,
      last: state.last,
      isIntact: damages.length === 0 && source.isIntact,
      warnings,
      znode: {
        ...znodeOf(named, details, usage.top.children),
        ...(request.value && { value: details.value?.toString('base64') ?? null }),
      },
      total: subtreeOf(usage.top),
      subtrees: subtreesBelow(usage.top),
      largestValues: usage.largestValues.map(withClientPath),
      longLists: usage.longLists.map(withClientPath),
    };
    return { kind: 'read', tree: summary } as const;
  });
}

type NamedZnode = FullZnode<number> & { readonly session: bigint };

/** `ancestor`: the deepest one of `top` that exists. `fault`: why a damaged snapshot was not read to its end. */
async function readUsage({ say, signal }: OperationContext, state: TreeState, top: string) {
  const { files, needed } = state;
  const [count, observer] = [new UsageCount(), new OneZnode(top)];
  const found: { named: NamedZnode | null; ancestor: string } = { named: null, ancestor: '' };
  const open = countingOpen(
    files,
    readingProgress(`${files.name}: read the znodes in`, partBytes(needed), say),
  );
  const end = await readZnodes(open, needed, {
    wants: (path) => isInOrAbove(path, top),
    keep: (data) => data?.length ?? 0,
    observer,
    visit: (znode, session) => {
      const { path, value, life } = znode;
      if (path === top) found.named = { ...znode, session };
      if (path.length < top.length) found.ancestor = path;
      else if (found.named !== null) count.add(path, value, life.kind === 'ephemeral');
    },
  }).catch((error: unknown) => {
    if (!isCompressionFault(error)) throw error;
    return { kind: 'unknown', reason: 'the rest of it can’t be unpacked' } as const;
  });
  refuseIfAborted(signal);
  if (end.kind === 'unknown' && state.last !== null)
    throw notAsExpected(
      `${capital(recoverySourceWords(state.place))} can't be read: ${end.reason}.`,
      `  Repeat the command${'host' in state.place ? ', or name another member with --from-disk HOST' : ''}.`,
    );
  const fault = end.kind === 'unknown' ? end.reason : null;
  return { ...found, usage: count.finish(), details: observer.details, fault };
}

const withClientPath = <Item extends SizedPath>(item: Item): Item => ({
  ...item,
  path: clientPath(item.path),
});

function subtreeOf({ path, znodes, bytes, ephemerals, heapBytes, children }: Usage): Subtree {
  return { path: clientPath(path), znodes, bytes, ephemerals, heapBytes, children };
}

function subtreesBelow(top: Usage): readonly Subtree[] {
  const [subtrees, waiting]: [Subtree[], Usage[]] = [[], top.largest.toReversed()];
  for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
    subtrees.push(subtreeOf(next));
    waiting.push(...next.largest.toReversed());
  }
  return subtrees;
}

/** Without a sign, as ZooKeeper prints them. */
const hex = (id: bigint): string => zxidText(BigInt.asUintN(64, id));

function znodeOf(
  { life, session, version, counter, value, acl }: NamedZnode,
  { czxid, mzxid, pzxid, ctime, mtime, aversion }: ZnodeDetails,
  numChildren: number,
): TreeSummary['znode'] {
  const stat = {
    czxid: hex(czxid),
    mzxid: hex(mzxid),
    pzxid: hex(pzxid),
    ctime,
    mtime,
    version,
    // A server stores the creations of children, and tells its clients creations and deletions (`DataNode.copyStat`).
    cversion: (2 * counter - numChildren) | 0,
    aversion,
    ephemeralOwner: hex(life.kind === 'ephemeral' ? session : 0n),
    dataLength: value,
    numChildren,
  };
  return { kind: life.kind, ttlMs: life.kind === 'ttl' ? life.ms : null, stat, acl: acl.map(shownEntry) };
}

/** `ZooDefs.Perms`, in the order of zkCli.sh. */
const rights = Object.entries({ c: 4, d: 8, r: 1, w: 2, a: 16 });
/** Their ids are names. The id of a scheme that a plugin adds can be a token. */
const openSchemes: readonly string[] = ['world', 'ip', 'sasl', 'x509'];

function shownEntry({ scheme, id, permissions }: AclEntry): TreeSummary['znode']['acl'][number] {
  const user = scheme === 'digest' ? id.slice(0, id.indexOf(':') + 1) : '';
  return {
    scheme,
    id: openSchemes.includes(scheme) ? id : `${user}x`,
    permissions: rights.map(([letter, bit]) => ((permissions & bit) === 0 ? '' : letter)).join(''),
  };
}

const optionsOf = (values: Record<string, string | undefined>): readonly string[] =>
  Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [`--${name}`, value]));

function noZnode(request: TreeRequest, top: string, ancestor: string, state: TreeState): ProblemError {
  const source = optionsOf({
    cluster: request.cluster,
    'from-disk': request.fromDisk,
    'from-backup': request.fromBackup,
    'from-folder': request.fromFolder,
    'from-file': request.fromFile,
  });
  const { place, last, warnings } = state;
  const moment = optionsOf({ before: place.before });
  const remedies = [
    'Check the spelling. If the client has a chroot, put that before the path.',
    `To see what exists: ${typedCommand(['succession', 'tree', clientPath(ancestor), ...source, ...moment])}`,
    `To see whether it was deleted: ${typedCommand(['succession', 'history', clientPath(top), ...source])}`,
  ];
  return notAsExpected(
    `There is no znode ${clientPath(top)} in ${recoverySourceWords(place)}${last === null ? '' : `, up to transaction ${transactionWords(last)}`}.`,
    ...[...warnings, ...(top === '' ? [] : remedies)].map((line) => `  ${line}`),
  );
}
