// What `succession history` prints. The deletions come first, so that no number of other writes can hide one.

import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { clockTime, countWords, formatList } from '../../model/wording.js';
import { timeWords } from '../../planner/recovery/recovery-wording.js';
import {
  type Block,
  type Document,
  list,
  paragraph,
  section,
  span,
  table,
  verbatim,
} from '../text/document.js';
import type { History } from './history-schema.js';

type Line<List extends 'deletions' | 'writes' | 'events' | 'changes'> = NonNullable<History[List]>[number];

const leaderSession = '0x0';

const formerStateNote =
  '`succession tree PATH --before ZXID` shows the ACL from before a change, and with --value the value. `succession restore PATH --before ZXID --overwrite` brings both back.';

/** An event so near to a change can explain it, such as an expired session. */
const nearMs = 60_000;

/** For a single znode, only the events near one of its changes. */
function eventsOf({ events, changes }: History, hasDetails: boolean): History['events'] {
  if (changes === null || hasDetails) return events;
  return events.filter(({ first, last }) =>
    changes.some(({ at }) => at >= first.at - nearMs && at <= last.at + nearMs),
  );
}

export function historyDocument(history: History, hasDetails: boolean): Document {
  const { path, source, deletions, writes, changes, totals, warnings } = history;
  const events = eventsOf(history, hasDetails);
  const timeOf = shortTimes(history);
  const who = (session: string): readonly string[] =>
    history.clients === null ? [session] : [session, clientOf(history, session)];
  const head = ['time (UTC)', 'session', ...(history.clients === null ? [] : ['client'])];
  const ofChanges = changes?.map((one) => [timeOf(one.at), ...who(one.session), one.zxid, changeWords(one)]);
  const ofWrites = writes.map((one) => [timeOf(one.first.at), ...who(one.session), writesWords(one)]);
  const isCut =
    deletions.length < totals.deletions ||
    history.events.length < totals.events ||
    (changes === null ? writes.length < totals.writes : changes.length < totals.changes);
  return {
    title: `History of ${path}, from ${source}`,
    blocks: [
      ...reachWords(history).map(paragraph),
      ...warnings.map((warning) => paragraph([span('warn', 'Warning: '), warning])),
    ],
    sections: [
      ...section(
        titleOf('Deletions', deletions.length, totals.deletions, 'most unusual'),
        ...deletions.flatMap((deletion) => deletionBlocks(history, deletion)),
      ),
      ...(ofChanges === undefined
        ? section(
            titleOf(
              deletions.length === 0 ? 'Writes' : 'Other writes',
              writes.length,
              totals.writes,
              'busiest and rarest',
            ),
            table([...head, 'what'], ofWrites),
          )
        : section(
            titleOf('Changes', ofChanges.length, totals.changes, 'newest'),
            table([...head, 'transaction', 'what'], ofChanges),
          )),
      ...section(
        events === history.events
          ? titleOf('The ensemble', events.length, totals.events, 'largest')
          : 'The ensemble, within a minute of a change',
        table(
          ['time (UTC)', 'what'],
          events.map((one) => [
            timeOf((one.kind === 'election' ? one.last : one.first).at),
            eventWords(history, one),
          ]),
        ),
      ),
      ...section(
        'Notes',
        list(
          compact([
            changes?.some(({ kind }) => kind === 'setData' || kind === 'setAcl') === true && formerStateNote,
            ...history.notes,
            isCut && 'To see the other lines, name a deeper path, add --since and --until, or raise --limit.',
          ]),
        ),
      ),
    ],
  };
}

function titleOf(name: string, shown: number, total: number, choice: string): string {
  return shown === total ? name : `${name}: the ${shown} ${choice} of ${total}`;
}

const dayOf = (at: number): string => timeWords(at).slice(0, 10);

/** A table has the day only if the history has several. */
function shortTimes({ searched }: History): (at: number) => string {
  const day =
    searched !== null && dayOf(searched.first.at) === dayOf(searched.last.at) && dayOf(searched.last.at);
  return (at) => (dayOf(at) === day ? clockTime(at) : `${dayOf(at)} ${clockTime(at)}`);
}

function reachWords({ path, searched, oldest, reachesBack, totals }: History): readonly string[] {
  if (oldest === null)
    return ['The logs have no transaction. A snapshot has no history: `succession tree` shows its znodes.'];
  const reach = `The logs reach back to ${timeWords(oldest.at)}${reachesBack ? '' : ': what happened earlier is unknown'}.`;
  if (searched === null) return ['The logs have no transaction in that span of time.', reach];
  const { first, last, transactions } = searched;
  const changes = totals.changes === 0 ? 'No change' : countWords(totals.changes, 'change');
  return [
    `${changes} in ${countWords(transactions, 'transaction')} from ${timeWords(first.at)} to ${timeWords(last.at)}.`,
    ...(totals.changes === 0 && path !== '/'
      ? [
          'Check the spelling of the path. If the client has a chroot, such as /kafka, put that before the path.',
        ]
      : []),
    reach,
  ];
}

function clientOf({ clients }: History, session: string): string {
  return session === leaderSession ? 'the leader' : (clients?.[session]?.address ?? 'unknown');
}

function deletionBlocks(history: History, deletion: Line<'deletions'>): readonly Block[] {
  const { first, last, session, path, znodes, deletesTop, undo } = deletion;
  const what = !deletesTop
    ? `${countWords(znodes, 'znode')} below ${path}`
    : znodes === 1
      ? path
      : `${path} (${znodes} znodes)`;
  const length = last.at - first.at >= 1000 ? ` in ${duration(last.at - first.at)}` : '';
  const who = `session ${session} (client ${clientOf(history, session)})`;
  return [
    paragraph([`${timeWords(first.at)}  ${who} `, span('strong', `deleted ${what}`), length]),
    undo === null
      ? paragraph(`  These files can’t undo it. An archive from before transaction ${first.zxid} can.`)
      : verbatim([`  undo: ${undo}`]),
  ];
}

function writesWords({ path, counts, perSecond, first, last }: Line<'writes'>): string {
  const parts = compact([
    counts.create > 0 && `created ${counts.create}`,
    counts.setData > 0 && `set ${countWords(counts.setData, 'value')}`,
    counts.setAcl > 0 && `set ${countWords(counts.setAcl, 'ACL')}`,
    counts.delete > 0 && `deleted ${counts.delete}`,
    counts.endSession > 0 && `ended with ${countWords(counts.endSession, 'ephemeral znode')}`,
  ]);
  const rate = perSecond === null || perSecond < 1 ? '' : `, ${Math.round(perSecond)} a second`;
  return `${path}: ${formatList(parts)}${perSecond === null ? '' : ` in ${duration(last.at - first.at)}`}${rate}`;
}

function changeWords({ kind, path, isEphemeral, valueBytes }: Line<'changes'>): string {
  const size = countWords(valueBytes ?? 0, 'byte');
  return {
    create: `created ${path} (${isEphemeral ? 'ephemeral, ' : ''}${size})`,
    setData: `set ${path} (${size})`,
    setAcl: `set the ACL of ${path}`,
    delete: `deleted ${path}`,
    endSession: `ended, which removed ${path}`,
  }[kind];
}

function eventWords({ clients }: History, event: Line<'events'>): string {
  const length = duration(Math.max(0, event.last.at - event.first.at));
  switch (event.kind) {
    case 'election':
      return `a new leader began epoch ${BigInt(event.last.zxid) >> 32n}, after ${length} without a transaction`;
    case 'pause':
      return `steady writes stopped: no transaction for ${length}`;
    case 'reconfiguration':
      return 'a reconfiguration changed the server list';
    case 'expired':
    case 'closed': {
      const named = event.sessions
        .slice(0, 3)
        .map((id) => compact([id, clients?.[id] !== undefined && `(${clients[id].address})`]).join(' '));
      const further = event.count > named.length ? ` and ${event.count - named.length} more` : '';
      return `${event.count} sessions ${event.kind === 'expired' ? 'expired' : 'were closed by their clients'} within ${length}: ${named.join(', ')}${further}`;
    }
  }
}
