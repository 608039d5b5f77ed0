// The commands that Succession offers, as values, and the one function that spells them.
//
// Journals and JSON store the spelling. The program's path and `--home` depend on the shell that reads them later, so
// the terminal adds these two (`callable`).

import type { IgnoredName } from './task-kinds.js';
import type { Address } from '../../model/ensemble.js';
import { shellWord, typedCommand } from '../../model/shell-word.js';
import type { Failure } from './failure.js';
import type { LostMember } from './lost-member.js';

/** The command that continues a run. */
export type RunDirection = 'resume' | 'rollback';

export type NextCommand =
  | {
      readonly kind: RunDirection;
      readonly run: string;
      readonly lost?: readonly LostMember[];
      readonly consent?: '--force' | '--clients-ready' | `--ignore ${IgnoredName}`;
    }
  | { readonly kind: 'abandon' | 'approve' | 'watch' | 'show'; readonly run: string }
  | { readonly kind: 'status'; readonly isDeep?: true }
  | { readonly kind: 'agents' | 'restore-archive' }
  | { readonly kind: 'backups'; readonly host?: Address }
  | { readonly kind: 'delete-backup'; readonly name: string; readonly host?: Address }
  | { readonly kind: 'explain'; readonly code: string }
  /** Replaces each machine that is gone, and rebuilds the other servers. */
  | { readonly kind: 'repair'; readonly lost: readonly LostMember[] }
  | {
      readonly kind: 'restart';
      readonly host?: Address;
      readonly settings?: readonly string[];
      readonly allowsOutage?: true;
    }
  | { readonly kind: 'replicas'; readonly count: number }
  | { readonly kind: 'upgrade'; readonly version: string }
  /** `members`: addresses, or a server list with its ids. */
  | { readonly kind: 'target'; readonly members: string; readonly gone?: readonly Address[] }
  /** The hosts at the same place of both lists replace each other. */
  | { readonly kind: 'exchange'; readonly leaving: readonly Address[]; readonly joining: readonly Address[] }
  | { readonly kind: 'recover' | 'try-recovery'; readonly lost: readonly LostMember[] }
  | { readonly kind: 'recover-from-disk'; readonly host: Address; readonly before?: string | undefined }
  | {
      readonly kind: 'restore-backup';
      readonly run: string;
      readonly host?: Address;
      readonly before?: string | undefined;
    };

/** A command line, and what it does. */
export type OfferedCommand = NonNullable<Failure['commands']>[number];

export function offer(next: NextCommand, purpose: string, clusterFile = ''): OfferedCommand {
  return { command: spell(next, clusterFile), purpose };
}

/** A run knows its cluster, and an explanation needs none. */
const withoutCluster: readonly NextCommand['kind'][] = [
  'resume',
  'rollback',
  'approve',
  'watch',
  'show',
  'explain',
];

/** `clusterFile` is empty if it is not known. */
export function spell(next: NextCommand, clusterFile = ''): string {
  const cluster = withoutCluster.includes(next.kind) ? '' : clusterOptionFor(clusterFile);
  return `succession ${wordsOf(next).join(' ')}${cluster}${next.kind === 'try-recovery' ? ' --dry-run' : ''}`;
}

/** ` --cluster FILE`. Empty if the file is not known. */
export function clusterOptionFor(clusterFile: string): string {
  return clusterFile === '' ? '' : ` --cluster ${shellWord(clusterFile)}`;
}

function wordsOf(next: NextCommand): readonly string[] {
  switch (next.kind) {
    case 'resume':
    case 'rollback':
      return [next.kind, next.run, ...continuationOptions(next)];
    case 'abandon':
      return ['runs --abandon', next.run];
    case 'approve':
      return ['approve', next.run, '--yes'];
    case 'watch':
    case 'show':
      return [next.kind, next.run];
    case 'status':
      return next.isDeep === true ? ['status --deep'] : ['status'];
    case 'agents':
      return [next.kind];
    case 'explain':
      return ['explain', next.code];
    case 'repair':
      return ['apply', ...replacements(next.lost), ...each('--rebuild', addressesWith('down', next.lost))];
    case 'restart':
      return [
        'apply --restart',
        ...(next.host === undefined ? [] : [next.host]),
        ...each('--set', next.settings),
        ...(next.allowsOutage === true ? ['--allow-outage'] : []),
      ];
    case 'replicas':
      return ['apply --replicas', String(next.count)];
    case 'upgrade':
      return ['apply --upgrade-to', next.version, '--while-stopped COMMAND'];
    case 'target':
      return ['apply --target', typedCommand([next.members]), ...each('--gone', next.gone)];
    case 'exchange':
      return ['apply', ...exchangeOptions(next.leaving, next.joining)];
    case 'recover':
    case 'try-recovery':
      return ['recover', ...replacements(next.lost)];
    case 'backups':
      return ['backups', ...optional('--on', next.host)];
    case 'delete-backup':
      return ['backups delete', next.name, ...optional('--on', next.host)];
    case 'restore-archive':
      return ['recover --from-file FILE'];
    case 'recover-from-disk':
      return ['recover --from-disk', next.host, ...optional('--before', next.before)];
    case 'restore-backup':
      return [
        'recover --from-backup',
        next.run,
        ...optional('--from-disk', next.host),
        ...optional('--before', next.before),
      ];
  }
}

function each(option: string, values: readonly string[] = []): readonly string[] {
  return values.map((value) => typedCommand([option, value]));
}

function optional(option: string, value: string | undefined): readonly string[] {
  return value === undefined ? [] : [option, value];
}

function continuationOptions({
  lost = [],
  consent,
}: Extract<NextCommand, { kind: RunDirection }>): readonly string[] {
  return [
    ...lost.map(({ address, condition }) => `--${condition} ${address}`),
    ...(consent === undefined ? [] : [consent]),
  ];
}

function addressesWith(wanted: LostMember['condition'], lost: readonly LostMember[]): readonly Address[] {
  return lost.flatMap(({ address, condition }) => (condition === wanted ? [address] : []));
}

/** `--gone zk4 --replace zk4=NEW_HOST` for each machine that is gone. Several new hosts are numbered. */
function replacements(lost: readonly LostMember[]): readonly string[] {
  const gone = addressesWith('gone', lost);
  return gone.map(
    (address, index) =>
      `--gone ${address} --replace ${address}=NEW_HOST${gone.length === 1 ? '' : `_${index + 1}`}`,
  );
}

/** The hosts at the same place of both lists replace each other. */
export function exchangeOptions(leaving: readonly Address[], joining: readonly Address[]): readonly string[] {
  return [
    ...leaving.map((host, index) =>
      index < joining.length ? `--replace ${host}=${joining[index]}` : `--remove ${host}`,
    ),
    ...each('--add', joining.slice(leaving.length)),
  ];
}

/** Erases the disks of these members, and gives them the data of the leader. */
export function rebuildOf(addresses: readonly Address[]): NextCommand {
  return { kind: 'repair', lost: addresses.map((address) => ({ address, condition: 'down' })) };
}
