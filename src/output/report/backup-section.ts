// Where the data from before a run are, and the command that restores them.

import { formatList } from '../../model/wording.js';
import { paragraph, type Section, section, verbatim } from '../text/document.js';
import type { RunReport } from './report.js';

/** One backup restores every member: see docs/how-to/recover-a-lost-quorum.md. */
export function backupSection({ run, tasks, purpose, lost }: RunReport): readonly Section[] {
  const made = tasks.findLast(({ outputs }) => outputs.backups !== undefined)?.outputs.backups ?? [];
  const gone = (lost?.members ?? []).filter(({ condition }) => condition === 'gone');
  const backups = made.filter(({ host }) => gone.every(({ address }) => address !== host));
  // The servers of a rehearsal are deleted with their backups.
  if (backups.length === 0 || purpose !== 'apply') return [];
  const places = [...new Set(backups.map(({ folder }) => folder))].map((path) => {
    const hosts = backups.filter(({ folder }) => folder === path).map(({ host }) => host);
    return `${path} on ${formatList(hosts)}`;
  });
  return section(
    'Backup',
    paragraph(
      `The run saved the data from before it in ${formatList(places)}. Later runs delete old backups: a member keeps at most two.`,
    ),
    paragraph(
      'Restore it only if the data are damaged: all servers stop, and all later writes are lost. The command asks first.',
    ),
    verbatim([`succession recover --from-backup ${run}`]),
  );
}
