// Executes a recovery from its first stop on: the platform's tasks, a gate, the cluster's lock, and the last checks.

import { addressesIn } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import type { Stage } from '../../planner/plan.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import type { ClusterLock, LockHolder } from '../contract/cluster-lock.js';
import type { Expectation } from '../contract/expectation.js';
import type { Failure } from '../contract/failure.js';
import { offer } from '../contract/next-command.js';
import type { Task } from '../contract/task.js';
import { type GateResult, waitForGate, type GateWait } from '../gate/wait-for-gate.js';
import { writing } from '../journal/journal.js';
import { areWritesVerified, hasBegunToStop } from '../journal/run-state.js';
import { describeHolder, heldLock, unanswered } from '../lock/held-lock.js';
import { judgeAndLeave, runTasks, withoutWrongServers } from '../loop/run-plan.js';
import { pausedBy, recordEnd, type Run, type RunEnd } from '../run/run.js';
import { verifyWrites } from '../tasks/verify-writes.js';
import { withStartCauses } from './failed-start.js';
import { untilAnswered } from './late-answers.js';
import { lockAfterStart } from './recovery-lock.js';
import { restartStuckLeader, stuckLimitsMs } from '../loop/stuck-leader.js';

/** A run whose `lock` relies on the marks on the hosts. It takes `clusterLock` for `holder` when a quorum serves. */
export interface RecoveryRun extends Run {
  readonly clusterLock: ClusterLock;
  readonly holder: LockHolder;
}

const finished: RunEnd = { kind: 'finished' };

/** Executes the rest of a recovery, and journals how it has ended. */
export async function executeRecovery(run: RecoveryRun): Promise<RunEnd> {
  const [stage] = run.log.state().plan.stages;
  invariant(stage !== undefined, 'a recovery has a stage');
  const started = await runTasks(
    run,
    stage,
    { when: 'before-stage', stage: stage.number },
    await tasksUntilStart(run, stage),
  );
  const end = await withoutWrongServers(
    run,
    started.kind === 'finished' ? await afterStart(run, stage) : await explained(run, started),
  );
  if (end.kind === 'finished' || end.kind === 'lock-lost') return end;
  return recordEnd(
    run,
    end.kind === 'stopped'
      ? { ...end, failure: await withRollback(run, await withOtherRecoveries(run, end.failure)) }
      : end,
  );
}

/** Views offer no rollback once a recovery has begun to stop the servers. Only the hosts show that it is still possible. */
async function withRollback(run: Run, failure: Failure): Promise<Failure> {
  const state = run.log.state();
  if (!hasBegunToStop(state) || (await hasStoppedServer(run))) return failure;
  const rollback = offer(
    { kind: 'rollback', run: state.run },
    'end this recovery, which has stopped no server',
  );
  return { ...failure, commands: [...(failure.commands ?? []), rollback] };
}

/** The task that stops the servers can also end before its first stop. Then no `myid` has the mark, and no pod or master is held. */
export async function hasStoppedServer({ log, platform, signal }: Run): Promise<boolean> {
  const state = log.state();
  const stop = state.tasks.find(({ kind }) => kind === 'stop-all');
  if (stop === undefined || stop.done !== null) return stop !== undefined;
  const survivors = recoveryOf(state.plan)?.survivors ?? [];
  const hosts = await Promise.all(survivors.map((address) => platform.observeHost(address, signal)));
  return hosts.some((host) => {
    if (host.kind === 'observed') return host.start === 'blocked' && host.serverId !== null;
    return host.obstacle !== 'stopped' || host.isHeld;
  });
}

/** The failure with the commands that begin another recovery, unless it has commands of its own. */
export async function withOtherRecoveries(
  { runTasks: tasks, log, signal }: Pick<Run, 'runTasks' | 'log' | 'signal'>,
  failure: Failure,
): Promise<Failure> {
  if ((failure.commands ?? []).length > 0) return failure;
  return { ...failure, commands: (await tasks?.otherRecoveries?.({ ...log.state(), signal })) ?? [] };
}

/** If a server can have ended since an earlier process started it, the start is repeated as a task with a new id. */
async function tasksUntilStart(
  { runTasks: tasks, log, platform, signal }: Run,
  stage: Stage,
): Promise<readonly Task[]> {
  const { plan, resumes, tasks: begun } = log.state();
  const all = tasks?.beforeStage(stage) ?? [];
  const start = all.find(({ kind }) => kind === 'start-all');
  const hasStarted = begun.some(({ id, done }) => id === start?.id && done !== null);
  // No script of a recovery runs on a host that it has released.
  if (start === undefined || !hasStarted || begun.some(({ kind }) => kind === 'release-hosts')) return all;
  const servers = addressesIn(plan.to, plan.observers?.to ?? []);
  const hosts = await Promise.all(servers.map((address) => platform.observeHost(address, signal)));
  const hasEnded = hosts.some((host) =>
    host.kind === 'observed' ? !host.running : host.obstacle === 'no-answer',
  );
  return hasEnded ? [...all, { ...start, id: `${start.id}.${resumes}` }] : all;
}

async function afterStart(run: RecoveryRun, stage: Stage): Promise<RunEnd> {
  const locked = {
    ...run,
    lock: heldLock({ ...run, lock: run.clusterLock }, run.holder, true, run.log.state().clusterFile),
  };
  if (areWritesVerified(run.log.state())) {
    const taken = await takeClusterLock(run);
    return taken.kind === 'finished' ? judgeAndLeave(locked) : taken;
  }
  try {
    await writing(() => run.writeProbe.start(addressesIn(stage.ensemble)));
    const end = await untilChecked(run, locked, stage);
    if (end.kind !== 'finished') return end;
  } finally {
    await writing(() => run.writeProbe.stop());
  }
  const verified = await verifyWrites(locked, (lookUp) => untilAnswered(run, lookUp));
  return verified.kind === 'finished' ? judgeAndLeave(locked) : verified;
}

/** The lock comes between two gates: as early as a quorum serves, and not only after the hold. */
async function untilChecked(run: RecoveryRun, locked: Run, stage: Stage): Promise<RunEnd> {
  const serving = await gate(run, stage, 0);
  if (serving.kind !== 'passed') return endOfGate(run, serving);
  const taken = await takeClusterLock(run);
  if (taken.kind !== 'finished') return taken;
  const { stages } = run.log.state();
  if (stages.length === 0)
    await run.log.append({ kind: 'stage-started', stage: stage.number, ...serving.evidence });
  if ((stages[0]?.endedAt ?? null) === null) {
    const stable = await gate(run, stage, run.settings.holdMs);
    if (stable.kind !== 'passed') return endOfGate(run, stable);
    await run.log.append({
      kind: 'stage-done',
      stage: stage.number,
      ensemble: stage.ensemble,
      epoch: stable.evidence.epoch,
    });
  }
  const place = { when: 'after-stage', stage: stage.number } as const;
  const checked = await runTasks(locked, stage, place, run.runTasks?.afterStage(stage, null) ?? []);
  if (checked.kind !== 'finished') return checked;
  return runTasks(locked, stage, { when: 'after-run', stage: null }, run.runTasks?.afterRun([stage]) ?? []);
}

/** A server reads all its data before it opens a port. This allows for 10 MB/s. */
const loadMsPerByte = 1 / 10_000;

/** All Mesos masters start at once, so one can be elected before enough replicas vote. */
async function gate(run: Run, stage: Stage, holdMs: number): Promise<GateResult> {
  const stuckIn: number[] = [];
  for (;;) {
    const result = await untilAllWork(run, stage, { holdMs, stuckMs: stuckLimitsMs[stuckIn.length] });
    if (result.kind !== 'failed' || result.stuckLeader === undefined) return result;
    const failure = await restartStuckLeader(run, stage, { stuckIn }, result.stuckLeader);
    if (failure !== null) return { ...result, failure };
  }
}

function untilAllWork(run: Run, { ensemble }: Stage, wait: GateWait): Promise<GateResult> {
  const recovery = recoveryOf(run.log.state().plan);
  const members = addressesIn(ensemble);
  const expectation: Expectation = {
    serving: members,
    running: members,
    stopped: recovery?.leftOut ?? [],
    lists: new Map(members.map((address) => [address, ensemble])),
    distrusted: [],
    // Some versions count observers as followers.
    unlistedObservers: addressesIn(run.log.state().plan.observers?.to ?? []),
    host: null,
  };
  // All servers have just started, so each can refuse connections for a while.
  const startMs = startGraceMs + (recovery?.source.bytes ?? 0) * loadMsPerByte;
  const { downMs, gateLimitMs } = run.settings;
  const settings = { ...run.settings, downMs: downMs + startMs, gateLimitMs: gateLimitMs + startMs };
  return waitForGate({ ...run, settings }, () => expectation, wait, run.signal);
}

/** Java can take this long to start on a busy host. */
const startGraceMs = 20_000;

async function endOfGate(
  run: Run,
  result: Exclude<GateResult, { readonly kind: 'passed' }>,
): Promise<RunEnd> {
  if (result.kind === 'interrupted') return pausedBy('abort');
  return explained(run, { kind: 'stopped', failure: result.failure });
}

async function explained({ platform, log, signal }: Run, end: RunEnd): Promise<RunEnd> {
  if (end.kind !== 'stopped') return end;
  const members = addressesIn(log.state().plan.to);
  return { ...end, failure: await withStartCauses(platform, end.failure, members, signal) };
}

async function takeClusterLock(run: RecoveryRun): Promise<RunEnd> {
  const start = run.log.state().tasks.find(({ kind }) => kind === 'replace-data');
  const taken = await lockAfterStart(
    { ...run, lock: run.clusterLock },
    run.holder,
    start?.done?.at ?? run.now(),
  );
  if (run.signal.aborted) return pausedBy('abort');
  if (taken.kind === 'acquired') return finished;
  if (taken.kind === 'unknown') {
    const { commands = [], ...unread } = unanswered(taken, run.log.state().clusterFile);
    const { commands: recoveries = [] } = await withOtherRecoveries(run, unread);
    return { kind: 'stopped', failure: { ...unread, commands: [...recoveries, ...commands] } };
  }
  const { by } = taken;
  const failure: Failure = {
    code: 'lock-unknown',
    responsible: 'operator',
    message: `the recovered ensemble serves, but another run has its lock: ${describeHolder(by)}`,
    seen: [`/succession/lock: ${describeHolder(by)}`],
    expected: 'no other run until the recovery has ended',
    next: ['let that run finish, then resume the recovery'],
    commands: [offer({ kind: 'abandon', run: by.run }, 'or end that run first', run.log.state().clusterFile)],
  };
  return { kind: 'stopped', failure };
}
