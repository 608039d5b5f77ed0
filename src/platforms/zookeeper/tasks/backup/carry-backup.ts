// Copies the backup of a member to its new machine. `recover --from-backup` finds backups under the names of the members,
// so it would find none after all of them have moved.

import { pipeline } from 'node:stream/promises';
import { failed } from '../../../../engine/contract/outcome.js';
import type { Outcome } from '../../../../engine/contract/platform.js';
import { shellFile } from '../../../../remote/shell-file.js';
import { backupSubfolder } from '../../../../servers/disk/backups.js';
import { hostDisk } from '../../../../servers/disk/host-disk.js';
import { runScript } from '../../actions/run-script.js';
import type { ClusterHosts } from '../../cluster-file/cluster-file.js';
import { diskOwnerOf } from '../../../../servers/read/disk-site.js';
import type { HostView } from '../../observe/host-view.js';
import { ownershipOn } from '../../observe/ownership.js';
import { type Sent, streamFile } from '../../../../servers/recovery/stream-file.js';

const receiveBackupFile = shellFile(new URL('./shell/receive-backup.sh', import.meta.url), [
  'run',
  'file_name',
]);

const silenceMs = 120_000;

/** The files pass through this machine. Never throws. */
export async function carryBackup(
  hosts: ClusterHosts,
  run: string,
  from: HostView,
  to: HostView,
): Promise<Outcome> {
  const remedy = `check ${from.address}`;
  const backup = await hostDisk(hosts, diskOwnerOf(from), backupSubfolder(run));
  if (backup.kind === 'unknown') return failed(backup.reason, remedy);
  const ownership = await ownershipOn(hosts, [from.address]);
  for (const file of backup.listing.files) {
    const script = receiveBackupFile({ run, file_name: file.name });
    // 1 MB/s, for a slow line.
    const limitMs = silenceMs + file.size / 1000;
    const sent = await streamFile(
      {
        from: from.address,
        // Each snapshot and record has its own checksum, which a restore verifies.
        send: (output, signal) =>
          pipeline(backup.open(file, 'all'), output, { signal, end: false }).then(
            (): Sent => ({ kind: 'sent', checksum: '' }),
            (error: unknown) => failed(`${file.name} was not sent: ${String(error)}`, remedy),
          ),
        to: [to.address],
        receive: (_, input, signal) =>
          runScript({ hosts: { ...hosts, signal }, host: to }, script, { input, ownership, limitMs }),
        onBytes: () => undefined,
        silenceMs,
      },
      hosts.signal,
    );
    if (sent.kind !== 'sent') return sent;
  }
  return runScript({ hosts, host: to }, receiveBackupFile({ run, file_name: '' }), { ownership });
}
