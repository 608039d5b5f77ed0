// The steps that restore the data from before a run, with the folders and the epoch of that run.

import { dirname } from 'node:path/posix';
import { paragraph, section, type Section, verbatim } from '../text/document.js';
import type { RunReport } from './report.js';

/** The steps of docs/how-to/restore-a-backup.md. One backup restores every member. */
export function backupSection(report: RunReport): readonly Section[] {
  const [backup] =
    report.tasks.findLast(({ outputs }) => outputs.backups !== undefined)?.outputs.backups ?? [];
  if (backup === undefined) return [];
  const { host, folder, logFolder } = backup;
  const folders = logFolder === undefined ? [folder] : [folder, logFolder];
  const epoch = highestEpoch(report);
  return section(
    'Restore the data from before the run',
    paragraph('Only if the change damaged the data: all later writes are lost.'),
    paragraph('Step 1: Stop ZooKeeper on every member and on every observer.'),
    paragraph(`Step 2: On ${host}, pack the files:`),
    verbatim(folders.map((from, index) => `tar -C ${quotedPath(from)} -czf ${archiveOf(index)} version-2`)),
    paragraph(
      'Step 3: Copy them to each of these servers, and replace its data. The folder can have another path there. The commands keep the epoch, which must never go back:',
    ),
    // ZooKeeper has its epoch in `dataDir`, which is the first folder.
    verbatim(
      folders.flatMap((from, index) =>
        unpackCommand(dirname(dirname(from)), archiveOf(index), index === 0 ? epoch : null),
      ),
    ),
    paragraph(
      'Step 4: Start ZooKeeper only after step 3 has succeeded on all of them. `succession status` must show a leader.',
    ),
  );
}

function archiveOf(index: number): string {
  return `/tmp/zookeeper-backup-${index + 1}.tar.gz`;
}

/** The highest epoch that the run has seen; 0: it has seen none. */
function highestEpoch({ stages, failure }: RunReport): number {
  const reports = [
    ...stages.flatMap(({ steps }) => steps.map(({ gate }) => gate)),
    ...(failure?.servers ?? []),
  ];
  return reports.reduce((highest, one) => Math.max(highest, one?.epoch ?? 0), 0);
}

/**
 * One command in several lines, which ends at its first failure.
 *
 * A backup has only snapshots and logs. Without `currentEpoch` and `acceptedEpoch`, ZooKeeper takes the epoch of the last restored
 * transaction (`QuorumPeer.loadDataBase`). But `zoo.cfg.dynamic` keeps its later version, so the servers would refuse every new server
 * list as outdated (seen on 3.9.5). Therefore each server keeps its own epoch, or gets `leastEpoch` if it has missed or lost that.
 */
function unpackCommand(folder: string, archive: string, leastEpoch: number | null): readonly string[] {
  const readEpoch = `epoch=$({ echo ${leastEpoch}; grep -hs '' version-2*/acceptedEpoch; } | sort -n | tail -n 1)`;
  const writeEpoch =
    '{ [ "$epoch" = 0 ] || printf %s "$epoch" | tee version-2/currentEpoch >version-2/acceptedEpoch; }';
  const parts = [
    `cd ${quotedPath(folder)} && tar -tzf ${archive} >/dev/null`,
    ...(leastEpoch === null ? [] : [readEpoch]),
    'mkdir -p version-2 && mv version-2 "$(mktemp -u version-2.before-restore.XXXX)"',
    `tar -xzpf ${archive}`,
    ...(leastEpoch === null ? [] : [writeEpoch]),
    'chown -R --reference=. version-2',
  ];
  return parts.map(
    (part, index) => `${index === 0 ? '' : '  '}${part}${index === parts.length - 1 ? '' : ' &&'}`,
  );
}

/** A path for people to paste into a shell. Unlike `quote`, it also puts a plain path in quotes. */
function quotedPath(path: string): string {
  // oxlint-disable-next-line no-restricted-properties -- quotes any text
  return `'${path.replaceAll("'", `'\\''`)}'`;
}
