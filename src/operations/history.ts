// `history`: who has changed which znodes, from the transaction logs. It writes nothing.

import * as z from 'zod';
import { compact } from '../model/compact.js';
import { shellWord } from '../model/shell-word.js';
import { visible } from '../model/visible.js';
import { formatList } from '../model/wording.js';
import type { History } from '../output/history/history-schema.js';
import { pastMomentWords, recoverySourceWords } from '../planner/recovery/recovery-wording.js';
import { findSessionClients } from '../servers/actions/clients/session-clients.js';
import { recoverCommandLine } from '../servers/recovery/recovery-request.js';
import { storedPath } from '../servers/restore/wanted-znodes.js';
import { newestFirst, zxidText } from '../servers/storage/disk/disk-files.js';
import { formatTimedZxid } from '../servers/storage/disk/log-records.js';
import { unknownBecause } from '../servers/storage/disk/read-disk.js';
import type { TimedZxid } from '../servers/storage/formats/log-format.js';
import type { LoggedSpan } from '../servers/storage/timeline/ranking.js';
import {
  hasStateBefore,
  readTimeline,
  type ReadTimeline,
} from '../servers/storage/timeline/read-timeline.js';
import type { SessionLine } from '../servers/storage/timeline/session-lines.js';
import { usualClusterFile } from './cluster/cluster-file.js';
import { type ListedSource, type OpenedSource, listSource, sourceFields } from './inspection/open-source.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator } from './operator.js';
import { type Failed, notAsExpected, refuseIfAborted } from './problem.js';
import { timeSpanOf } from './recovery/past-moment.js';
import { isZnodePath, restoredPathOf } from './recovery/restore-fields.js';

const requestSchema = z.strictObject({
  ...commonFields,
  ...sourceFields,
  /** The top of the subtree. */
  path: lineSchema.default('/'),
  /** A time or a zxid, as `before` of `restore`. The history begins with it, and ends before `until`. */
  since: lineSchema.optional(),
  until: lineSchema.optional(),
  /** List the single changes, also if they concern several znodes. */
  details: z.boolean().default(false),
  /** The most lines in each list. */
  limit: z.int().min(1).max(100_000).default(1000),
});

export type HistoryOptions = z.input<typeof requestSchema>;

export type HistoryOutcome = { readonly kind: 'read'; readonly history: History } | Failed;

type Question = Parameters<typeof readTimeline>[1];
type ReadDisk = ListedSource & { readonly timeline: ReadTimeline };

/** Groups the logged transactions by session and subtree. It needs no quorum, and with `fromFile` or `fromFolder` no cluster. */
export function history(options: HistoryOptions, operator: Operator = {}): Promise<HistoryOutcome> {
  return operate(requestSchema, options, operator, async (context, fields) => {
    const now = Date.now();
    const path = restoredPathOf(fields.path, []);
    const moments = timeSpanOf(fields.since, fields.until, now);
    const source = await listSource(context, fields, now);
    const { details, limit } = fields;
    const reserved = ['/zookeeper', source.ownNode];
    const disk = await readBestDisk(context, source, {
      top: storedPath(path),
      details,
      limit,
      reserved,
      ...moments,
    });
    const lines = linesOf(disk, source, source.cluster?.file ?? fields.cluster ?? usualClusterFile);
    const { clients, notes } = await clientsOf(context, source, lines);
    refuseIfAborted(context.signal);
    const { oldest, newest, reachesBack, span, flaws } = disk.timeline;
    const gaps = gapsIn(disk.timeline);
    const found: History = {
      schema: 'succession.history/1',
      path,
      source: recoverySourceWords(disk.place),
      oldest: oldest && transactionOf(oldest),
      reachesBack,
      searched: span && { ...spanOf(span), transactions: span.transactions },
      gaps: gaps.map(spanOf),
      ...lines,
      clients,
      notes: compact([
        moments.since?.kind === 'time' && `--since means ${pastMomentWords(moments.since, now)}.`,
        moments.until?.kind === 'time' && `--until means ${pastMomentWords(moments.until, now)}.`,
        span === null &&
          reachesBack &&
          newest !== null &&
          `The nearest transaction is ${formatTimedZxid(newest)}.`,
        ...notes,
      ]),
      warnings: [
        ...source.warnings,
        ...flaws.map((flaw) => `The history can lack transactions: ${flaw}.`),
        ...gaps.map(
          ({ first, last }) =>
            `The logs lack the transactions between ${formatTimedZxid(first)} and ${formatTimedZxid(last)}.`,
        ),
      ],
    };
    return { kind: 'read' as const, history: found };
  });
}

const gapsIn = ({ gaps, span, newest }: ReadTimeline): readonly LoggedSpan[] =>
  gaps.filter(({ last }) => last.zxid >= ((span?.first ?? newest)?.zxid ?? 0n));
const faultsIn = (timeline: ReadTimeline): number => gapsIn(timeline).length + timeline.flaws.length;

const oldestLog = ({ files }: ListedSource): bigint =>
  newestFirst(files.listing.files, 'log').at(-1)?.zxid ?? 2n ** 63n;

/** Each member purges at its own times. A further disk is read only if it can have what the answer lacks. */
async function readBestDisk(
  { say, signal }: OperationContext,
  { disks }: OpenedSource,
  question: Question,
): Promise<ReadDisk> {
  const unread: string[] = [];
  let best: ReadDisk | undefined;
  for (const disk of disks) {
    if (disk.files.listing.files.length === 0) {
      unread.push(`  ${recoverySourceWords(disk.place)}: it has no snapshot and no log`);
      continue;
    }
    const known = best?.timeline;
    const isShort = known?.reachesBack === false && (question.since !== undefined || known.changeCount === 0);
    const isOlder = best !== undefined && isShort && oldestLog(disk) < oldestLog(best);
    if (known !== undefined && !isOlder && faultsIn(known) === 0) continue;
    const timeline = await readTimeline(disk.files, question, say).catch(unknownBecause);
    refuseIfAborted(signal);
    if ('reason' in timeline) unread.push(`  ${recoverySourceWords(disk.place)}: ${timeline.reason}`);
    else if (
      known === undefined ||
      ((isOlder || faultsIn(timeline) < faultsIn(known)) &&
        (timeline.span?.transactions ?? 0) >= (known.span?.transactions ?? 0))
    )
      best = { ...disk, timeline };
  }
  if (best === undefined)
    throw notAsExpected(
      'No logs can be read.',
      ...unread,
      '  Repeat the command, or name other files with --from-folder PATH or --from-file FILE.',
    );
  return best;
}

type Lines = Pick<History, 'deletions' | 'writes' | 'events' | 'changes' | 'totals'>;

function linesOf({ files, timeline }: ReadDisk, { wanted }: OpenedSource, clusterFile: string): Lines {
  const { deletions, writes, events, changes, changeCount } = timeline;
  const undo = ({ top: path, first }: SessionLine): string => {
    const command = recoverCommandLine({
      clusterFile,
      subtree: { path, to: path, overwrite: false },
      source: { ...wanted, before: { kind: 'deletion', path, zxid: zxidText(first.zxid) } },
      gone: [],
      replacements: [],
      takesOver: [],
      overrides: [],
    });
    return visible(path) === path ? command : command.replace(shellWord(path), () => printedWord(path));
  };
  return {
    deletions: deletions.shown.map((line) => ({
      ...sessionLineOf(line),
      znodes: line.count,
      deletesTop: line.deletesTop,
      undo: isZnodePath(line.top) && hasStateBefore(files, timeline, line) ? undo(line) : null,
    })),
    writes: writes.shown.map((line) => {
      const seconds = (line.last.at - line.first.at) / 1000;
      return {
        ...sessionLineOf(line),
        counts: line.counts,
        perSecond: seconds < 1 ? null : line.count / seconds,
      };
    }),
    events: events.shown.map((event) =>
      'sessions' in event
        ? { ...event, ...spanOf(event), sessions: event.sessions.map(sessionText) }
        : { ...event, ...spanOf(event) },
    ),
    changes:
      changes?.map(({ mark, session, path, ...change }) => ({
        ...transactionOf(mark),
        session: sessionText(session),
        path: path || '/',
        ...change,
      })) ?? null,
    totals: { deletions: deletions.count, writes: writes.count, events: events.count, changes: changeCount },
  };
}

const octal = (text: string): string =>
  [...Buffer.from(text)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');

/** A terminal gets no invisible character, such as U+202E. So the shell must make it from its bytes. */
function printedWord(path: string): string {
  return `"$(printf '${path.replaceAll(/[^\w/.-]/gu, octal)}')"`;
}

const sessionText = (session: bigint): string => `0x${BigInt.asUintN(64, session).toString(16)}`;
const transactionOf = ({ zxid, at }: TimedZxid) => ({ zxid: zxidText(zxid), at });
const spanOf = ({ first, last }: LoggedSpan) => ({ first: transactionOf(first), last: transactionOf(last) });
const sessionLineOf = (line: SessionLine) => ({
  ...spanOf(line),
  session: sessionText(line.session),
  path: line.top || '/',
});

async function clientsOf(
  { signal }: OperationContext,
  { cluster, wanted }: OpenedSource,
  { deletions, writes, events, changes }: Lines,
): Promise<Pick<History, 'clients' | 'notes'>> {
  const sessions = new Set([
    ...[...deletions, ...writes, ...(changes ?? [])].map(({ session }) => session),
    ...events.flatMap((event) => ('sessions' in event ? event.sessions : [])),
  ]);
  sessions.delete(sessionText(0n));
  if (cluster === null) {
    const note =
      'The files have no address of a client. Search the logs of the servers and of your applications for the session.';
    return { clients: null, notes: sessions.size === 0 ? [] : [note] };
  }
  const { live } = cluster;
  const hosts = { ...live.serversFor(wanted), reach: live.reach, signal };
  const { clients, unlisted, unsearched } = await findSessionClients(hosts, sessions, live.serverOutput);
  const notes = compact([
    'An unknown client was not found among the connections or in the recent logs of the servers. Search the logs of your applications for its session.',
    unlisted.length > 0 &&
      `The connections of ${formatList(unlisted)} were not read: that needs a running server with \`cons\` in 4lw.commands.whitelist, or its admin server.`,
    unsearched.length > 0 && `The server’s log on ${formatList(unsearched)} was not read.`,
  ]);
  return { clients: Object.fromEntries(clients), notes: clients.size === sessions.size ? [] : notes };
}
