// Reads the server list of a `zoo.cfg`, or of the dynamic file that it names, as ZooKeeper does.

import { areComplete, isMajority, type QuorumGroups } from '../../../model/quorum-groups.js';
import {
  parseServerValue,
  type ServerSyntax,
  type ServerValue,
} from '../../../clients/zookeeper/server-value.js';
import { javaTrim, type PropertyLine, propertyLines } from './properties.js';

/** A server as one line of a file lists it. */
export interface ListedServer extends ServerValue {
  readonly id: number;
  /** The value as written, with escapes replaced. */
  readonly value: string;
  /** The number of the line; the file's first line is 1. */
  readonly line: number;
}

/** Why a file can't be planned for. */
export interface UnsupportedList {
  readonly kind: 'unsupported';
  readonly reason: string;
  /** The line that causes it; the first line of the file is 1. */
  readonly line: number;
}

/**
 * Groups and weights whose quorums are not the majorities of the voters. Status works with them, plans do
 * not.
 */
export interface ListedGroups extends QuorumGroups {
  /** Their first line. */
  readonly line: number;
}

/**
 * The servers of a file, ascending by id. `groups`: absent if every set of more than half of the voters is a
 * quorum.
 */
export type ServerList =
  | { readonly kind: 'list'; readonly servers: readonly ListedServer[]; readonly groups?: ListedGroups }
  | UnsupportedList;

/** How ZooKeeper reads a file with a server list. */
export interface ListFormat {
  readonly syntax: ServerSyntax;
  /**
   * `static`: a `zoo.cfg`. `dynamic`: the file that `dynamicConfigFile` names, which has no other settings.
   */
  readonly file: 'static' | 'dynamic';
  /** `standaloneEnabled=false`: a single voter is an ensemble too. By default it can have no observers. */
  readonly isNeverStandalone?: boolean;
  /** `electionAlg=0` of 3.4: the elections use the quorum port, and a line needs no other. */
  readonly electsOverUdp?: boolean;
}

/** Whether a line belongs to the server list: `server.ID`, `group.ID` or `weight.ID`. */
export function isListLine({ property }: PropertyLine): boolean {
  return listKey(property?.key ?? '') !== undefined;
}

function listKey(key: string): string | undefined {
  return /^(?:server(?=\.)|group|weight)/.exec(key)?.[0];
}

/** The id in a key such as `server.1`: what follows the first dot. Null: no id that ZooKeeper can use. */
export function idIn(key: string): number | null {
  const text = key.slice(key.indexOf('.') + 1);
  const id = /^[+-]?\d+$/.test(text) ? Number(text) + 0 : Number.NaN;
  return Number.isSafeInteger(id) && id >= 0 ? id : null;
}

export function readServerList(
  text: string,
  { syntax, file, isNeverStandalone = false, electsOverUdp = false }: ListFormat,
): ServerList {
  const servers = new Map<number, ListedServer>();
  const keys = new Map<number, string>();
  const groups = new Map<number, readonly number[]>();
  const weights = new Map<number, number>();
  let ruleLine = 0;
  const lines = propertyLines(text);
  const malformed = lines.find((line) => line.property?.isMalformed);
  if (malformed !== undefined)
    return {
      kind: 'unsupported',
      reason: 'ZooKeeper can’t read \\u without four hexadecimal digits',
      line: malformed.line,
    };
  // The last line of a key counts.
  const last = new Map(lines.map((line) => [line.property?.key, line]));
  for (const { property, line } of last.values()) {
    if (property === undefined) continue;
    const unsupported = (reason: string): UnsupportedList => ({ kind: 'unsupported', reason, line });
    // 3.4 trims both. Later versions read the rest of a line as it is: a blank at its end is an error.
    const [key, value] =
      syntax === '3.4' ? [javaTrim(property.key), javaTrim(property.value)] : [property.key, property.value];
    const name = listKey(key);
    // With an escaped blank before it, a later version ignores the line, but `group` or `weight` still
    // requires complete groups.
    const padded = name === undefined ? listKey(javaTrim(key)) : undefined;
    if (padded === 'group' || padded === 'weight') ruleLine ||= line;
    if (padded !== undefined) continue;
    if (name === undefined) {
      if (file === 'dynamic') return unsupported(`ZooKeeper refuses ${key} in a file with a server list`);
      continue;
    }
    const id = idIn(key);
    if (id === null) return unsupported(`${key}: ids are whole numbers from 0`);
    if (name === 'server') {
      const server =
        parseServerValue(value, syntax) ??
        (electsOverUdp ? parseServerValue(value.replace(/:\d+$/, '$&$&'), syntax) : null);
      if (server === null) return unsupported(`ZooKeeper can’t read ${key}=${value}`);
      const same = keys.get(id);
      if (same !== undefined) return unsupported(`${same} and ${key} are one id`);
      keys.set(id, key);
      servers.set(id, { ...server, id, value, line });
    } else {
      ruleLine ||= line;
      const ids = name === 'group' ? value.split(':').map((text_) => idIn(text_)) : [idIn(value)];
      const numbers = ids.filter((member) => member !== null);
      if (numbers.length < ids.length) return unsupported(`ZooKeeper can’t read ${key}=${value}`);
      if (name === 'group') groups.set(id, numbers);
      else weights.set(id, numbers[0] ?? 0);
    }
  }
  const sorted = [...servers.values()].sort((a, b) => a.id - b.id);
  const voters = sorted.flatMap(({ id, role }) => (role === 'participant' ? [id] : []));
  const observer = sorted.find((server) => server.role === 'observer');
  if (observer !== undefined && voters.length < (isNeverStandalone ? 1 : 2))
    return {
      kind: 'unsupported',
      reason: `ZooKeeper refuses observers with ${voters.length === 0 ? 'no voter' : 'a single voter'}`,
      line: observer.line,
    };
  // 3.4 ignores weights without groups.
  const areRules = groups.size > 0 || (syntax !== '3.4' && ruleLine > 0);
  if (areRules && !areComplete({ groups, weights }, voters))
    return { kind: 'unsupported', reason: 'each voter must be in exactly one group', line: ruleLine };
  return areRules && !isMajority({ groups, weights }, voters)
    ? { kind: 'list', servers: sorted, groups: { groups, weights, line: ruleLine } }
    : { kind: 'list', servers: sorted };
}
