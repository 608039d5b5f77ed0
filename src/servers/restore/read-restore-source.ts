// Finds the source of a restore as `recover` does, and reads the subtree from it. Read-only.

import type { Platform } from '../../engine/contract/platform.js';
import { addressesIn } from '../../model/ensemble.js';
import { firstOf } from '../../model/wording.js';
import { recoverySourceWords } from '../../planner/recovery/recovery-wording.js';
import type { Restore } from '../../planner/restore/restore.js';
import { readHostState } from '../recovery/preflight/host-state.js';
import { leadersAmong } from '../recovery/preflight/survey-result.js';
import type { RecoveryRequest } from '../recovery/recovery-request.js';
import { findSource } from '../recovery/source/find-source.js';
import { type ReadingHosts } from '../recovery/source/read-sources.js';
import type { SourceRefused } from '../recovery/source/source-choices.js';
import { partBytes } from '../storage/disk/disk-content.js';
import { countingOpen, readingProgress } from '../storage/disk/read-disk.js';
import { keptRecords } from '../storage/tree/kept-records.js';
import { readDeleted } from '../storage/tree/read-deleted.js';
import { readSubtree } from '../storage/tree/read-znodes.js';
import { hasOverwrittenValues, loadOverwritten, RestoreFileError } from './restore-files.js';
import { lookingAdvice, restoreRefusal } from './restore-refusal.js';
import type { SourceZnode } from './wanted-znodes.js';

export interface ReadRestoreSource {
  readonly kind: 'read';
  readonly source: Restore['source'];
  readonly znodes: readonly SourceZnode[];
  readonly notes: readonly string[];
}

export async function readRestoreSource(
  hosts: ReadingHosts,
  platform: Platform,
  request: RecoveryRequest,
  top: string,
): Promise<ReadRestoreSource | SourceRefused> {
  const wanted = request.source;
  if (wanted.kind === 'file' && (await hasOverwrittenValues(wanted.path)))
    return wanted.before === undefined
      ? readOverwritten(wanted.path)
      : restoreRefusal(`${wanted.path} has the values of one moment, and no history`, [], ['name no moment']);
  const members = hosts.cluster.ensemble;
  // A member that does not answer is no obstacle: the others have the same history.
  const states = await Promise.all(
    ('path' in wanted ? [] : addressesIn(members)).map((address) => readHostState(hosts, platform, address)),
  );
  const survivors = states.filter((state) => state.kind === 'answers');
  const unread = states.flatMap((state) => ('reason' in state ? [`${state.address}: ${state.reason}`] : []));
  const leaders = leadersAmong(members, survivors);
  const serving = survivors.find(({ service }) => service.mode === 'follower');
  const isLeaderUnread = wanted.kind === 'best-disk' && leaders.length === 0;
  if (isLeaderUnread && serving === undefined)
    return restoreRefusal('the files of no serving member can be read', unread, [
      'let this machine run commands on a member, or name an archive with --from-file FILE',
    ]);
  const source =
    isLeaderUnread && serving ? { ...wanted, kind: 'disk' as const, host: serving.address } : wanted;
  const found = await findSource(hosts, {
    request: { ...request, source },
    members,
    survivors,
    others: [],
    leaders,
  });
  if (found.kind === 'refused') {
    const { seen, next } = found.failure;
    const looking = wanted.before === undefined ? [] : lookingAdvice(request);
    return {
      ...found,
      failure: { ...found.failure, seen: [...seen, ...unread], next: [...next, ...looking] },
    };
  }

  const { at, needed } = found.content;
  const open = countingOpen(
    at,
    readingProgress(`${at.name}: read the znodes in`, partBytes(needed), hosts.say),
  );
  const atCut = await readSubtree(open, needed, top, keptRecords(at, top));
  const subtree =
    atCut.kind === 'unknown'
      ? atCut
      : found.deletion === undefined
        ? { ...atCut, removedTwice: [] }
        : await readDeleted(at, atCut.znodes, top, found.deletion);
  if (subtree.kind === 'unknown')
    return restoreRefusal(
      `${recoverySourceWords(found.source)} can't be read: ${subtree.reason}`,
      [],
      [
        'path' in wanted
          ? 'repeat the command'
          : 'repeat the command, or name another member with --from-disk HOST',
      ],
    );
  const twice = subtree.removedTwice;
  const ofTwice = `The deletion has removed these znodes twice, and they come back as they were the first time: ${firstOf(twice, 5)}.`;
  const notes = [
    ...found.notes,
    ...(twice.length === 0 ? [] : [ofTwice]),
    ...unread.map((line) => `The files of a member were not read. ${line}.`),
  ];
  return { kind: 'read', source: found.source, znodes: subtree.znodes, notes };
}

async function readOverwritten(path: string): Promise<ReadRestoreSource | SourceRefused> {
  try {
    return {
      kind: 'read',
      source: { kind: 'overwritten', path },
      znodes: await loadOverwritten(path),
      notes: [],
    };
  } catch (error) {
    if (!(error instanceof RestoreFileError)) throw error;
    return restoreRefusal(error.message, [], ['name a whole copy of that file']);
  }
}
