// Compares the data of the members that serve, without reading a node.
//
// From 3.6, each transaction carries the digest of the leader's tree, and each member counts the transactions
// after which its own digest differs. No command tells the present digest. So this check opens and closes a
// session, which are two transactions, and watches the counts. Older versions report only the number of nodes:
// same-znodes.ts then reads znodes.

import type { ServerAnswer } from '../../../clients/zookeeper/four-letter-answers.js';
import {
  type MemberChecks,
  memberFinding,
  type MemberFinding,
  unchecked,
} from '../../../engine/contract/member-checks.js';
import { type ByMember, notAvailable, unreadVerdict } from '../../../engine/contract/verdict.js';
import type { Services } from '../../../engine/observe/cluster-snapshot.js';
import { type DigestTracks, oddServers, trackDigests } from '../../../engine/observe/digest-tracks.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { formatList } from '../../../model/wording.js';
import { zxidText } from '../../storage/disk/disk-files.js';
import { type CountSample, relateCounts } from './compare-znode-counts.js';
import { verdictAmong } from '../rules.js';

export interface DataQueries {
  readonly observe: (addresses: readonly Address[]) => Promise<Services>;
  /** Opens and closes a session through this server. Never rejects. */
  readonly touch: (address: Address) => Promise<void>;
  /** Unlike `observe`, this never opens a session, which would be a transaction. Null: no usable answer. */
  readonly askSrvr: (address: Address) => Promise<ServerAnswer | null>;
  /** Whether its tree has /zookeeper/config. False if that is not known. */
  readonly hasConfigNode: (address: Address) => Promise<boolean>;
}

/** What can be compared without reading a znode. */
export type ComparedBy = Exclude<MemberChecks['dataCompared'], 'znodes'>;

export interface Comparison<By = ComparedBy> extends Pick<MemberChecks, 'znodes' | 'findings'> {
  readonly dataCompared: By;
  /** Members that have counted wrong digests. Equal numbers of nodes do not refute that. */
  readonly doubted?: readonly Address[];
}

/** `trackDigests` needs four samples for a verdict. A follower can be a transaction behind in some of them. */
const maxRounds = 10;
/** While clients write, or another check opens sessions, the counts need many samples. */
export const maxCountAttempts = 20;

/** `first`: what the members have just reported. `withoutDigests`: members with `digest.enabled=false`. */
export async function compareData(
  ports: DataQueries,
  first: Services,
  withoutDigests: readonly Address[],
): Promise<Comparison> {
  const serving = [...first.values()].filter(({ mode }) => mode !== null);
  const [leader, ...otherLeaders] = serving.filter(({ mode }) => mode === 'leader');
  if (leader === undefined || otherLeaders.length > 0 || serving.length < 2)
    return { dataCompared: 'nothing', findings: [] };
  const haveDigests = serving.every(
    ({ address, digestMismatches }) => digestMismatches !== null && !withoutDigests.includes(address),
  );
  const differing = haveDigests ? await differByDigest(ports, leader.address, serving) : null;
  if (differing !== null)
    return { dataCompared: 'digests', findings: digestFindings(differing, leader, serving) };
  const counting = serving.filter(({ digestMismatches }) => (digestMismatches ?? 0) > 0);
  const growing =
    haveDigests || counting.length === 0 ? null : await differByDigest(ports, leader.address, counting);
  await ports.touch(leader.address);
  return {
    ...(await compareCounts(ports, serving)),
    doubted: growing ?? counting.map(({ address }) => address),
  };
}

export function sameDataVerdicts(
  { dataCompared, findings, doubted = [] }: Comparison<MemberChecks['dataCompared']>,
  services: Services,
): ByMember {
  const serving = [...services.values()].filter(({ mode }) => mode !== null);
  return new Map(
    [...services.keys()].map((member) => {
      const verdict = verdictAmong(serving, findings, member);
      if (doubted.includes(member) && verdict.kind !== 'found')
        return [
          member,
          unreadVerdict(
            'it has counted wrong digests, and the digests of all members could not be compared',
            verdict.findings,
          ),
        ];
      return [member, dataCompared === 'nothing' && verdict.kind === 'passed' ? notAvailable : verdict];
    }),
  );
}

/** The members whose digest differs from the leader's. Null: no transaction has shown that for each member. */
async function differByDigest(
  { observe, touch }: DataQueries,
  leader: Address,
  serving: readonly ServiceObservation[],
): Promise<readonly Address[] | null> {
  let tracks: DigestTracks = new Map();
  for (let round = 0; round < maxRounds; round += 1) {
    await touch(leader);
    const services = await observe(serving.map(({ address }) => address));
    const judged = trackDigests(tracks, services);
    const isJudged = ({ address, zxid }: ServiceObservation): boolean => {
      const now = services.get(address);
      const hasApplied = now?.zxid != null && now.zxid !== zxid && now.digestMismatches !== null;
      return hasApplied && judged.get(address)?.verdict !== 'unknown';
    };
    if (serving.every(isJudged))
      return [...judged].flatMap(([address, { verdict }]) => (verdict === 'differs' ? [address] : []));
    tracks = judged;
  }
  return null;
}

function digestFindings(
  differing: readonly Address[],
  leader: ServiceObservation,
  serving: readonly ServiceObservation[],
): readonly MemberFinding[] {
  // A majority can be wrong too, for example if it has started empty. The counts help the operator to see that.
  const counts = `The numbers of nodes are ${formatList(serving.map(({ address, nodeCount }) => `${nodeCount ?? 'unknown'} on ${address}`))}`;
  return oddServers(differing, serving).map((address) => {
    const others = differing.includes(address)
      ? `that of the leader ${leader.address}`
      : `those of ${formatList(differing)}`;
    return dataDiffer(address, `the digest of its data differs from ${others}. ${counts}`);
  });
}

/**
 * `srvr` reads the zxid and the count one after the other. So they count only if two samples are equal. `amidWrites`: so many
 * samples may also decide by their pattern. That is only for a choice among members, where a wrong verdict stops no run.
 */
export async function compareCounts(
  { askSrvr, hasConfigNode }: DataQueries,
  serving: readonly ServiceObservation[],
  amidWrites?: { readonly attempts: number },
): Promise<Comparison> {
  const maxAttempts = amidWrites?.attempts ?? maxCountAttempts;
  const rounds: (readonly ServiceObservation[])[] = [];
  const sample = async (): Promise<readonly ServiceObservation[]> => {
    const round = await Promise.all(
      serving.map(async (server) => {
        const { zxid = null, nodeCount = null } = (await askSrvr(server.address)) ?? {};
        return { ...server, zxid, nodeCount };
      }),
    );
    rounds.push(round);
    return round;
  };
  let leftovers: readonly Address[] | undefined;
  let moving: MovingCounts = { isDecided: false, findings: [] };
  let before = await sample();
  for (let attempt = 0; attempt < maxAttempts && !moving.isDecided; attempt += 1) {
    const [earlier, now] = [before, await sample()];
    const isStill = now.every(
      ({ zxid, nodeCount = null }, index) =>
        nodeCount !== null && nodeCount === earlier[index]?.nodeCount && zxid === earlier[0]?.zxid,
    );
    const judge = (): MovingCounts =>
      isStill
        ? { isDecided: true, findings: countFindings(without(leftovers, now)) }
        : movingCounts(rounds.map((round) => without(leftovers, round)));
    // Each judgement goes through all samples.
    if (isStill || (amidWrites && (attempt < maxCountAttempts || attempt % 10 === 9))) moving = judge();
    if (moving.findings.length > 0 && leftovers === undefined) {
      leftovers = await withLeftovers(serving, hasConfigNode);
      moving = judge();
    }
    before = now;
    // An answer that does not come takes seconds.
    if (rounds.filter((round) => silentIn(round).length > 0).length > maxCountAttempts) break;
  }
  if (moving.isDecided) return { dataCompared: 'node-counts', findings: moving.findings };
  const silent = silentIn(before);
  const [cause, remedy] =
    silent.length > 0
      ? [`${formatList(silent)} did not answer \`srvr\` with a count of nodes`, 'repeat the command']
      : [
          'the members were too seldom at the same transaction for a count of their nodes',
          'repeat the command while clients write less',
        ];
  const seen = `no digests could be compared, and ${cause}`;
  return {
    dataCompared: 'nothing',
    findings: [...moving.findings, unchecked('data-differ', null, seen, remedy)],
  };
}

function silentIn(round: readonly ServiceObservation[]): readonly Address[] {
  return round.flatMap(({ address, nodeCount }) => (nodeCount === null ? [address] : []));
}

/** `isDecided`: each two members are known to be equal, or to differ. */
interface MovingCounts {
  readonly isDecided: boolean;
  readonly findings: readonly MemberFinding[];
}

/** `rounds`: the answers of all members, each time in the same order. */
function movingCounts(rounds: readonly (readonly ServiceObservation[])[]): MovingCounts {
  const members = (rounds[0] ?? []).map((server, index) => ({
    server,
    samples: rounds.flatMap((round): readonly CountSample[] => {
      const { zxid = null, nodeCount = null } = round[index] ?? {};
      return zxid === null || nodeCount === null ? [] : [{ zxid: BigInt(zxid), nodeCount }];
    }),
  }));
  const judged = members.map((own) => {
    const others = members
      .filter((other) => other !== own && lacksConfigNode(other.server) === lacksConfigNode(own.server))
      .map((other) => ({ other, relation: relateCounts(own.samples, other.samples) }));
    const differing = others.flatMap(({ other, relation }) => (relation === 'differ' ? [other] : []));
    const isDecided = own.samples.length > 0 && others.every(({ relation }) => relation !== 'unknown');
    return { own, differing, isDecided, isOutvoted: 2 * differing.length > others.length };
  });
  const outvoted = judged.flatMap(({ own, isOutvoted }) => (isOutvoted ? [own] : []));
  const words = ({ samples }: (typeof members)[number]): string =>
    `${samples.at(-1)?.nodeCount} nodes at zxid ${zxidText(samples.at(-1)?.zxid ?? 0n)}`;
  return {
    isDecided: judged.every(({ isDecided }) => isDecided),
    findings: judged
      .filter(({ isOutvoted, differing }) => isOutvoted || differing.some((one) => !outvoted.includes(one)))
      .map(({ own, differing }) =>
        dataDiffer(
          own.server.address,
          `its number of nodes stays different while clients write. It has ${words(own)}, but ${formatList(differing.map((other) => `${other.server.address} has ${words(other)}`))}`,
        ),
      ),
  };
}

/** From 3.5, each tree also has /zookeeper/config. */
function lacksConfigNode({ version }: ServiceObservation): boolean {
  return version?.startsWith('3.4.') === true;
}

/** A server that has gone back from 3.5 to 3.4 can keep /zookeeper/config from its snapshot. That is no node of a client. */
async function withLeftovers(
  servers: readonly ServiceObservation[],
  hasConfigNode: DataQueries['hasConfigNode'],
): Promise<readonly Address[]> {
  const found = await Promise.all(
    servers.map(async (server) =>
      lacksConfigNode(server) && (await hasConfigNode(server.address)) ? [server.address] : [],
    ),
  );
  return found.flat();
}

function without(
  leftovers: readonly Address[] | undefined,
  servers: readonly ServiceObservation[],
): readonly ServiceObservation[] {
  return servers.map((server) =>
    leftovers?.includes(server.address) && server.nodeCount != null
      ? { ...server, nodeCount: server.nodeCount - 1 }
      : server,
  );
}

function countFindings(servers: readonly ServiceObservation[]): readonly MemberFinding[] {
  return servers.flatMap((server) => {
    const alike = servers.filter((other) => lacksConfigNode(other) === lacksConfigNode(server));
    const agreeing = alike.filter(({ nodeCount }) => nodeCount === server.nodeCount);
    if (2 * agreeing.length > alike.length) return [];
    const others = alike.filter((other) => !agreeing.includes(other));
    const counts = formatList(others.map(({ address, nodeCount }) => `${address} has ${nodeCount}`));
    return [
      dataDiffer(server.address, `it has ${server.nodeCount} nodes at zxid ${server.zxid}, but ${counts}`),
    ];
  });
}

/** Digests and counts do not show whether the member lacks a write, or has its only copy. */
export function dataDiffer(address: Address, seen: string): MemberFinding {
  const remedy = `do not restart or rebuild ${address} yet: \`succession status --deep\` says whether it has the only copy of a write`;
  return memberFinding('data-differ', address, seen, remedy);
}
