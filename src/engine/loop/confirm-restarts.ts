// Confirms on the process of a restarted server that it has what its files asked for.
//
// Before a restart, the journal gets the comparison of the process with its files, if the restart is to change anything. After
// the gate, it gets a second one. A change that is certain and not in force stops a stage of restarts. What can't be read stops nothing.

import type { Address } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Stage } from '../../planner/plan.js';
import { newSettingsOf, restartFactsOf, rollingWorkOf } from '../../planner/work/stage-work.js';
import type { Failure } from '../contract/failure.js';
import {
  effectOf,
  ownSetting,
  type PendingChange,
  type ProcessComparison,
  titleOf,
  valueIn,
} from '../contract/process-changes.js';
import {
  ignoresEffects,
  lastProcessRecord,
  type ProcessRecord,
  restartsToRepeat,
  stepsAfter,
} from '../journal/process-records.js';
import { isRollback, type RunState, stepsTakenIn } from '../journal/run-state.js';
import type { Run } from '../run/run.js';

type Processes = ReadonlyMap<Address, ProcessComparison>;

/** Journals the processes that the next steps will restart. A restart with nothing pending leaves no record. */
export async function recordBeforeRestart(run: Run, stage: Stage, processes: Processes): Promise<void> {
  for (const [host, process] of processes) {
    const state = run.log.state();
    const last = lastProcessRecord(state, stage, host);
    // An interrupted step can have restarted the server already.
    if (last?.when === 'before' && stepsAfter(state, stage, last).length > 0) continue;
    // A file that is older than the process shows no change, but still asks for its value.
    const stillAsked = process.hasNewFiles ? [] : missingBefore(state, stage, host);
    const pending = [
      ...process.pending,
      ...stillAsked.filter(({ name }) => process.pending.every((one) => one.name !== name)),
    ];
    if (pending.length > 0 || process.hasNewFiles || last !== undefined || changesServers(stage))
      await record(run, stage, { host, when: 'before', process: { ...process, pending } });
  }
}

function missingBefore(state: RunState, stage: Stage, host: Address): readonly PendingChange[] {
  const after = state.processes?.findLast(
    (one) => one.stage === stage.number && one.host === host && one.when === 'after',
  );
  return after?.stops === true ? (after.missing ?? []) : [];
}

function hasCommand(stage: Stage): boolean {
  return (rollingWorkOf(stage)?.whileStopped ?? null) !== null;
}

function changesServers(stage: Stage): boolean {
  return hasCommand(stage) || Object.keys(newSettingsOf(stage)).length > 0;
}

/** Reads each of the `serving` members that has restarted since its last record. Null: the run can go on. */
export async function confirmRestarts(
  run: Run,
  stage: Stage,
  serving: readonly Address[],
): Promise<Failure | null> {
  const state = run.log.state();
  const hosts = serving.filter((host) => awaitsReading(state, stage, host));
  const mayStop = rollingWorkOf(stage) !== null && !isRollback(state) && !ignoresEffects(state);
  return recordAfterRestart(run, stage, hosts, mayStop);
}

function awaitsReading(state: RunState, stage: Stage, host: Address): boolean {
  const last = lastProcessRecord(state, stage, host);
  if (last === undefined) return false;
  if (last.when === 'after') return last.stops === true && !restartsToRepeat(state, stage).includes(host);
  return stepsAfter(state, stage, last).some(
    ({ step, done }) => done !== null && ['restart', 'update', 'start'].includes(step.kind),
  );
}

async function recordAfterRestart(
  run: Run,
  stage: Stage,
  hosts: readonly Address[],
  mayStop: boolean,
): Promise<Failure | null> {
  if (hosts.length === 0) return null;
  const processes = await readProcesses(run, stage, hosts);
  if (run.signal.aborted) return null;
  let failure: Failure | null = null;
  for (const host of hosts) {
    const process = processes.get(host) ?? null;
    await withdrawDoubtfulChanges(run, stage, host, process);
    const before = run.log
      .state()
      .processes?.findLast((one) => one.stage === stage.number && one.host === host && one.when === 'before');
    // The operator's command can give a file yet another value.
    const wrong = hasCommand(stage) ? ['unchanged'] : ['unchanged', 'other'];
    const missing = (before?.process?.pending ?? []).filter(
      (change) => change.isCertain && wrong.includes(effectOf(change, process)),
    );
    const stops = mayStop && missing.length > 0;
    await record(run, stage, { host, when: 'after', process, ...(stops && { stops, missing }) });
    if (stops && process !== null) failure ??= notInForce(stage, host, missing, process);
  }
  return failure;
}

/**
 * Before a `resume`, the operator can have corrected the files, for example because the server did not start with them. They
 * are older than the new process, so they show no change. What it lacks is then only reported, and the next member decides.
 */
async function withdrawDoubtfulChanges(
  run: Run,
  stage: Stage,
  host: Address,
  after: ProcessComparison | null,
): Promise<void> {
  const state = run.log.state();
  const last = lastProcessRecord(state, stage, host);
  if (last?.when !== 'before' || last.process === null) return;
  const { process, steps } = last;
  const doubtful = process.pending.filter(
    (change) => change.source !== ownSetting && ['unchanged', 'other'].includes(effectOf(change, after)),
  );
  const wasResumed = stepsAfter(state, stage, last).some(({ session }) => session !== state.resumes);
  if (!wasResumed || doubtful.length === 0) return;
  const pending = process.pending.filter((change) => !doubtful.includes(change));
  await record(run, stage, { host, when: 'before', steps, process: { ...process, pending }, doubtful });
}

async function readProcesses(run: Run, stage: Stage, members: readonly Address[]): Promise<Processes> {
  const request = { depth: 'hosts', members, passingLists: [stage.from, stage.ensemble] } as const;
  return (await run.platform.examine(request, run.signal)).processes ?? new Map();
}

/** Tasks restart the observers, after all voters. So what an observer lacks is only reported. */
export async function confirmingObservers<End extends { readonly kind: string }>(
  run: Run,
  stage: Stage,
  restart: () => Promise<End>,
): Promise<End> {
  const restarted = rollingWorkOf(stage)?.servers ?? [];
  const observers = run.log
    .state()
    .observers.flatMap(({ address }) => (restarted.includes(address) ? address : []));
  const withLast = (when: ProcessRecord['when'] | undefined): readonly Address[] =>
    observers.filter((host) => lastProcessRecord(run.log.state(), stage, host)?.when === when);
  const unread = withLast(undefined);
  if (unread.length > 0) await recordBeforeRestart(run, stage, await readProcesses(run, stage, unread));
  const end = await restart();
  if (end.kind === 'finished') await recordAfterRestart(run, stage, withLast('before'), false);
  return end;
}

/** A member that was down has no process to compare. It is read afterwards, so that the report has its heap. */
export async function recordStoppedMember(run: Run, stage: Stage, host: Address): Promise<void> {
  const state = run.log.state();
  const isDue = state.purpose === 'apply' && state.plan.down.includes(host) && rollingWorkOf(stage) !== null;
  if (isDue && run.platform.dependent === null && lastProcessRecord(state, stage, host) === undefined)
    await record(run, stage, { host, when: 'before', process: null });
}

function record(
  { log }: Run,
  stage: Stage,
  fields: Pick<ProcessRecord, 'host' | 'when' | 'process' | 'stops' | 'missing' | 'doubtful'> & {
    readonly steps?: number;
  },
): Promise<unknown> {
  const steps = stepsTakenIn(log.state(), stage).length;
  return log.append({
    kind: 'process-read',
    schema: 'succession.journal/10',
    stage: stage.number,
    steps,
    ...fields,
  });
}

function notInForce(
  stage: Stage,
  host: Address,
  missing: readonly PendingChange[],
  process: ProcessComparison,
): Failure {
  const seen = missing.map(({ name, asked, source }) => {
    const has = `${titleOf(name)} is ${valueIn(process, name) ?? 'not set'}`;
    return `${has}, but ${source} ${asked === null ? 'no longer has it' : `asks for ${asked}`}`;
  });
  const sources = formatList([...new Set(missing.map(({ source }) => source))]);
  const isHeapMissing = missing.some(({ name }) => name === 'heap');
  const causes = process.obstacles.filter((text) => isHeapMissing || !text.includes('-Xmx'));
  return {
    code: 'checks',
    ignoredAs: 'settings',
    responsible: 'operator',
    message: `${host} has restarted and serves, but a change is not in force: ${seen[0]}`,
    seen: seen.map((line) => `${host}: ${line}`),
    expected: `the server has what ${sources} asks for`,
    next: [
      ...(causes.length > 0
        ? causes.map((cause) => `on ${host}, ${cause}`)
        : [
            `on ${host}, check that the start of the server reads that line of ${sources}, and that no other file sets the value`,
          ]),
      restartFactsOf(stage).hostAway === null
        ? `make the same correction on the other members. A resumed run restarts ${host} again`
        : `restart the server on ${host}, and make the same correction on the other members`,
    ],
  };
}
