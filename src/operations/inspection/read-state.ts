// Finds the files that give the tree at a moment, on the first disk that has them intact.

import { compact } from '../../model/compact.js';
import { capital } from '../../model/wording.js';
import { isUsable } from '../../planner/recovery/choose-disk.js';
import {
  pastMomentWords,
  recoverySourceWords,
  typedTimeLines,
} from '../../planner/recovery/recovery-wording.js';
import type { LastTransaction, PastMoment, SourcePlace } from '../../planner/recovery/recovery.js';
import { formatDeletion } from '../../servers/recovery/point-in-time/deletion-wording.js';
import { findDeletion } from '../../servers/recovery/point-in-time/find-deletion.js';
import { type RecoveryTarget, truncateDisk } from '../../servers/recovery/point-in-time/truncate-disk.js';
import { readOnce } from '../../servers/recovery/source/read-sources.js';
import type { DiskContent } from '../../servers/storage/disk/disk-content.js';
import { type DiskFiles, newestFirst, sizeOf, zxidText } from '../../servers/storage/disk/disk-files.js';
import { countingOpen, readingProgress, unknownBecause } from '../../servers/storage/disk/read-disk.js';
import type { FilePart } from '../../servers/storage/disk/transaction-chain.js';
import type { OperationContext } from '../operate.js';
import { notAsExpected, refuseIfAborted } from '../problem.js';
import type { ListedSource, OpenedSource } from './open-source.js';

export interface TreeState extends ListedSource {
  readonly needed: readonly FilePart[];
  /** Null: only a damaged snapshot is left. */
  readonly last: LastTransaction | null;
  /** Why the files are not intact, as a clause. */
  readonly damage: string | null;
  readonly warnings: readonly string[];
}

/** Throws a `ProblemError` if no disk has anything of that moment. */
export async function readTreeState(context: OperationContext, source: OpenedSource): Promise<TreeState> {
  const { before } = source.wanted;
  const target = before?.kind === 'deletion' ? await deletionTarget(context, source, before) : before;
  const [damaged, misses]: [TreeState[], string[]] = [[], []];
  for (const disk of source.disks) {
    const state = await (target === undefined
      ? latestState(context, disk)
      : pastState(context, disk, target, source.ownNode));
    refuseIfAborted(context.signal);
    if (typeof state === 'string') misses.push(`${capital(recoverySourceWords(disk.place))}: ${state}.`);
    else if (state.damage === null) return state;
    else damaged.push(state);
  }
  const [best] = damaged.toSorted((a, b) => Number(BigInt(b.last?.zxid ?? 0) - BigInt(a.last?.zxid ?? 0)));
  if (best !== undefined) return best;
  throw notAsExpected(
    before === undefined
      ? 'No znodes can be read.'
      : `The tree from before ${pastMomentWords(before)} was not found.`,
    ...misses.map((line) => `  ${line}`),
    before === undefined
      ? '  Name a folder or an archive with the files snapshot.* and log.* of one server: --from-folder PATH or --from-file FILE.'
      : '  An archive from before that moment has older data: name it with --from-file FILE, and name no moment.',
  );
}

function stateOf(disk: ListedSource, content: DiskContent, warnings: readonly string[]): TreeState | null {
  if (!isUsable(content.disk)) return null;
  const { needed, damage } = content;
  return { ...disk, needed, last: content.disk.last, damage: damage?.reason ?? null, warnings };
}

/** A text says why there is none. */
async function latestState({ say }: OperationContext, disk: ListedSource): Promise<TreeState | string> {
  const content = await readOnce(disk.files, say);
  if (content.kind === 'unknown') return content.reason;
  const state = stateOf(disk, content, []);
  if (state !== null) return state;
  const [file] = newestFirst(disk.files.listing.files, 'snapshot');
  if (file === undefined || content.damage === null)
    return content.damage?.reason ?? 'it has no snapshot with data, and no transaction';
  const damage = `${content.damage.reason}. So only ${file.name} is read, without the logs`;
  return { ...disk, needed: [{ file, from: 0, to: file.size }], last: null, damage, warnings: [] };
}

async function pastState(
  context: OperationContext,
  disk: ListedSource,
  target: RecoveryTarget,
  ownNode: string,
): Promise<TreeState | string> {
  const read = (part: DiskFiles) => readOnce(part, context.say);
  const options = { acceptsDamage: true, ownNode, read };
  const cut = await truncateDisk(searched(context, disk), target, options).catch(unknownBecause);
  if (cut.kind === 'found') {
    const place: SourcePlace = { ...disk.place, before: zxidText(cut.zxid) };
    return (
      stateOf({ ...disk, place }, cut.content, compact([...cut.notes, cut.doubt ?? false])) ??
      'it has no data'
    );
  }
  // A recovery to a time after the last write would change nothing, and is refused. The tree of that time exists, though.
  const latest = cut.kind === 'miss' && target.kind === 'time' ? await latestState(context, disk) : null;
  if (target.kind !== 'time' || typeof latest === 'string' || latest?.last?.foundIn !== 'log')
    return cut.reason;
  const warning = `${typedTimeLines(target, Date.now()).join('')}. These files have no later transaction, so this is their last state.`;
  return latest.last.at < target.at ? { ...latest, warnings: [warning] } : cut.reason;
}

function searched({ say }: OperationContext, { files }: ListedSource): DiskFiles {
  const onBytes = readingProgress(`${files.name}: searched`, sizeOf(files.listing.files), say);
  return { ...files, open: countingOpen(files, onBytes) };
}

const shownDeletions = 5;

async function deletionTarget(
  context: OperationContext,
  { disks, ownNode }: OpenedSource,
  wanted: Extract<PastMoment, { readonly kind: 'deletion' }>,
): Promise<RecoveryTarget> {
  const { path } = wanted;
  const all = disks.map((disk) => searched(context, disk));
  const choice = await findDeletion(all, wanted, ownNode);
  refuseIfAborted(context.signal);
  if (choice.kind === 'miss')
    throw notAsExpected(`No deletion of ${path} was found.`, `  ${capital(choice.reason)}.`);
  if (choice.kind !== 'chosen')
    throw notAsExpected(
      `No single deletion in ${path} stands out. In place of --before-delete, name one of these moments:`,
      ...choice.candidates
        .slice(0, shownDeletions)
        .map((one) => `  --before ${zxidText(one.first.zxid)}: a deletion ${formatDeletion(one)}`),
    );
  const doubt = choice.doubt === null ? null : `${capital(choice.doubt)}.`;
  return { ...wanted, place: { kind: 'found', zxid: choice.deletion.first.zxid, notes: [], doubt } };
}
