// `rehearse PLAN --counterexample`: reproduces a counterexample on real servers.

import * as z from 'zod';
import { addressesIn, idOf } from '../model/ensemble.js';
import { familyOf } from '../model/family.js';
import { clockTime } from '../model/wording.js';
import type { ReplayReport } from '../output/plan/replay-document.js';
import type { Plan } from '../planner/plan.js';
import {
  prepareStages,
  simplestCounterexample,
  type StageTask,
  type FoundCounterexample,
} from '../planner/verify/verify-plan.js';
import { newRunName } from '../engine/journal/run-folder.js';
import { isReconfigureState } from '../proof/zookeeper/script.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator } from './operator.js';
import { faultsSchema } from './planning/change-request.js';
import { inputName, parsePlanFile, planInputSchema } from './planning/plan-file.js';
import { badInput, type Failed, ProblemError } from './problem.js';
import { distributionFor, rehearsalLab, removeLab } from './rehearsal/rehearsal-lab.js';
import { play } from '../lab/replay/play-events.js';
import { replayEvents } from '../lab/replay/replay-events.js';
import { ReplayStoppedError, StageLab } from '../lab/replay/stage-lab.js';

const requestSchema = z.strictObject({
  ...commonFields,
  plan: planInputSchema,
  /** Default: as in the plan. */
  faults: faultsSchema.optional(),
  /** Replaces the plan's version. The rules of this version then decide what goes wrong. */
  zookeeper: lineSchema.optional(),
  tickMs: z.int().min(1),
});

interface ReplayOperator extends Operator {
  /** Called when the lab serves, before the first step. From then on, an abort also removes the lab. */
  readonly beforeReplay?: () => void;
}

interface Replayed {
  readonly kind: 'replayed';
  readonly report: ReplayReport;
}

/** Replays the first stage that has a counterexample. The report has each prediction beside what happened. */
export function replayCounterexample(
  options: z.input<typeof requestSchema>,
  operator: ReplayOperator,
): Promise<Replayed | Failed> {
  return operate(requestSchema, options, operator, (context, request) =>
    replayOnLab(context, request, operator),
  );
}

async function replayOnLab(
  context: OperationContext,
  request: z.output<typeof requestSchema>,
  operator: ReplayOperator,
): Promise<Replayed> {
  const given = await parsePlanFile(request.plan);
  const name = inputName(request.plan);
  const distribution = await distributionFor(request.zookeeper ?? given.zookeeper);
  const plan = { ...given, zookeeper: distribution.version };
  const { task, found } = firstRefuted(plan, name, request.faults ?? given.proof.faults);
  const { stage } = task;
  context.say(
    `Replaying how stage ${stage.number} of ${name} fails: the steps and events of the counterexample, without gates.`,
  );
  const { lab } = await rehearsalLab(context, newRunName(Date.now()), {
    idPolicy: plan.idPolicy,
    ensemble: stage.from,
    spareAddresses: addressesIn(stage.ensemble).filter((address) => idOf(stage.from, address) === undefined),
    distribution,
    tickMs: request.tickMs,
  });
  const begun = Date.now();
  try {
    operator.beforeReplay?.();
    const replay = await play(
      new StageLab(lab, stage, request.tickMs, context.signal),
      found.script,
      replayEvents(found.script, found.refutation),
      (line) => context.say(`${clockTime(Date.now())}   ${line}`),
    );
    const report: ReplayReport = {
      schema: 'succession.replay/1',
      plan: name,
      stage: stage.number,
      zookeeper: distribution.version,
      faults: found.faults,
      tookMs: Date.now() - begun,
      ...replay,
    };
    return { kind: 'replayed', report };
  } catch (error) {
    throw error instanceof ReplayStoppedError
      ? new ProblemError({ kind: 'interrupted', lines: stoppedLines(error) })
      : error;
  } finally {
    await removeLab(context, lab.directory);
  }
}

function stoppedLines({ reason }: ReplayStoppedError): readonly string[] {
  return reason === null
    ? ['Stopped. The lab was removed.']
    : [`The replay stopped: ${reason}.`, '  The lab was removed. Repeat the command.'];
}

function firstRefuted(
  plan: Plan,
  name: string,
  faults: number,
): { readonly task: StageTask; readonly found: FoundCounterexample } {
  if (familyOf(plan.zookeeper) === undefined)
    throw badInput(`The joining rules of ZooKeeper ${plan.zookeeper} are not known.`);
  for (const prepared of prepareStages(plan)) {
    if (prepared.kind === 'obstacle')
      throw badInput(...prepared.findings.map(({ message }) => `${name}: ${message}`));
    // The lab has no Mesos. Only the proof of the ensemble can be replayed.
    const found = simplestCounterexample({ ...prepared.task, replicated: ['zookeeper'] }, faults);
    if (found !== null && isReconfigureState(prepared.task.stageState))
      throw badInput(
        `Stage ${prepared.task.stage.number} of ${name} uses reconfiguration. Only stages with restarts can be replayed.`,
        '  `succession verify` prints its counterexample.',
      );
    if (found !== null) return { task: prepared.task, found };
  }
  throw badInput(
    `${name} has no counterexample on ZooKeeper ${plan.zookeeper} with ${faults} faults.`,
    '  Use a higher --faults, or rehearse the plan without --counterexample.',
  );
}
