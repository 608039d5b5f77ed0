// What the operator asks of `succession recover`, what a platform answers, and the command line for a request.

import type { ServerPlace } from '../../cluster-file/cluster-identity.js';
import type { Failure } from '../../engine/contract/failure.js';
import type { Address } from '../../model/ensemble.js';
import { typedCommand } from '../../model/shell-word.js';
import type { Recovery, RecoverySource, PastMoment, SessionChoice } from '../../planner/recovery/recovery.js';
import type { LostAndNew, RecoveryParts } from '../../planner/recovery/recovery-plan.js';

/** The data that the operator asks for. A backup without a `host` is the best one that any host has. */
export type WantedSource = { readonly before?: PastMoment | undefined } & (
  | { readonly kind: 'best-disk' }
  | { readonly kind: 'disk'; readonly host: Address }
  | { readonly kind: 'backup'; readonly run: string; readonly host: Address | null }
  | { readonly kind: 'folder' | 'file'; readonly path: string }
);

/** The options of `succession recover`. */
export interface RecoveryRequest {
  readonly clusterFile: string;
  readonly gone: readonly Address[];
  readonly replacements: readonly LostAndNew[];
  readonly source: WantedSource;
  /** `--take-over`: unfinished recoveries of other machines. */
  readonly takesOver: readonly string[];
  /** `--sessions`. Absent: the source decides. */
  readonly sessions?: SessionChoice['kind'] | undefined;
  /** `--dry-run`. The commands that such a request offers change nothing either. */
  readonly isDryRun?: boolean;
  /** Set if the request is one of `succession restore`, which needs only a source. Then the offered commands are such ones too. */
  readonly subtree?: { readonly path: string; readonly to: string; readonly overwrite: boolean };
  /** The options that turn a refusal off. */
  readonly overrides: readonly ('--allow-damaged-source' | '--allow-low-counters' | '--ignore-logs')[];
}

export interface LocalHistory {
  /** Where the members are now, and where they were before each finished run. */
  readonly ensembles: readonly (readonly ServerPlace[])[];
  /** The hosts that unfinished runs have changed. The cluster file does not name their new members yet. */
  readonly changedHosts: readonly Address[];
  /** All runs on this cluster. No process works on them. */
  readonly runs: readonly string[];
  readonly highestEpoch: number;
}

/** What a platform has found out for a recovery, without a change on any host. */
export type RecoverySurvey<ClusterSpec> =
  | {
      readonly kind: 'ready';
      /** It has all hosts of the recovery. */
      readonly cluster: ClusterSpec;
      readonly to: RecoveryParts['to'];
      readonly observers: RecoveryParts['observers'];
      readonly recovery: Recovery;
      /** What the operator should know about the hosts, a sentence each. */
      readonly notes: readonly string[];
    }
  | RecoveryRefusal;

/** `bad-input`: the options contradict the ensemble. `refused`: the hosts are not as the request assumes. */
export type RecoveryRefusal =
  | { readonly kind: 'bad-input'; readonly lines: readonly string[] }
  | { readonly kind: 'refused'; readonly failure: Failure };

/** The request that leads to this source. */
export function wantedSourceOf(source: RecoverySource): WantedSource {
  const before = beforeZxid(source.before);
  switch (source.kind) {
    case 'best-disk':
      return { kind: 'best-disk' };
    case 'disk':
      return { kind: 'disk', host: source.host, before };
    case 'backup':
      return { kind: 'backup', run: source.run, host: source.host, before };
    case 'folder':
    case 'file':
      return { kind: source.kind, path: source.path, before };
  }
}

export function beforeZxid(zxid: string | null | undefined): PastMoment | undefined {
  return zxid === null || zxid === undefined ? undefined : { kind: 'zxid', zxid };
}

/** The same request with further lost hosts. None of them can be a new member, or the source of the data. */
export function withFurtherGone(request: RecoveryRequest, lost: readonly Address[]): RecoveryRequest {
  const { source } = request;
  const isSourceLost = 'host' in source && source.host !== null && lost.includes(source.host);
  const other: WantedSource =
    source.kind === 'backup' ? { kind: 'backup', run: source.run, host: null } : { kind: 'best-disk' };
  return {
    ...(isSourceLost ? withSource(request, other) : request),
    gone: [...new Set([...request.gone, ...lost])],
    replacements: request.replacements.filter(({ added }) => !lost.includes(added)),
  };
}

/**
 * The same request with another source, at the same moment unless `source` has the key `before`.
 * A consent to the damage of one source does not count for another.
 */
export function withSource(request: RecoveryRequest, source: WantedSource): RecoveryRequest {
  const overrides = request.overrides.filter((option) => option !== '--allow-damaged-source');
  return { ...request, source: { before: request.source.before, ...source }, overrides };
}

/** The command line, without `--confirm`: the operator must first read what that command would lose. */
export function recoverCommandLine({
  clusterFile,
  gone,
  replacements,
  source,
  takesOver,
  sessions,
  overrides,
  isDryRun = false,
  subtree,
}: RecoveryRequest): string {
  const words = [
    [
      'succession',
      ...(subtree === undefined ? ['recover'] : ['restore', subtree.path]),
      '--cluster',
      clusterFile,
    ],
    subtree === undefined || subtree.to === subtree.path ? [] : ['--to', subtree.to],
    subtree?.overwrite === true ? ['--overwrite'] : [],
    ...gone.map((host) => ['--gone', host]),
    ...replacements.map(({ lost, added }) => ['--replace', `${lost}=${added}`]),
    sourceOptions(source),
    source.before === undefined ? [] : momentOptions(source.before, subtree?.path),
    ...takesOver.map((run) => ['--take-over', run]),
    sessions === undefined ? [] : ['--sessions', sessions],
    overrides,
    isDryRun ? ['--dry-run'] : [],
  ];
  return typedCommand(words.flat());
}

/** The command that looks into the source of this request. */
export function lookingCommandLine(
  name: 'tree' | 'history',
  { clusterFile, source }: RecoveryRequest,
): string {
  return typedCommand(['succession', name, '--cluster', clusterFile, ...sourceOptions(source)]);
}

function sourceOptions(source: WantedSource): readonly string[] {
  switch (source.kind) {
    case 'best-disk':
      return [];
    case 'disk':
      return ['--from-disk', source.host];
    case 'backup':
      return ['--from-backup', source.run, ...(source.host === null ? [] : ['--from-disk', source.host])];
    case 'folder':
    case 'file':
      return [`--from-${source.kind}`, source.path];
  }
}

/** `restored`: the path of a restore. It also names the deletion, unless an option does. */
function momentOptions(before: PastMoment, restored: string | undefined): readonly string[] {
  switch (before.kind) {
    case 'zxid':
      return ['--before', before.zxid];
    case 'time':
      return ['--before', new Date(before.at).toISOString()];
    case 'deletion':
      if (before.zxid === undefined) return ['--before-delete', before.path];
      return [
        ...(before.path === restored ? [] : ['--before-delete', before.path]),
        '--deletion',
        before.zxid,
      ];
  }
}
