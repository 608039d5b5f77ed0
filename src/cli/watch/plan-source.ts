// A plan file as the source of a dashboard.

import { basename } from 'node:path';
import { settingsFor } from '../../engine/contract/settings.js';
import { calculating } from '../../operations/operate.js';
import { parsePlanFile } from '../../operations/planning/plan-file.js';
import type { PageMoment } from '../../output/dashboard/page-source.js';
import { timetable } from '../../output/plan/timetable.js';
import { measuredTimes } from '../../operations/history/measured-times.js';
import { derivePlan } from '../../planner/derive-plan.js';
import type { Plan } from '../../planner/plan.js';
import { provedSteps } from '../../planner/schedule/proved-schedule.js';
import type { Verification } from '../../planner/verify/verification.js';
import { prepareStages, simplestCounterexample } from '../../planner/verify/verify-plan.js';
import type { PlanBreak } from '../../output/dashboard/plan-draft.js';
import { verifyPlan } from '../../operations/proof/verify-plan-file.js';
import { inputOf } from '../options/file-options.js';
import { terminalOperator } from '../terminal/terminal-operator.js';
import type { CommandContext } from '../terminal/terminal.js';
import { usualRehearsal } from '../../operations/rehearsal/repeat-simulation.js';
import { version } from '../../operations/version.js';
import type { WatchedRun } from './run-source.js';

/** Reads and proves the plan. Throws bad input when the file is not a plan. */
export async function readPlanSource(context: CommandContext, file: string): Promise<WatchedRun> {
  const given = await parsePlanFile(await inputOf(file));
  const { faults: most } = given.proof;
  const verification = calculating({ emit: terminalOperator(context).onEvent }, (onStage) =>
    verifyPlan(given, { name: file, faults: most, onStage }),
  );
  const { verdict, faults, states, stages } = verification;
  const [counterexample = null] = stages.flatMap(({ stage, counterexample: events }) =>
    events === null ? [] : [{ stage, events }],
  );
  const derived = derivePlan(given).plan;
  const plan = {
    ...derived,
    proof: { verdict, faults, states, counterexample },
    findings: [...verification.findings, ...derived.findings],
  };
  const { totalMs } = timetable(plan, await measuredTimes(context.home, plan));
  const name = file === '-' ? 'standard input' : basename(file);
  const moment: PageMoment = {
    generation: 0,
    records: [
      {
        seq: 0,
        at: new Date(context.terminal.now()).toISOString(),
        previous: '',
        kind: 'run-started',
        schema: 'succession.journal/1',
        version,
        run: name,
        purpose: 'apply',
        cluster: plan.cluster ?? '',
        clusterFile: '',
        by: plan.createdBy,
        plan,
        settings: settingsFor(usualRehearsal.tickMs, plan.expected.unavailableMs),
      },
    ],
    live: null,
    damage: null,
    draft: { file, verification, totalMs, breaks: breaksOf(given, verification) },
  };
  return {
    run: name,
    read: () => moment,
    // A plan file does not change.
    changed: () => new Promise(() => undefined),
    availability: () => ({
      total: { acknowledged: 0, longestGapMs: 0, unavailableMs: 0 },
      recent: { untilMs: 0, acknowledged: [] },
    }),
    decide: async () => 'The run has not started.',
    close: () => undefined,
  };
}

function breaksOf(plan: Plan, { stages }: Verification): readonly PlanBreak[] {
  return prepareStages(plan).flatMap((prepared, index) => {
    const faults = stages[index]?.breaksWith ?? null;
    if (prepared.kind !== 'task' || faults === null) return [];
    const { refutation } = simplestCounterexample(prepared.task, faults) ?? {};
    if (refutation === undefined) return [];
    return {
      rule: refutation.broken,
      step: provedSteps(prepared.task.stage.steps)[refutation.step]?.id ?? null,
    };
  });
}

/** Whether the argument is a plan file and not the name of a run. */
export function namesPlan(name: string | undefined): name is string {
  return name !== undefined && (name === '-' || name.endsWith('.json') || name.includes('/'));
}
