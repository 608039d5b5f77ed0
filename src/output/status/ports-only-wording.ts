// What `status` says in other words when it has read only the client ports.

import type { EnsembleConflict } from '../../engine/observe/ensemble-conflicts.js';
import { compareVersions } from '../../model/change/upgrade.js';
import { formatList } from '../../model/wording.js';
import { conflictWords, type HealthWords } from './health-wording.js';
import type { ClusterStatus } from './status-schema.js';

/** Why the quorum was not counted. Null: it was, as always with a cluster file. */
export function uncountedWords({ portsOnly }: ClusterStatus): string | null {
  const quorum = portsOnly?.quorum ?? 'counted';
  return {
    counted: null,
    'no-list': 'no server tells the server list',
    groups: 'the servers vote in groups',
  }[quorum];
}

/** Null: the usual words about the failure tolerance are true. */
export function uncountedToleranceWords(status: ClusterStatus): HealthWords | null {
  if (uncountedWords(status) === null || status.writes === 'unknown') return null;
  return status.writes === 'yes'
    ? { tone: 'warn', text: 'Clients can write. The failure tolerance is not known.' }
    : { tone: 'bad', text: 'Clients cannot write through these servers.' };
}

/** Without a cluster file, nothing says that the servers belong to one ensemble. */
export function conflictWordsIn({ portsOnly }: ClusterStatus, conflict: EnsembleConflict): string {
  if (portsOnly === undefined) return conflictWords(conflict);
  const { kind, about, found } = conflict;
  const them = formatList(about);
  if (kind === 'two-leaders')
    return `${them} lead at once. Either you have named servers of different ensembles, or the ensemble has split and can lose acknowledged writes.`;
  if (kind === 'same-id') return `${them} run with the same server id, ${found ?? ''}.`;
  if (kind === 'unlisted-leader') return `The leader ${them} is not on the server list of the others.`;
  return kind === 'server-list'
    ? `${them} ${about.length === 1 ? 'has' : 'have'} another server list: ${found ?? ''}.`
    : conflictWords(conflict);
}

/** The one line about all that was not read. */
export function notReadWords({ members, portsOnly }: ClusterStatus): string {
  const serving = members.filter(({ mode }) => mode !== null);
  const lacksList = portsOnly?.quorum === 'no-list';
  const isClosed = serving.some(({ monitored }) => monitored === false);
  const canTell = lacksList && serving.some(({ version }) => compareVersions(version ?? '3.4', '3.5') >= 0);
  const words = [...(canTell ? ['conf'] : []), ...(isClosed ? ['mntr'] : [])];
  const parts = [
    'hosts, files and logs',
    ...(lacksList ? ['the server list'] : []),
    ...(isClosed ? ["the leader's count of followers, watches and syncs"] : []),
  ];
  const remedy = words.length === 0 ? '' : ` (4lw.commands.whitelist lacks ${formatList(words)})`;
  return `Not read: ${parts.join('; ')}${remedy}.`;
}
