// A disk without its transactions from one zxid on (`recover --before`).
//
// Example: zk1 has joined members that began anew. It has their snapshot.200000005, and still its own log.100000001.
// Without the later files, that log is the content of the disk again.

import { type DiskFiles, rangeWithin } from './disk-files.js';
import { firstLogged } from './log-records.js';

/** `newestSnapshot`: later ones are left out too, and with null all. Changes no file. Throws as `open` does. */
export async function diskBefore<Files extends DiskFiles>(
  disk: Files,
  zxid: bigint,
  newestSnapshot: bigint | null = zxid,
): Promise<Files> {
  const isEarlier = (one: { readonly zxid: bigint }): boolean => one.zxid < zxid;
  const listing = {
    ...disk.listing,
    files: disk.listing.files.filter(
      (file) => isEarlier(file) && (file.kind === 'log' || file.zxid <= (newestSnapshot ?? -1n)),
    ),
    logStarts: disk.listing.logStarts.filter(isEarlier),
    strayFiles: disk.listing.strayFiles.filter(isEarlier),
  };
  const first = await firstLogged({ ...disk, listing }, zxid);
  if (first === undefined) return { ...disk, listing };
  const shortened = { ...first.file, size: first.place, bytes: first.place };
  const open: DiskFiles['open'] = (file, range) =>
    disk.open(file, file.name === shortened.name ? rangeWithin(range, shortened.size) : range);
  const files = listing.files.map((file) => (file === first.file ? shortened : file));
  return { ...disk, listing: { ...listing, files }, open };
}
