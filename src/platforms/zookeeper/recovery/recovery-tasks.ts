// The work of a recovery on the hosts, as tasks in their order.
//
// 1. Mark each host with the name of the run, so that no second recovery can change it.
// 2. Stop all survivors. None can start again by itself.
// 3. Keep the files of each disk, compare the disks, and journal which data all servers get.
// 4. Copy these data beside the data of each server. A backup is copied before step 2, because it does not change.
// 5. Give each server the data, a much higher epoch and the new server list.
// 6. Start the servers. All have the same data, so their order does not matter.

import type { Outcome } from '../../../engine/contract/platform.js';
import type { RunTasks, Task, TaskContext, TaskReading } from '../../../engine/contract/task.js';
import type { TaskOutputs } from '../../../engine/contract/task-data.js';
import type { TaskKind } from '../../../engine/contract/task-kinds.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { formatList } from '../../../model/wording.js';
import type { Plan } from '../../../planner/plan.js';
import { isUsable } from '../../../planner/recovery/choose-disk.js';
import type { Recovery, RecoveryChoice } from '../../../planner/recovery/recovery.js';
import { shellFile } from '../../../remote/shell-file.js';
import type { Transport } from '../../../remote/transport.js';
import { failed } from '../../../engine/contract/outcome.js';
import { prepareFiles } from '../actions/prepare-files.js';
import { checkPortsClosed } from '../actions/fence.js';
import { backupsLibrary } from '../tasks/backup/backup-task.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import { ownershipOn } from '../observe/ownership.js';
import { zookeeperPlatform } from '../platform.js';
import { serverListTasks } from '../tasks/list-tasks.js';
import { checkGone } from './check-gone.js';
import { compareRecoveredData } from './compare-data.js';
import { compareDisks } from './compare-disks.js';
import { copyData, diskWorkLimitMs } from './copy-data.js';
import { onEachHost, type RecoveryHosts, runOn, targetOn } from './host-work.js';
import { otherRecoveries, requestOf } from './other-recoveries.js';
import { recoveredFiles, recoveredList } from './recovered-files.js';
import { startAll } from './start-all.js';
import { leadersAmong } from './survey.js';

const claimHostFile = shellFile(new URL('./shell/claim-host.sh', import.meta.url), ['takes_over']);
const stopSurvivorFile = shellFile(new URL('./shell/stop-survivor.sh', import.meta.url), ['is_left_out']);
const keepDiskFile = shellFile(new URL('./shell/keep-disk.sh', import.meta.url));
const replaceDataFile = shellFile(new URL('./shell/replace-data.sh', import.meta.url), ['epoch']);
const releaseHostFile = shellFile(new URL('./shell/release-host.sh', import.meta.url));

/** What the work of a task gets. `targets`: the hosts of the new server list. */
interface Work {
  readonly hosts: RecoveryHosts;
  readonly plan: Plan;
  readonly recovery: Recovery;
  readonly targets: readonly Address[];
  readonly context: TaskContext;
}

/** `limitMs`: how long an observer can take until it serves. */
export function recoveryTasks(
  cluster: Cluster,
  transport: Transport,
  plan: Plan,
  recovery: Recovery,
  limitMs: number,
): RunTasks {
  const targets = addressesIn(plan.to, plan.observers?.to ?? []);
  const hostsOf = ({
    run,
    signal,
    progress,
  }: Pick<TaskContext, 'run' | 'signal' | 'progress'>): RecoveryHosts => ({
    cluster,
    transport,
    signal,
    run,
    say: (text) => progress({ kind: 'note', text }),
  });
  const workOf = (context: TaskContext): Work => ({
    hosts: hostsOf(context),
    plan,
    recovery,
    targets,
    context,
  });
  const change = (kind: TaskKind, sentence: string, perform: (work: Work) => Promise<Outcome>): Task =>
    repeatableTask(kind, sentence, (context) => perform(workOf(context)));

  const claim = change('claim-hosts', 'mark the hosts, so that no other recovery changes them', claimHosts);
  const copy = change('copy-data', `copy the data to ${formatList(targets)}`, copySource);
  const isSourceFixed = recovery.source.kind === 'backup' || recovery.source.kind === 'folder';
  return {
    beforeRun: () => [claim, ...(isSourceFixed ? [copy] : [])],
    beforeStage: () => [
      change('stop-all', 'stop all surviving servers', stopAll),
      change('keep-disks', 'keep the files of each surviving disk', keepDisks),
      readingTask('compare-disks', 'compare what the stopped disks hold', (context) =>
        compareDisks(hostsOf(context), recovery, requestOf(plan, recovery, context.clusterFile)),
      ),
      ...(isSourceFixed ? [] : [copy]),
      change(
        'replace-data',
        'give each server the data, a much higher epoch and the new server list',
        replaceData,
      ),
      change('start-all', 'start all servers', ({ hosts }) => startAll(hosts, targets)),
    ],
    afterStage: () => [
      readingTask(
        'compare-data',
        'compare the data of all servers with each other and with the source',
        (context) => compareRecoveredData(hostsOf(context), choiceOf(context), targets, limitMs, context),
      ),
    ],
    afterRun: (stages) => [
      ...serverListTasks(cluster, transport, plan).afterRun(stages),
      change('release-hosts', 'remove the mark of the recovery from the hosts', releaseHosts),
    ],
    otherRecoveries: (state) =>
      otherRecoveries({ cluster, transport, signal: state.signal, run: state.run }, plan, recovery, state),
  };
}

/**
 * A task whose scripts find out by themselves what is left to do. So each process performs it until it has succeeded.
 * After a lost connection it is performed once more, and then the run stops with that cause.
 */
function repeatableTask(
  kind: TaskKind,
  sentence: string,
  perform: (context: TaskContext) => Promise<Outcome>,
): Task {
  let last: (Outcome & { readonly outputs?: TaskOutputs }) | null = null;
  return {
    id: kind,
    kind,
    sentence,
    check: async () => ({
      kind: last?.kind === 'done' ? 'done' : 'to-do',
      evidence: last?.evidence ?? [],
      outputs: last?.outputs ?? {},
    }),
    perform: async (context) => {
      const isLastTry = last !== null;
      last = await perform(context);
      const isInterrupted = context.signal.aborted || context.pauseRequested();
      return last.kind === 'unknown' && isLastTry && !isInterrupted ? { ...last, kind: 'failed' } : last;
    },
  };
}

/** A task that only reads: its check is done or refuses. */
function readingTask(
  kind: TaskKind,
  sentence: string,
  check: (context: TaskContext) => Promise<TaskReading>,
): Task {
  return { id: kind, kind, sentence, check, perform: async () => ({ kind: 'done', evidence: [] }) };
}

function allHostsOf({ recovery, targets }: Work): readonly Address[] {
  return [...new Set([...recovery.survivors, ...targets])];
}

async function claimHosts(work: Work): Promise<Outcome> {
  const { hosts, recovery } = work;
  const ownership = await ownershipOn(hosts, recovery.survivors);
  const script = claimHostFile({ takes_over: recovery.takesOver.join(' ') });
  return onEachHost(allHostsOf(work), (address) => runOn(hosts, address, script, { ownership }));
}

/** A host outside the new server list must not keep the run from finishing. A mark that stays there does no harm. */
function releaseHosts(work: Work): Promise<Outcome> {
  return onEachHost(allHostsOf(work), async (address) => {
    const outcome = await runOn(work.hosts, address, releaseHostFile({}));
    if (outcome.kind === 'done' || work.targets.includes(address)) return outcome;
    return { kind: 'done', evidence: [`keeps the mark: ${outcome.reason}`] };
  });
}

/** What the operator has seen counts for this long. Each look at a silent host prolongs the outage by seconds. */
const surveyValidMs = 10_000;

async function stopAll({ hosts, plan, recovery, context }: Work): Promise<Outcome> {
  const { survivors, leftOut, leaders, observedAt } = recovery;
  if (Math.abs(context.now() - observedAt) > surveyValidMs) {
    const { failure } = await checkGone(hosts, requestOf(plan, recovery, context.clusterFile), survivors);
    if (failure !== null)
      return failed(
        failure.message,
        'switch that machine off, or begin another recovery without --gone for it',
        failure.seen,
      );
  }
  // The operator has not agreed to replace data that clients use.
  if (leaders.length === 0) {
    const platform = zookeeperPlatform(hosts.cluster, hosts.transport);
    const services = await Promise.all(
      survivors.map((address) => platform.observeService(address, hosts.signal)),
    );
    const [leader] = leadersAmong(
      plan.from,
      services.map((service) => ({ address: service.address, service })),
    );
    if (leader !== undefined)
      return failed(
        `a quorum serves again, and ${leader.host} leads`,
        'end this recovery with the rollback below, and check the ensemble with `succession status`',
      );
  }
  return onEachHost(survivors, async (address) => {
    const outcome = await runOn(hosts, address, stopSurvivorFile({ is_left_out: leftOut.includes(address) }));
    return outcome.kind === 'done' ? checkPortsClosed(targetOn(hosts, address), outcome.evidence) : outcome;
  });
}

function keepDisks({ hosts, recovery }: Work): Promise<Outcome> {
  // Where hard links are impossible, all old snapshots and logs are copied too.
  const limitMs = diskWorkLimitMs(
    20 * Math.max(0, ...recovery.disks.map((disk) => (isUsable(disk) ? disk.bytes : 0))),
  );
  return onEachHost(recovery.survivors, (address) =>
    runOn(hosts, address, [backupsLibrary, keepDiskFile({})], { limitMs }),
  );
}

function copySource({ hosts, recovery, targets, context }: Work): Promise<Outcome> {
  return copyData(hosts, context.outputs.recoveryChoice?.source ?? recovery.source, targets, context);
}

async function replaceData({ hosts, plan, recovery, targets, context }: Work): Promise<Outcome> {
  const { epoch, source } = choiceOf(context);
  const servers = { ensemble: plan.to, observers: plan.observers?.to ?? [], survivors: recovery.survivors };
  const ownership = await ownershipOn(hosts, recovery.survivors);
  return onEachHost(targets, async (address) => {
    const target = targetOn(hosts, address);
    const prepared = await prepareFiles(
      target,
      recoveredList(target, servers),
      recoveredFiles(target, servers),
    );
    if (prepared.kind !== 'files') return prepared;
    const newFiles = { ...prepared, stamp: `${hosts.run}/1` };
    return runOn(hosts, address, replaceDataFile({ epoch }), {
      newFiles,
      ownership,
      limitMs: diskWorkLimitMs(source.bytes),
    });
  });
}

function choiceOf({ outputs: { recoveryChoice } }: TaskContext): RecoveryChoice {
  invariant(recoveryChoice !== undefined, 'the disks are compared before their data are replaced');
  return recoveryChoice;
}
