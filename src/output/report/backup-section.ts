// Where the data from before a run are, and the command that restores them.

import { spell } from '../../engine/contract/next-command.js';
import type { Backup } from '../../engine/contract/task-data.js';
import { shellWord } from '../../model/shell-word.js';
import { formatList } from '../../model/wording.js';
import { paragraph, type Section, section, verbatim } from '../text/document.js';
import type { RunReport } from './report.js';

/** One backup restores every member: see docs/how-to/recover-a-lost-quorum.md. */
export function backupSection(report: RunReport): readonly Section[] {
  const { run, clusterFile, tasks, purpose, lost, recovery } = report;
  const restore = spell({ kind: 'restore-backup', run }, clusterFile);
  const made = tasks.findLast(({ outputs }) => outputs.backups !== undefined)?.outputs.backups ?? [];
  const gone = (lost?.members ?? []).filter(({ condition }) => condition === 'gone');
  const backups = made.filter(({ host }) => gone.every(({ address }) => address !== host));
  // The servers of a rehearsal are deleted with their backups.
  if (backups.length === 0 || purpose !== 'apply') return [];
  const places = [...new Set(backups.map(({ folder }) => folder))].map((path) => {
    const hosts = backups.filter(({ folder }) => folder === path).map(({ host }) => machineOf(report, host));
    return `${path} on ${formatList(hosts)}`;
  });
  if (recovery !== undefined) return keptDisksSection(restore, backups, places);
  return section(
    'Backup',
    paragraph(
      `The run saved the data from before it in ${formatList(places)}. Later runs delete old backups: a member keeps at most two.`,
    ),
    paragraph(
      'Restore it only if the data are damaged: all servers stop, and all later writes are lost. The command asks first.',
    ),
    verbatim([restore]),
  );
}

/** A backup stays on the machine that a member has left. */
function machineOf({ stages, undoes }: RunReport, host: string): string {
  const move = stages.find(
    ({ stage, move: one, endedAt }) =>
      one?.member === host && endedAt !== null && stage < (undoes ?? Infinity),
  )?.move;
  return move === undefined ? host : `${host} (former machine)`;
}

function keptDisksSection(
  restore: string,
  backups: readonly Backup[],
  places: readonly string[],
): readonly Section[] {
  const removals = backups.map(({ host, folder, logFolder, commandPrefix }) => {
    const removal = `rm -r ${[folder, logFolder ?? []].flat().map(shellWord).join(' ')}`;
    return commandPrefix === undefined ? `${removal}  # on ${host}` : `${commandPrefix} ${removal}`;
  });
  return section(
    'Kept disks',
    paragraph(
      `The disks from before the recovery are in ${formatList(places)}. They can have writes that no server has now, so no later run deletes them. To go back to one of them:`,
    ),
    verbatim([`${restore} --from-disk HOST`]),
    paragraph('When you no longer need them, free their space:'),
    verbatim(removals),
  );
}
