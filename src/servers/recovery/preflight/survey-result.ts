// How the survey before a recovery ends, on hosts and on pods: with a refusal that shows the disks, or with what the plan stores.

import { isOneEnsemble } from '../../../cluster-file/cluster-identity.js';
import type { Failure } from '../../../engine/contract/failure.js';
import {
  hostProblem,
  type HostProblem,
  notReady,
  readinessOf,
  hintNote,
  sharedOnce,
} from '../../../engine/contract/host-problem.js';
import { spell } from '../../../engine/contract/next-command.js';
import type { Ensemble } from '../../../model/ensemble.js';
import { epochOfZxid, maxRecoveryEpoch, recoveryEpoch } from '../../../planner/recovery/choose-disk.js';
import type { Recovery, BackupOrigin } from '../../../planner/recovery/recovery.js';
import { diskLine } from '../../../planner/recovery/recovery-wording.js';
import type { BackupManifest } from '../../backup/create/manifest.js';
import type { AnsweringHost } from './host-state.js';
import {
  type LocalHistory,
  recoverCommandLine,
  type RecoveryRefusal,
  type RecoveryRequest,
} from '../recovery-request.js';
import type { ExaminedTree } from './check-source-tree.js';
import type { CheckedSource } from '../source/find-source.js';
import { missingTransactionsNote } from '../source/missing-transactions.js';
import { formatList } from '../../../model/wording.js';

type Refused = Extract<RecoveryRefusal, { readonly kind: 'refused' }>;

export interface SurveyFacts extends Pick<Recovery, 'gone' | 'leftOut' | 'leaders' | 'takesOver'> {
  readonly source: CheckedSource;
  readonly tree: ExaminedTree;
  readonly survivors: readonly AnsweringHost[];
  readonly history: LocalHistory;
}

/** `problems`: what the checks of the platform have found. Its hints become the notes. */
export function surveyResult(
  {
    source: { source, content, passedOver, notes, manifest },
    tree: { problems: ofTree, ...aboutTree },
    survivors,
    gone,
    leftOut,
    leaders,
    takesOver,
    history,
  }: SurveyFacts,
  problems: readonly HostProblem[],
): Refused | { readonly kind: 'ready'; readonly recovery: Recovery; readonly notes: readonly string[] } {
  const highestEpoch = Math.max(history.highestEpoch, content.highestEpoch, ...survivors.map(highestEpochOn));
  const { faults, hints } = readinessOf([...epochProblems(highestEpoch), ...problems, ...ofTree]);
  if (faults.length > 0)
    return withDisks(notReady(faults, 'hosts that are ready for the recovery'), survivors);
  const formerData = passedOver.flatMap(({ host, backup, before }) =>
    before === null && backup === null
      ? []
      : [{ host, ...(backup !== null && { run: backup }), ...(before !== null && { before }) }],
  );
  const recovery = {
    source,
    ...(manifest !== null && { origin: originOf(manifest, history) }),
    ...aboutTree,
    gone,
    survivors: survivors.map(({ address }) => address),
    leftOut,
    disks: survivors.map((host) => host.content.disk),
    ...(formerData.length > 0 && { formerData }),
    leaders,
    highestEpoch,
    takesOver,
    observedAt: Date.now(),
  };
  return {
    kind: 'ready',
    recovery,
    notes: [
      ...notes,
      ...passedOver.map(missingTransactionsNote),
      ...new Set([content, ...survivors.map((host) => host.content)].flatMap(laterFileNotes)),
      ...sharedOnce(hints).map(hintNote),
    ],
  };
}

function originOf(
  { cluster, zookeeper, members, createdAt }: BackupManifest,
  { ensembles }: LocalHistory,
): BackupOrigin {
  const isOtherCluster = !ensembles.some((ensemble) => isOneEnsemble(ensemble, members));
  return { cluster, zookeeper, members: members.map(({ address }) => address), createdAt, isOtherCluster };
}

function laterFileNotes({ disk, laterFiles }: CheckedSource['content']): readonly string[] {
  if (laterFiles.length === 0) return [];
  return [
    `${disk.host}: the recovery can't use ${formatList(laterFiles)}, although ${laterFiles.length === 1 ? 'its name shows' : 'their names show'} a later zxid.`,
  ];
}

/** Whatever stands in the way, the operator sees what the disks hold. */
export function withDisks(failure: Failure, survivors: readonly AnsweringHost[]): Refused {
  const disks = survivors.map(({ content }) => `disk of ${diskLine(content.disk)}`);
  return { kind: 'refused', failure: { ...failure, seen: [...failure.seen, ...disks] } };
}

/** A member that a package has set up again runs standalone. That is no quorum of this ensemble. */
export function leadersAmong(
  members: Ensemble,
  hosts: readonly Pick<AnsweringHost, 'address' | 'service'>[],
): Recovery['leaders'] {
  return hosts
    .filter(({ service: { mode } }) => mode === 'leader' || (mode === 'standalone' && members.length === 1))
    .map(({ address, service }) => ({
      host: address,
      zxid: service.zxid,
      nodeCount: service.nodeCount ?? null,
    }));
}

/** The version of a dynamic server list is a zxid too. Below its epoch, the servers would ignore each reconfiguration. */
function highestEpochOn({ content, service, server: { listVersion = null } }: AnsweringHost): number {
  return Math.max(
    content.highestEpoch,
    service.epoch ?? 0,
    listVersion === null ? 0 : epochOfZxid(listVersion),
  );
}

function epochProblems(highestEpoch: number): readonly HostProblem[] {
  if (recoveryEpoch(highestEpoch) <= maxRecoveryEpoch) return [];
  const seen = `a survivor or the source has the epoch ${highestEpoch}, and a zxid has no room for a much higher one`;
  return [
    hostProblem(
      'the ensemble',
      seen,
      'correct the files currentEpoch and acceptedEpoch in version-2 that have this number',
    ),
  ];
}

/** Refuses if one of the runs that have `marked` a host belongs to another state folder, and is not taken over. */
export function foreignRecovery(
  request: RecoveryRequest,
  marked: readonly string[],
  history: LocalHistory,
  mark = 'the file succession.recovery in dataDir',
): Refused | null {
  const runs = marked.filter((run) => ![...request.takesOver, ...history.runs].includes(run));
  const [run] = runs;
  if (run === undefined) return null;
  const command = recoverCommandLine({ ...request, takesOver: [...request.takesOver, ...runs] });
  const failure: Failure = {
    code: 'claim-hosts',
    responsible: 'operator',
    message: `the recovery ${run} has begun on these hosts, from another machine or state folder, and has not ended`,
    seen: runs.map((name) => `${mark} names ${name}`),
    expected: 'one recovery at a time',
    next: [
      `find out who runs it. If its process has ended, continue it on that machine: ${spell({ kind: 'resume', run })}`,
    ],
    commands: [{ command, purpose: 'or replace it, if it will not continue' }],
  };
  return { kind: 'refused', failure };
}
