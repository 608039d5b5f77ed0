// The command that restores the data from before a run.

import { formatList } from '../../model/wording.js';
import { paragraph, type Section, section, verbatim } from '../text/document.js';
import type { RunReport } from './report.js';

/** One backup restores every member: see docs/how-to/recover-a-lost-quorum.md. */
export function backupSection({ run, tasks, purpose }: RunReport): readonly Section[] {
  const backups = tasks.findLast(({ outputs }) => outputs.backups !== undefined)?.outputs.backups ?? [];
  // The servers of a rehearsal are deleted with their backups.
  if (backups.length === 0 || purpose !== 'apply') return [];
  const places = backups.map(({ host, folder }) => `${folder} on ${host}`);
  return section(
    'Restore the data from before the run',
    paragraph(`The backup is in ${formatList(places)}. A member keeps the backups of its last two runs.`),
    paragraph(
      'Restore it only if the data are damaged: all servers stop, and all later writes are lost. The command asks first.',
    ),
    verbatim([`succession recover --from-backup ${run}`]),
  );
}
