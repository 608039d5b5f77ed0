// Copies the snapshots and logs of the source to a folder beside the data of each server. No host needs SSH to
// another one: the files pass through this machine. No server sees them before replace-data.sh moves them.

import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { TaskContext } from '../../../engine/contract/task.js';
import type { Address } from '../../../model/ensemble.js';
import { countWords } from '../../../model/wording.js';
import type { RecoverySource } from '../../../planner/recovery/recovery.js';
import { dataSizeWords, recoverySourceWords } from '../../../planner/recovery/recovery-wording.js';
import { isRefusal } from '../../../remote/copy-attempts.js';
import { shellFile, type ShellPart, shellScript } from '../../../remote/shell-file.js';
import type { CommandResult } from '../../../remote/transport.js';
import { openLocalBackup } from '../../backup/open/local-backup.js';
import { type DiskContent, partBytes } from '../../storage/disk/disk-content.js';
import type { DiskFiles } from '../../storage/disk/disk-files.js';
import { logHeader } from '../../storage/formats/log-format.js';
import type { FilePart } from '../../storage/disk/transaction-chain.js';
import { hostLines } from '../../host/shell-libraries.js';
import { failed } from '../../../engine/contract/outcome.js';
import { hostScript } from '../../member/host-script.js';
import { knownServer } from '../../host/cluster-spec.js';
import { onEachHost, type RecoveryHosts, recoveryScript, runOn } from '../run-on-hosts.js';
import { PosixChecksum } from '../../host/posix-checksum.js';
import { readOnHost, type ReadSource, sourceFacts, readPart } from '../source/read-sources.js';
import {
  bufferSource,
  despiteBreaks,
  type FileSource,
  storeFile,
  storeOnHost,
  type StoringHost,
} from './store-file.js';
import type { Sent } from './stream-file.js';

const beginCopyFile = shellFile(new URL('../shell/begin-copy.sh', import.meta.url));
const sendFile = shellFile(new URL('../shell/send-file.sh', import.meta.url));
const filePartFile = shellFile(new URL('../shell/file-part.sh', import.meta.url), [
  'file',
  'from',
  'to',
  'arrived',
]);
const receiveFile = shellFile(new URL('../shell/receive-file.sh', import.meta.url), ['new_name', 'source']);
const endCopyFile = shellFile(new URL('../shell/end-copy.sh', import.meta.url), ['checksums']);

/** For work on the disk of one host: two minutes, and 10 MB/s. */
export function diskWorkLimitMs(bytes: number): number {
  return 120_000 + bytes / 10_000;
}

/** The source with its files. `backup` is null for a folder or an archive on this machine. Its `script` defines `file_rest`. */
export interface OpenSource {
  readonly kind: 'open';
  readonly content: ReadSource<DiskFiles>;
  readonly backup: {
    readonly host: Address;
    readonly script: (part: FilePart, offset: number) => ShellPart;
  } | null;
  readonly send: (part: FilePart, offset: number, output: Writable, signal: AbortSignal) => Promise<Sent>;
}

/** Makes one more log that all targets get beside the files of `source`. `bytes`: the whole file, with its header. */
export type FurtherLog = (
  source: DiskContent & { readonly at: DiskFiles },
) => Promise<
  | { readonly kind: 'log'; readonly name: string; readonly bytes: Buffer }
  | { readonly kind: 'none' }
  | Exclude<Outcome, { readonly kind: 'done' }>
>;

/** Safe to repeat: a repetition copies all files again. */
export async function copyData(
  hosts: RecoveryHosts,
  source: RecoverySource,
  targets: readonly Address[],
  { progress, pauseRequested, outputs }: Pick<TaskContext, 'progress' | 'pauseRequested' | 'outputs'>,
  furtherLog: FurtherLog,
): Promise<Outcome> {
  const [opened, begun] = await Promise.all([
    openSource(hosts, source, outputs.recoveryChoice === undefined ? null : hosts.run),
    onEachHost(targets, (address) => runOn(hosts, address, beginCopyFile({}))),
  ]);
  if (opened.kind !== 'open') return opened;
  if (begun.kind !== 'done') return begun;
  const { needed } = opened.content;
  const facts = sourceFacts(opened.content);
  if (facts?.integrity?.kind === 'damaged' && source.integrity?.kind !== 'damaged') {
    const reason = `${recoverySourceWords(source)} is not intact: ${facts.integrity.damage.reason}`;
    return failed(reason, 'begin another recovery, which shows what each source holds');
  }
  // Another file under the same name can end with the same zxid.
  if (
    facts?.last.zxid !== source.last.zxid ||
    (facts.last.foundIn === 'log' && source.last.foundIn === 'log' && facts.last.at !== source.last.at)
  ) {
    const reason = `${recoverySourceWords(source)} no longer ends with the transaction ${source.last.zxid}`;
    return failed(reason, 'find out who has changed these files');
  }
  const further = await furtherLog(opened.content);
  if (further.kind !== 'log' && further.kind !== 'none') return further;
  const total = Math.ceil(partBytes(needed) / 1024 ** 2);
  let copiedBytes = 0;
  let shown = -1;
  const onBytes = (bytes: number): void => {
    copiedBytes += bytes;
    const done = Math.min(total, Math.floor(copiedBytes / 1024 ** 2));
    if (done > shown) progress({ kind: 'count', what: 'MB copied', done, total });
    shown = done;
  };
  const checksums: string[] = [];
  for (const part of needed) {
    if (pauseRequested())
      return { kind: 'unknown', reason: 'paused between two files', evidence: [], remedy: 'resume' };
    const sent = await copyFile(hosts, opened, recoverySourceWords(source), part, targets, onBytes);
    if (sent.kind !== 'sent') return sent;
    checksums.push(`${part.file.name} ${sent.checksum}`);
  }
  if (further.kind === 'log') {
    const { name, bytes } = further;
    const storing = targets.map((address) => storingHost(hosts, address, name));
    const sent = await storeFile(hosts, bufferSource(bytes), storing);
    if (sent.kind !== 'sent') return sent;
    checksums.push(`${name} ${sent.checksum}`);
  }
  progress({ kind: 'note', text: 'comparing the checksums, and waiting for the disks' });
  const limitMs = diskWorkLimitMs(copiedBytes);
  const ended = await onEachHost(targets, (address) =>
    despiteBreaks(hosts.signal, () => runOn(hosts, address, endCopyFile({ checksums }), { limitMs })),
  );
  if (ended.kind !== 'done') return ended;
  const copied = `${countWords(needed.length, 'file')} with ${dataSizeWords(copiedBytes)}`;
  return {
    kind: 'done',
    evidence: [`${copied} on ${countWords(targets.length, 'host')}, with the checksums of the source`],
  };
}

/** The host that has the backup copies it by itself. */
async function copyFile(
  hosts: RecoveryHosts,
  { backup, send }: OpenSource,
  sourceWords: string,
  part: FilePart,
  targets: readonly Address[],
  onBytes: (bytes: number) => void,
): Promise<Sent> {
  const { name, kind } = part.file;
  const bytes = partBytes([part]) + (kind === 'log' ? logHeader.length : 0);
  const own = targets.filter((address) => address === backup?.host);
  const sendAll: FileSource['send'] = async (...sending) => {
    const sent = await send(part, ...sending);
    // A read error within a pipe of the shell only shortens its output.
    return sent.kind === 'sent' && !sent.checksum.endsWith(` ${bytes}`)
      ? failed(`${name} of ${sourceWords} can't be read to its end`, 'check that disk')
      : sent;
  };
  const [sent, copied] = await Promise.all([
    storeFile(
      hosts,
      { from: backup?.host ?? 'this machine', bytes, send: sendAll, onBytes },
      targets.filter((address) => !own.includes(address)).map((address) => storingHost(hosts, address, name)),
    ),
    onEachHost(own, (address) => {
      const target = storingHost(hosts, address, name, (offset) => backup?.script(part, offset) ?? []);
      return storeOnHost(hosts, target, diskWorkLimitMs(bytes));
    }),
  ]);
  return sent.kind === 'sent' && copied.kind !== 'done' ? copied : sent;
}

/** `ownSource` defines `file_rest`. Without it, the host stores its standard input. */
function storingHost(
  hosts: RecoveryHosts,
  address: Address,
  name: string,
  ownSource?: (offset: number) => ShellPart,
): StoringHost {
  const host = knownServer(hosts.cluster, address);
  const receiving = receiveFile({ new_name: name, source: ownSource === undefined ? 'cat' : 'file_rest' });
  return {
    host,
    script: (library, offset) => recoveryScript(hosts, host, [library, ownSource?.(offset) ?? [], receiving]),
  };
}

/** `kept`: the backup that this run has made of each disk, and that outlasts its replacement. Null before the stop. */
export async function openSource(
  hosts: RecoveryHosts,
  source: RecoverySource,
  kept: string | null,
): Promise<OpenSource | Exclude<Outcome, { readonly kind: 'done' }>> {
  const unreadable = (reason: string): Exclude<Outcome, { readonly kind: 'done' }> =>
    failed(`${recoverySourceWords(source)} can't be read: ${reason}`, 'correct the cause');
  if ('path' in source) {
    const disk = await openLocalBackup(source.path, hosts.signal, hosts.say);
    if (disk.kind === 'unknown') return failed(disk.reason, disk.remedy);
    const content = await readPart(disk, source, hosts.say);
    if (content.kind === 'unknown') return unreadable(content.reason);
    return {
      kind: 'open',
      content,
      backup: null,
      send: (...sending) => sendFromFolder(content.at, ...sending),
    };
  }
  const { host } = source;
  const content = await readOnHost(hosts, host, source.kind === 'backup' ? source.run : kept, source);
  if (content.kind === 'unknown') return unreadable(content.reason);
  const script = ({ file, from, to }: FilePart, arrived: number): ShellPart =>
    filePartFile({ file: content.at.pathOf(file), from, to, arrived });
  const view = knownServer(hosts.cluster, host);
  const send: OpenSource['send'] = async (part, offset, output, signal) => {
    const command = shellScript('exec 3>&1 1>&2', hostScript(view, script(part, offset), sendFile({})));
    const result = await hosts.transport.run(view.dial, command, { output, timeoutMs: Infinity, signal });
    return sentIn(result, host, part.file.name);
  };
  return { kind: 'open', content, backup: { host, script }, send };
}

/** The checksum is that of the whole file, so this also reads the bytes before `offset`. */
async function sendFromFolder(
  folder: DiskFiles,
  { file, from, to }: FilePart,
  offset: number,
  output: Writable,
  signal: AbortSignal,
): Promise<Sent> {
  const checksum = new PosixChecksum();
  async function* chunks(): AsyncGenerator<Buffer> {
    let skip = offset;
    for (const bytes of [file.kind === 'log' ? [logHeader] : [], folder.open(file, { from, to })])
      for await (const chunk of bytes) {
        checksum.add(chunk);
        if (skip < chunk.length) yield chunk.subarray(skip);
        skip = Math.max(0, skip - chunk.length);
      }
  }
  try {
    await pipeline(chunks, output, { signal, end: false });
    return { kind: 'sent', checksum: checksum.text() };
  } catch (error) {
    const reason = `can't read ${file.name} in ${folder.name}: ${error instanceof Error ? error.message : String(error)}`;
    return { kind: signal.aborted ? 'unknown' : 'failed', reason, evidence: [], remedy: 'correct the cause' };
  }
}

/** Parses what send-file.sh on `host` has printed beside the file `name`. */
export function sentIn(result: CommandResult, host: Address, name: string): Sent {
  const remedy = `check ${host} and its disk`;
  if (result.kind === 'unknown') {
    const kind = isRefusal(result.cause) ? 'failed' : 'unknown';
    return { kind, reason: `${host}: ${result.reason}`, evidence: [], remedy };
  }
  const {
    checksum = '',
    failed: failure = `can't send ${name}`,
    detail = '',
  } = Object.fromEntries(hostLines(result.stderr));
  if (result.status === 0 && /^\d+ \d+$/.test(checksum)) return { kind: 'sent', checksum };
  return {
    kind: 'failed',
    reason: `${host}: ${failure}: ${detail || `status ${result.status}`}`,
    evidence: [],
    remedy,
  };
}
