// The work of a recovery, as tasks in their order. recovery-driver.ts names what differs between the platforms.

import { failed } from '../../engine/contract/outcome.js';
import type { Outcome } from '../../engine/contract/platform.js';
import type { RunTasks, Task, TaskContext } from '../../engine/contract/task.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import type { TaskKind } from '../../engine/contract/task-kinds.js';
import { addressesIn } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { isUsable } from '../../planner/recovery/choose-disk.js';
import type { Recovery, RecoveryChoice } from '../../planner/recovery/recovery.js';
import { recoverySourceWords } from '../../planner/recovery/recovery-wording.js';
import { shellFile } from '../../remote/shell-file.js';
import { clearingLog } from './copy/clear-config-znode.js';
import { compareRecoveredData } from './verify/compare-data.js';
import { expectedDigest } from './verify/compare-source.js';
import { closingLog } from './copy/end-sessions.js';
import { sourceTree } from './source/source-tree.js';
import { compareDisks } from './source/compare-disks.js';
import { copyData, diskWorkLimitMs } from './copy/copy-data.js';
import { onEachHost, type RecoveryHosts, runOn } from './run-on-hosts.js';
import { otherRecoveries, requestOf } from './alternative-commands.js';
import { recordRedundantDisksInZnode, type RunningDisks } from './record-redundant-disks.js';
import { purgedSource } from './source/purged-source.js';
import type { RecoveryDriver, RecoveryContext, DriverTask } from './recovery-driver.js';
import { leadersAmong } from './preflight/survey-result.js';
import { readingTask, repeatableTask } from './task-builders.js';

const keepDiskFile = shellFile(new URL('./shell/keep-disk.sh', import.meta.url));
const newDataFile = shellFile(new URL('./shell/new-data.sh', import.meta.url), ['epoch', 'added_log']);

/** `limitMs`: how long an observer can take until it serves. `disks`: absent if the kept disks have more than ZooKeeper's files. */
export function recoveryTasks(
  driver: RecoveryDriver,
  plan: Plan,
  recovery: Recovery,
  limitMs: number,
  disks?: RunningDisks,
): RunTasks {
  const job = { driver, plan, recovery, targets: addressesIn(plan.to, plan.observers?.to ?? []) };
  const [claim, copy] = [claimHostsTask(job), copyDataTask(job)];
  return {
    beforeRun: () => [claim, ...(copiesEarly(job) ? [copy] : [])],
    beforeStage: () => [
      ...driverTasks(job, driver.beforeStop),
      stopAllTask(job),
      keepDisksTask(job),
      ...driverTasks(job, driver.afterKeeping),
      compareDisksTask(job),
      ...(copiesEarly(job) ? [] : [copy]),
      replaceDataTask(job),
      startAllTask(job),
    ],
    afterStage: () => [compareDataTask(job, limitMs)],
    afterRun: (stages) => [...driver.lastChecks(stages), releaseHostsTask(job, disks)],
    otherRecoveries: (state) => otherRecoveries(driver, plan, recovery, state),
  };
}

interface RecoveryJob extends Pick<RecoveryContext, 'plan' | 'recovery' | 'targets'> {
  readonly driver: RecoveryDriver;
}

function claimHostsTask(job: RecoveryJob): Task {
  return changeTask(
    job,
    'claim-hosts',
    'mark the hosts, so that no other recovery changes them',
    job.driver.claim,
  );
}

/** Afterwards no survivor can start again by itself. */
function stopAllTask(job: RecoveryJob): Task {
  return changeTask(job, 'stop-all', 'stop all surviving servers', (work) => stopAll(job.driver, work));
}

function keepDisksTask(job: RecoveryJob): Task {
  return changeTask(job, 'keep-disks', 'keep the files of each surviving disk', keepDisks);
}

/** Journals which data all servers get. */
function compareDisksTask({ driver, plan, recovery }: RecoveryJob): Task {
  return readingTask('compare-disks', 'compare what the stopped disks hold', (context) =>
    compareDisks(driver, hostsOf(driver, context), recovery, requestOf(plan, recovery, context.clusterFile)),
  );
}

/** The copy lies beside the data of each server. */
function copyDataTask(job: RecoveryJob): Task {
  const ofSessions = job.recovery.sessions?.kind === 'end' ? ', and end all sessions in them' : '';
  return changeTask(job, 'copy-data', `copy the data to ${formatList(job.targets)}${ofSessions}`, copySource);
}

/** A backup or a past moment can't change any more. To copy it before the servers stop shortens the outage. */
function copiesEarly({ driver, recovery: { source } }: RecoveryJob): boolean {
  return driver.copiesEarly && isFromThePast(source);
}

function isFromThePast(source: Recovery['source']): boolean {
  return source.kind === 'backup' || 'path' in source || source.cut !== undefined;
}

function replaceDataTask(job: RecoveryJob): Task {
  const sentence = 'give each server the data, a much higher epoch and the new server list';
  return changeTask(job, 'replace-data', sentence, (work) => replaceData(job.driver, work));
}

/** All servers have the same data, so their order does not matter. */
function startAllTask(job: RecoveryJob): Task {
  return changeTask(job, 'start-all', 'start all servers', job.driver.start);
}

function compareDataTask({ driver, targets }: RecoveryJob, limitMs: number): Task {
  const sentence = 'compare the data of all servers with each other and with the source';
  return readingTask('compare-data', sentence, (context) =>
    compareRecoveredData(driver, choiceOf(context), targets, limitMs, context),
  );
}

function releaseHostsTask(job: RecoveryJob, disks: RunningDisks | undefined): Task {
  const {
    driver,
    plan,
    recovery: { source, survivors },
  } = job;
  return changeTask(job, 'release-hosts', 'remove the mark of the recovery from the hosts', async (work) => {
    const { run, signal } = work.context;
    if (disks !== undefined && !isFromThePast(source))
      await recordRedundantDisksInZnode(
        disks,
        { run, holders: survivors, members: addressesIn(plan.to) },
        signal,
      );
    return driver.release(work);
  });
}

function driverTasks(job: RecoveryJob, tasks: readonly DriverTask[] = []): readonly Task[] {
  return tasks.map(({ id, kind, sentence, perform }) => ({
    ...changeTask(job, kind, sentence, perform),
    id,
  }));
}

function changeTask(
  { driver, plan, recovery, targets }: RecoveryJob,
  kind: TaskKind,
  sentence: string,
  perform: (work: RecoveryContext) => Promise<Outcome>,
): Task {
  return repeatableTask(kind, sentence, (context) =>
    perform({ hosts: hostsOf(driver, context), plan, recovery, targets, context }),
  );
}

function hostsOf(driver: RecoveryDriver, { run, signal, progress }: TaskContext): RecoveryHosts {
  return {
    cluster: driver.cluster,
    transport: driver.diskTransport(run),
    signal,
    run,
    say: (text) => progress({ kind: 'note', text }),
  };
}

async function stopAll(driver: RecoveryDriver, work: RecoveryContext): Promise<Outcome> {
  const { hosts, plan, recovery } = work;
  const obstacle = (await driver.stopObstacle(work)) ?? (await purgedSource(driver, work));
  if (obstacle !== null) return obstacle;
  // The operator has not agreed to replace data that clients use.
  if (recovery.leaders.length === 0) {
    const services = await Promise.all(
      recovery.survivors.map((address) => driver.platform.observeService(address, hosts.signal)),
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
  return driver.stop(work);
}

function keepDisks({ hosts, recovery }: RecoveryContext): Promise<Outcome> {
  // Where hard links are impossible, all old snapshots and logs are copied too.
  const limitMs = diskWorkLimitMs(
    20 * Math.max(0, ...recovery.disks.map((disk) => (isUsable(disk) ? disk.bytes : 0))),
  );
  return onEachHost(recovery.survivors, (address) => runOn(hosts, address, keepDiskFile({}), { limitMs }));
}

async function copySource({
  hosts,
  recovery,
  targets,
  context,
}: RecoveryContext): Promise<Outcome & { readonly outputs: TaskOutputs }> {
  const source = context.outputs.recoveryChoice?.source ?? recovery.source;
  const outputs: TaskOutputs = {};
  const outcome = await copyData(hosts, source, targets, context, async (content) => {
    if (recovery.sessions?.kind !== 'end') return { kind: 'none' };
    const tree = await sourceTree(hosts, content, true);
    if (tree.kind === 'unknown')
      return {
        kind: 'unknown',
        reason: `the sessions in ${recoverySourceWords(source)} were not read: ${tree.reason}`,
        evidence: [],
        remedy: 'correct the cause',
      };
    const log = closingLog(tree, source.integrity?.digest ?? null, recovery);
    outputs.endedSessions = log.ended;
    return log;
  });
  return { ...outcome, outputs };
}

function replaceData(driver: RecoveryDriver, work: RecoveryContext): Promise<Outcome> {
  const choice = choiceOf(work.context);
  const { epoch, source } = choice;
  const added = clearingLog(
    driver.cluster.zookeeper.version,
    work.recovery,
    choice,
    expectedDigest(choice, work.context.outputs),
  );
  return driver.replace(work, {
    library: newDataFile({
      epoch,
      added_log: added === null ? '' : `log.${added.zxid.toString(16)} ${added.bytes.toString('base64')}`,
    }),
    stamp: `${work.hosts.run}/1`,
    limitMs: diskWorkLimitMs(source.bytes),
  });
}

function choiceOf({ outputs: { recoveryChoice } }: TaskContext): RecoveryChoice {
  invariant(recoveryChoice !== undefined, 'the disks are compared before their data are replaced');
  return recoveryChoice;
}
