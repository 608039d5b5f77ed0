// A disk without its transactions from one zxid on (`recover --before`).
//
// Example: zk1 has joined members that began anew. It has their snapshot.200000005, and still its own log.100000001.
// Without the later files, that log is the content of the disk again.

import { type DiskFiles, rangeWithin } from './disk-files.js';
import { type LogRecord, visitRecords } from './log-records.js';

/** Changes no file. Throws as `open` does. */
export async function diskBefore<Files extends DiskFiles>(disk: Files, zxid: bigint): Promise<Files> {
  const isEarlier = (one: { readonly zxid: bigint }): boolean => one.zxid < zxid;
  const listing = {
    ...disk.listing,
    files: disk.listing.files.filter(isEarlier),
    logStarts: disk.listing.logStarts.filter(isEarlier),
    strayFiles: disk.listing.strayFiles.filter(isEarlier),
  };
  const later: LogRecord[] = [];
  await visitRecords({ ...disk, listing }, zxid, (record) => {
    if (isEarlier(record)) return 'next';
    later.push(record);
    return 'stop';
  });
  const [first] = later;
  if (first === undefined) return { ...disk, listing };
  const shortened = { ...first.file, size: first.place, bytes: first.place };
  const open: DiskFiles['open'] = (file, range) =>
    disk.open(file, file.name === shortened.name ? rangeWithin(range, shortened.size) : range);
  const files = listing.files.map((file) => (file === first.file ? shortened : file));
  // Java would scan the shortened log to its real end.
  return { ...disk, listing: { ...listing, files }, open, scanInPlace: null };
}
