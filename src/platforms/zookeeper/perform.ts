import { type Address, describeEnsemble, type Ensemble, idOf } from '../../model/ensemble.js';
import type { ListedObserver } from '../../engine/contract/observer.js';
import type { FormerAction, FormerList, FormerSeed } from '../../engine/contract/former-action.js';
import type { Outcome } from '../../engine/contract/platform.js';
import { openPorts } from '../hosts/open-ports.js';
import { actionReport } from '../hosts/shell-report.js';
import type { ClusterHosts } from './cluster-file.js';
import { actionScript, readFiles, scriptStart } from './host/action-script.js';
import { releaseClients } from './host/close-connections.js';
import { explain } from './host/explain-failure.js';
import { type HostView, hostView } from './host/host-view.js';
import { optionsLackingOn } from './host/java-options.js';
import { observeHost } from './host/observe-host.js';
import { observeSeed } from './host/observe-seed.js';
import { ownershipOn, unknownOwnership } from './host/ownership.js';
import { dropSecond, secondSettings, startSecond } from './host/second-server.js';
import { changeList, isListAction } from './server-list/change-list.js';
import { listObservers } from './observers/list-observers.js';
import { observerFiles } from './observers/observer-files.js';
import { checkListAfterStart, runListCommand } from './server-list/list-command.js';
import { withSettings } from './server-list/edit-settings.js';
import { newMemberFiles } from './server-list/new-member-files.js';
import { seedFiles } from './server-list/seed-files.js';
import { settingsIn } from './server-list/properties.js';
import { type MemberFiles, type ServerFiles, withList } from './server-list/server-files.js';
import { linesToWrite } from './upgrade/server-settings.js';
import { failed } from '../outcome.js';
import { connectorOver } from '../tunnels/cluster-connector.js';

/** The slowest action is the stop of a server that hangs: systemd waits 90 s before it kills it. */
const timeoutMs = 150_000;
/** An operator's own command can install packages. */
const ownCommandMs = 3_600_000;

type ScriptedAction = Exclude<FormerAction, FormerList>;
/** It writes a server list. */
type ListedAction = Extract<ScriptedAction, { readonly ensemble: Ensemble }>;

/**
 * Performs the action by one script on its host, which is safe to repeat. Never throws. `unknown`: nothing shows whether the
 * script ended. `observers`: new server lists contain them, and `update` works for them too.
 */
export async function perform(
  hosts: ClusterHosts,
  action: FormerAction,
  observers: readonly ListedObserver[] = [],
): Promise<Outcome> {
  const { cluster, transport, signal } = hosts;
  if (isListAction(action)) return reconfigure(hosts, action);
  const { address } = action;
  const members = 'ensemble' in action ? action.ensemble.map((member) => member.address) : [];
  const host = hostView(cluster, address);
  const missing = [address, ...members].find((one) => hostView(cluster, one) === undefined);
  if (host === undefined || missing !== undefined)
    return failed(`the cluster file has no host ${missing}`, 'add it to `hosts` in the cluster file');
  if (action.kind === 'update' && action.observers !== undefined) {
    const outcome = await listObservers(hosts, { ...action, observers: action.observers });
    if (outcome !== null) return outcome;
  }
  if (action.kind === 'seed' && action.isBeside === true) return seedBeside(hosts, host, action);
  const files = 'ensemble' in action ? await preparedFiles(hosts, host, action, observers) : null;
  if (files !== null && 'kind' in files) return files;
  const input = files === null ? [] : inputFor(action, files, observers);
  if ('kind' in input) return input;
  const isNew = action.kind === 'install' || action.kind === 'join' || action.kind === 'seed';
  const others = members.filter((member) => member !== address);
  const ownership = isNew ? await ownershipOn(hosts, others) : unknownOwnership;
  const stdin = linesOf(input);
  const script = actionScript(host, action, ownership, files?.dynamic?.path ?? null);
  const hasOwnCommand = action.kind === 'update' && action.whileStopped !== undefined;
  const limitMs = hasOwnCommand ? ownCommandMs : timeoutMs;
  const result = await transport.run(host.dial, script, { stdin, timeoutMs: limitMs, signal });
  if (result.kind === 'unknown') return unknownOn(host, result.reason);
  const { evidence, code, detail } = actionReport(result);
  const isStarted = result.status === 0 || code === 'start' || code === 'not-running';
  const isListed = action.kind === 'update' || action.kind === 'install' || action.kind === 'seed';
  const changed =
    isStarted && isListed && files !== null ? await checkListAfterStart(hosts, host, files, evidence) : null;
  if (changed !== null) return changed;
  if (result.status !== 0) return { kind: 'failed', evidence, ...explain(host, code, detail) };
  const lacking =
    action.kind === 'seed' && files !== null ? await checkOptions(hosts, host, files, others) : null;
  if (lacking !== null) return lacking;
  return action.kind === 'fence' ? checkPorts(hosts, host, evidence) : { kind: 'done', evidence };
}

async function reconfigure(hosts: ClusterHosts, action: FormerList): Promise<Outcome> {
  const outcome = await changeList(hosts.cluster, action, hosts.signal);
  if (outcome.kind !== 'done' || action.handsOver !== true) return outcome;
  return { ...outcome, evidence: [...outcome.evidence, ...(await releaseClients(hosts, action.address))] };
}

/** Starts a second server beside the member. No file of the member changes, so the operator's own tool has nothing to write. */
async function seedBeside(hosts: ClusterHosts, host: HostView, action: FormerSeed): Promise<Outcome> {
  const [member] = await memberFiles(hosts, [host.address]);
  if (member === undefined) return unknownOn(host, `${host.configurationPath} can't be read`);
  const { text } = member.files.zooCfg;
  const stdin = linesOf([
    secondSettings(hosts.cluster, host, text, action),
    '',
    `${action.id}\n`,
    action.stamp,
  ]);
  return runScript(hosts, host, `${readFiles}${startSecond(hosts.cluster, host, text)}`, stdin);
}

/** Ends the second server on a host, and deletes its files. Never throws. */
export async function removeSecondServer(hosts: ClusterHosts, address: Address): Promise<void> {
  const host = hostView(hosts.cluster, address);
  if (host !== undefined) await runScript(hosts, host, dropSecond);
}

async function runScript(
  { transport, signal }: ClusterHosts,
  host: HostView,
  text: string,
  stdin = '',
): Promise<Outcome> {
  const script = `${scriptStart(host, unknownOwnership, null)}${text}`;
  const result = await transport.run(host.dial, script, { stdin, timeoutMs, signal });
  if (result.kind === 'unknown') return unknownOn(host, result.reason);
  const { evidence, code, detail } = actionReport(result);
  return result.status === 0
    ? { kind: 'done', evidence }
    : { kind: 'failed', evidence, ...explain(host, code, detail) };
}

function linesOf(texts: readonly string[]): string {
  return texts.map((text) => `${Buffer.from(text, 'latin1').toString('base64')}\n`).join('');
}

function unknownOn({ address }: HostView, reason: string): Outcome {
  return { kind: 'unknown', reason, evidence: [], remedy: `check the server on ${address}` };
}

/** The files that the script writes. The operator's own tool has written its part of them before, if the cluster file names one. */
async function preparedFiles(
  hosts: ClusterHosts,
  host: HostView,
  action: ListedAction,
  observers: readonly ListedObserver[],
): Promise<ServerFiles | Outcome> {
  if (hosts.cluster.serverListCommand === undefined) return filesFor(hosts, host, action);
  const earlier = action.kind === 'seed' ? await removeEarlierSeed(hosts, action) : null;
  if (earlier === 'runs') return filesFor(hosts, host, action);
  if (earlier !== null && earlier.kind !== 'done') return earlier;
  // A seed tries what the tool writes for the later member, while every member still serves.
  const listed: ListedAction =
    action.kind === 'seed' ? { ...action, kind: 'install', ensemble: action.target } : action;
  const files = await filesFor(hosts, host, listed);
  if ('kind' in files) return files;
  const serverId = newId(listed, observers) ?? null;
  return (
    (await runListCommand(hosts, host, { ...files, serverId })) ?? filesFor(hosts, host, action, serverId)
  );
}

/**
 * Removes what an earlier try has left. With the files that the tool writes, its server could start as a voter, with the id of a member
 * that still serves. `runs`: the tool must not change the files, because the server receives the data, or this run did not start it.
 */
async function removeEarlierSeed(
  hosts: ClusterHosts,
  { address, stamp }: FormerSeed,
): Promise<Outcome | 'runs' | null> {
  const seen = await observeHost(hosts, address);
  if (seen.kind === 'unknown') return failed(seen.reason, `check that commands reach ${address}`);
  const isOurs = seen.stamp === stamp;
  if (seen.running && !isOurs) return 'runs';
  const copy = seen.running ? await observeSeed(hosts, address, address) : null;
  // Before the data, a server receives only votes.
  if ((copy?.receivedBytes ?? 0) >= 100_000) return 'runs';
  return isOurs ? perform(hosts, { kind: 'fence', address, isSeed: true }) : null;
}

/** The server id that the action writes. */
function newId(action: ListedAction, observers: readonly ListedObserver[]): number | undefined {
  const { address, ensemble } = action;
  if (action.kind === 'seed') return action.id;
  return idOf(ensemble, address) ?? idOf(action.observers ?? observers, address);
}

/** The lines that the script reads: `zoo.cfg`, the dynamic file, `myid`, and the stamp of a new member. Or why there are none. */
function inputFor(
  action: ScriptedAction,
  { zooCfg, dynamic }: ServerFiles,
  observers: readonly ListedObserver[],
): readonly string[] | Outcome {
  if (!('ensemble' in action)) return [];
  const { address, ensemble } = action;
  const id = newId(action, observers);
  if (id === undefined)
    return failed(`${describeEnsemble(ensemble)} does not contain ${address}`, 'make a new plan');
  return [zooCfg.text, dynamic?.text ?? '', `${id}\n`, action.stamp ?? ''];
}

/** The files that the script writes, or why there are none. `serverId`: the id in the server list of the host, if `myid` can differ. */
async function filesFor(
  hosts: ClusterHosts,
  host: HostView,
  action: ListedAction,
  serverId?: number | null,
): Promise<ServerFiles | Outcome> {
  const { cluster } = hosts;
  const { ensemble } = action;
  const withId = (files: ServerFiles): ServerFiles =>
    serverId === undefined ? files : { ...files, serverId };
  const remedy = 'correct the file, or make this change by hand';
  if (action.kind !== 'update') {
    const seen = await memberFiles(hosts, [
      ...new Set([host.address, ...ensemble.map((one) => one.address)]),
    ]);
    const members = seen.map((one) =>
      one.host.address === host.address ? { ...one, files: withId(one.files) } : one,
    );
    const keeps = action.kind === 'join' && action.leftovers === 'keep';
    const list = action.kind === 'seed' ? action.target : ensemble;
    const member = newMemberFiles(cluster, host, list, members, keeps);
    const made =
      member.kind === 'unsupported'
        ? member
        : action.kind === 'seed'
          ? seedFiles(cluster, { ...member.files, serverId: idOf(list, host.address) ?? null }, action)
          : observerFiles(cluster, action, member.files);
    return made.kind === 'files' ? made.files : failed(made.reason, remedy);
  }
  const { address, configurationPath } = host;
  const seen = await observeHost(hosts, address);
  if (seen.kind === 'unknown') return failed(seen.reason, `check that commands reach ${address}`);
  if (seen.files === null)
    return failed(
      `there is no ${configurationPath} on ${address}`,
      `check that ${address} is a member, and correct paths.configuration in the cluster file`,
    );
  const written = withList(address, withId(seen.files), { ...action, cluster, reader: address });
  if (written.kind !== 'files') return failed(`${address}: ${written.reason}`, remedy);
  const { zooCfg } = written.files;
  const lines = await linesToWrite(hosts, host, action, seen);
  if (lines === null) return failed(`the Java options on ${address} can't be read`, `check ${address}`);
  return {
    ...written.files,
    zooCfg: { ...zooCfg, text: withSettings(zooCfg.text, lines) },
  };
}

/** The files of those hosts that answer and have a `zoo.cfg`. */
async function memberFiles(
  hosts: ClusterHosts,
  addresses: readonly Address[],
): Promise<readonly MemberFiles[]> {
  const answers = await Promise.all(addresses.map((address) => observeHost(hosts, address)));
  return answers.flatMap((answer) => {
    const host = hostView(hosts.cluster, answer.address);
    if (answer.kind === 'unknown' || answer.files === null || host === undefined) return [];
    return [{ host, files: answer.files }];
  });
}

/** Fails if a seed lacks Java options of the members. It is removed: with the options, it must start again. */
async function checkOptions(
  hosts: ClusterHosts,
  host: HostView,
  { zooCfg }: ServerFiles,
  others: readonly Address[],
): Promise<Outcome | null> {
  const members = others.flatMap((address) => hostView(hosts.cluster, address) ?? []);
  const lacking = await optionsLackingOn(hosts, host, settingsIn(zooCfg.text), members);
  if (lacking === null) return null;
  const { address } = host;
  await perform(hosts, { kind: 'fence', address, isSeed: true });
  return failed(
    `the server on ${address} starts with ${lacking.seen}, unlike the members`,
    `give it the Java options of ${lacking.source}, or other values for them: ${lacking.wanted}`,
  );
}

/** A fenced server must not answer at its ports either: `commands.running` can be wrong. */
async function checkPorts(
  { transport, signal }: ClusterHosts,
  { dial, ports: { clientPort, quorumPort, electionPort } }: HostView,
  evidence: readonly string[],
): Promise<Outcome> {
  const ports = [clientPort, quorumPort, electionPort];
  const open = await openPorts(connectorOver(transport), dial, ports, signal);
  if (signal.aborted) {
    const reason = `stopped before the ports of ${dial} were checked`;
    return { kind: 'unknown', reason, evidence, remedy: 'repeat the step' };
  }
  if (open.length === 0)
    return { kind: 'done', evidence: [...evidence, `no connection to ${ports.join(', ')}`] };
  const reason = `${dial} still accepts connections at ${open.join(', ')}`;
  return failed(reason, 'stop the program that listens there', evidence);
}
