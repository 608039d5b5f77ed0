// What a plan costs, one figure on a line.

import { countWords, secondsWords } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { refusedNote } from '../../planner/wording.js';
import { agentSentences } from './agent-wording.js';
import { assumedLeaderOf } from './assumed-leader.js';
import { disconnectionSentences } from './client-wording.js';
import { sizeNote } from './size-wording.js';
import type { SummaryContext } from './summary-context.js';
import { failedElectionSentences, longestWriteGapNote, mesosSentences, soakNote } from './time-wording.js';
import { aboutTime, timetable } from './timetable.js';

export function shortFigures(plan: Plan, { measured = null, agentCount }: SummaryContext): readonly string[] {
  const { elections, unavailableMs } = plan.expected;
  const { totalMs, soakMs } = timetable(plan, measured);
  const leader = assumedLeaderOf(plan);
  const pause = `paused for about ${secondsWords(unavailableMs)}${elections > 1 ? ' in all' : ''}`;
  // Without a cluster, the size is never known.
  const size = plan.cluster === null && plan.size === undefined ? '' : sizeNote(plan);
  return [
    ...(leader === null ? [] : [`Leader: assumed to be ${leader}; name another one with --leader`]),
    `Writes: ${unavailableMs === 0 ? 'not paused' : pause}${longestWriteGapNote(plan)}`,
    ...clientFigures(plan, 'short'),
    ...agentSentences(plan, 'short', agentCount),
    `Duration: ${aboutTime(totalMs)}${soakNote(soakMs)}; --details shows the steps${size}`,
  ];
}

export function fullFigures(plan: Plan, { measured = null, agentCount }: SummaryContext): readonly string[] {
  const { elections, unavailableMs } = plan.expected;
  const { totalMs, soakMs } = timetable(plan, measured);
  const steps = plan.stages.flatMap((stage) => stage.steps);
  return [
    `Cost: ${countWords(elections, 'election')}, about ${secondsWords(unavailableMs)} without writes in all${refusedNote(plan.expected)}${longestWriteGapNote(plan)}`,
    ...failedElectionSentences(plan),
    ...clientFigures(plan, 'full'),
    ...agentSentences(plan, 'full', agentCount),
    `Duration: ${aboutTime(totalMs)}${soakNote(soakMs)}, ${countWords(steps.length, 'step')} in ${countWords(plan.stages.length, 'stage')}${sizeNote(plan)}`,
  ];
}

/** On DC/OS the clients are its services, and the time without them says more. */
function clientFigures(plan: Plan, extent: 'short' | 'full'): readonly string[] {
  const mesos = mesosSentences(plan, extent);
  return mesos.length > 0 ? mesos : disconnectionSentences(plan, extent);
}
