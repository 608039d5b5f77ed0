// What `succession tree` prints for people.

import { compact } from '../../model/compact.js';
import { bytesWords, capital } from '../../model/wording.js';
import { recoverySourceWords, timeWords, transactionWords } from '../../planner/recovery/recovery-wording.js';
import { parentPath } from '../../servers/storage/formats/transaction-format.js';
import { isInSubtree } from '../../servers/storage/tree/read-znodes.js';
import { defaultPacketBytes } from '../../servers/storage/tree/subtree-usage.js';
import { type Block, type Document, paragraph, span, table } from '../text/document.js';
import type { Subtree, TreeSummary } from './tree-schema.js';

/** With these, the text has about 24 lines. */
const short = { rows: 10, ofOneParent: 3, leastShare: 0.02, values: 3, leastValueBytes: 1024, lists: 2 };

export function treeDocument(tree: TreeSummary, hasDetails: boolean): Document {
  const { total, source, last, warnings } = tree;
  const state = last === null ? '' : `, up to transaction ${transactionWords(last)}`;
  const ephemerals = total.ephemerals === 0 ? '' : ` (${digits(total.ephemerals)} ephemeral)`;
  return {
    title: `${total.path}: ${counted(total.znodes, 'znode')}${ephemerals}, with ${sizeWords(total.bytes)} of values`,
    blocks: [
      ...warnings.map((warning) => paragraph([span('warn', 'Warning'), `: ${warning}`])),
      ...massBlocks(tree),
      ...listBlocks(tree, hasDetails),
      ...subtreeBlocks(tree, hasDetails),
      ...valueBlocks(tree, hasDetails),
      ...(total.path === '/' && !hasDetails ? [] : znodeBlocks(tree)),
      paragraph(span('dim', `From ${recoverySourceWords(source)}${state}.`)),
    ],
  };
}

const digits = (count: number): string => count.toLocaleString('en-US');
const counted = (count: number, noun: string): string => `${digits(count)} ${noun}${count === 1 ? '' : 's'}`;
const sizeWords = (bytes: number): string =>
  bytes < 1024
    ? `${bytes} B`
    : bytes < 10 * 1024 ** 2
      ? `${digits(Math.round(bytes / 1024))} kB`
      : bytesWords(bytes);
const shareWords = (part: Subtree, total: Subtree): string =>
  `${Math.round((100 * part.heapBytes) / total.heapBytes)} %`;
const isBelow = (one: Subtree, other: Subtree): boolean => one !== other && isInSubtree(one.path, other.path);

/** The deepest subtree that has more than half of all. */
function massBlocks({ total, subtrees }: TreeSummary): readonly Block[] {
  const most = subtrees.findLast(({ heapBytes }) => 2 * heapBytes > total.heapBytes);
  if (most === undefined || total.heapBytes < 1024 ** 2) return [];
  return [
    paragraph([
      `${shareWords(most, total)} of it is in `,
      span('strong', most.path),
      `: ${counted(most.znodes, 'znode')}, with ${sizeWords(most.bytes)}.`,
    ]),
  ];
}

function listBlocks({ longLists }: TreeSummary, hasDetails: boolean): readonly Block[] {
  const shown = hasDetails ? longLists : longLists.slice(0, short.lists);
  return compact([
    ...shown.map(({ path, children, bytes }) =>
      paragraph([
        span('warn', bytes > defaultPacketBytes ? 'Too long to list' : 'Nearly too long to list'),
        `: the ${digits(children)} children of ${path} take ${sizeWords(bytes)}. The default of jute.maxbuffer is 1,024 kB.`,
      ]),
    ),
    shown.length < longLists.length &&
      paragraph(`${counted(longLists.length - shown.length, 'more parent')} with such a list: add --details`),
  ]);
}

/** The largest ones. A subtree that is nearly all of its parent stands for it, so depth costs no lines. */
function fittingSubtrees({ total, subtrees }: TreeSummary): readonly Subtree[] {
  const families = Map.groupBy(subtrees, ({ path }) => parentPath(path));
  const wanted = subtrees.filter((one) => {
    const parent = parentPath(one.path);
    if ((parent || '/') === total.path) return true;
    const rank = families.get(parent)?.indexOf(one) ?? 0;
    const [largest] = families.get(one.path) ?? [];
    const isPassage = largest !== undefined && largest.heapBytes >= 0.9 * one.heapBytes;
    return rank < short.ofOneParent && one.heapBytes >= short.leastShare * total.heapBytes && !isPassage;
  });
  const chosen = new Set(wanted.toSorted((a, b) => b.heapBytes - a.heapBytes).slice(0, short.rows));
  return subtrees.filter((one) => chosen.has(one));
}

function subtreeBlocks(tree: TreeSummary, hasDetails: boolean): readonly Block[] {
  const { total } = tree;
  const shown = hasDetails ? tree.subtrees : fittingSubtrees(tree);
  if (shown.length === 0) return [];
  const depths = shown.map((one) => shown.filter((other) => isBelow(one, other)).length);
  const cells = shown.map((one) => [
    shareWords(one, total),
    digits(one.znodes),
    sizeWords(one.bytes),
    digits(one.ephemerals),
    digits(one.children),
  ]);
  const head = ['heap', 'znodes', 'values', 'ephemeral', 'children'];
  const widths = head.map((title, column) =>
    Math.max(title.length, ...cells.map((row) => row[column]?.length ?? 0)),
  );
  const aligned = (row: readonly string[]): readonly string[] =>
    row.map((cell, column) => cell.padStart(widths[column] ?? 0));
  const rows = shown.map(({ path }, index) => [
    ...aligned(cells[index] ?? []),
    `${'  '.repeat(depths[index] ?? 0)}${path}`,
  ]);
  const others = total.children - depths.filter((depth) => depth === 0).length;
  const hint = hasDetails ? '' : ': add --details';
  const rest = [...head.map(() => ''), span('dim', `and ${digits(others)} more${hint}`)];
  return [table([...aligned(head), 'subtree'], others > 0 ? [...rows, rest] : rows)];
}

function valueBlocks({ largestValues, total }: TreeSummary, hasDetails: boolean): readonly Block[] {
  const shown = hasDetails
    ? largestValues
    : largestValues.filter(({ bytes }) => bytes >= short.leastValueBytes).slice(0, short.values);
  if (total.znodes === 1 || shown.length === 0) return [];
  const rows = shown.map(({ path, bytes }) => [sizeWords(bytes), path]);
  return [table(['size', 'largest values'], rows)];
}

/** A snapshot can have any number in the place of a time. */
const whenWords = (zxid: string, at: number): string =>
  at > 0 && at < 8.64e15 ? `${timeWords(at)}, by transaction ${zxid}` : 'With the tree';

function znodeBlocks({ znode: { kind, ttlMs, stat, acl } }: TreeSummary): readonly Block[] {
  const life = {
    persistent: 'persistent',
    container: 'container',
    ephemeral: `ephemeral, of session ${stat.ephemeralOwner}`,
    ttl: `with a time to live of ${ttlMs} ms`,
  }[kind];
  const entries = acl.map(({ scheme, id, permissions }) => `${scheme}:${id}:${permissions}`);
  const lines = {
    Znode: `${capital(life)}, with a value of ${counted(stat.dataLength, 'byte')}${stat.dataLength === 0 ? '' : ', which --value prints'}`,
    Created: whenWords(stat.czxid, stat.ctime),
    Value: `Version ${stat.version}${stat.mzxid === stat.czxid ? '' : `, set ${whenWords(stat.mzxid, stat.mtime)}`}`,
    Children: `${digits(stat.numChildren)}; version ${stat.cversion}${stat.pzxid === stat.czxid ? '' : `, changed by transaction ${stat.pzxid}`}`,
    ACL: `${entries.join(', ') || 'Empty'}; version ${stat.aversion}`,
  };
  return [
    { kind: 'facts', facts: Object.entries(lines).map(([label, text]) => ({ label, text, more: '' })) },
  ];
}
