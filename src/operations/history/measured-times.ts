// Durations of elections, steps and tasks, measured in earlier runs on this machine.

import { readFile } from 'node:fs/promises';
import { familyOf } from '../../model/family.js';
import { isSimilarSize } from '../../planner/data-size.js';
import type { MeasuredElections } from '../../planner/durations.js';
import { readableRun, listRuns, type RunFolder, runFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { type RunReport, reportSchema } from '../../output/report/report.js';
import type { MeasuredTimes } from '../../output/plan/timetable.js';
import { timesOf } from '../../output/report/run-times.js';
import type { DataSize, Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { reboots } from '../../planner/work/stage-work.js';

/** Newest first. Older runs could have measured another machine. */
const maxRuns = 5;

const fewestStages = 3;

/**
 * The median for servers of the same version family; undefined below `fewestStages`. Simulations and stages
 * without a quorum do not count, and neither do runs whose size differs from that of the newest one.
 */
export async function measuredElections(
  home: string,
  zookeeper: string,
): Promise<MeasuredElections | undefined> {
  const figures: number[] = [];
  const runs = (await recentRuns(home)).filter((state) => isComparable(state, zookeeper));
  const size = runs[0] && sizeIn(runs[0]);
  for (const state of runs) {
    if (!isSimilarSize(sizeIn(state), size)) continue;
    figures.push(...electionsOf(state, await keptStages(runFolder(home, state.run))));
  }
  if (figures.length < fewestStages) return undefined;
  const middle = figures.sort((a, b) => a - b)[Math.floor(figures.length / 2)] ?? 0;
  return { electionMs: Math.round(middle), stages: figures.length, ...(size && { size }) };
}

/** The servers of a rehearsal are empty, whatever size its plan has. */
function sizeIn({ purpose, plan }: RunState): DataSize | undefined {
  return purpose === 'apply' ? plan.size : undefined;
}

/** Recent runs on real servers, newest first. Unreadable journals are left out. */
async function recentRuns(home: string): Promise<readonly RunState[]> {
  const states: RunState[] = [];
  for (const run of [...(await listRuns(home))].reverse().slice(0, maxRuns)) {
    const state = await readableRun(runFolder(home, run));
    if (state !== null && state.simulation === null) states.push(state);
  }
  return states;
}

function isComparable(state: RunState, zookeeper: string): boolean {
  const sameRules = familyOf(state.plan.zookeeper) === familyOf(zookeeper);
  return state.status === 'finished' && state.resumes === 0 && sameRules;
}

/** The part of `report.json` that later plans read. */
export const keptStagesSchema = reportSchema.pick({ stages: true });

/** From the kept report, because a ledger has 10 MB an hour. Empty when the report is missing or cut off. */
async function keptStages({ report }: RunFolder): Promise<RunReport['stages']> {
  try {
    return keptStagesSchema.parse(JSON.parse(await readFile(report, 'utf8'))).stages;
  } catch {
    return [];
  }
}

function electionsOf({ plan, deviations }: RunState, stages: RunReport['stages']): readonly number[] {
  if (deviations.length > 0) return [];
  return stages.flatMap(({ stage, elections, unavailableMs, acknowledged }) => {
    const planned = plan.stages.find(({ number }) => number === stage);
    const whole =
      planned !== undefined && !planned.fullStop && planned.steps.every((step) => step.failureTolerance >= 0);
    return whole && acknowledged > 0 && elections !== null && elections > 0
      ? [unavailableMs / elections]
      : [];
  });
}

/**
 * Medians of runs on the same platform, version family and size. Rehearsals count for plain ensembles only: they do
 * not run the scripts of DC/OS.
 */
export async function measuredTimes(home: string, plan: Plan): Promise<MeasuredTimes | null> {
  const runs = (await recentRuns(home)).filter(
    (state) =>
      reboots(state.plan) === reboots(plan) &&
      state.plan.platform === plan.platform &&
      familyOf(state.plan.zookeeper) === familyOf(plan.zookeeper) &&
      isSimilarSize(sizeIn(state), plan.size),
  );
  const applied = runs.filter((state) => state.purpose === 'apply');
  const rehearsed = traitsOf(plan.platform).capabilities.rehearsalTimes
    ? runs.filter((state) => state.purpose === 'rehearsal')
    : [];
  const source = applied.length > 0 ? 'applied' : 'rehearsed';
  const telling = applied.length > 0 ? applied : rehearsed;
  if (telling.length === 0) return null;
  return { source, ...timesOf(telling) };
}
