// Observes a live cluster: members, leader and versions.

import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import type { Lookout } from '../../clients/lookout.js';
import { observersIn } from '../../engine/observe/observers.js';
import {
  leadersOf,
  reconfigurableHost,
  takeSnapshot,
  type ClusterSnapshot,
} from '../../engine/observe/cluster-snapshot.js';
import { serverLines } from '../../engine/journal/event-wording.js';
import { listUnknown } from '../../engine/observe/preflight.js';
import { failureLines } from '../../output/status/failure-text.js';
import { plainPalette } from '../../output/text/palette.js';
import { conflictWords } from '../../output/status/health-wording.js';
import { closedPort, unmonitoredWords } from '../../output/status/silence.js';
import { halfGrownLines } from '../../output/status/standalone-wording.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { pause } from '../../remote/pause.js';
import { deadline, withTransport } from './cluster.js';
import { CommandError, exitStatus } from '../exit-status.js';
import { valueOf } from '../options/change-options.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import type { PlanningFacts } from '../plan/plan-document.js';

/** Reads a cluster file, and asks members for what it does not say. Throws bad input with the place of the fault. */
export async function readCluster(file: string, lookout?: Lookout): Promise<LiveCluster> {
  // `plan` without a cluster starts faster without the YAML parser.
  const { loadClusterFile } = await import('../../platforms/read-cluster.js');
  return valueOf(await valueOf(await loadClusterFile(file)).open(deadline(30_000), lookout));
}

/** Observes all hosts of a cluster once. */
export function observeCluster(cluster: LiveCluster): Promise<ClusterSnapshot> {
  return withTransport(cluster, (transport) =>
    takeSnapshot(cluster.platformOver(transport, []), cluster.hosts.listed, deadline(30_000), [], {
      boot: true,
    }),
  );
}

/**
 * In ms, before conflicts are observed again. After an election, two members can report that they lead for one tick, and
 * a follower reports the old epoch until the next transaction.
 */
export const secondLookMs = 2500;

/** Observes a cluster. Throws with exit status 5 when two members lead, also the second time: no plan is safe then. */
async function withOneLeader(cluster: LiveCluster): Promise<ClusterSnapshot> {
  // A server on a spare host is not a member. `apply` refuses the host.
  const leadingMembers = ({ services }: ClusterSnapshot): readonly Address[] =>
    leadersOf(services).filter((address) => idOf(cluster.ensemble, address) !== undefined);
  let snapshot = await observeCluster(cluster);
  if (leadingMembers(snapshot).length > 1) {
    await pause(secondLookMs, deadline(30_000));
    snapshot = await observeCluster(cluster);
  }
  const leaders = leadingMembers(snapshot);
  if (leaders.length < 2) return snapshot;
  throw new CommandError(exitStatus.notAsExpected, [
    conflictWords({ kind: 'two-leaders', about: leaders, found: null }),
    ...serverLines(snapshot.services.values()).map((line) => `  ${line}`),
    ...halfGrown(cluster, snapshot).map((line) => `  ${line}`),
    '  `succession explain two-leaders` says what to do. Then plan again.',
  ]);
}

/** The way on if one of several members runs standalone; otherwise empty. On DC/OS, Exhibitor writes the server list. */
function halfGrown({ ensemble, platform }: LiveCluster, snapshot: ClusterSnapshot): readonly string[] {
  if (traitsOf(platform).supervised) return [];
  return halfGrownLines(
    ensemble.map(({ address }) => {
      const host = snapshot.hosts.get(address);
      const running = host?.kind === 'observed' ? host.running : null;
      return { address, running, mode: snapshot.services.get(address)?.mode ?? null };
    }),
  );
}

/** The state of a live cluster. Throws with exit status 5 when it does not match the cluster file. */
export async function planningFacts(cluster: LiveCluster, file: string): Promise<PlanningFacts> {
  const snapshot = await withOneLeader(cluster);
  const [danger, ...way] = halfGrown(cluster, snapshot);
  if (danger !== undefined)
    throw new CommandError(exitStatus.notAsExpected, [danger, ...way.map((line) => `  ${line}`)]);
  for (const member of cluster.ensemble) {
    const host = snapshot.hosts.get(member.address);
    const list = host?.kind === 'observed' ? host.ensemble : null;
    if (list !== null && !sameEnsemble(list, cluster.ensemble)) {
      throw new CommandError(exitStatus.notAsExpected, [
        `${member.address} has the server list ${describeEnsemble(list)}, but ${file} says ${describeEnsemble(cluster.ensemble)}.`,
        ...serverLines(snapshot.services.values()).map((line) => `  ${line}`),
        ...nameLines(snapshot, cluster.ensemble, member.address, file).map((line) => `  ${line}`),
        `  Correct \`${cluster.membersKey}\` in ${file}, or complete the unfinished change: succession runs`,
      ]);
    }
  }
  const unsure = listUnknown(cluster.ensemble, snapshot);
  if (unsure !== null) throw new CommandError(exitStatus.notAsExpected, failureLines(unsure, plainPalette));
  const leaders = leadersOf(snapshot.services);
  const versions = [...snapshot.services.values()].flatMap((service) =>
    service.version === null ? [] : [service.version],
  );
  const unobserved = addressesIn(cluster.ensemble).flatMap((address) => {
    const host = snapshot.hosts.get(address);
    if (host?.kind !== 'unknown') return [];
    const answers = host.isReached === true || (snapshot.services.get(address)?.mode ?? null) !== null;
    return [{ address, reason: host.reason, cause: host.cause, answers }];
  });
  const observers = observersIn(snapshot, cluster.ensemble);
  return {
    snapshot,
    platform: cluster.platform,
    cluster: cluster.name,
    ...(cluster.stageFindings === null ? {} : { stageFindings: cluster.stageFindings }),
    idPolicy: cluster.idPolicy,
    current: cluster.ensemble,
    leader: leaders.length === 1 ? (leaders[0] ?? null) : null,
    zookeeper: versions[0] ?? cluster.zookeeperVersion,
    reconfigure: reconfigurableHost(snapshot) !== null,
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
    silent: unobserved.filter((one) => !one.answers).map((one) => one.address),
    unseen: unobserved.filter((one) => one.answers),
    closed: addressesIn(cluster.ensemble).flatMap((address) => {
      const service = snapshot.services.get(address);
      return (service && closedPort(service, snapshot)) ?? [];
    }),
    unchecked: unmonitoredWords([...snapshot.services.values()]),
    down: addressesIn(cluster.ensemble).filter((address) => {
      const host = snapshot.hosts.get(address);
      return host?.kind === 'observed' && !host.running;
    }),
  };
}

/** The lines of two members that name one server in different ways, if they do. `other`: the member with another list. */
function nameLines(
  { hosts }: ClusterSnapshot,
  ensemble: Ensemble,
  other: Address,
  file: string,
): readonly string[] {
  const nameOn = (member: Address, id: number): { readonly name: Address; readonly words: string } | null => {
    const host = hosts.get(member);
    if (host?.kind !== 'observed') return null;
    const name = host.ensemble?.find((one) => one.id === id)?.address;
    const place = host.listPlaces?.get(id);
    return name === undefined || place === undefined
      ? null
      : { name, words: `${member}: ${place}: server.${id} is ${name}` };
  };
  for (const { id, address } of ensemble) {
    const found = nameOn(other, id);
    if (found === null || found.name === address) continue;
    const usual = addressesIn(ensemble)
      // A server's own line can have any name.
      .filter((member) => member !== address)
      .map((member) => nameOn(member, id))
      .find((one) => one?.name === address);
    return [
      found.words,
      ...(usual == null ? [] : [usual.words]),
      `If both names lead to one server, add this to \`hosts\` in ${file}: {address: ${address}, aliases: [${found.name}]}`,
    ];
  }
  return [];
}
