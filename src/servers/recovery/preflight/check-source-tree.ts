// Reads the tree of the source before the plan, and checks that each server can serve it. Read-only: no server loads it for a trial.

import { ownNode } from '../../../clients/zookeeper/access.js';
import {
  hostProblem,
  hostHint,
  type HostProblem,
  ensembleHint,
} from '../../../engine/contract/host-problem.js';
import type { Address } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import {
  type Application,
  applicationOf,
  applicationSchema,
} from '../../../planner/recovery/applications.js';
import { recoverySourceWords } from '../../../planner/recovery/recovery-wording.js';
import type { Recovery, SessionChoice } from '../../../planner/recovery/recovery.js';
import { givesUpWrites, sessionChoice } from '../../../planner/recovery/sessions.js';
import { ownLogin } from '../../host/access/client-access.js';
import type { NextOptions } from '../../member/next-start/next-options.js';
import type { Tree } from '../../storage/tree/read-tree.js';
import { changedZnodes } from './changed-znodes.js';
import { heapProblems, loadProblems, needsHeap } from './check-load.js';
import { loginVerdict } from '../../checks/security/check-login.js';
import type { CheckedSource } from '../source/find-source.js';
import type { AnsweringHost } from './host-state.js';
import { heapOptions, readHeap, readLoadSettings } from './load-settings.js';
import type { LoadSettings } from '../../member/next-start/start-settings.js';
import type { ReadingHosts } from '../source/read-sources.js';
import { recoverCommandLine, type RecoveryRequest } from '../recovery-request.js';
import { sourceTree } from '../source/source-tree.js';

export interface TreeSubject extends Pick<Recovery, 'leaders'> {
  readonly request: RecoveryRequest;
  readonly source: CheckedSource;
  readonly survivors: readonly AnsweringHost[];
  /** The hosts that get the data. */
  readonly targets: readonly AnsweringHost[];
  /** What the files of a start would change, where the platform knows that. */
  readonly nextOptions?: ReadonlyMap<Address, NextOptions>;
}

export interface ExaminedTree extends Pick<Recovery, 'znodes' | 'applications' | 'changes'> {
  readonly sessions: SessionChoice;
  readonly problems: readonly HostProblem[];
}

/** To read so much takes a second or two. */
const quickBytes = 32 * 1024 ** 2;

/** Never throws because of a host. */
export async function examineTree(hosts: ReadingHosts, subject: TreeSubject): Promise<ExaminedTree> {
  const tree = await checkSourceTree(hosts, subject);
  // A refusal shows no plan.
  const isRefused = tree.problems.some(({ kind }) => kind === 'fault');
  // An application that is younger than the source loses all its znodes, so it needs the advice most.
  const found = new Set<Application | null>(tree.applications);
  const changes = isRefused
    ? null
    : await changedZnodes(hosts, { ...subject, znodes: tree.znodes }, (path) =>
        found.add(applicationOf(path)),
      );
  return {
    ...tree,
    ...(tree.applications !== undefined && {
      applications: applicationSchema.options.filter((one) => found.has(one)),
    }),
    ...(changes !== null && { changes }),
  };
}

async function checkSourceTree(hosts: ReadingHosts, subject: TreeSubject): Promise<ExaminedTree> {
  const { request, survivors, targets, leaders, nextOptions } = subject;
  const { source, content, passedOver } = subject.source;
  const recovery = { source, leaders, disks: survivors.map((host) => host.content.disk) };
  const hasRival = passedOver.some(
    ({ kind, backup, before }) => kind === 'other-history' && backup === null && before === null,
  );
  const sessions = sessionChoice(recovery, { asked: request.sessions, hasRival });
  const servers = await Promise.all(
    targets.map(async (host) => ({
      host,
      load: await readLoadSettings(hosts, host, nextOptions?.get(host.address)),
    })),
  );
  const loads = servers.map(({ load }) => load);
  const withoutTree = (problem: HostProblem): ExaminedTree => {
    const ofLogs = loads.flatMap((load) =>
      loadProblems({ tree: null, longestBytes: content.longestBytes }, load),
    );
    return { sessions, problems: [...byCause(ofLogs), problem] };
  };

  // Clients wait for the recovery of a lost quorum, and the server of the source has held this very tree.
  const isCurrent = leaders.length === 0 && sessions.kind === 'keep' && !givesUpWrites(recovery);
  if (isCurrent && 'host' in source && source.bytes > quickBytes && areLike(source.host, loads))
    return withoutTree(
      hostHint(
        'The znodes',
        'were not read, because clients wait',
        `each server needs the heap and the Java options that ${source.host} has had`,
      ),
    );
  const tree = await sourceTree(hosts, content, sessions.kind === 'end');
  if (tree.kind === 'unknown') return withoutTree(unreadProblem(subject, sessions, tree.reason));

  const ofServers = await Promise.all(
    servers.map(async ({ host, load }) => [
      ...loadProblems({ tree, longestBytes: content.longestBytes }, load),
      ...(needsHeap(tree)
        ? heapProblems(tree, load, await readHeap(hosts, host, load), leaders.length > 0)
        : []),
    ]),
  );
  const ofLogin = await loginProblems(hosts, tree, loads, leaders.length > 0);
  return {
    sessions,
    znodes: tree.znodes,
    applications: tree.applications,
    problems: byCause([...ofServers.flat(), ...ofLogin]),
  };
}

/** The settings that check-load.ts looks at, as one text. */
const startOf = ({ version, settings, options }: LoadSettings): string =>
  JSON.stringify([
    version,
    options.kind === 'known' && heapOptions(options.all),
    [...settings]
      .filter(([key]) => /^jute\.|^digest\.|^extendedTypes|^emulate353|^serializeLast/.test(key))
      .sort(([a], [b]) => a.localeCompare(b)),
  ]);

/** Whether no running server is known to start otherwise than `model`. */
function areLike(model: Address, loads: readonly LoadSettings[]): boolean {
  const own = loads.find(({ address }) => address === model);
  return loads.every(
    (load) => load.options.kind !== 'known' || (own !== undefined && startOf(load) === startOf(own)),
  );
}

function unreadProblem(
  { request, source: { source } }: TreeSubject,
  sessions: SessionChoice,
  reason: string,
): HostProblem {
  const seen = `${recoverySourceWords(source)} was not read: ${reason}`;
  if (sessions.kind === 'keep')
    return ensembleHint('The tree in', seen, 'nothing shows that each server can load it');
  const command = recoverCommandLine({ ...request, sessions: 'keep' });
  return hostProblem(
    'the source',
    `the tree in ${seen}`,
    `repeat the command. If that does not help, stop all clients, and go on without a check of the tree and with its sessions: ${command}`,
  );
}

const loginRemedy =
  'add a login of the cluster that wrote these data to the cluster file, or name a znode of these data with an open ACL in security.node. See `succession help secured-ensembles`';

/** Without a quorum, the servers serve again even if the run can't finish. So only a serving ensemble is protected by a refusal. */
async function loginProblems(
  { cluster }: ReadingHosts,
  tree: Tree,
  loads: readonly LoadSettings[],
  isServing: boolean,
): Promise<readonly HostProblem[]> {
  const [node, login] = [ownNode({ node: cluster.security?.node }), await ownLogin(cluster)];
  return loads.flatMap((load) => {
    const verdict = loginVerdict(tree, node, login, load);
    if (verdict.kind === 'allowed') return [];
    const { kind, path, right } = verdict;
    const seen = `its server ${kind === 'refused' ? 'would' : 'might'} lock this run out after the recovery: in the restored data, the ACL of ${path} ${kind === 'refused' ? 'does' : 'may'} not give your login the right to ${right}`;
    return [(kind === 'refused' && isServing ? hostProblem : hostHint)(load.address, seen, loginRemedy)];
  });
}

const isSame = (a: HostProblem) => (b: HostProblem) => a.kind === b.kind && a.seen === b.seen;

/** One problem for all servers that have it. */
function byCause(problems: readonly HostProblem[]): readonly HostProblem[] {
  return problems
    .filter((problem, index) => problems.findIndex(isSame(problem)) === index)
    .map((problem) => {
      const hosts = problems.filter(isSame(problem)).map(({ host }) => host);
      return hosts.length === 1
        ? problem
        : { ...problem, host: `${problem.kind === 'hint' ? 'Each' : 'each'} of ${formatList(hosts)}` };
    });
}
