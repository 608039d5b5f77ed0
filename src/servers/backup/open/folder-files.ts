// Lists the files of a folder on this machine, as far as they can belong to a server.

import { readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path/posix';
import { parseFileName } from '../../storage/disk/disk-files.js';
import { type LocalFile, LocalBackupError, maxLocalFiles, localFile } from './local-file.js';

/** As deep as `zk1/var/lib/dcos/exhibitor/zookeeper/transactions/version-2`. */
const maxDepth = 8;

/** Follows links. Throws {@link LocalBackupError}, and the errors of the file system. */
export async function folderFiles(root: string): Promise<readonly LocalFile[]> {
  const near = await filesBelow(root, (folder) => folder === 'version-2');
  // A folder that is complete in itself is meant, whatever else lies below it.
  const isComplete = ['version-2', '.'].some((folder) => {
    const own = near.filter(({ path }) => dirname(path) === folder);
    return new Set(own.flatMap(({ path }) => parseFileName(basename(path))?.kind ?? [])).size === 2;
  });
  if (isComplete) return near;
  return filesBelow(
    root,
    (folder) => basename(folder) !== 'lost+found' && folder.split('/').length <= maxDepth,
  );
}

async function filesBelow(
  root: string,
  isEntered: (folder: string) => boolean,
): Promise<readonly LocalFile[]> {
  const files: LocalFile[] = [];
  const top = await stat(root);
  // By their device and inode. The loop also visits the folders that it adds.
  const folders = new Map([[`${top.dev}:${top.ino}`, '.']]);
  for (const folder of folders.values())
    for (const name of await readdir(join(root, folder))) {
      const path = join(folder, name);
      const stats = await stat(join(root, path)).catch((error: unknown) => {
        if (parseFileName(name) !== null || name === 'version-2') throw error;
        return null;
      });
      const identity = `${stats?.dev}:${stats?.ino}`;
      if (stats?.isFile()) files.push(localFile(join(root, path), path, stats));
      if (stats?.isDirectory() && isEntered(path) && !folders.has(identity)) folders.set(identity, path);
      if (files.length + folders.size > maxLocalFiles)
        throw new LocalBackupError(
          `has more than ${maxLocalFiles} files`,
          'name the folder that has version-2',
          'not-judged',
        );
    }
  return files;
}
