// Reads the same znodes on all members: first the given ones, then the tree from its root, as far as the limits allow.

import type { Address } from '../../../model/ensemble.js';
import { slicesOf } from '../../../model/slices.js';
import {
  confirmedDifferences,
  seemsToDiffer,
  type ZnodeDifference,
  type ZnodeReading,
  type ZnodeReadings,
} from './znode-differences.js';

/** The trees of the members. Each function rejects if a member does not answer. */
export interface ServedTrees {
  readonly members: readonly Address[];
  readonly read: (member: Address, path: string) => Promise<ZnodeReading>;
  /** Empty for an absent znode. */
  readonly childrenOf: (member: Address, path: string) => Promise<readonly string[] | 'denied'>;
  /** Resolves when each member has applied all that any member has shown so far. */
  readonly catchUp: () => Promise<void>;
}

/** Of the walk from the root. */
export interface WalkLimits {
  readonly znodes: number;
  readonly limitMs: number;
}

export interface TreeComparison {
  readonly differences: readonly ZnodeDifference[];
  /** The znodes that exist, and that no ACL hides. */
  readonly compared: number;
  /** The znodes whose values and children an ACL hides. Most releases still show their zxids. */
  readonly denied: number;
  /** Those of `compared` whose values are too long to be read. */
  readonly long: number;
  /** Whether the walk has left out znodes that it may read. */
  readonly isCutShort: boolean;
}

/** A server stops reading from all its clients at 1000 open requests, divided by the number of followers. */
const requestsAtOnce = 100;
/** The names of more children can exceed the longest answer that a client accepts. */
const maxChildren = 100_000;
/** They are kept in memory. */
const maxDifferences = 100_000;

/** Leaves out `/zookeeper`, which each server writes by itself. */
export async function compareServedTrees(
  trees: ServedTrees,
  first: readonly string[],
  limits: WalkLimits,
): Promise<TreeComparison> {
  const differences: ZnodeDifference[] = [];
  const counts = { compared: 0, denied: 0, long: 0 };
  /** How many children the member with the most has. */
  const compare = async (paths: readonly string[]): Promise<ReadonlyMap<string, number>> => {
    const readings = await readOnAll(trees, paths);
    for (const all of readings.values()) {
      const answers = [...all.values()].filter((one) => one !== 'absent');
      if (answers.some((one) => one === 'denied' || one.isDenied)) counts.denied += 1;
      else if (answers.length > 0) counts.compared += 1;
      if (answers.some((one) => one !== 'denied' && !one.isDenied && one.checksum === null)) counts.long += 1;
    }
    const suspects = [...readings].filter(([, all]) => seemsToDiffer(all));
    differences.push(...(await confirmed(trees, new Map(suspects))));
    return new Map([...readings].map(([path, all]) => [path, mostChildren(all)]));
  };

  await trees.catchUp();
  const known = new Map<string, number>();
  for (const paths of slicesOf([...new Set(first.filter(isOfClients))], requestsAtOnce))
    for (const [path, children] of await compare(paths)) known.set(path, children);

  const untilMs = performance.now() + limits.limitMs;
  const open = ['/'];
  let [next, isCutShort] = [0, false];
  while (next < open.length && performance.now() < untilMs && differences.length < maxDifferences) {
    const paths = open.slice(next, next + requestsAtOnce);
    next += paths.length;
    const read = await compare(paths.filter((path) => !known.has(path)));
    let room = limits.znodes - open.length;
    const parents = paths.filter((path) => {
      const children = known.get(path) ?? read.get(path) ?? 0;
      const fits = children <= Math.min(room, maxChildren);
      if (fits) room -= children;
      else isCutShort ||= children > 0;
      return fits && children > 0;
    });
    for (const children of await Promise.all(parents.map((path) => childrenOnAny(trees, path))))
      if (children === 'denied') counts.denied += 1;
      else for (const child of children) open.push(child);
  }
  return { differences, ...counts, isCutShort: isCutShort || next < open.length };
}

function isOfClients(path: string): boolean {
  return !/^\/zookeeper(?:\/|$)/.test(path);
}

function mostChildren(readings: ZnodeReadings): number {
  return Math.max(
    ...[...readings.values()].map((one) => (typeof one === 'object' && !one.isDenied ? one.children : 0)),
  );
}

async function childrenOnAny(
  { members, childrenOf }: ServedTrees,
  path: string,
): Promise<readonly string[] | 'denied'> {
  const lists = await Promise.all(members.map((member) => childrenOf(member, path)));
  if (lists.every((list) => list === 'denied')) return 'denied';
  const names = new Set(lists.flatMap((list) => (list === 'denied' ? [] : list)));
  return [...names].map((name) => `${path === '/' ? '' : path}/${name}`).filter(isOfClients);
}

async function readOnAll(
  { members, read }: ServedTrees,
  paths: readonly string[],
): Promise<ReadonlyMap<string, ZnodeReadings>> {
  const readOne = async (path: string): Promise<ZnodeReadings> =>
    new Map(await Promise.all(members.map(async (member) => [member, await read(member, path)] as const)));
  return new Map(await Promise.all(paths.map(async (path) => [path, await readOne(path)] as const)));
}

/** `before`: the first of the three readings that znode-differences.ts needs. */
async function confirmed(
  trees: ServedTrees,
  before: ReadonlyMap<string, ZnodeReadings>,
): Promise<readonly ZnodeDifference[]> {
  if (before.size === 0) return [];
  await trees.catchUp();
  const between = await readOnAll(trees, [...before.keys()]);
  await trees.catchUp();
  const after = await readOnAll(trees, [...before.keys()]);
  const none: ZnodeReadings = new Map();
  return [...before].flatMap(([path, readings]) =>
    confirmedDifferences(path, [readings, between.get(path) ?? none, after.get(path) ?? none]),
  );
}
