// The tasks around the stages of a plan, as rows with their place.

import type { TaskPlace } from '../../engine/contract/task-data.js';
import type { PlannedTasks, PlannedTask } from '../../planner/planned-tasks.js';

export interface PlannedTaskRow extends PlannedTask {
  readonly place: TaskPlace;
}

/** Every planned task in order; empty when there are none. */
export function plannedTaskRows(plannedTasks: PlannedTasks | undefined): readonly PlannedTaskRow[] {
  if (plannedTasks === undefined) return [];
  const { beforeRun, stages, afterRun } = plannedTasks;
  return [
    ...rows({ when: 'before-run', stage: null }, beforeRun),
    ...stages.flatMap(({ before, after }, index) => [
      ...rows({ when: 'before-stage', stage: index + 1 }, before),
      ...rows({ when: 'after-stage', stage: index + 1 }, after),
    ]),
    ...rows({ when: 'after-run', stage: null }, afterRun),
  ];
}

function rows(place: TaskPlace, works: readonly PlannedTask[]): readonly PlannedTaskRow[] {
  return works.map((work) => ({ ...work, place }));
}

/** `at first`, `before stage 2`, `after stage 2`, `at the end`. */
export function placeText({ when, stage }: TaskPlace): string {
  switch (when) {
    case 'before-run':
      return 'at first';
    case 'before-stage':
      return `before stage ${stage}`;
    case 'after-stage':
      return `after stage ${stage}`;
    case 'after-run':
      return 'at the end';
  }
}
