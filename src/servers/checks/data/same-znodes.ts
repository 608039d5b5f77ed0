// Compares the values and zxids of znodes, where no digests do. It also finds out which member has a write that the others
// lack, if digests or counts differ.

import { ZooKeeperError } from '../../../clients/zookeeper/error.js';
import type { ExamRequest } from '../../../engine/contract/examination.js';
import {
  type MemberChecks,
  memberFinding,
  type MemberFinding,
  unchecked,
} from '../../../engine/contract/member-checks.js';
import type { Services } from '../../../engine/observe/cluster-snapshot.js';
import { keepFilesAdvice } from '../../../model/data-advice.js';
import type { Address } from '../../../model/ensemble.js';
import { countWords, formatList } from '../../../model/wording.js';
import { type CheckedMember, rebuildRemedy } from '../../member/read-server.js';
import { hostDisk } from '../../storage/disk/host-disk.js';
import { unknownBecause } from '../../storage/disk/read-disk.js';
import { pathsAtEpochEnds } from '../../storage/history/epoch-ends.js';
import { servingLeader } from '../../storage/history/ensemble-history.js';
import { compareServedTrees, type TreeComparison, type WalkLimits } from './compare-served-trees.js';
import type { HistoryQueries } from './other-history.js';
import { type Comparison, dataDiffer } from './same-data.js';
import { withServedTrees } from './served-trees.js';
import { oddnessOf } from './znode-differences.js';

/** `epochs`: of so many ended epochs, the last transactions are read. */
type Scope = WalkLimits & { readonly epochs: number };

/** A step has at most a few elections. */
const scopes = {
  quick: { epochs: 4, znodes: 5000, limitMs: 2000 },
  deep: { epochs: 20, znodes: 100_000, limitMs: 15_000 },
  'every-disk': { epochs: 100, znodes: 10_000_000, limitMs: 300_000 },
} as const satisfies Readonly<Record<string, Scope>>;

interface Compared {
  readonly services: Services;
  /** The members whose hosts were read. */
  readonly members: readonly CheckedMember[];
  /** What digests or counts have shown. */
  readonly summary: Comparison;
}

/** Read-only, except that it opens and closes sessions. */
export async function withZnodesCompared(
  ports: HistoryQueries,
  { depth, comparesZnodes }: ExamRequest,
  { services, members, summary }: Compared,
): Promise<Comparison<MemberChecks['dataCompared']>> {
  const serving = [...services.values()].flatMap(({ address, mode }) => (mode === null ? [] : [address]));
  const epoch = servingLeader([...services.values()])?.epoch ?? null;
  const isDeep = depth === 'deep' || depth === 'every-disk';
  const hasDigests = summary.dataCompared === 'digests';
  const found = summary.findings.filter(({ effect }) => effect === 'other-data');
  const isWanted = found.length > 0 || (!hasDigests && (isDeep || comparesZnodes === true));
  if (!isWanted || epoch === null || serving.length < 2) return summary;

  const scope = scopes[isDeep ? depth : 'quick'];
  const logs = await Promise.all(
    serving.map(async (address) => {
      const member = members.find((one) => one.address === address);
      return { address, paths: member === undefined ? null : await touchedOn(ports, member, epoch, scope) };
    }),
  );
  const touched = logs.flatMap(({ paths }) => paths ?? []);
  const first = await compareTrees(ports, serving, touched, scope);
  const trees = comparesZnodes === true ? await widened(ports, serving, first) : first;
  if (typeof trees === 'string') {
    const seen = `the znodes of the members were not compared: ${trees}`;
    return { ...summary, findings: [...found, unchecked('data-differ', null, seen, 'repeat the command')] };
  }
  const findings = serving.flatMap((address) => findingsOn(address, found, trees, depth));
  if (hasDigests) return { ...summary, findings };
  const unread = logs.flatMap(({ address, paths }) => (paths === null ? [address] : []));
  const znodes = { compared: trees.compared, notCompared: leftOut(trees, unread) };
  return { ...summary, dataCompared: 'znodes', znodes, findings };
}

/** Null: its logs can't be read. The check of the history says why. */
async function touchedOn(
  ports: HistoryQueries,
  { address, paths, shell }: CheckedMember,
  epoch: number,
  { epochs }: Scope,
): Promise<readonly string[] | null> {
  const disk = await hostDisk(ports, { address, paths, ...shell });
  if (disk.kind === 'unknown') return null;
  const touched = await pathsAtEpochEnds(disk, epoch, epochs).catch(unknownBecause);
  return 'kind' in touched ? null : touched.map((path) => path || '/');
}

/** A text says why a member has not answered, in two attempts. */
async function compareTrees(
  ports: HistoryQueries,
  members: readonly Address[],
  first: readonly string[],
  limits: WalkLimits,
): Promise<TreeComparison | string> {
  const attempt = (): Promise<TreeComparison | string> =>
    withServedTrees(ports, members, (trees) => compareServedTrees(trees, first, limits)).catch(
      (error: unknown) => {
        if (error instanceof ZooKeeperError) return error.message;
        throw error;
      },
    );
  const result = await attempt();
  return typeof result === 'string' && !ports.signal.aborted ? attempt() : result;
}

/** Only the whole tree shows that a member which lacks writes has no write of its own. */
async function widened(
  ports: HistoryQueries,
  members: readonly Address[],
  first: TreeComparison | string,
): Promise<TreeComparison | string> {
  if (typeof first === 'string' || !first.isCutShort) return first;
  if (members.every((member) => oddnessOf(member, first.differences)?.hasOwnWrite !== false)) return first;
  const wider = await compareTrees(ports, members, [], scopes['every-disk']);
  return typeof wider === 'string'
    ? first
    : { ...wider, differences: [...first.differences, ...wider.differences] };
}

/** A member is offered for a rebuild only if its whole tree was read, and has no write of its own. */
function findingsOn(
  address: Address,
  ofSummary: readonly MemberFinding[],
  { differences, isCutShort, denied }: TreeComparison,
  depth: ExamRequest['depth'],
): readonly MemberFinding[] {
  const known = ofSummary.find(({ host }) => host === address);
  const odd = oddnessOf(address, differences);
  const seen = [known?.seen, odd?.seen].filter((text) => text !== undefined).join('; ');
  if (seen === '') return [];
  const onlyLacks = odd?.hasOwnWrite === false && !isCutShort && denied === 0;
  if (isCutShort && depth !== 'every-disk' && odd?.hasOwnWrite !== true) return [dataDiffer(address, seen)];
  const remedy = onlyLacks
    ? rebuildRemedy(address, `keep the files of ${address}, and give it the data of the others`)
    : `${keepFilesAdvice(address)}. Then decide which data are right: \`succession explain data-differ\``;
  return [memberFinding('data-differ', address, seen, remedy)];
}

function leftOut(
  { denied, long, isCutShort }: TreeComparison,
  unread: readonly Address[],
): readonly string[] {
  return [
    ...(denied === 0 ? [] : [`${countWords(denied, 'znode')} that an ACL hides, and all below`]),
    ...(long === 0 ? [] : [`the bytes of ${countWords(long, 'long value')}`]),
    ...(isCutShort ? ['the rest of a large tree'] : []),
    ...(isCutShort && unread.length > 0
      ? [`the last writes of former leaders in the logs of ${formatList(unread)}, which were not read`]
      : []),
  ];
}
