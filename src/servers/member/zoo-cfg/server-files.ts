// The files of a server that hold its settings and its server list.

import { type Address, idOf } from '../../../model/ensemble.js';
import { syntaxOf } from '../../../clients/zookeeper/server-value.js';
import { isSettingOn } from '../read-server.js';
import type { ClusterSpec } from '../../host/cluster-spec.js';
import { type NamedList, namedList } from './named-list.js';
import { propertyLines, settingsIn } from './properties.js';
import { isListLine, readServerList, type ListFormat } from './server-list.js';
import { namesFor } from './server-names.js';

/** A text in Latin-1, as Java reads it: one character for each byte. */
export interface TextFile {
  readonly path: string;
  readonly text: string;
}

/** What a host has on its disk. */
export interface ServerFiles {
  readonly zooCfg: TextFile;
  /** The file that `dynamicConfigFile` names; null: none is named, or there is no such file. */
  readonly dynamic: TextFile | null;
  /** `myid`; null: there is none. */
  readonly serverId: number | null;
}

/** Why the files can't be planned for, as `path:line: reason`. */
export interface UnsupportedFile {
  readonly kind: 'unsupported';
  readonly reason: string;
  /** Absent: correct the line. */
  readonly remedy?: string;
}

interface VersionOf {
  readonly zookeeper: Pick<ClusterSpec['zookeeper'], 'version'>;
}

/** The file with the server list of `owner`. */
export function listFileOf(
  cluster: VersionOf,
  owner: Address,
  { zooCfg, dynamic, serverId }: ServerFiles,
): (ListFile & { readonly path: string }) | UnsupportedFile {
  const syntax = syntaxOf(cluster.zookeeper.version);
  const own = { owner, ownerId: serverId };
  const settings = settingsIn(zooCfg.text);
  const isNeverStandalone = syntax !== '3.4' && settings.get('standaloneEnabled')?.toLowerCase() === 'false';
  const named = settings.get('dynamicConfigFile');
  // 3.4 ignores the key.
  if (named === undefined || syntax === '3.4') {
    const electsOverUdp = settings.get('electionAlg') === '0';
    return { ...own, ...zooCfg, format: { syntax, file: 'static', isNeverStandalone, electsOverUdp } };
  }
  const lines = propertyLines(zooCfg.text);
  const listed = lines.find(isListLine);
  if (listed !== undefined)
    return unsupportedAt(
      zooCfg,
      listed.line,
      `${listed.property?.key} must be in ${named} (dynamicConfigFile)`,
    );
  if (dynamic !== null) return { ...own, ...dynamic, format: { syntax, file: 'dynamic', isNeverStandalone } };
  const { line = 1 } = lines.find(({ property }) => property?.key === 'dynamicConfigFile') ?? {};
  if (named.startsWith('/')) return unsupportedAt(zooCfg, line, `there is no ${named} (dynamicConfigFile)`);
  return {
    ...unsupportedAt(zooCfg, line, `there is no ${named} where the server starts (dynamicConfigFile)`),
    remedy: 'set paths.workingDirectory in the cluster file to the folder in which the server starts',
  };
}

/** A member that has lost its disk has no `myid`. Its id in the ensemble counts instead, if that line has the wildcard. */
export function withLostId(cluster: ClusterSpec, owner: Address, files: ServerFiles): ServerFiles {
  if (files.serverId !== null || listOf(cluster, owner, files).kind === 'list') return files;
  const assumed = { ...files, serverId: idOf(cluster.ensemble, owner) ?? null };
  return listOf(cluster, owner, assumed).kind === 'list' ? assumed : files;
}

/** The server list of `owner`. `path`: the file that has it. */
export function listOf(
  cluster: ClusterSpec,
  owner: Address,
  files: ServerFiles,
): (Exclude<NamedList, { kind: 'unsupported' }> & { readonly path: string }) | UnsupportedFile {
  const file = listFileOf(cluster, owner, files);
  if ('kind' in file) return file;
  const list = namedList(readServerList(file.text, file.format), file.ownerId, namesFor(cluster, owner));
  return list.kind === 'list' ? { ...list, path: file.path } : unsupportedAt(file, list.line, list.reason);
}

/**
 * Whether the servers write their server list themselves. From 3.5.3 on only with `reconfigEnabled=true`.
 * They move the list from `zoo.cfg` to a dynamic file.
 */
export function writesItsList(cluster: VersionOf, { zooCfg }: Pick<ServerFiles, 'zooCfg'>): boolean {
  const enabled = isSettingOn({ settings: settingsIn(zooCfg.text) }, 'reconfigEnabled');
  return enabled || /^3\.5\.[0-2]\b/.test(cluster.zookeeper.version);
}

/** A server that writes its list names the file by the zxid of that list: `zoo.cfg.dynamic.100000003`. Null: no such name. */
export function versionInName({ dynamic }: Pick<ServerFiles, 'dynamic'>): string | null {
  const version = /\.dynamic\.([0-9a-f]{1,16})$/.exec(dynamic?.path ?? '')?.[1];
  return version === undefined ? null : `0x${version}`;
}

export function unsupportedAt(
  { path }: { readonly path: string },
  line: number,
  reason: string,
): UnsupportedFile {
  return { kind: 'unsupported', reason: `${path}:${line}: ${reason}` };
}

/** A file with a server list, and the server that has it. */
export interface ListFile {
  readonly text: string;
  readonly format: ListFormat;
  readonly owner: Address;
  /** The `myid` of the owner; null: unknown. */
  readonly ownerId: number | null;
}
