// Runs the script of an action on its host, and turns what the script reports into an outcome.

import { PassThrough, type Readable } from 'node:stream';
import type { ListedObserver } from '../../../engine/contract/observer.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import type { CommandResult } from '../../../remote/transport.js';
import { asServerLibrary } from '../../../servers/examine/read-server.js';
import { actionReport, attributesLibrary } from '../../../servers/host/shell-report.js';
import { diskMarksLibrary } from '../../../servers/reboot/boot-id.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import {
  connectionsLibrary,
  hostScript,
  secondServerLibrary,
  serverLogLibrary,
} from '../observe/host-script.js';
import { clientReach, type HostView, hostView } from '../observe/host-view.js';
import { type Ownership, unknownOwnership } from '../observe/ownership.js';
import { checkListAfterStart } from '../server-list/list-command.js';
import type { ServerFiles } from '../server-list/server-files.js';
import { awaitSuccessor } from './await-successor.js';
import { explainScriptFailure } from './explain-failure.js';
import { setAsideLibrary } from '../../../servers/keep/set-aside.js';
import type { RunDisks } from '../../../engine/contract/kept-disk.js';

const lockFile = shellFile(new URL('../shell/lock.sh', import.meta.url));
const serverReadsFile = shellFile(new URL('../shell/server-reads.sh', import.meta.url));
const filesFile = shellFile(new URL('../shell/files.sh', import.meta.url), [
  'dynamic',
  'configuration_folder_owner',
  'configuration_owner',
  'data_owner',
  'log_owner',
]);
const serviceFile = shellFile(new URL('../shell/service.sh', import.meta.url), [
  'start_command',
  'stop_command',
  'enable_command',
  'disable_command',
  'is_in_use',
  'quorum_port',
  'client_port',
]);
const dataFile = shellFile(new URL('../shell/data.sh', import.meta.url), ['freed']);

/** The slowest action is the stop of a server that hangs: systemd waits 90 s before it kills the process. */
const usualLimitMs = 150_000;

export interface ActionTarget {
  readonly hosts: ClusterHosts;
  readonly host: HostView;
  /** The observers at the start of the run. */
  readonly knownObservers: readonly ListedObserver[];
  /** The files that the action may delete: see `empty_disk` of set-aside.sh. Absent: none. */
  readonly freed?: string;
  /** Absent: no files are compared with the ensemble, so all are kept. */
  readonly disks?: RunDisks | undefined;
}

/** What `read_new_files` of files.sh reads from the standard input. */
export interface NewFiles {
  readonly files: ServerFiles;
  /** The new content of `myid`. */
  readonly id: number;
  /** Empty for an action that leaves no stamp. */
  readonly stamp: string;
}

/** What a script gets besides its own inputs. */
export interface ScriptOptions {
  readonly newFiles?: NewFiles;
  /** The standard input of a script without `newFiles`. */
  readonly input?: Readable;
  /** Whether followers and clients can be connected when the script stops the server. Default: no. */
  readonly isInUse?: boolean;
  /** The members that elect a new leader while `await_successor` of service.sh waits. Default: it does not wait. */
  readonly successors?: readonly Address[] | undefined;
  /** The owners that new files and folders get. Default: the owner of the folder that contains them. */
  readonly ownership?: Ownership;
  /** Default: 150 s. */
  readonly limitMs?: number;
}

/** Runs `script` after the libraries that change a host. Never throws. */
export async function runScript(
  target: Omit<ActionTarget, 'knownObservers'>,
  script: ShellPart,
  options: ScriptOptions = {},
): Promise<Outcome> {
  return (await execute(target, script, options)).outcome;
}

/**
 * Runs a script that writes a server list, and checks that the list is still in the file afterwards. Some
 * services write `zoo.cfg` from a template at each start. The check also follows a failed start, because
 * such a template can be the reason for the failure.
 */
export async function runAndCheckList(
  target: ActionTarget,
  script: ShellPart,
  options: ScriptOptions & { readonly newFiles: NewFiles },
): Promise<Outcome> {
  const { outcome, failureCode } = await execute(target, script, options);
  if (outcome.kind !== 'done' && failureCode !== 'start' && failureCode !== 'not-running') return outcome;
  const { hosts, host } = target;
  return (await checkListAfterStart(hosts, host, options.newFiles.files, outcome.evidence)) ?? outcome;
}

/** Only takes the lock of lock.sh. Undefined: the cluster file has no such host. */
export async function awaitIdle(hosts: ClusterHosts, address: Address): Promise<Outcome | undefined> {
  const host = hostView(hosts.cluster, address);
  return host && runScript({ hosts, host }, ':');
}

/** Nothing shows what has happened on the host. */
export function unknownOn({ address }: HostView, reason: string): Outcome {
  return { kind: 'unknown', reason, evidence: [], remedy: `check the server on ${address}` };
}

async function execute(
  target: Omit<ActionTarget, 'knownObservers'>,
  script: ShellPart,
  options: ScriptOptions,
): Promise<{ readonly outcome: Outcome; readonly failureCode?: string | undefined }> {
  const { host } = target;
  const result = await send(target, hostScript(host, librariesFor(target, options), script), options);
  if (result.kind === 'unknown') return { outcome: unknownOn(host, result.reason) };
  const { evidence, code, detail } = actionReport(result);
  if (result.status === 0) return { outcome: { kind: 'done', evidence } };
  const outcome = { kind: 'failed', evidence, ...explainScriptFailure(host, code, detail) } as const;
  return { outcome, failureCode: code };
}

/** With `successors`, the standard input stays open until the server can start. */
async function send(
  { hosts: { cluster, transport, signal }, host }: Pick<ActionTarget, 'hosts' | 'host'>,
  text: string,
  { newFiles, input, successors, limitMs: timeoutMs = usualLimitMs }: ScriptOptions,
): Promise<CommandResult> {
  const stdin = newFiles === undefined ? '' : standardInputOf(newFiles);
  if (successors === undefined)
    return transport.run(host.dial, text, { stdin, timeoutMs, signal, ...(input && { input }) });
  const open = new PassThrough();
  open.write(stdin);
  const scriptEnded = new AbortController();
  const [result] = await Promise.all([
    transport.run(host.dial, text, { input: open, timeoutMs, signal }).finally(() => scriptEnded.abort()),
    awaitSuccessor(clientReach(cluster), successors, scriptEnded.signal).finally(() => open.end()),
  ]);
  return result;
}

function librariesFor(
  { host, freed = '' }: Pick<ActionTarget, 'host' | 'freed'>,
  { newFiles, isInUse = false, ownership = unknownOwnership }: ScriptOptions,
): ShellPart {
  const { commands, ports } = host;
  return [
    serverLogLibrary(host),
    connectionsLibrary,
    secondServerLibrary,
    lockFile({}),
    attributesLibrary,
    asServerLibrary,
    serverReadsFile({}),
    filesFile({
      dynamic: newFiles?.files.dynamic?.path ?? '',
      configuration_folder_owner: ownership.configurationFolder,
      configuration_owner: ownership.configuration,
      data_owner: ownership.data,
      log_owner: ownership.log,
    }),
    serviceFile({
      start_command: commands.start,
      stop_command: commands.stop,
      enable_command: commands.enable,
      disable_command: commands.disable,
      is_in_use: isInUse,
      quorum_port: ports.quorumPort,
      client_port: ports.clientPort,
    }),
    setAsideLibrary,
    dataFile({ freed }),
    diskMarksLibrary,
  ];
}

function standardInputOf({ files, id, stamp }: NewFiles): string {
  return [files.zooCfg.text, files.dynamic?.text ?? '', `${id}\n`, stamp]
    .map((text) => `${Buffer.from(text, 'latin1').toString('base64')}\n`)
    .join('');
}
