// Observes a live cluster: members, leader and versions.

import { compareVersions } from '../../model/change/upgrade.js';
import { conflictRecheckMs } from '../../engine/observe/ensemble-conflicts.js';
import { isServerRunning } from '../../engine/contract/observation.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import {
  type Address,
  addressesIn,
  addressOf,
  describeEnsemble,
  type Ensemble,
  idOf,
  type IdPolicy,
  type Member,
  sameEnsemble,
} from '../../model/ensemble.js';
import { parseAddress } from '../../model/address.js';
import { isFenced } from '../../engine/observe/stage-reading.js';
import { maxFurtherHosts, merged } from './survey-cluster.js';
import { observersIn } from '../../engine/observe/observers.js';
import {
  type ClusterSnapshot,
  conditionByPort,
  leadersOf,
  reconfigurableHost,
  takeSnapshot,
} from '../../engine/observe/cluster-snapshot.js';
import { serverLines } from '../../engine/journal/event-wording.js';
import { runningWithoutService } from '../../engine/observe/idle-members.js';
import { listUnknown } from '../../engine/observe/preflight.js';
import { failureLines } from '../../output/status/failure-text.js';
import { conflictWords } from '../../output/status/health-wording.js';
import { closedPort, type Silence, unmonitoredWords } from '../../output/status/silence.js';
import { halfGrownLines } from '../../output/status/standalone-wording.js';
import { plainPalette } from '../../output/text/palette.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { Shortcut } from '../../planner/plan.js';
import type { StageFindings } from '../../planner/request.js';
import type { Move } from '../../planner/work/move.js';
import { pause } from '../../remote/pause.js';
import { notAsExpected } from '../problem.js';
import { deadline, within } from './cluster.js';
import { spell } from '../../engine/contract/next-command.js';
import { canJoinLists } from '../../output/status/server-lists.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { unstartableMembers } from '../../engine/observe/server-lists.js';

/** The current ensemble, and what a live cluster reports. A request overrides `leader` and `zookeeper`. */
export interface PlanningFacts {
  readonly current: Ensemble;
  /** What these facts come from. */
  readonly snapshot?: ClusterSnapshot;
  readonly platform?: string;
  readonly cluster?: string;
  readonly idPolicy?: IdPolicy;
  readonly leader?: Address | null;
  readonly zookeeper?: string;
  /** What each member and observer reports. */
  readonly versions?: ReadonlyMap<Address, string>;
  /** Members whose server does not run. */
  readonly down?: readonly Address[];
  /** Members whose server runs, but does not follow the leader. A plan counts them as down. */
  readonly idle?: readonly Address[];
  /** The list that the plan leads to, if members have both `current` and this one. */
  readonly halfDoneTarget?: Ensemble;
  /** Those of `down` that can't start as they are: they have no data, or not the present server list. */
  readonly unstartable?: readonly Address[];
  /** Those of `down` that have neither data nor a `myid`. */
  readonly empty?: readonly Address[];
  /** The members that the request moves, with their machines. */
  readonly moves?: readonly Move[];
  /** Members that do not answer: neither the server nor its host. */
  readonly silent?: readonly Address[];
  /** Members whose server answers, but not their host. */
  readonly hostsUnobserved?: readonly Omit<Silence, 'serves'>[];
  /** Members that run, and whose client ports this machine does not reach. */
  readonly closed?: readonly Silence[];
  /** What can't be checked during a run, a sentence each. */
  readonly unchecked?: readonly string[];
  /** What the platform adds to the findings about the stages. */
  readonly stageFindings?: StageFindings;
  readonly shortcuts?: readonly Shortcut[];
  readonly observers?: readonly KnownObserver[];
  /** Whether the servers run with `reconfigEnabled=true`. */
  readonly reconfigure?: boolean;
  /** Whether the servers authenticate each other by Kerberos. */
  readonly quorumKerberos?: boolean;
  /** The servers that each start gives their usual id and server list. */
  readonly fixedLists?: readonly Address[];
}

export function observeCluster(cluster: LiveCluster, stop?: AbortSignal): Promise<ClusterSnapshot> {
  return within(30_000, stop, (signal) =>
    takeSnapshot(cluster.platformFor([]), cluster.hosts.listed, signal, [], { boot: true }),
  );
}

/** Observes a cluster. Throws when two members lead, also the second time: no plan is safe then. */
async function withOneLeader(cluster: LiveCluster, stop: AbortSignal): Promise<ClusterSnapshot> {
  // A server on a spare host is not a member. `apply` refuses the host.
  const leadingMembers = ({ services }: ClusterSnapshot): readonly Address[] =>
    leadersOf(services).filter((address) => idOf(cluster.ensemble, address) !== undefined);
  let snapshot = await observeCluster(cluster, stop);
  if (leadingMembers(snapshot).length > 1) {
    await pause(conflictRecheckMs, deadline(30_000, stop));
    snapshot = await observeCluster(cluster, stop);
  }
  const leaders = leadingMembers(snapshot);
  if (leaders.length < 2) return snapshot;
  throw notAsExpected(
    conflictWords({ kind: 'two-leaders', about: leaders, found: null }),
    ...serverLines(snapshot.services.values()).map((line) => `  ${line}`),
    ...halfGrown(cluster, snapshot).map((line) => `  ${line}`),
    '  `succession explain two-leaders` says what to do. Then plan again.',
  );
}

function halfGrown({ ensemble, platform }: LiveCluster, snapshot: ClusterSnapshot): readonly string[] {
  return halfGrownLines(
    platform,
    ensemble.map(({ address }) => {
      const host = snapshot.hosts.get(address);
      const running = host?.kind === 'observed' ? host.running : null;
      return { address, running, mode: snapshot.services.get(address)?.mode ?? null };
    }),
  );
}

/** What is probably wrong if `odd` has another server list than the cluster file: the side with fewer members. */
function wrongPlace(
  { ensemble, membersKey }: LiveCluster,
  { hosts }: ClusterSnapshot,
  odd: Address,
  file: string,
): string {
  const agreeing = ensemble.filter(({ address }) => {
    const host = hosts.get(address);
    return host?.kind === 'observed' && host.ensemble !== null && sameEnsemble(host.ensemble, ensemble);
  });
  return 2 * agreeing.length > ensemble.length ? `the server list on ${odd}` : `\`${membersKey}\` in ${file}`;
}

/** Also observes those of `members` that `known` lacks, as far as the cluster can reach them. */
export async function withFurtherHosts(
  cluster: LiveCluster,
  known: ClusterSnapshot,
  members: readonly Member[],
  stop: AbortSignal,
): Promise<ClusterSnapshot> {
  const unasked = members.filter(
    (member) => !known.services.has(member.address) && isReachable(cluster, member),
  );
  const hosts = [...new Map(unasked.map((member) => [member.address, member])).values()]
    .slice(0, maxFurtherHosts)
    .map(({ id, address }) => ({ address, replaces: addressOf(cluster.ensemble, id) ?? null }));
  if (hosts.length === 0) return known;
  const wider = await cluster.withHosts(hosts);
  const listed = hosts.map(({ address }) => address);
  return merged(known, await observeCluster({ ...wider, hosts: { ...wider.hosts, listed } }, stop));
}

/** A server list is external input. Many members have a wildcard as their own address. */
export function isReachable({ hosts, platform }: LiveCluster, { address }: Member): boolean {
  if (hosts.others !== 'allowed' || address === '0.0.0.0' || address === '::') return false;
  return parseAddress(address, traitsOf(platform).addressKind, 'a server list').ok;
}

/** Observes the hosts of the cluster file. Throws when no plan is safe, whatever it changes. */
export async function firstSnapshot(cluster: LiveCluster, stop: AbortSignal): Promise<ClusterSnapshot> {
  const snapshot = await withOneLeader(cluster, stop);
  const [danger, ...remedy] = halfGrown(cluster, snapshot);
  // Without a remedy here, the later check of the server lists has the next step.
  if (danger !== undefined && remedy.length > 0)
    throw notAsExpected(danger, ...remedy.map((line) => `  ${line}`));
  return snapshot;
}

/** The error for members with another server list than the cluster file. `ways`: who has which list, and what helps. */
export function otherListError(
  cluster: LiveCluster,
  file: string,
  snapshot: ClusterSnapshot,
  ways: readonly string[],
): Error {
  const lead =
    reconfigurableHost(snapshot) === null
      ? 'See how to go on'
      : 'No run changes a dynamic list. This names the pod, and prints the kubectl commands that repair the list';
  if (!canJoinLists(cluster.platform))
    return notAsExpected(
      `The server lists do not fit the members ${describeEnsemble(cluster.ensemble)}, so this run can't begin.`,
      ...[...ways, `${lead}: ${spell({ kind: 'status' }, file)}`].map((line) => `  ${line}`),
    );
  const odd = [...snapshot.hosts.values()].find(
    (host) =>
      host.kind === 'observed' &&
      host.ensemble !== null &&
      !isFenced(host) &&
      !sameEnsemble(host.ensemble, cluster.ensemble),
  );
  const [address, list] = odd?.kind === 'observed' ? [odd.address, odd.ensemble ?? []] : ['A member', null];
  return notAsExpected(
    `${address} has ${list === null ? 'another server list' : `the server list ${describeEnsemble(list)}`}, but ${file} says ${describeEnsemble(cluster.ensemble)}.`,
    ...[
      ...serverLines(snapshot.services.values()),
      ...nameLines(snapshot, cluster.ensemble, address, file),
      `If that is a mistake, correct ${wrongPlace(cluster, snapshot, address, file)}. If a run has begun this change, continue it: succession runs`,
      ...ways,
    ].map((line) => `  ${line}`),
  );
}

/** What a plan needs to know of a live cluster, whose members have the server list `current`. */
export function planningFacts(
  filed: LiveCluster,
  current: Ensemble,
  snapshot: ClusterSnapshot,
): PlanningFacts {
  const cluster = { ...filed, ensemble: current };
  const unsure = listUnknown(cluster.ensemble, snapshot);
  if (unsure !== null) throw notAsExpected(...failureLines(unsure, plainPalette));
  const leaders = leadersOf(snapshot.services);
  const versions = [...snapshot.services.values()].flatMap((service) =>
    service.version === null ? [] : [service.version],
  );
  const unobserved = addressesIn(cluster.ensemble).flatMap((address) => {
    const host = snapshot.hosts.get(address);
    if (host?.kind !== 'unknown' || host.obstacle === 'stopped') return [];
    const answers =
      host.obstacle === 'script-failed' || conditionByPort(snapshot.services, address).kind === 'serves';
    return [{ address, reason: host.reason, cause: host.cause, answers }];
  });
  const observers = observersIn(snapshot, cluster.ensemble);
  const idle = runningWithoutService(snapshot, addressesIn(cluster.ensemble));
  const down = addressesIn(cluster.ensemble).filter(
    (address) => isServerRunning(snapshot.hosts.get(address)) === false,
  );
  return {
    snapshot,
    platform: cluster.platform,
    cluster: cluster.name,
    ...cluster.services?.planning,
    idPolicy: cluster.idPolicy,
    current: cluster.ensemble,
    leader: leaders.length === 1 ? (leaders[0] ?? null) : null,
    zookeeper: versions.toSorted(compareVersions)[0] ?? cluster.zookeeperVersion,
    reconfigure: reconfigurableHost(snapshot) !== null,
    fixedLists: [...snapshot.hosts.values()].flatMap((host) =>
      host.kind === 'observed' && host.hasFixedList === true ? [host.address] : [],
    ),
    quorumKerberos: [...snapshot.hosts.values()].some(
      (host) => host.kind === 'observed' && host.quorumKerberos === true,
    ),
    observers,
    versions: new Map(
      addressesIn(cluster.ensemble, observers).flatMap((address) => {
        const version = snapshot.services.get(address)?.version ?? null;
        return version === null ? [] : [[address, version]];
      }),
    ),
    silent: unobserved.filter(({ answers }) => !answers).map(({ address }) => address),
    hostsUnobserved: unobserved.filter(({ answers }) => answers),
    idle,
    closed: addressesIn(cluster.ensemble).flatMap((address) => {
      const service = idle.includes(address) ? undefined : snapshot.services.get(address);
      return (service && closedPort(service, snapshot)) ?? [];
    }),
    unchecked: unmonitoredWords([...snapshot.services.values()]),
    unstartable: unstartableMembers(snapshot, current),
    empty: down.filter((address) => {
      const host = snapshot.hosts.get(address);
      return host?.kind === 'observed' && !host.hasData && host.serverId === null;
    }),
    down,
  };
}

/**
 * The lines of two members that name one server in different ways, if they do. `other`: the member with
 * another list.
 */
function nameLines(
  { hosts }: ClusterSnapshot,
  ensemble: Ensemble,
  other: Address,
  file: string,
): readonly string[] {
  const nameOn = (member: Address, id: number): { readonly name: Address; readonly words: string } | null => {
    const host = hosts.get(member);
    if (host?.kind !== 'observed') return null;
    const name = host.ensemble?.find((server) => server.id === id)?.address;
    const place = host.listPlaces?.get(id);
    return name === undefined || place === undefined
      ? null
      : { name, words: `${member}: ${place}: server.${id} is ${name}` };
  };
  for (const { id, address } of ensemble) {
    const found = nameOn(other, id);
    // Two hosts that answer under their own names are no aliases.
    if (found === null || found.name === address || hosts.has(found.name)) continue;
    const usual = addressesIn(ensemble)
      // A server's own line can have any name.
      .filter((member) => member !== address)
      .map((member) => nameOn(member, id))
      .find((line) => line?.name === address);
    return [
      found.words,
      ...(usual == null ? [] : [usual.words]),
      `If both names lead to one server, add this to \`hosts\` in ${file}: {address: ${address}, aliases: [${found.name}]}`,
    ];
  }
  return [];
}
