// Reads the replicas of Mesos' logs on the masters. A log has little more than one state, so it passes through memory.
//
// Only the content shows whether a replica is usable. It can be old, can have no vote, or can have a truncation without the write
// before it: its copies would then start with an empty registry. `mesos-log read` needs a stopped master, so we read the files.

import { buffer } from 'node:stream/consumers';
import { extract } from 'tar-stream';
import type { Outcome } from '../../../../engine/contract/platform.js';
import type { Address } from '../../../../model/ensemble.js';
import type { RecoverySource } from '../../../../planner/recovery/recovery.js';
import { commandOutput } from '../../../../remote/command-output.js';
import { copyAttempts, isRefusal, usualPatience } from '../../../../remote/copy-attempts.js';
import { type ShellPart, shellFile, shellScript } from '../../../../remote/shell-file.js';
import type { CommandResult } from '../../../../remote/transport.js';
import type { HostClient } from '../../../../servers/host/run-script.js';
import { hostLines } from '../../../../servers/host/shell-libraries.js';
import { checksumOf } from '../../../../servers/host/posix-checksum.js';
import { type FoundReplica, chooseReplica } from './choose-replica.js';
import { replicaStateIn } from './replica-state.js';
import {
  type MesosLogFate,
  type MesosLogName,
  mesosLogNames,
} from '../../../../planner/recovery/mesos-logs.js';
import { mesosLogTitles } from '../../../../planner/recovery/mesos-wording.js';

const replicaFile = shellFile(new URL('../shell/replica.sh', import.meta.url), ['log_name']);
const sendReplicaFile = shellFile(new URL('../shell/send-replica.sh', import.meta.url), [
  'backup',
  'arrived',
]);

/** replica.sh for this log. */
export function replicaLibrary(log: MesosLogName): ShellPart {
  return replicaFile({ log_name: log === 'registry' ? 'replicated_log' : 'overlay_replicated_log' });
}

/** `archive`: its files, as a tar. `clusterId`: of its master; empty if no service has run there. */
interface FetchedReplica extends FoundReplica {
  readonly kind: 'fetched';
  readonly archive: Buffer;
  readonly clusterId: string;
}
type NotRead = Exclude<Outcome, { readonly kind: 'done' }>;

/** Read-only; never throws because of a host. */
export async function fetchReplica(
  hosts: HostClient,
  log: MesosLogName,
  { host, backup }: { readonly host: Address; readonly backup?: string | undefined },
): Promise<FetchedReplica | NotRead> {
  const unread = (reason: string): NotRead => ({
    kind: 'unknown',
    reason: `${mesosLogTitles[log]} on ${host} can't be read: ${reason}`,
    evidence: [],
    remedy: `check ${host} and its disk. If that replica is beyond repair, move its folder away`,
  });
  const { result, archive } = await fetchTar(hosts, host, (arrived) =>
    shellScript('exec 3>&1 1>&2', replicaLibrary(log), sendReplicaFile({ backup: backup ?? '', arrived })),
  );
  if (result.kind === 'unknown') return unread(result.reason);
  const { clusterId, sent, detail } = Object.fromEntries(hostLines(result.stderr));
  if (result.status !== 0 || clusterId === undefined) return unread(detail ?? `status ${result.status}`);
  const files = await filesIn(archive).catch(() => null);
  if (files === null || (sent === 'yes') !== archive.length > 0)
    return unread('its files have not arrived completely');
  return {
    kind: 'fetched',
    host,
    ...(backup !== undefined && { backup }),
    state: replicaStateIn(files),
    archive,
    clusterId,
  };
}

/** After a break it continues at the offset. If the files have changed meanwhile, it begins anew. */
async function fetchTar(
  { transport, signal }: HostClient,
  host: Address,
  script: (arrivedBytes: number) => string,
): Promise<{ readonly result: CommandResult; readonly archive: Buffer }> {
  const mayContinue = copyAttempts(signal, usualPatience);
  let archive = Buffer.alloc(0);
  for (;;) {
    const offset = archive.length;
    const output = commandOutput(transport, host, script(offset), {
      signal,
      silenceMs: usualPatience.silenceMs,
    });
    const chunks: Buffer[] = [archive];
    for await (const chunk of output.chunks) chunks.push(chunk);
    archive = Buffer.concat(chunks);
    const result = output.result();
    if (result.kind === 'unknown') {
      // A master that has never answered is not waited for: it can be lost.
      if (archive.length === 0 || isRefusal(result.cause) || !(await mayContinue(archive.length)))
        return { result, archive };
    } else if (
      offset === 0 ||
      Object.fromEntries(hostLines(result.stderr))['checksum'] === checksumOf(archive)
    )
      return { result, archive };
    else archive = Buffer.alloc(0);
  }
}

async function filesIn(archive: Buffer): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  const entries = extract();
  entries.end(archive);
  for await (const entry of entries) {
    const bytes = await buffer(entry);
    if (entry.header.type === 'file') files.set(entry.header.name.replace(/^\.\//, ''), bytes);
  }
  return files;
}

/** `bytes`: the sum of the largest replica of each log. */
export interface MesosLogsReading {
  readonly kind: 'read';
  readonly fates: readonly MesosLogFate[];
  readonly bytes: number;
}

/** Reads all replicas, and decides about each log. Read-only. */
export async function readMesosLogs(
  hosts: HostClient,
  masters: readonly Address[],
  source: RecoverySource,
): Promise<MesosLogsReading | NotRead> {
  const places = [
    ...masters.map((host) => ({ host })),
    ...(source.kind === 'backup' ? [{ host: source.host, backup: source.run }] : []),
  ];
  const fates: MesosLogFate[] = [];
  let bytes = 0;
  for (const log of mesosLogNames) {
    const readings = await Promise.all(
      places.map(async (place) => {
        const first = await fetchReplica(hosts, log, place);
        // A Mesos master that starts rewrites its files.
        return first.kind === 'fetched' && first.state.kind !== 'damaged'
          ? first
          : fetchReplica(hosts, log, place);
      }),
    );
    const unread = readings.find((reading) => reading.kind !== 'fetched');
    if (unread !== undefined) return unread;
    const fetched = readings.filter((reading) => reading.kind === 'fetched');
    const replicas = ofOneCluster(fetched, source);
    if ('kind' in replicas) return replicas;
    fates.push(chooseReplica(log, replicas));
    bytes += Math.max(...fetched.map(({ archive }) => archive.length));
  }
  return { kind: 'read', fates, bytes };
}

/** If all masters were installed anew, and then a former disk has returned, the positions of two logs can't be compared. */
function ofOneCluster(
  replicas: readonly FetchedReplica[],
  source: RecoverySource,
): readonly FoundReplica[] | NotRead {
  const named = replicas.filter(
    ({ backup, state, clusterId }) => backup === undefined && state.kind !== 'empty' && clusterId !== '',
  );
  if (new Set(named.map(({ clusterId }) => clusterId)).size <= 1) return replicas;
  const chosen = named.find(({ host }) => 'host' in source && host === source.host);
  if (chosen === undefined)
    return {
      kind: 'failed',
      reason: 'the masters have the Mesos logs of two clusters',
      evidence: named.map(({ host, clusterId }) => `${host} has the cluster id ${clusterId}`),
      remedy: 'first recover with --from-disk and a master of the right cluster',
    };
  const state = {
    kind: 'damaged',
    reason: `that master has another cluster id than ${chosen.host}`,
  } as const;
  return replicas.map((replica) =>
    named.includes(replica) && replica.clusterId !== chosen.clusterId ? { ...replica, state } : replica,
  );
}
