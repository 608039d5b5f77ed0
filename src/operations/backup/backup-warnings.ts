// What `backup` and `verify` warn of, although the archive is intact.

import { withClusterFile } from '../../engine/contract/member-checks.js';
import { clusterOptionFor, spell } from '../../engine/contract/next-command.js';
import { compact } from '../../model/compact.js';
import { shellWord } from '../../model/shell-word.js';
import { capital } from '../../model/wording.js';
import type { TakenBackup } from '../../servers/backup/create/take-backup.js';
import { formatZnodeDrop, type ZnodeFall } from '../../servers/backup/create/znode-count-drop.js';

/** `file`: null for a stream. `clusterFile`: empty if the operator has named none. */
export function backupWarnings(
  { manifest: { member }, agreement, compared, leader, count }: TakenBackup,
  file: string | null,
  clusterFile: string,
): readonly string[] {
  const { differing, doubted, whyNot } = agreement;
  const status = spell({ kind: 'status' }, clusterFile);
  const source = `--from-file ${file === null ? 'FILE' : shellWord(file)}${clusterOptionFor(clusterFile)}`;
  return compact([
    ...differing.map(
      (finding) =>
        `${finding.host} has other data than the majority: ${finding.seen}. The archive is from ${member}. ${capital(withClusterFile(finding, clusterFile).remedy)}`,
    ),
    compared === 'digests' &&
      differing.some(({ host }) => host === leader) &&
      `The newest transactions in the archive have the digests of the leader ${leader}, so a recovery from it will report a difference. Make another backup after the rebuild.`,
    compared === 'nothing' &&
      whyNot !== null &&
      `The data of ${member} were not compared with those of all other members: ${whyNot}. If ${member} lacks znodes, so does the archive. To compare the members: ${status}`,
    ...doubted
      .filter((address) => differing.every(({ host }) => host !== address))
      .map(
        (address) =>
          `${address} has counted wrong digests, and the digests of all members could not be compared. The archive is from ${member}. To compare the members: ${status}`,
      ),
    count.kind === 'unknown' && uncountedWarning(count.reason),
    count.kind === 'counted' &&
      count.fall !== null &&
      `${fallWarning(count.fall, source)} To see the way back: ${wayBackFrom(count.fall, source)}`,
  ]);
}

export function uncountedWarning(reason: string): string {
  return `The znodes of the archive were not counted, so a fall of their number would not be seen: ${reason}.`;
}

/** `source`: the options that name the archive. */
export function fallWarning(fall: ZnodeFall, source: string): string {
  return `In this archive, ${formatZnodeDrop(fall)}. If that was a mistake, keep your older archives. \`succession history ${source} --since ${fall.before}\` shows who deleted what.`;
}

/** `source`: the options with which `recover` reads the archive. */
export function wayBackFrom({ before }: ZnodeFall, source: string): string {
  return `succession recover ${source} --before ${before} --dry-run`;
}
