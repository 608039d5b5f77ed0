// What `succession restore` shows before it asks.

import type { OfferedCommand } from '../../engine/contract/next-command.js';
import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { bytesWords, capital, countWords, formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { applicationAdvice } from '../../planner/recovery/applications.js';
import { dataSizeWords, pastMomentWords, transactionWords } from '../../planner/recovery/recovery-wording.js';
import { passingChild, restoreSourceWords, restoreWords } from '../../planner/restore/restore-plan.js';
import type { Restore } from '../../planner/restore/restore.js';
import { type Document, list, paragraph, section, span, verbatim } from '../text/document.js';
import { type Extent, leftSections, named, subtreeLines, withOtherValues } from './restore-lists.js';

/** `notes`: facts about the source. `next`: the command that starts the restore. `now`: in ms since 1970. */
export function restoreDocument(
  { cluster }: Plan,
  restore: Restore,
  {
    notes,
    next,
    extent,
    now,
  }: {
    readonly notes: readonly string[];
    readonly next: OfferedCommand | null;
    readonly extent: Extent;
    readonly now: number;
  },
): Document {
  const {
    creates,
    missing,
    overwrites,
    overwrittenAcls = [],
    equal,
    transactions,
    applications = [],
  } = restore;
  const deeds = compact([
    (creates > 0 || overwrites.length + overwrittenAcls.length === 0) &&
      `creates ${countWords(creates, 'znode')}`,
    overwrites.length > 0 && `overwrites ${countWords(overwrites.length, 'value')}`,
    overwrittenAcls.length > 0 && `sets ${countWords(overwrittenAcls.length, 'access list')}`,
  ]);
  const summary =
    transactions === 0
      ? 'There is nothing to write.'
      : `The run ${formatList(deeds)}. It deletes none, and stops no server.`;
  const advice = applications.map((application) => applicationAdvice(application, 'restore'));
  const first = advice.flatMap(({ before }) => before);
  const isUrgent = creates > 0 && restore.path === restore.to;
  return {
    title: `${capital(restoreWords(restore))} on ${cluster ?? 'the ensemble'}, from ${restoreSourceWords(restore)}`,
    blocks: [
      ...(isUrgent ? [paragraph(span('warn', stopFirst))] : []),
      list(transactions === 0 ? [] : first),
      paragraph([
        span('strong', summary),
        equal === 0
          ? ''
          : ` ${countWords(equal, 'znode')} ${equal === 1 ? 'is' : 'are'} already as in the source.`,
      ]),
      list([...sourceSentences(restore, now), ...notes]),
    ],
    sections: [
      ...named('To create', subtreeLines(missing), extent),
      ...withOtherValues('To overwrite', ', after their present values are kept', overwrites, extent),
      ...named(
        'To get their former access lists, after the present ones are kept. The way back needs a login with all rights in these lists',
        overwrittenAcls,
        extent,
      ),
      ...leftSections(restore, extent),
      ...section('What it costs', list(transactions === 0 ? [] : loadSentences(restore))),
      ...section('What clients will see', list(transactions === 0 ? [] : clientSentences(restore))),
      ...(next === null ? [] : section(next.purpose, verbatim([next.command]))),
    ],
  };
}

const stopFirst =
  'An application can erase its own data when its znodes are gone. Stop such an application now, and start it only after the restore.';

function sourceSentences({ source }: Restore, now: number): readonly string[] {
  if (source.kind === 'overwritten') return [];
  const moment = source.cut?.moment;
  const tree = `the tree after transaction ${transactionWords(source.last)}`;
  return compact([
    moment?.kind === 'time' && `The moment is ${pastMomentWords(moment, now)}.`,
    moment?.kind === 'deletion'
      ? 'Each deleted znode comes back as it was when it was deleted.'
      : `The source is ${tree}.`,
    source.integrity?.kind === 'damaged' &&
      `The source is not intact, and ends with ${tree}: ${source.integrity.damage.reason}.`,
  ]);
}

function loadSentences({ load, extraWrites }: Restore): readonly string[] {
  if (load === undefined) return [];
  const { estimateMs, logBytes, smallestHeapBytes } = load;
  const ofNumbers =
    extraWrites === 0
      ? ''
      : ` Versions and sequence counters take ${countWords(extraWrites, 'further write')}.`;
  return [
    `The run takes about ${duration(Math.max(1000, estimateMs))}, and adds ${dataSizeWords(logBytes)} to the logs of each server.${ofNumbers}`,
    smallestHeapBytes === null
      ? 'The heap of at least one member was not read, so it is not known whether the data fit there. The run stops if a member stops serving.'
      : `The writes fit the smallest heap, of ${bytesWords(smallestHeapBytes)}. The run stops if a member stops serving.`,
  ];
}

function clientSentences({ transactions, extraWrites, temporaryAcls, load }: Restore): readonly string[] {
  const raisesCounters = (load?.raisedCounters ?? 0) > 0;
  return compact([
    transactions === 1
      ? 'All writes are one transaction, so clients never see an incomplete subtree.'
      : `The writes take ${transactions} transactions, so watchers will see an incomplete subtree. Stop the application first if that can mislead it.`,
    raisesCounters &&
      transactions > 1 &&
      'Until the run has finished, a new sequential znode can get a number that was used before. So stop the clients that create such znodes.',
    extraWrites > 0 &&
      load !== undefined &&
      `A recursive watcher gets ${countWords(load.events, 'event')}${raisesCounters ? `, among them those of ${passingChild}: the run creates and deletes that child to raise a counter` : ''}.`,
    'Times and zxids are new, so each time to live begins again.',
    temporaryAcls > 0 &&
      `Until all is written, the access lists of ${countWords(temporaryAcls, 'znode')} also have a login that only this run knows.`,
    'A client that writes one of these znodes meanwhile wins.',
  ]);
}
