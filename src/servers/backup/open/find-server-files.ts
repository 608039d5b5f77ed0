// Finds the snapshots and logs of one server among the files of a folder or an archive.

import { basename, dirname, join } from 'node:path/posix';
import { buffer } from 'node:stream/consumers';
import { constants, gunzipSync } from 'node:zlib';
import { formatList } from '../../../model/wording.js';
import { parseFileName, type DiskFile } from '../../storage/disk/disk-files.js';
import { scanSnapshot, recordedZxid } from '../../storage/formats/snapshot-format.js';
import { type LocalFile, LocalBackupError } from './local-file.js';
import { detectFormat } from './detect-format.js';

/** The files in the one folder with snapshots, and in the one with logs. Throws {@link LocalBackupError}. */
export async function serverFiles(all: readonly LocalFile[]): Promise<readonly LocalFile[]> {
  // A `dataDir` also has the backups of runs, and often a copy such as version-2.old.
  const data = [
    ({ path }: LocalFile) => !/(?:^|\/)succession-backup\//.test(path),
    ({ path }: LocalFile) => basename(dirname(path)) === 'version-2',
  ].reduce(
    (files, isPreferred) => (files.some(isPreferred) ? files.filter(isPreferred) : files),
    all.filter((file) => kindOf(file) !== undefined),
  );
  const foldersWith = (kind: DiskFile['kind']): readonly string[] => [
    ...new Set(data.filter((file) => kindOf(file) === kind).map(({ path }) => dirname(path))),
  ];
  const [ofSnapshots, ofLogs] = [foldersWith('snapshot'), foldersWith('log')];
  const folders = [...new Set([...ofSnapshots, ...ofLogs])].toSorted();
  if (ofSnapshots.length > 1 || ofLogs.length > 1)
    throw new LocalBackupError(
      `has the files of several servers or backups, in ${someNames(folders)}`,
      'put those of one server into a folder, and name that with `succession recover --from-folder PATH`',
      'not-judged',
    );
  // The tar of macOS adds a file `._NAME` with the attributes of each file.
  const own = all.filter(({ path }) => folders.includes(dirname(path)) && !basename(path).startsWith('._'));
  return ofSnapshots.length > 0 ? own : [...own, ...(await renamedSnapshot(all, ofLogs.length > 0))];
}

function kindOf({ path }: LocalFile): DiskFile['kind'] | undefined {
  return parseFileName(basename(path))?.kind;
}

function someNames(names: readonly string[]): string {
  return formatList(names.length > 12 ? [...names.slice(0, 10), `${names.length - 10} more`] : names);
}

const giveName =
  'name it snapshot.ZXID, with the zxid in hexadecimal and without 0x. The admin server sends that zxid in the header last_zxid';

/** A snapshot under a name such as `zk-backup.snap`, with the name that a server needs. Empty if there is none. */
async function renamedSnapshot(all: readonly LocalFile[], hasLogs: boolean): Promise<readonly LocalFile[]> {
  const found: (LocalFile & { readonly ending: string })[] = [];
  for (const file of all.filter(
    ({ path }) => !path.includes('succession-backup/') && !path.endsWith('.tmp'),
  )) {
    const ending = await snapshotEnding(file);
    if (ending !== null) found.push({ ...file, ending });
  }
  const [file] = found;
  if (file === undefined) return [];
  if (found.length > 1)
    throw new LocalBackupError(
      `has several snapshots: ${someNames(found.map(({ path }) => path))}`,
      'name one of them with `succession recover --from-file FILE`',
      'not-judged',
    );
  const { path, ending } = file;
  // Its content tells only when it ended. A server must repeat the logs from where it began.
  if (hasLogs)
    throw new LocalBackupError(
      `has the snapshot ${path}, but only its former name tells which transactions of the logs follow it`,
      giveName,
    );
  const scan = await scanSnapshot(ending, file.read(0, file.size));
  if (scan.kind !== 'snapshot')
    throw new LocalBackupError(
      `has the snapshot ${path}, which ${scan.kind === 'corrupt' ? 'has a wrong checksum' : 'is cut off'}`,
      'use another backup',
    );
  const zxid = recordedZxid(scan.tail);
  if (zxid === null)
    throw new LocalBackupError(`has the snapshot ${path}, whose content does not tell its zxid`, giveName);
  return [{ ...file, path: join(dirname(path), `snapshot.${zxid.toString(16)}${ending}`) }];
}

/** The ending that names the compression of this snapshot. Null: it is none. */
async function snapshotEnding({ read, size }: LocalFile): Promise<string | null> {
  const head = await buffer(read(0, Math.min(size, 1024)));
  const form = detectFormat(head);
  if (form === 'snapshot') return '';
  if (form === 'snappy') return '.snappy';
  try {
    return detectFormat(gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH })) === 'snapshot'
      ? '.gz'
      : null;
  } catch {
    return null;
  }
}
