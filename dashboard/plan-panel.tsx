// The panel of the plan during a run.

import { capital } from '../src/model/wording.js';
import type { JSX } from 'preact';
import type { RunState } from '../src/engine/journal/run-state.js';
import { duration } from '../src/model/duration.js';
import { type TaskRow, taskRows } from '../src/output/dashboard/task-rows.js';
import { Sections } from '../src/output/html/blocks.js';
import { findingsSection } from '../src/output/plan/findings.js';
import { costWords, isExplored, proofWords, serviceWords } from '../src/output/plan/wording.js';
import { type Inline, type Section, section, span, table } from '../src/output/text/document.js';
import type { Plan } from '../src/planner/plan.js';
import { lasting } from './clock.js';
import { PlanPath, ShownStep, usePlanWalk } from './plan-path.js';
import { runKindOf } from '../src/planner/work/run-kind.js';

/** The panel. */
export function PlanPanel({ state, now }: { readonly state: RunState; readonly now: number }): JSX.Element {
  const walk = usePlanWalk(state, null);
  return (
    <section class="panel wide plan" aria-labelledby="plan-title">
      <h2 id="plan-title">
        Plan <small>choose a step for its reason and the predicted ensemble</small>
      </h2>
      <PlanPath walk={walk} />
      {walk.at !== -1 && (
        <div class="shown">
          <ShownStep walk={walk} />
          <button type="button" onClick={() => walk.choose(null)}>
            Close
          </button>
        </div>
      )}
      <Sections sections={planSections(state, now)} />
      <p class="soft">{aboutPlan(state.plan)}</p>
    </section>
  );
}

/** The tasks around the stages, and the findings. */
export function planSections(state: RunState, now: number): readonly Section[] {
  return [...taskSection(state, now), ...findingsSection(state.plan)];
}

function aboutPlan(plan: Plan): string {
  const { kind } = runKindOf(plan);
  if (kind === 'restore') return 'No server stops, and no write probe runs.';
  if (kind === 'recovery') return serviceWords(plan);
  return `${capital([...(isExplored(plan) ? [proofWords(plan)] : []), costWords(plan.expected)].join('; '))}.`;
}

/** Nothing when there are none. */
function taskSection(state: RunState, now: number): readonly Section[] {
  const tasks = taskRows(state);
  const done = tasks.filter((task) => task.progress === 'done').length;
  const rows = tasks.map((task) => [task.when || '-', capital(task.sentence), taskState(task, now)]);
  return section(
    `Tasks around the stages: ${done} of ${tasks.length} done`,
    table(['when', 'task', 'state'], rows),
  );
}

function taskState({ progress, startedAt, tookMs, ignoredBy }: TaskRow, now: number): Inline {
  if (progress === 'planned' || progress === 'not begun') return progress;
  if (progress === 'failed') return span('bad', progress);
  if (progress === 'interrupted') return span('warn', progress);
  if (progress === 'running') return span('warn', `running for ${lasting(now - (startedAt ?? now))}`);
  if (ignoredBy !== null) return span('warn', `ignored by ${ignoredBy}`);
  return tookMs === null ? 'done' : `done in ${duration(tookMs)}`;
}
