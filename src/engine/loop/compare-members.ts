// Compares the data of the members after each start and each election, before the next step can make a member with other
// data the leader or the source of a copy. Where the servers report digests, the gate has done that.

import { isDeepStrictEqual } from 'node:util';
import type { Address } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import { serverReports } from '../../model/server-report.js';
import type { Failure } from '../contract/failure.js';
import { mayHaveOnlyCopy } from '../contract/member-checks.js';
import type { GateResult } from '../gate/wait-for-gate.js';
import { isRollback, stepsTakenIn } from '../journal/run-state.js';
import { servingOf } from '../observe/cluster-snapshot.js';
import type { Run } from '../run/run.js';
import type { Memory } from './memory.js';

export interface DifferingMembers {
  readonly about: readonly Address[];
  readonly failure: Failure;
  /** Whether an election of this run explains the difference, and not a start. */
  readonly hasOutlivedLeader?: true;
}

export type GateView = Pick<Extract<GateResult, { readonly kind: 'passed' }>, 'services' | 'evidence'>;

/** Null: no difference was found. Without a leader it compares nothing, so it never prolongs an outage. Read-only. */
export async function compareMembers(
  run: Run,
  { stage, memory }: { readonly stage: Stage; readonly memory: Memory },
  stageState: StageState,
  { services, evidence }: GateView,
): Promise<DifferingMembers | null> {
  const state = run.log.state();
  const steps = stepsTakenIn(state, stage).filter(({ step }) => step.kind !== 'seed');
  const starts = steps.filter(({ step }) => step.kind !== 'stop' && step.kind !== 'fence').length;
  const moment = { stage: stage.number, epoch: evidence.epoch, starts };
  // `checkMembersAgain` has compared the members before this stage.
  if (memory.compared?.stage !== stage.number && steps.length === 0 && !isRollback(state))
    memory.compared = moment;
  const members = servingOf(services).filter((host) => !isKnownToDiffer(run, stage, stageState, host));
  if (isDeepStrictEqual(memory.compared, moment) || !needsComparison(memory, members, { services, evidence }))
    return null;

  const { checks } = await run.platform.examine(
    { depth: 'quick', comparesZnodes: true, members, clusterFile: state.clusterFile },
    run.signal,
  );
  memory.hasDigests = checks.dataCompared === 'digests';
  const findings = checks.findings.filter(({ code }) => code === 'data-differ');
  const differing = findings.filter(({ effect }) => effect === 'other-data');
  if (differing.length === 0) {
    // Otherwise the next round tries again.
    if (findings.length === 0) memory.compared = moment;
    else if (!run.signal.aborted)
      for (const { seen } of findings) run.onRequest?.(`The run goes on, although ${seen}.`);
    return null;
  }
  const about = differing.flatMap(({ host }) => host ?? []);
  const withOwnWrites = differing.filter(mayHaveOnlyCopy).flatMap(({ host }) => host ?? []);
  const failure: Failure = {
    code: 'diverged',
    responsible: 'cluster',
    message: `the data of ${formatList(about)} differ from ${about.length < members.length ? 'those of the other members' : 'each other'}`,
    servers: serverReports(services),
    seen: differing.map(({ host, seen }) => `${host}: ${seen}`),
    expected: 'the same data on all members',
    next: [
      'compare all znodes with `succession status --deep`, and decide which data are right: `succession explain data-differ`',
    ],
    ...(withOwnWrites.length > 0 && { withOwnWrites }),
  };
  return { about, failure };
}

function needsComparison(
  memory: Memory,
  members: readonly Address[],
  { services, evidence }: GateView,
): boolean {
  const hasDigests =
    memory.hasDigests && members.every((host) => services.get(host)?.digestMismatches != null);
  return !hasDigests && members.length >= 2 && members.includes(evidence.leader ?? '');
}

/** The plan will empty its disk, or the checks before the stage have accepted its other data. */
export function isKnownToDiffer(run: Run, stage: Stage, { servers }: StageState, host: Address): boolean {
  const state = run.log.state();
  const isUntouched = stepsTakenIn(state, stage).every(
    ({ step }) => step.host !== host || step.kind === 'seed',
  );
  const awaitsRebuild = state.plan.stages.some(
    ({ number, fresh }) => number > stage.number && fresh.includes(host),
  );
  return (
    servers.some(({ address, installed }) => address === host && !installed) ||
    (isUntouched && (awaitsRebuild || run.withOtherData?.includes(host) === true))
  );
}
