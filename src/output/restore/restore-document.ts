// What `succession restore` shows before it asks, and what its report says.

import { type OfferedCommand, spell } from '../../engine/contract/next-command.js';
import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { capital, countWords } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { transactionWords } from '../../planner/recovery/recovery-wording.js';
import { restoreSourceWords, restoreWords } from '../../planner/restore/restore-plan.js';
import type { ClientWrite, Restore } from '../../planner/restore/restore.js';
import { hasSequentialName } from '../../servers/storage/formats/transaction-format.js';
import type { RunReport } from '../report/report.js';
import {
  type Answer,
  type Document,
  type Fact,
  list,
  paragraph,
  type Section,
  section,
  span,
  verbatim,
} from '../text/document.js';

type Extent = 'short' | 'full';

/** `notes`: facts about the source. `next`: the command that starts the restore. */
export function restoreDocument(
  { cluster }: Plan,
  restore: Restore,
  {
    notes,
    next,
    extent,
  }: { readonly notes: readonly string[]; readonly next: OfferedCommand | null; readonly extent: Extent },
): Document {
  const { creates, missing, overwrites, equal, transactions } = restore;
  const summary =
    transactions === 0
      ? 'There is nothing to write.'
      : `The run creates ${countWords(creates, 'znode')}${overwrites.length === 0 ? '' : `, and overwrites ${overwrites.length}`}. It deletes none, and no server stops.`;
  return {
    title: `${capital(restoreWords(restore))} on ${cluster ?? 'the ensemble'}, from ${restoreSourceWords(restore)}`,
    blocks: [
      paragraph([
        span('strong', summary),
        equal === 0 ? '' : ` Already as in the source: ${countWords(equal, 'znode')}.`,
      ]),
      list([...sourceSentences(restore), ...notes]),
    ],
    sections: [
      ...named(
        'Created',
        missing.map(({ path, znodes }) => (znodes === 1 ? path : `${path}, and ${znodes - 1} below it`)),
        extent,
      ),
      ...withOtherValues('Overwritten', ', after their present values are kept', overwrites, extent),
      ...leftSections(restore, extent),
      ...section('What clients will see', list(transactions === 0 ? [] : clientSentences(restore))),
      ...(next === null ? [] : section(next.purpose, verbatim([next.command]))),
    ],
  };
}

function sourceSentences({ source }: Restore): readonly string[] {
  if (source.kind === 'overwritten') return [];
  return compact([
    `The source is the tree after transaction ${transactionWords(source.last)}.`,
    source.integrity?.kind === 'damaged' && `It is not intact: ${source.integrity.damage.reason}.`,
  ]);
}

function clientSentences({ transactions, extraWrites, temporaryAcls }: Restore): readonly string[] {
  return compact([
    transactions === 1
      ? 'All writes are one transaction, so watchers see no part of it.'
      : `The writes do not fit into one transaction. They take ${transactions}, so watchers will see parts. Stop the application first if it reacts to a part.`,
    'Values, access lists and kinds are as in the source. Times and zxids are new, so each time to live begins again.',
    extraWrites > 0 && `Versions and sequence counters take ${countWords(extraWrites, 'further write')}.`,
    temporaryAcls > 0 &&
      `Until all is written, the access lists of ${countWords(temporaryAcls, 'new znode')} also have a login that only this run knows.`,
    'A client that writes one of these znodes meanwhile wins.',
  ]);
}

/** What the run does not bring back. */
function leftSections(restore: Restore, extent: Extent): readonly Section[] {
  const { path, to, differing, otherAcls, unread, ephemerals, beyondLimit, maxExtraWrites } = restore;
  const numbers = beyondLimit.map(
    ({ path: znode, what, wanted, reached }) => `${znode}: ${what} ${reached} instead of ${wanted}`,
  );
  return [
    ...withOtherValues(
      'Left',
      ' with another value or a lower version, which --overwrite sets',
      differing,
      extent,
    ),
    ...named(
      'Left with another access list, which can be more open. No restore changes it: check it with getAcl',
      otherAcls,
      extent,
    ),
    ...named('Left, because our login may not read them', unread, extent),
    ...named(
      `Skipped, because they are ephemeral${path === to ? ': restart the clients that own them' : ''}`,
      ephemerals,
      extent,
    ),
    ...named(`Beyond the limit of ${maxExtraWrites} writes for versions and counters`, numbers, extent),
  ];
}

/** A parent that was created anew counts from 0 again, so a producer gives its new items the names of deleted ones. */
function withOtherValues(
  fate: string,
  usualWords: string,
  paths: readonly string[],
  extent: Extent,
): readonly Section[] {
  const advice = paragraph(
    'If a client has created them after the deletion, they are new items with reused names, and --overwrite would replace them. ' +
      'Stop that client, and get the former items with --to PATH instead.',
  );
  return [
    ...named(
      fate + usualWords,
      paths.filter((path) => !hasSequentialName(path)),
      extent,
    ),
    ...named(
      `${fate}, with a sequential name and another value`,
      paths.filter(hasSequentialName),
      extent,
    ).map((one) => ({ ...one, blocks: [...one.blocks, advice] })),
  ];
}

/** Several such lists fit on a screen. */
const shownLines = 5;

function named(title: string, lines: readonly string[], extent: Extent): readonly Section[] {
  const shown = extent === 'full' || lines.length <= shownLines + 1 ? lines : lines.slice(0, shownLines);
  const rest =
    shown.length < lines.length
      ? [span('dim', `and ${lines.length - shown.length} more: add --details`)]
      : [];
  return section(title, list([...shown.map((line) => span('code', line)), ...rest]));
}

function restoreOutputs({ tasks }: RunReport): RunReport['tasks'][number]['outputs'] {
  return tasks.reduce((all, { outputs }) => ({ ...all, ...outputs }), {});
}

/** `toDo`: the answer that each report has. */
export function restoreFacts(report: RunReport, restore: Restore, toDo: Answer): readonly Fact[] {
  const { status, tookMs, resumes } = report;
  const { restored } = restoreOutputs(report);
  const conflicts = restored?.clientWrites.length ?? 0;
  const change: Answer =
    restored === undefined
      ? { text: `${capital(status)}: not all znodes are written`, more: '', tone: 'warn' }
      : {
          text: `${restored.created} of ${countWords(restore.creates, 'missing znode')} created, ${restored.overwritten} overwritten`,
          more: `From ${restoreSourceWords(restore)}, in ${duration(tookMs)}${resumes === 0 ? '' : `; resumed ${countWords(resumes, 'time')}`}. Times and zxids are new.`,
        };
  const clients: Answer = {
    text: `Clients have written ${countWords(conflicts, 'znode')} meanwhile`,
    more: 'The run has left their writes as they are.',
    tone: 'warn',
  };
  return [
    { label: 'Change', ...change },
    { label: 'Service', text: 'The run has stopped no server', more: '' },
    ...(conflicts === 0 ? [] : [{ label: 'Data', ...clients }]),
    { label: 'To do', ...restoreToDo(report, toDo) },
  ];
}

function restoreToDo({ status, run }: RunReport, usual: Answer): Answer {
  switch (status) {
    case 'finished':
      return {
        text: 'Check the application',
        more: 'It can need a restart: see `succession help undo-a-deletion`.',
      };
    case 'paused':
    case 'interrupted':
      return { ...usual, more: `${spell({ kind: 'resume', run })}.` };
    case 'abandoned':
      return {
        text: 'Check the subtree',
        more: 'It can lack znodes, and have lower versions and counters.',
        tone: 'warn',
      };
    case 'running':
    case 'stopped':
      return usual;
  }
}

const clientWords: Readonly<Record<ClientWrite['kind'], string>> = {
  created: 'created',
  changed: 'changed',
  deleted: 'deleted, so nothing more was written below it',
  closed: 'refuses our children, so nothing more was written below it',
};

export function restoreSections(report: RunReport, restore: Restore, extent: Extent): readonly Section[] {
  const { restored, restoreWayBack } = restoreOutputs(report);
  const byClients = (restored?.clientWrites ?? []).map(({ path, kind }) => `${path}: ${clientWords[kind]}`);
  return [
    ...named('Written by clients meanwhile', byClients, extent),
    ...leftSections(restore, extent),
    ...(restoreWayBack === undefined || restored?.overwritten === 0
      ? []
      : section('To bring the overwritten values back', verbatim([restoreWayBack]))),
  ];
}
