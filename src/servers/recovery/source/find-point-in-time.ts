// Chooses the disk, the backup or the archive that reaches back to the moment of `--before` or `--before-delete`.

import { ownNode } from '../../../clients/zookeeper/access.js';
import type { OfferedCommand } from '../../../engine/contract/next-command.js';
import { compact } from '../../../model/compact.js';
import { invariant } from '../../../model/invariant.js';
import { countWords, formatList } from '../../../model/wording.js';
import { pastMomentWords, recoverySourceWords } from '../../../planner/recovery/recovery-wording.js';
import type { RecoverySource, SourcePlace, PastMoment } from '../../../planner/recovery/recovery.js';
import type { BackupManifest } from '../../backup/create/manifest.js';
import type { DiskContent } from '../../storage/disk/disk-content.js';
import { zxidText, type DiskFiles, sizeOf } from '../../storage/disk/disk-files.js';
import { unknownBecause, readingProgress, countingOpen } from '../../storage/disk/read-disk.js';
import { truncateDisk, type RecoveryTarget } from '../point-in-time/truncate-disk.js';
import type { Deletion } from '../../storage/tree/group-deletions.js';
import type { DeletionSteps } from '../../storage/tree/read-deleted.js';
import {
  deletionNotes,
  formatDeletion,
  formatRemovedZnodes,
  undoingCommand,
} from '../point-in-time/deletion-wording.js';
import { findDeletion, type SearchedDeletion } from '../point-in-time/find-deletion.js';
import { formatSubtreeSize } from '../point-in-time/subtree-size.js';
import { type ReadSource, readOnce, sourceFacts, type ReadingHosts } from './read-sources.js';
import {
  diskOptions,
  type SourceSearch,
  backupOptions,
  sourceRefusal,
  type SourceRefused,
} from './source-choices.js';

/** A place that can be the source, and what its files hold. */
export interface SourceCandidate {
  readonly place: SourcePlace;
  readonly content: ReadSource<DiskFiles>;
  readonly manifest?: BackupManifest | null;
}

/** `notes`: sentences for the plan. */
export interface FoundSource {
  readonly kind: 'found';
  readonly source: RecoverySource;
  readonly content: DiskContent & { readonly at: DiskFiles };
  readonly notes: readonly string[];
  /** For a restore: the deletion that follows the cut. */
  readonly deletion?: DeletionSteps;
}

/** Why each candidate can't give the moment, a line each. */
interface Misses {
  readonly kind: 'misses';
  readonly lines: readonly string[];
}

/** `whole`: the candidate that was cut. */
type CutSource = FoundSource & { readonly whole: SourceCandidate };

/** Read-only. */
export async function findPointInTime(
  hosts: ReadingHosts,
  search: SourceSearch,
  candidates: readonly SourceCandidate[],
  before: PastMoment,
): Promise<FoundSource | SourceRefused> {
  const cutAt = (wanted: RecoveryTarget) => cutBestCandidate(hosts, search, candidates, wanted);
  if (before.kind !== 'deletion') {
    const found = await cutAt(before);
    return found.kind === 'found' ? found : momentNotFound(search, candidates, before, found.lines);
  }
  const { path } = before;
  const disks = candidates.map(({ content }) => searchedDisk(hosts, content));
  const choice = await findDeletion(disks, before, ownNodeOf(hosts));
  if (choice.kind === 'miss') {
    const places = formatList(candidates.map((one) => recoverySourceWords(one.place)));
    return momentNotFound(search, candidates, before, [`${places}: ${choice.reason}`]);
  }
  // No other candidate can remove a doubt: the search has read the logs of all.
  if (choice.kind !== 'chosen' || (choice.doubt !== null && before.zxid === undefined))
    return deletionNotChosen(search, path, choice, cutAt);
  const { first, steps } = choice.deletion;
  const notes = deletionNotes(search.request, path, choice);
  const found = await cutAt({ ...before, place: { kind: 'found', zxid: first.zxid, notes, doubt: null } });
  if (found.kind !== 'found') return momentNotFound(search, candidates, before, [...notes, ...found.lines]);
  // The plan of a restore has better numbers.
  if (search.request.subtree !== undefined)
    return { ...found, deletion: { path, steps, usedUp: usedUpOf(choice) } };
  return { ...found, notes: [await sizeNote(path, found), ...found.notes] };
}

/** After a restore, an operator can also have deleted the whole subtree to begin again. */
function usedUpOf({
  deletion,
  others,
}: Extract<SearchedDeletion, { readonly kind: 'chosen' }>): readonly string[] {
  const beginsAgain = others.some(({ deletesTop, first }) => deletesTop && first.zxid > deletion.last.zxid);
  return beginsAgain ? [] : deletion.usedUp;
}

const ownNodeOf = ({ cluster }: ReadingHosts): string => ownNode({ node: cluster.security?.node });

function searchedDisk({ say }: ReadingHosts, { at, files }: SourceCandidate['content']): DiskFiles {
  return { ...at, open: countingOpen(at, readingProgress(`${at.name}: searched`, sizeOf(files), say)) };
}

/** Each member purges and writes snapshots at its own times. So the first candidate without damage and doubt wins. */
async function cutBestCandidate(
  hosts: ReadingHosts,
  search: SourceSearch,
  candidates: readonly SourceCandidate[],
  wanted: RecoveryTarget,
): Promise<CutSource | Misses> {
  const options = {
    acceptsDamage: search.request.overrides.includes('--allow-damaged-source'),
    ownNode: ownNodeOf(hosts),
    read: (part: DiskFiles) => readOnce(part, hosts.say),
  };
  const [lesser, lines]: [CutSource[], string[]] = [[], []];
  for (const whole of candidates) {
    const { place } = whole;
    const result = await truncateDisk(searchedDisk(hosts, whole.content), wanted, options).catch(
      unknownBecause,
    );
    if (result.kind !== 'found') {
      lines.push(
        `${recoverySourceWords(place)}${result.kind === 'unknown' ? " can't be read" : ''}: ${result.reason}`,
      );
      continue;
    }
    const { zxid, cut, content, notes, doubt } = result;
    const facts = sourceFacts(content);
    invariant(facts !== null, 'a disk that was cut has data');
    const found: CutSource = {
      kind: 'found',
      source: { ...place, ...facts, before: zxidText(zxid), cut },
      // Clients have seen the epochs after the cut too.
      content: { ...content, highestEpoch: whole.content.highestEpoch, at: whole.content.at },
      notes: doubt === null ? notes : [...notes, doubt],
      whole,
    };
    if (doubt === null && content.damage === null) return found;
    lesser.push(found);
  }
  return lesser.find(({ content }) => content.damage === null) ?? lesser[0] ?? { kind: 'misses', lines };
}

/** An archive or a backup does not show what the path has now. */
async function sizeNote(path: string, { content, whole }: CutSource): Promise<string> {
  const { open } = whole.content.at;
  const isPresent = whole.place.kind === 'disk' && whole.content.damage === null;
  const end = isPresent ? 'Now' : `At the end of ${recoverySourceWords(whole.place)}`;
  const last = await formatSubtreeSize(open, whole.content, path);
  return `${end}, ${path} ${last}. At the cut, it ${await formatSubtreeSize(open, content, path)}.`;
}

/** For each one, the files are read up to its cut. */
const shownDeletions = 5;

const byTime = (one: Deletion, other: Deletion): number => Number(one.first.zxid - other.first.zxid);

/** Offers a command only for a deletion that the files reach. */
async function deletionNotChosen(
  search: SourceSearch,
  path: string,
  choice: SearchedDeletion,
  cutAt: (wanted: RecoveryTarget) => Promise<CutSource | Misses>,
): Promise<SourceRefused> {
  const { request } = search;
  const candidates = choice.kind === 'chosen' ? [choice.deletion] : choice.candidates;
  // A mistake in many small parts begins with the earliest one.
  const shown = new Set([
    ...candidates.slice(0, shownDeletions - 1),
    ...candidates.toSorted(byTime).slice(0, 1),
  ]);
  for (const deletion of candidates) if (shown.size < shownDeletions) shown.add(deletion);
  const [seen, commands]: [string[], OfferedCommand[]] = [[], []];
  for (const deletion of [...shown].toSorted(byTime)) {
    const before = { kind: 'zxid', zxid: zxidText(deletion.first.zxid) } as const;
    const found = await cutAt(before);
    const words = `a deletion ${formatDeletion(deletion)}`;
    seen.push(found.kind === 'found' ? words : `${words}. It can't be undone from ${found.lines.join('; ')}`);
    if (found.kind === 'found')
      commands.push({
        command: undoingCommand(request, path, deletion),
        purpose: `${request.subtree === undefined ? 'go back to before' : 'undo'} the deletion of ${formatRemovedZnodes(deletion)}`,
      });
  }
  const further = candidates.length - shown.size;
  const message =
    choice.kind === 'chosen'
      ? `the deletion in ${path} is not certain: ${choice.doubt}`
      : choice.kind === 'several'
        ? `${candidates.length} deletions in ${path} can be the mistake, so you must choose one`
        : `the deletions in ${path} look like routine: they removed only locks, items of a queue, or ephemeral or expired znodes`;
  const next = compact([
    commands.length > 1 &&
      (request.subtree === undefined
        ? 'a command also undoes all later deletions, and gives up all later writes'
        : 'a command undoes one deletion, and leaves each znode that exists. If several are the mistake, run the command of each'),
    'if you know when the mistake began, use --before TIME. If you know a deeper path that it has removed, name that path',
    !choice.isWholeHistory && olderArchive,
  ]);
  const { failure } = sourceRefusal(search, message, next, commands);
  return {
    kind: 'refused',
    failure: {
      ...failure,
      seen: compact([...seen, further > 0 && countWords(further, 'further deletion'), ...choice.searched]),
      expected: 'one deletion that has removed the missing znodes',
    },
  };
}

const olderArchive =
  'for a mistake from before the logs, name an archive from before it with --from-file FILE, and name no moment';

function momentNotFound(
  search: SourceSearch,
  tried: readonly SourceCandidate[],
  before: PastMoment,
  seen: readonly string[],
): SourceRefused {
  const { source } = search.request;
  const commands = [
    ...diskOptions(search, (disk) => !tried.some(({ content }) => content.disk === disk)),
    ...backupOptions(search, source.kind === 'backup' ? source.run : undefined),
  ].map(({ command }) => ({ command, purpose: 'search another source' }));
  const next = [
    'an archive from before that moment has older data: name it with --from-file FILE, and name no moment',
  ];
  const message = `the data from before ${pastMomentWords(before)} were not found`;
  const { failure } =
    before.kind === 'time' && before.at > Date.now()
      ? sourceRefusal(
          search,
          message,
          ['that time is in the future. Check its day, and name its time zone'],
          [],
        )
      : sourceRefusal(search, message, next, commands);
  return {
    kind: 'refused',
    failure: {
      ...failure,
      seen,
      expected: 'a snapshot that was finished before that moment, and the logs from there on',
    },
  };
}
