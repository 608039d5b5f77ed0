// Lets ScanData.java scan snapshots and logs on their host.

import type { HostClient } from '../../host/run-script.js';
import type { DiskFile, FileScan } from '../disk/disk-files.js';
import { type RecordRun, timedZxid } from '../formats/log-format.js';
import type { CheckedMember } from '../../member/read-server.js';
import { type FileResult, runJava } from './run-java.js';
import { scanDataClass } from './scan-data-class.js';

/** One scan for each file, of a log up to its `end`. If Java can't run, each is `unreadable`. Read-only; never throws. */
export async function scanWithJava(
  hosts: HostClient,
  shell: CheckedMember['shell'],
  files: readonly { readonly kind: DiskFile['kind']; readonly path: string; readonly end: number }[],
  { onBytes, timeoutMs }: { readonly onBytes: (bytes: number) => void; readonly timeoutMs: number },
): Promise<readonly FileScan[]> {
  const requests = files.map(({ kind, path, end }) => [kind === 'log' ? `log ${end}` : kind, path]);
  const onLine = (line: string): void => onBytes(Number(/^read=(\d+)$/.exec(line)?.[1] ?? 0));
  const answer = await runJava(hosts, shell, ['ScanData', scanDataClass], requests, { timeoutMs, onLine });
  if (answer.kind === 'known') return answer.results.map(scanIn);
  return files.map(() => ({
    kind: 'unreadable',
    reason: `Java could not check its files: ${answer.reason}`,
  }));
}

const long = String.raw`-?\d{1,19}`;
const runPattern = new RegExp(`^(?:${long},){4}(?:\\d{1,15},){2}(?:(?:${long})?,){2}\\d{1,10}$`);

export function scanIn({ kind, text }: FileResult): FileScan {
  if (kind === 'bad' && (text === 'incomplete' || text === 'corrupt')) return { kind: text };
  if (kind !== 'good') return { kind: 'unreadable', reason: text };
  if (/^(?:[\da-f]{2})+$/.test(text)) return { kind: 'snapshot', tail: Buffer.from(text, 'hex') };
  const [header, contentEnd, claimedBytes, ...runs] = text.split(' ');
  if (!/^(?:true|false) \d{1,15} \d{1,10}(?: |$)/.test(text) || !runs.every((run) => runPattern.test(run)))
    return { kind: 'unreadable', reason: 'the answer of Java is not understood' };
  return {
    kind: 'log',
    hasHeader: header === 'true',
    runs: runs.map(runIn),
    contentEnd: Number(contentEnd),
    claimedBytes: Number(claimedBytes),
  };
}

function runIn(text: string): RecordRun {
  const [first = '', firstAt = '', last = '', lastAt = '', from, to, before, after, longest] =
    text.split(',');
  return {
    first: timedZxid(BigInt(first), BigInt(firstAt)),
    last: timedZxid(BigInt(last), BigInt(lastAt)),
    from: Number(from),
    to: Number(to),
    digestBefore: before || null,
    digestAfter: after || null,
    longestBytes: Number(longest),
  };
}
