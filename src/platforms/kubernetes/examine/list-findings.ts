// Puts the faults of a dynamic server list into words, and chooses the next repair. Pure.
//
// Only one fault gets commands. Each repair changes the list that the next one starts from, and two pods that start
// empty at the same time could elect a leader of their own.

import type { CheckCode } from '../../../engine/contract/check-codes.js';
import {
  hasOtherHistory,
  memberFinding,
  type MemberFinding,
  needsRebuild,
  type Remedy,
} from '../../../engine/contract/member-checks.js';
import { offer, spell } from '../../../engine/contract/next-command.js';
import { type Address, quorumOf } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { formatList } from '../../../model/wording.js';
import { keepsListWithData } from '../actions/list-file.js';
import { kubectlLine } from '../api/kubectl.js';
import { ordinalOf, type SetView } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';
import {
  type ComparedPod,
  entriesWords,
  entryFor,
  entryLine,
  entryOf,
  type ListComparison,
  type ListFault,
} from '../observe/dynamic-list.js';
import {
  javaClientCommand,
  execLine,
  type JavaProcess,
  renewLogScript,
  secondPodLines,
  setAsideScript,
  writeListScript,
} from './list-commands.js';

export interface PodEvidence {
  /** Null: no server runs, or it was not read. */
  readonly process: JavaProcess | null;
  readonly log: readonly string[];
  /** Why its container does not run, if that is not the list. */
  readonly cause: MemberFinding | null;
}

export interface ListFacts {
  readonly cluster: SetCluster;
  readonly view: SetView;
  readonly comparison: ListComparison;
  readonly pods: readonly (ComparedPod & PodEvidence)[];
  /** While no quorum serves: the pods that have gone, and have left a claim. */
  readonly withClaim: readonly Address[];
  /** The findings of the other checks. */
  readonly others: readonly MemberFinding[];
}

type HandWork = NonNullable<MemberFinding['byHand']>;

/** Commands for a shell, or else what must happen first. */
type Way = HandWork | { readonly remedy: Remedy };

/** A pod that leads alone gives clients wrong data. The removal of an entry makes the quorum smaller, which all others need. */
const order: readonly ListFault['code'][] = [
  'own-ensemble',
  'entry-without-pod',
  'stale-list',
  'not-in-list',
  'stays-observer',
  'empty-pod',
];

export function listFindings(facts: ListFacts): readonly MemberFinding[] {
  const { comparison, pods } = facts;
  const ways = comparison.faults
    .toSorted((a, b) => order.indexOf(a.code) - order.indexOf(b.code))
    .map((fault) => ({ fault, way: wayOf(facts, fault) }));
  const first = ways.find(({ way }) => 'lines' in way);
  return ways.map(({ fault, way }) => {
    const log = pods.find(({ pod }) => pod === fault.pod)?.log ?? [];
    const found = (remedy: Remedy): MemberFinding =>
      memberFinding(fault.code, fault.pod, seenOf(facts, fault), remedy, log);
    if ('remedy' in way) return found(way.remedy);
    const printed = `run the commands that \`${spell({ kind: 'status' })}\` prints under "What to do"`;
    if (fault === first?.fault) return { ...found(printed), byHand: way };
    // One command is for all entries.
    const isIncluded = fault.code === 'entry-without-pod' && first?.fault.code === fault.code;
    return found(
      isIncluded ? printed : `${printed}: first those for ${first?.fault.pod}, then the next ones`,
    );
  });
}

/** Their remedies would lead away from a fault of the list. */
const effectsOnSet: readonly CheckCode[] = ['other-list', 'even-voters', 'leftover-claim', 'data-differ'];
const effectsOnPod: readonly CheckCode[] = [
  'files-differ',
  'not-read',
  'peer-unreachable',
  'ready-not-serving',
];

/** `findings` without those that only follow from `faults`. */
export function withoutListEffects(
  faults: readonly MemberFinding[],
  findings: readonly MemberFinding[],
): readonly MemberFinding[] {
  if (faults.length === 0) return findings;
  const isApart = faults.some(({ code }) => code === 'own-ensemble');
  return findings.filter(({ code, host, effect }) => {
    if (effectsOnSet.includes(code)) return code === 'data-differ' && !isApart;
    const fault = faults.find((one) => one.host === host);
    if (fault === undefined) return true;
    // A pod can also be down for a reason of its own.
    const isExplained = fault.log.length > 0 || ['entry-without-pod', 'empty-pod'].includes(fault.code);
    if (effect === 'cause') return !isExplained || code === 'pod-held';
    return !effectsOnPod.includes(code) && (code !== 'newer-data' || effect !== 'unchecked');
  });
}

function seenOf({ view, comparison, pods }: ListFacts, fault: ListFault): string {
  const { list, holder, isServed } = comparison;
  const named = isServed ? 'the committed server list' : `the newest server list, that of ${holder},`;
  const right = `${named} is ${entriesWords(list)}`;
  if (fault.code === 'entry-without-pod')
    return `this pod has gone, because the StatefulSet has replicas: ${view.set.spec.replicas}, but ${right}. ${quorumWords(comparison)}`;
  const { pod, server, file } = fault.compared;
  switch (fault.code) {
    case 'own-ensemble':
      return `it leads an ensemble of its own, whose server list has only itself, but ${right}. Its clients see other data`;
    case 'empty-pod':
      return 'it has come back empty. Its start script needs a quorum to get the server list, and none serves';
    case 'stays-observer':
      return `it is only an observer, so it has no vote: ${right}`;
    case 'stale-list':
      return server === 'lacks-own-id' || file === null
        ? `it crashes, because its own dynamic file lacks it, although ${right}`
        : `its dynamic file has ${entriesWords(file)}, but ${right}`;
    case 'not-in-list': {
      if (entryOf(list, pod) !== undefined) return `the dynamic list has it under a wrong name: ${right}`;
      const cause = pods.find((one) => one.pod === pod)?.cause ?? null;
      const effects = {
        serves: 'it serves without a vote, and would crash at its next start',
        runs: 'its server has no vote, and does not serve',
        'lacks-own-id': 'it crashes at each start',
        empty: 'it is new, and has no vote yet',
        down: `no server runs there${cause === null ? '' : ` (${cause.seen})`}. It would have no vote`,
      };
      return `${effects[server]}, because the dynamic list lacks it: ${right}`;
    }
  }
}

function quorumWords({ list, faults }: ListComparison): string {
  const voters = list.entries.filter(({ role }) => role === 'participant');
  const gone = faults.filter((fault) => fault.code === 'entry-without-pod' && voters.includes(fault.entry));
  return `A quorum needs ${quorumOf(voters.length)} of its ${voters.length} voters, and the StatefulSet has ${voters.length - gone.length} of them`;
}

function wayOf(facts: ListFacts, fault: ListFault): Way {
  const { comparison, others } = facts;
  const history = others.find((one) => hasOtherHistory(one) && !isAlone(comparison, one.host));
  if (history !== undefined) return { remedy: `first decide which data are right: see ${history.code}` };
  if (!comparison.isServed) return wayWithoutQuorum(facts, fault);
  const leader = leaderCommands(facts);
  if (leader === null) return { remedy: `repeat the command when ${comparison.holder} can be read` };
  if (fault.code !== 'entry-without-pod') return wayOfPod(facts, fault.code, fault.pod, leader);
  const gone = comparison.faults.flatMap((one) => (one.code === 'entry-without-pod' ? one.entry : []));
  return {
    purpose: `take ${formatList(gone.map(({ pod }) => pod))} out of the server list`,
    lines: [leader.reconfig('-remove', gone.map(({ id }) => id).join())],
  };
}

function isAlone({ faults }: ListComparison, host: Address | null): boolean {
  return faults.some(({ code, pod }) => code === 'own-ensemble' && pod === host);
}

interface LeaderCommands {
  readonly reconfig: (option: '-add' | '-remove', value: string) => string;
  /** Must come before a pod starts empty. */
  readonly renewLog: string;
}

/** Null: the leader's process was not read. */
function leaderCommands({ cluster, comparison: { holder }, pods }: ListFacts): LeaderCommands | null {
  const process = pods.find(({ pod }) => pod === holder)?.process ?? null;
  if (process === null || cluster.found.servers === null) return null;
  const client = javaClientCommand(process, cluster.found.servers.clientPort);
  return {
    reconfig: (option, value) => execLine(cluster, holder, ...client, 'reconfig', option, value),
    renewLog: execLine(cluster, holder, 'sh', '-c', renewLogScript(client)),
  };
}

/** The claims of pods that have gone can have writes that no other pod has, so their return comes before a recovery. */
function wayWithoutQuorum({ cluster, view, comparison, withClaim }: ListFacts, fault: ListFault): Way {
  const { kubernetes: place } = cluster;
  if (fault.code === 'own-ensemble') {
    const { holder: host } = comparison;
    const purpose = `stop the clients. If ${host} has the right data, give them and one list to all pods. Each keeps a copy of its own`;
    return { remedy: { repair: 'other', commands: [offer({ kind: 'recover-from-disk', host }, purpose)] } };
  }
  if (!withClaim.includes(fault.pod)) {
    const purpose = 'no list can be changed without a quorum. Give all pods the newest data and one list';
    return { remedy: { repair: 'other', commands: [offer({ kind: 'recover', lost: [] }, purpose)] } };
  }
  const replicas = Math.max(...withClaim.map(ordinalOf)) + 1 - view.set.spec.ordinals.start;
  const owner = view.set.metadata.ownerReferences.find(({ controller }) => controller);
  const where = owner === undefined ? 'the chart' : `the ${owner.kind} ${owner.name}`;
  return {
    purpose: `bring ${formatList(withClaim)} back for a quorum: their claims can have the newest writes. Also set replicas: ${replicas} in ${where}, and lower it only one at a time while all pods serve`,
    lines: [kubectlLine(place, 'scale', `statefulset/${place.statefulSet}`, `--replicas=${replicas}`)],
  };
}

function wayOfPod(
  facts: ListFacts,
  code: ListFault['code'],
  name: Address,
  { reconfig, renewLog }: LeaderCommands,
): Way {
  const { cluster, comparison, pods } = facts;
  const { list } = comparison;
  const own = pods.find(({ pod }) => pod === name);
  const id = cluster.found.pods.find(({ address }) => address === name)?.id;
  invariant(own !== undefined && id !== undefined, `${name} is a pod of the StatefulSet`);
  const misnamed = list.entries.find(({ pod, listedAs }) => pod === name && listedAs !== undefined);
  if (misnamed !== undefined)
    return {
      purpose: `give ${name} its own name in the server list`,
      lines: [reconfig('-add', entryLine(misnamed))],
    };
  if (own.server === 'empty') return { remedy: 'wait until its start script has added it' };
  // The fault forbids a rebuild, but the new start replaces damaged data too.
  const isDamaged = own.cause !== null && needsRebuild(own.cause);
  if ((own.server === 'down' && !isDamaged) || (code === 'stays-observer' && own.server === 'runs')) {
    const readLog = `read its log: ${kubectlLine(cluster.kubernetes, 'logs', name, '-c', cluster.found.container)}`;
    return { remedy: `first make its server run. For that, ${own.cause?.remedy ?? readLog}` };
  }

  // The leader accepts a list only if a quorum of its voters follow already. An observer does not count (`Leader.isQuorumSynced`).
  const voters = list.entries.filter(({ role, pod }) => role === 'participant' && pod !== name);
  const serving = pods.filter(
    ({ pod, server }) => server === 'serves' && voters.some((one) => one.pod === pod),
  );
  const needsItsVote = serving.length < quorumOf(voters.length + 1);
  const asVoter = entryFor(list, { id, pod: name, role: 'participant' });
  if (own.server === 'serves' && (code === 'stays-observer' || code === 'not-in-list'))
    return {
      purpose: `make ${name} a voter${code === 'stays-observer' ? ', unless it is meant to be an observer' : ' again'}`,
      lines: [
        // A server that is in no list returns as a follower without a vote.
        ...(code === 'stays-observer' && needsItsVote ? [reconfig('-remove', `${id}`), 'sleep 10'] : []),
        reconfig('-add', entryLine(asVoter)),
      ],
    };

  const listed = entryOf(list, name);
  const entry = listed ?? (needsItsVote ? entryFor(list, { ...asVoter, role: 'observer' }) : asVoter);
  const entries = [...list.entries.filter(({ pod }) => pod !== name), entry].toSorted((a, b) => a.id - b.id);
  const way = newStart(facts, code, own, entries);
  if ('remedy' in way || (code === 'stale-list' && own.server === 'serves')) return way;
  const addition = listed === undefined ? [reconfig('-add', entryLine(entry))] : [];
  const purpose = listed === undefined ? `add ${name} to the server list, and ${way.purpose}` : way.purpose;
  return {
    purpose: `${purpose}. The first command changes no znode, and makes the leader send all its data`,
    lines: [renewLog, ...addition, ...way.lines],
  };
}

/** Gives a pod these entries as its own list. Unless it follows the leader, it then starts again. */
function newStart(
  { cluster, view, others }: ListFacts,
  code: ListFault['code'],
  { pod: name, server, process }: ComparedPod & PodEvidence,
  entries: ListComparison['list']['entries'],
): Way {
  const { kubernetes: place, found } = cluster;
  const pod = view.pods.get(name);
  invariant(pod !== undefined && found.servers !== null, `the server of ${name} was read`);
  const write = writeListScript(found.servers, entries);
  if (code === 'stale-list' && server === 'serves')
    return {
      purpose: `give ${name} the committed list`,
      lines: [execLine(cluster, name, 'sh', '-c', write)],
    };
  const script = `${setAsideScript(found.servers)} && ${write}`;
  const purpose = `start ${name} with the committed list. It copies the data of the leader, and keeps its own files as version-2.TIME`;
  if (server === 'serves' || server === 'runs') {
    if (process === null) return { remedy: `repeat the command when ${name} can be read` };
    // Unlike a new pod, a new container keeps its address and an emptyDir, and runs no hook.
    const lines = [execLine(cluster, name, 'sh', '-c', `${script} && kill ${process.pid}`)];
    return {
      purpose: server === 'runs' ? `unless ${name} serves within a minute, ${purpose}` : purpose,
      lines,
    };
  }
  const loss = others.find(
    ({ code: other, host, effect }) =>
      other === 'no-claim' || (other === 'deleted-claim' && host === name && effect !== 'unchecked'),
  );
  if (loss?.code === 'deleted-claim') return { remedy: 'first save its volume: see deleted-claim' };
  // Otherwise Kubernetes waits up to 5 minutes before the next start.
  const renew = kubectlLine(place, 'delete', 'pod', name);
  if (loss !== undefined)
    return {
      purpose: `give ${name} a new pod, which copies the data of the leader. Its own files are on no claim, and go with the pod`,
      lines: [renew],
    };
  if (!keepsListWithData(cluster, pod))
    return { purpose: `give ${name} a new pod, which gets its list from the chart`, lines: [renew] };
  return { purpose, lines: [...secondPodLines(cluster, pod, script), renew] };
}
