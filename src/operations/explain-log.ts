// Finds the known messages in a log, without a cluster.
//
// No filter could find each secret in a log: a line can have the content of a znode. So the result takes only times from it.

import { offer, type OfferedCommand } from '../engine/contract/next-command.js';
import { messageSeverities } from '../model/message-severity.js';
import type { LogCause, LogExplanation } from '../output/status/log-explanation.js';
import {
  type KnownMessage,
  type LogNotice,
  type MemberNames,
  messageTable,
} from '../servers/checks/logs/known-messages.js';
import { type LogEntry, readLogEntries } from '../servers/checks/logs/log-entries.js';

const anyMember: MemberNames = {
  address: 'HOST',
  paths: { data: 'DATA_DIR', log: 'DATA_LOG_DIR', configuration: 'zoo.cfg' },
  host: {},
};

const notices: readonly LogNotice[] = messageTable.map((message) => ({
  ...('severity' in message ? message : asNotice(message)),
  pattern: new RegExp(message.pattern, 'i'),
}));

const shownUnknownLines = 5;

/** Each cause in the log once, the worst first. Within a severity, a cause comes before what follows from it. */
export async function explainLog(pieces: AsyncIterable<string> | Iterable<string>): Promise<LogExplanation> {
  const found = new Map<LogNotice, { readonly count: number; readonly last: LogEntry }>();
  const unknown: LogExplanation['unknown'] = { count: 0, lastLines: [] };
  const extent = await readLogEntries(pieces, (entry) => {
    const notice = notices.find(({ pattern }) => pattern.test(entry.text));
    if (notice !== undefined) {
      const { count, last } = found.get(notice) ?? { count: 0, last: entry };
      found.set(notice, { count: count + 1, last: sortableTime(entry) < sortableTime(last) ? last : entry });
    } else if (entry.isTrouble) {
      unknown.count += 1;
      unknown.lastLines = [...new Set([...unknown.lastLines, entry.line])].slice(-shownUnknownLines);
    }
  });
  const causes = notices
    .flatMap((notice) => {
      const seen = found.get(notice);
      return seen === undefined ? [] : [logCause(notice, seen.count, seen.last)];
    })
    .toSorted((a, b) => messageSeverities.indexOf(a.severity) - messageSeverities.indexOf(b.severity));
  return { schema: 'succession.log-explanation/1', ...extent, causes, unknown };
}

/** A terminal or a mail can have broken a pasted line in the middle of its message. */
export async function explainPasted(text: string): Promise<LogExplanation> {
  const log = await explainLog([text]);
  if (log.causes.length > 0 || log.lines < 2) return log;
  const joined = await explainLog([text.replaceAll(/[\r\n]/g, ' ')]);
  return joined.causes.length > 0 ? joined : log;
}

/** `cat zookeeper.log*` puts the newest file first. Times without a year count as equal, so the later line wins. */
function sortableTime({ time }: LogEntry): string {
  if (time === null) return '';
  return /^\d{4}-/.test(time) ? time.replace('T', ' ') : '0';
}

/** A log can't show that the other members have the data. So only `status` offers the command for a rebuild. */
function asNotice({ pattern, cause, remedy, subject, isHint, fromLogAlone }: KnownMessage): LogNotice {
  const onHost = remedy(anyMember);
  return {
    pattern,
    severity: isHint === true ? 'warning' : 'error',
    cause: `${isHint === true ? 'probably ' : ''}${cause.replace(/^it /, 'the server ').replace(/^its /, "the server's ")}`,
    advice:
      typeof onHost === 'string'
        ? onHost
        : 'keep all files. If the other members have a quorum, rebuild this member from them. Otherwise recover the quorum first. `status` prints the command that fits',
    ...(subject === 'data' ? { page: 'succession help recover-a-dead-member' } : {}),
    ...fromLogAlone,
  };
}

function logCause(notice: LogNotice, count: number, last: LogEntry): LogCause {
  return {
    severity: notice.severity,
    cause: notice.cause,
    words: fixedWords(notice.pattern, last.text),
    remedy: notice.advice,
    commands: commandsFor(notice),
    count,
    lastTime: last.time,
    lastLine: last.line,
  };
}

/** The longest part of the match that has only words of the pattern itself. */
function fixedWords(pattern: RegExp, text: string): string {
  const literals = pattern.source
    .split(/\\[a-z]|\(\?<?[:!=]|(?<!\\)[|()?*+.^$[\]{}]/i)
    .filter((words) => /[a-z]{2}/i.test(words))
    .toSorted((a, b) => b.length - a.length);
  const parts: readonly string[] =
    pattern.exec(text)?.[0].match(new RegExp(`(?:${literals.join('|')})+`, 'gi')) ?? [];
  return parts.reduce((best, part) => (part.length > best.length ? part : best), '').trim();
}

function commandsFor({ severity, page }: LogNotice): OfferedCommand[] {
  if (severity === 'harmless') return [];
  return [
    offer({ kind: 'status' }, 'check the members now'),
    ...(page === undefined ? [] : [{ command: page, purpose: 'read more' }]),
  ];
}
