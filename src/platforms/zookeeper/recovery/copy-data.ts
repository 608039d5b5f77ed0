// Copies the snapshots and logs of the source to a folder beside the data of each server. No host needs SSH to
// another one: the files pass through this machine. No server sees them before replace-data.sh moves them.

import type { Writable } from 'node:stream';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { TaskContext } from '../../../engine/contract/task.js';
import type { Address } from '../../../model/ensemble.js';
import { countWords } from '../../../model/wording.js';
import type { RecoverySource } from '../../../planner/recovery/recovery.js';
import { dataSizeWords, recoverySourceWords } from '../../../planner/recovery/recovery-wording.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import type { CommandResult } from '../../../remote/transport.js';
import { type DiskContent, type DiskFile, sizeOf } from '../../health/disk/disk-content.js';
import { readDisk, usedBytesLibrary } from '../../health/disk/read-disk.js';
import { hostLines } from '../../hosts/shell-report.js';
import { failed } from '../../outcome.js';
import { viewOf } from '../backup/backup-task.js';
import { hostScript } from '../host/host-script.js';
import { backupSubfolder } from './find-source.js';
import { onEachHost, type RecoveryHosts, runOn } from './host-work.js';
import { readFolder, sendLocalFile } from './local-folder.js';
import { diskOwnerOf } from './read-hosts.js';
import { type Sent, streamFile } from './stream-file.js';

const beginCopyFile = shellFile(new URL('./shell/begin-copy.sh', import.meta.url));
const sendFile = shellFile(new URL('./shell/send-file.sh', import.meta.url), ['subfolder', 'name']);
const receiveFile = shellFile(new URL('./shell/receive-file.sh', import.meta.url), ['name', 'own_subfolder']);
const endCopyFile = shellFile(new URL('./shell/end-copy.sh', import.meta.url), ['checksums']);

/** Longer than a script waits for an earlier one on its host (lock.sh). */
const silenceMs = 120_000;
/** A transfer that moves can take as long as it needs. */
const transferLimitMs = 24 * 3_600_000;

/** For work on the disk of one host: two minutes, and 10 MB/s. */
export function diskWorkLimitMs(bytes: number): number {
  return 120_000 + bytes / 10_000;
}

/** The source with its files. `backup` is null for a folder on this machine. */
interface OpenSource {
  readonly kind: 'open';
  readonly content: DiskContent;
  readonly backup: { readonly host: Address; readonly subfolder: string } | null;
  readonly send: (file: DiskFile, output: Writable, signal: AbortSignal) => Promise<Sent>;
}

/** Safe to repeat: a repetition copies all files again. */
export async function copyData(
  hosts: RecoveryHosts,
  source: RecoverySource,
  targets: readonly Address[],
  { progress, pauseRequested }: Pick<TaskContext, 'progress' | 'pauseRequested'>,
): Promise<Outcome> {
  const [opened, begun] = await Promise.all([
    openSource(hosts, source),
    onEachHost(targets, (address) => runOn(hosts, address, beginCopyFile({}))),
  ]);
  if (opened.kind !== 'open') return opened;
  if (begun.kind !== 'done') return begun;
  const { disk, needed } = opened.content;
  if (disk.kind !== 'data' || disk.last.zxid !== source.last.zxid) {
    const reason = `${recoverySourceWords(source)} no longer ends with the transaction ${source.last.zxid}`;
    return failed(reason, 'find out who has changed these files');
  }
  const total = Math.ceil(sizeOf(needed) / 1024 ** 2);
  let copiedBytes = 0;
  let shown = -1;
  const onBytes = (bytes: number): void => {
    copiedBytes += bytes;
    const done = Math.min(total, Math.floor(copiedBytes / 1024 ** 2));
    if (done > shown) progress({ kind: 'count', what: 'MB copied', done, total });
    shown = done;
  };
  const checksums: string[] = [];
  for (const file of needed) {
    if (pauseRequested())
      return { kind: 'unknown', reason: 'paused between two files', evidence: [], remedy: 'resume' };
    const sent = await copyFile(hosts, opened, file, targets, onBytes);
    if (sent.kind !== 'sent') return sent;
    checksums.push(`${file.name} ${sent.checksum}`);
  }
  progress({ kind: 'note', text: 'comparing the checksums, and waiting for the disks' });
  const limitMs = diskWorkLimitMs(copiedBytes);
  const ended = await onEachHost(targets, (address) =>
    runOn(hosts, address, endCopyFile({ checksums }), { limitMs }),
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
  file: DiskFile,
  targets: readonly Address[],
  onBytes: (bytes: number) => void,
): Promise<Sent> {
  const script = (subfolder: string) => [
    usedBytesLibrary,
    receiveFile({ name: file.name, own_subfolder: subfolder }),
  ];
  const own = targets.filter((address) => address === backup?.host);
  const [sent, copied] = await Promise.all([
    streamFile(
      {
        from: backup?.host ?? 'this machine',
        send: (output, signal) => send(file, output, signal),
        to: targets.filter((address) => !own.includes(address)),
        receive: (address, input, signal) =>
          runOn({ ...hosts, signal }, address, script(''), { input, limitMs: transferLimitMs }),
        onBytes,
        silenceMs,
      },
      hosts.signal,
    ),
    onEachHost(own, (address) =>
      runOn(hosts, address, script(backup?.subfolder ?? ''), { limitMs: diskWorkLimitMs(file.bytes) }),
    ),
  ]);
  return sent.kind === 'sent' && copied.kind !== 'done' ? copied : sent;
}

/** The disk of a survivor is read from the backup that this run has kept of it. So it outlasts its own replacement. */
async function openSource(hosts: RecoveryHosts, source: RecoverySource): Promise<OpenSource | Outcome> {
  const unreadable = (reason: string): Outcome =>
    failed(`${recoverySourceWords(source)} can't be read: ${reason}`, 'correct the cause');
  if (source.kind === 'folder') {
    const content = await readFolder(source.path);
    if (content.kind === 'unknown') return unreadable(content.reason);
    return {
      kind: 'open',
      content,
      backup: null,
      send: (...file) => sendFromFolder(content.folder, ...file),
    };
  }
  const backup = {
    host: source.host,
    subfolder: backupSubfolder(source.kind === 'backup' ? source.run : hosts.run),
  };
  const content = await readDisk(hosts, diskOwnerOf(viewOf(hosts.cluster, source.host)), backup.subfolder);
  if (content.kind === 'unknown') return unreadable(content.reason);
  return {
    kind: 'open',
    content,
    backup,
    send: (file, output, signal) => sendFromHost({ ...hosts, signal }, backup, file, output),
  };
}

async function sendFromFolder(
  folder: string,
  file: DiskFile,
  output: Writable,
  signal: AbortSignal,
): Promise<Sent> {
  try {
    return { kind: 'sent', checksum: await sendLocalFile(folder, file, output, signal) };
  } catch (error) {
    const reason = `can't read ${file.name} in ${folder}: ${error instanceof Error ? error.message : String(error)}`;
    return { kind: signal.aborted ? 'unknown' : 'failed', reason, evidence: [], remedy: 'correct the cause' };
  }
}

async function sendFromHost(
  { cluster, transport, signal }: RecoveryHosts,
  { host, subfolder }: NonNullable<OpenSource['backup']>,
  { name }: DiskFile,
  output: Writable,
): Promise<Sent> {
  const view = viewOf(cluster, host);
  const script = shellScript(
    'exec 3>&1 1>&2',
    hostScript(view, usedBytesLibrary, sendFile({ subfolder, name })),
  );
  return sentIn(
    await transport.run(view.dial, script, { output, timeoutMs: transferLimitMs, signal }),
    host,
    name,
  );
}

/** Parses what send-file.sh on `host` has printed beside the file `name`. */
export function sentIn(result: CommandResult, host: Address, name: string): Sent {
  const remedy = `check ${host} and its disk`;
  if (result.kind === 'unknown')
    return { kind: 'unknown', reason: `${host}: ${result.reason}`, evidence: [], remedy };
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
