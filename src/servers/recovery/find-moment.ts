// Chooses the disk, the backup or the archive that reaches back to the moment of `--before` or `--before-delete`.

import { ownNode } from '../../clients/zookeeper/access.js';
import { invariant } from '../../model/invariant.js';
import { pastMomentWords, recoverySourceWords } from '../../planner/recovery/recovery-wording.js';
import type { RecoverySource, SourcePlace, PastMoment } from '../../planner/recovery/recovery.js';
import type { BackupManifest } from '../archive/manifest.js';
import type { DiskContent } from '../disk/disk-content.js';
import { zxidText, type DiskFiles, sizeOf } from '../disk/disk-files.js';
import { unknownBecause, readingProgress, countingOpen } from '../disk/read-disk.js';
import { cutDisk } from '../moment/cut-disk.js';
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
}

/** Each member purges and writes snapshots at its own times. So the first candidate without damage and doubt wins. Read-only. */
export async function findMoment(
  { say, cluster }: ReadingHosts,
  search: SourceSearch,
  candidates: readonly SourceCandidate[],
  before: PastMoment,
): Promise<FoundSource | SourceRefused> {
  const acceptsDamage = search.request.overrides.includes('--allow-damaged-source');
  const [lesser, misses]: [FoundSource[], string[]] = [[], []];
  for (const {
    place,
    content: { at, files, highestEpoch },
  } of candidates) {
    const open = countingOpen(at, readingProgress(`${at.name}: searched`, sizeOf(files), say));
    const options = {
      acceptsDamage,
      ownNode: ownNode({ node: cluster.security?.node }),
      read: (part: DiskFiles) => readOnce(part, say),
    };
    const result = await cutDisk({ ...at, open }, before, options).catch(unknownBecause);
    if (result.kind !== 'found') {
      misses.push(
        `${recoverySourceWords(place)}${result.kind === 'unknown' ? " can't be read" : ''}: ${result.reason}`,
      );
      continue;
    }
    const { zxid, cut, content, notes, doubt } = result;
    const facts = sourceFacts(content);
    invariant(facts !== null, 'a disk that was cut has data');
    const found: FoundSource = {
      kind: 'found',
      source: { ...place, ...facts, before: zxidText(zxid), cut },
      // Clients have seen the epochs after the cut too.
      content: { ...content, highestEpoch, at },
      notes: doubt === null ? notes : [...notes, doubt],
    };
    if (doubt === null && content.damage === null) return found;
    lesser.push(found);
  }
  return (
    lesser.find(({ content }) => content.damage === null) ??
    lesser[0] ??
    momentNotFound(search, candidates, before, misses)
  );
}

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
