// Finds the members of a StatefulSet, and how their servers are set up. It reads the running pods, and assumes no chart.

import { join } from 'node:path/posix';
import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import type { Address } from '../../../model/ensemble.js';
import { type Checked, refuse } from '../../../model/fault.js';
import { formatList } from '../../../model/wording.js';
import type { CommandResult, Transport } from '../../../remote/transport.js';
import type { HostClient } from '../../../servers/host/run-script.js';
import { isWildcard } from '../../../servers/member/zoo-cfg/named-list.js';
import {
  type FoundMember,
  memberOn,
  type MemberReading,
  membersIn,
  foundPorts,
} from '../../../servers/member/discover/found-member.js';
import { readServers } from '../../../servers/member/discover/read-servers.js';
import { cacheSecondsOn } from '../../../servers/member/dns-cache.js';
import { isSettingOn } from '../../../servers/member/read-server.js';
import { execTransport } from '../api/exec-transport.js';
import { type ApiFailure, kubectlLine } from '../api/kubectl.js';
import type { PodContainer } from '../api/objects.js';
import { ordinalOf, podInName, podNamesIn, readSet, type SetView, wantedPods } from '../api/read-set.js';
import type { FoundSet, PodServers, SetCluster, SetFile } from '../cluster-file.js';
import { operatorOwner } from '../observe/operators.js';
import { hasJustRestarted, podState } from '../observe/pod-state.js';
import { clusterSpecOfSet } from '../observe/set-hosts.js';

/** Faults have the name of the file. Read-only. */
export async function findSet(
  file: SetFile,
  fileName: string,
  signal: AbortSignal,
): Promise<Checked<SetCluster>> {
  const { kubernetes: place } = file;
  const fault = (message: string, remedy: string): Checked<never> =>
    refuse({ rule: 'statefulset', place: fileName, message, remedy });
  const answer = await readSet({ place, signal });
  if (answer.kind === 'failed')
    return fault(
      `The StatefulSet ${place.statefulSet} in the namespace ${place.namespace} can't be read: ${answer.reason}.`,
      apiRemedy(file, answer),
    );
  const view = answer.value;
  const { containers } = view.set.spec.template.spec;
  const candidates = likelyFirst(containers).filter((name) => name === (place.container ?? name));
  const [likely] = candidates;
  if (likely === undefined)
    return fault(
      `The pods have no container ${place.container}.`,
      `Name one of ${formatList(containers.map(({ name }) => name))}.`,
    );
  if (view.set.spec.replicas === 0)
    return fault(
      `The StatefulSet ${place.statefulSet} has replicas: 0, so it has no members.`,
      'Start its pods with the chart.',
    );
  let why: Pick<FoundSet, 'unread' | 'isUnanswered'> = {};
  for (const container of candidates) {
    const { transport, missed } = notingMisses(execTransport(place, container));
    const readings = await readContainers({ transport, signal }, view, container);
    const members = membersIn(readings).filter(({ server }) => server.pid !== 0);
    const [model] = members;
    if (model !== undefined)
      return { ok: true, value: await withServers(file, view, container, { model, members }, signal) };
    // A container in a crash loop can end while it is read, which says nothing about its image.
    const without = readings
      .filter((reading) => reading.kind === 'none')
      .filter(({ asked }) => !hasJustRestarted(view, asked, container));
    const silent = without.find(({ asked }) => missed.has(asked));
    if (silent !== undefined) why = { unread: silent.reason, isUnanswered: true };
    else if (why.unread === undefined) why = { unread: without[0]?.reason };
  }
  const found = {
    ...identityOfSet(view),
    container: likely,
    pods: podsOf(view, []),
    servers: null,
    ...why,
  };
  return { ok: true, value: { ...file, found } };
}

function identityOfSet({ set }: SetView): Pick<FoundSet, 'uid' | 'owner'> {
  const owner = operatorOwner(set);
  return { uid: set.metadata.uid, ...(owner && { owner }) };
}

/** `missed` gets the hosts whose command had no answer. A missing right or shell is an answer. */
function notingMisses(exec: Transport) {
  const missed = new Map<string, CommandResult & { readonly kind: 'unknown' }>();
  const run: Transport['run'] = async (host, command, options) => {
    const result = await exec.run(host, command, options);
    if (result.kind === 'unknown' && result.cause !== undefined && result.cause !== 'authentication')
      missed.set(host, result);
    return result;
  };
  return { transport: { ...exec, run }, missed };
}

function apiRemedy({ kubernetes: place }: SetFile, { cause }: ApiFailure): string {
  if (cause === 'not-found')
    return `Check the name and the namespace: ${kubectlLine(place, 'get', 'statefulsets')}`;
  if (cause === 'forbidden')
    return 'Log in, or ask for the Role that `succession help kubernetes rights` lists.';
  return `Make this command work, or raise commandTimeout in the cluster file if it is only slow: ${kubectlLine(place, 'get', 'statefulset', place.statefulSet)}`;
}

function likelyFirst(containers: readonly PodContainer[]): readonly string[] {
  return containers.toSorted((a, b) => likelihoodOf(b) - likelihoodOf(a)).map(({ name }) => name);
}

/** The first container can be an exporter of metrics, whose name has the word zookeeper too. */
function likelihoodOf({ name, ports }: PodContainer): number {
  const hasPort = ports.some((port) => port.containerPort === 2181 || port.name === 'client');
  return 2 * Number(hasPort) + Number(/zookeeper|^zk$/.test(name) && !/exporter|metrics/.test(name));
}

function readContainers(
  hosts: HostClient,
  view: SetView,
  container: string,
): Promise<readonly MemberReading[]> {
  const running = [...view.pods.keys()].filter((pod) => podState(view, pod, container).kind === 'runs');
  return Promise.all(running.map(async (pod) => memberOn(await readServers(hosts, pod, []))));
}

async function withServers(
  file: SetFile,
  view: SetView,
  container: string,
  { model, members }: { readonly model: FoundMember; readonly members: readonly FoundMember[] },
  signal: AbortSignal,
): Promise<SetCluster> {
  const servers = serversLike(file, model);
  const found = { ...identityOfSet(view), container, pods: podsOf(view, members), servers };
  const cluster = clusterSpecOfSet({ ...file, found });
  let unread: string | undefined;
  for (const { asked } of members) {
    const { transport, missed } = notingMisses(execTransport(file.kubernetes, container));
    const seconds = await cacheSecondsOn({ cluster, transport, signal }, asked);
    // After a timeout, `seconds` is only Java's default. A container that has crashed meanwhile must not prevent a recovery.
    unread = [...missed.values()].find(({ cause }) => cause === 'timeout' || cause === 'stopped')?.reason;
    const cacheSeconds = seconds === Infinity ? -1 : seconds;
    if (unread === undefined) return { ...file, found: { ...found, servers: { ...servers, cacheSeconds } } };
  }
  return { ...file, found: { ...found, servers: null, unread, isUnanswered: true } };
}

/** None of them is a secret. */
const keptSettings = /^(?:tickTime|initLimit|reconfigEnabled|admin\.(?:enableServer|serverPort|commandURL))$/;

function serversLike({ security }: SetFile, member: FoundMember): PodServers {
  const { server, settings, id } = member;
  const absolute = (path: string): string => (path.startsWith('/') ? path : join('/', server.folder, path));
  return {
    version: server.version,
    ...foundPorts({ security, zookeeper: {} }, member, id),
    configuration: absolute(server.configuration),
    dataDirectory: absolute(server.data),
    dataLogDirectory: absolute(settings.get('dataLogDir') ?? server.data),
    workingDirectory: absolute(server.folder),
    settings: Object.fromEntries([...settings].filter(([key]) => keptSettings.test(key))),
    cacheSeconds: 0,
  };
}

/**
 * A server line belongs to the pod that its name begins with, or else to the pod that has its id. A pod on no line gets the
 * id that the others suggest: charts add a fixed number to the ordinal, usually 1.
 */
export function podsOf(
  { set, pods }: Pick<SetView, 'set' | 'pods'>,
  members: readonly FoundMember[],
): FoundSet['pods'] {
  const [first] = members;
  const offset = first === undefined || first.id === null ? 1 : first.id - ordinalOf(first.asked);
  const wanted = wantedPods(set);
  const lines = members.flatMap(({ servers }) =>
    servers.map(({ id, role, addresses }) => {
      const names = addresses.map(({ host }) => canonicalHost(host)).filter((name) => !isWildcard(name));
      const [named] = names.flatMap((name) => podInName(set.metadata.name, name) ?? []);
      return { id, role, names, pod: named ?? members.find((member) => member.id === id)?.asked };
    }),
  );
  const all = new Set<Address>([...wanted, ...pods.keys(), ...lines.flatMap(({ pod }) => pod ?? [])]);
  const ordered = [...all].toSorted((a, b) => ordinalOf(a) - ordinalOf(b));
  // A standalone server has no server line.
  const namesInTemplate = (address: Address): readonly string[] =>
    podNamesIn(set.metadata.name, set.spec.template.spec).filter((name) => name.startsWith(`${address}.`));
  const namesLike = (address: Address): readonly string[] =>
    lines.flatMap(({ pod = '', names }) =>
      names.flatMap((name) => (name.startsWith(`${pod}.`) ? address + name.slice(pod.length) : [])),
    );
  // Scripts that change the list by `reconfig` make each new pod an observer first.
  const isDynamic = first !== undefined && isSettingOn(first, 'reconfigEnabled');
  const found = ordered.map((address) => {
    const own = lines.filter(({ pod }) => pod === address);
    const elsewhere = isDynamic ? namesLike(address) : namesInTemplate(address);
    return {
      address,
      id: own[0]?.id ?? Math.max(0, ordinalOf(address) + offset),
      isVoter: wanted.includes(address) && (isDynamic || own[0]?.role !== 'observer'),
      names: [...new Set(own.length > 0 ? own.flatMap(({ names }) => names) : elsewhere)],
    };
  });
  // Contradicting lists can give two pods one id. The comparison of the lists reports that.
  return found.map((pod) => ({
    ...pod,
    isVoter: found.find(({ id, isVoter }) => isVoter && id === pod.id) === pod,
  }));
}
