// Where the data from before a run are, and the command that restores them.

import { spell } from '../../engine/contract/next-command.js';
import type { Backup } from '../../engine/contract/task-data.js';
import { endsWayBack } from '../../model/change/upgrade.js';
import { formatList } from '../../model/wording.js';
import { paragraph, type Section, section, verbatim, type Block } from '../text/document.js';
import type { RunReport } from './report.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { missingFrom } from '../../model/change.js';

type Extent = 'short' | 'full';

const freeingWords =
  'When you no longer need them, free their space (the command compares them, and asks first):';

/** Without `withUsual`, only the copies that no later run deletes or finds. The short form names a folder only once. */
export function backupSection(
  report: RunReport,
  withUsual: boolean = true,
  extent: Extent = 'full',
): readonly Section[] {
  // The servers of a rehearsal are deleted with their backups.
  return report.purpose === 'apply'
    ? [...keptByStepsSection(report), ...runBackupSection(report, withUsual, extent)]
    : [];
}

function backupsOf({ tasks, lost }: RunReport): readonly Backup[] {
  const made = tasks.findLast(({ outputs }) => outputs.backups !== undefined)?.outputs.backups ?? [];
  const gone = (lost?.members ?? []).filter(({ condition }) => condition === 'gone');
  return made.filter(({ host }) => gone.every(({ address }) => address !== host));
}

/** What undoes a finished recovery. Its short report has this command in place of the section. */
export function undoCommand(report: RunReport): string | null {
  const { recovery, purpose, status } = report;
  // After an earlier attempt, the former data can be in the copies of several runs.
  if (recovery === undefined || (recovery.formerData ?? []).length > 0) return null;
  return purpose === 'apply' && status === 'finished' ? restoreCommand(report, backupsOf(report)) : null;
}

/** One backup restores every member: see docs/how-to/back-up-and-restore.md. */
function runBackupSection(report: RunReport, withUsual: boolean, extent: Extent): readonly Section[] {
  const { recovery } = report;
  const backups = backupsOf(report);
  if (backups.length === 0) return [];
  const byFolder = Map.groupBy(backups, ({ folder }) => folder);
  const places = [
    ...(extent === 'short' && byFolder.size > 1
      ? [[`succession-backup/${report.run}`, backups] as const]
      : byFolder),
  ].map(([path, some]) => `${path} on ${formatList(some.map(({ host }) => machineOf(report, host)))}`);
  if (recovery !== undefined)
    return extent === 'full' || withUsual || undoCommand(report) === null
      ? keptByRecoverySection(report, backups, places)
      : [];
  const stays = report.stages.some(({ upgrade }) => upgrade !== undefined && endsWayBack(upgrade));
  const isLeftBehind = backups.some(({ host }) => machineOf(report, host) !== host);
  if (!stays && !isLeftBehind && !withUsual) return [];
  const keeping = stays
    ? 'After the upgrade they are the only way back to 3.4, so later runs keep them.'
    : 'Later runs keep the two newest backups, and each one that can have writes that the ensemble lacks.';
  return section(
    'Backup',
    paragraph(`The run saved the data from before it in ${formatList(places)}. ${keeping}`),
    paragraph(
      'Restore it only if the data are damaged: all servers stop, and all later writes are lost. The command asks first.',
    ),
    restoreBlock(report, backups),
    ...recoveryNeeds(report),
    ...(stays && report.status === 'finished'
      ? [
          paragraph(freeingWords),
          verbatim([spell({ kind: 'delete-backup', name: report.run }, report.clusterFile)]),
        ]
      : []),
  );
}

function recoveryNeeds({ platform }: Pick<RunReport, 'platform'>): readonly Block[] {
  const { lostQuorum } = traitsOf(platform);
  return lostQuorum === undefined ? [] : [paragraph(`${lostQuorum.needs}.`)];
}

function restoreBlock(report: RunReport, backups: readonly Backup[]): Block {
  const command = restoreCommand(report, backups);
  return command === null
    ? paragraph(
        'Copy its files from a former machine into one folder here, and name that with `recover --from-folder`.',
      )
    : verbatim([command]);
}

/** `recover` looks for a backup on the members, and on the host that `--from-disk` names. Null: none of these has it. */
function restoreCommand(report: RunReport, backups: readonly Backup[]): string | null {
  const { run, clusterFile, stages } = report;
  const holders = backups.map(({ host }) => host).filter((host) => machineOf(report, host) === host);
  const [first] = holders;
  if (first === undefined) return null;
  const [before, after] = [stages[0]?.from ?? [], stages.at(-1)?.ensemble ?? []];
  const haveAllLeft = holders.every((host) => missingFrom(after, before).includes(host));
  return spell({ kind: 'restore-backup', run, ...(haveAllLeft && { host: first }) }, clusterFile);
}

/** A backup stays on the machine that a member has left. */
function machineOf({ stages, undoes }: RunReport, host: string): string {
  const move = stages.find(
    ({ stage, move: one, endedAt }) =>
      one?.member === host && endedAt !== null && stage < (undoes ?? Infinity),
  )?.move;
  return move === undefined ? host : `${host} (former machine)`;
}

function keptByRecoverySection(
  { run, clusterFile, recovery }: RunReport,
  backups: readonly Backup[],
  places: readonly string[],
): readonly Section[] {
  const sources = [...backups.map(({ host }) => ({ host, run })), ...(recovery?.formerData ?? [])];
  return section(
    'Kept disks',
    paragraph(
      `The disks from before the recovery are in ${formatList(places)}. They can have writes that no server has now, so no later run deletes them. To go back to one of them:`,
    ),
    verbatim(
      sources.map((source) =>
        spell({ kind: 'restore-backup', ...source, run: source.run ?? run }, clusterFile),
      ),
    ),
    paragraph(freeingWords),
    verbatim([spell({ kind: 'delete-backup', name: run }, clusterFile)]),
  );
}

function keptByStepsSection({ keptDisks = [], clusterFile, platform }: RunReport): readonly Section[] {
  if (keptDisks.length === 0) return [];
  const { capabilities } = traitsOf(platform);
  return section(
    'Kept disks',
    ...keptDisks.map(({ host, folder, logFolder, history, reason }) =>
      paragraph(
        `The disk of ${host} ${history === 'other' ? 'had' : 'can have had'} writes that the ensemble lacks: ${reason}. Its files are in ${formatList([folder, logFolder ?? []].flat())}, and no later run deletes them.`,
      ),
    ),
    ...(capabilities.recovery
      ? [
          paragraph('To give them to all servers, in place of the present data (the command asks first):'),
          verbatim(
            keptDisks.map(({ name, host, before }) =>
              spell({ kind: 'restore-backup', run: name, host, before }, clusterFile),
            ),
          ),
          ...recoveryNeeds({ platform }),
        ]
      : []),
    paragraph(freeingWords),
    verbatim(keptDisks.map(({ name, host }) => spell({ kind: 'delete-backup', name, host }, clusterFile))),
  );
}
