// Words for the times without writes and without a leading Mesos master, and for the soak, the same in every view of a plan.

import { countWords, secondsWords } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { longestDependentGapMs, longestWriteGapMs, planTimeline } from '../../planner/timeline/timeline.js';
import { roundTime } from './timetable.js';

/** `45 s`, `100 s`, `3 min`. Whole minutes are too coarse below two minutes. */
export function gapTime(ms: number): string {
  return ms < 120_000 ? `${Math.round(ms / 1000)} s` : roundTime(ms);
}

/** `; longest gap 14 s`. Empty if the time without writes is one gap. Without a supervisor, gaps are single elections. */
export function longestWriteGapNote(plan: Plan): string {
  if (traitsOf(plan.platform).supervised === null) return '';
  const ms = longestWriteGapMs(planTimeline(plan));
  return ms < plan.expected.unavailableMs ? `; longest gap ${secondsWords(ms)}` : '';
}

/** The risk of a leader that never serves (M.11 in docs/internals/joining-rules.md). Empty without an election. */
export function failedElectionSentences({ expected, syncTimeMs }: Plan): readonly string[] {
  if (expected.elections === 0) return [];
  const limit = 'initLimit × tickTime';
  const time = syncTimeMs === undefined ? limit : `${gapTime(syncTimeMs)} (${limit})`;
  return [`Rarely, an elected leader gets no quorum, and writes pause for another ${time}.`];
}

/** How long Mesos has no leader. `short`: an item of a list, with the expected case only. Empty if the plan has no such figure. */
export function mesosSentences(plan: Plan, extent: 'short' | 'full'): readonly string[] {
  const { withoutMesosLeaderMs: ms, ifStartRefused } = plan.expected;
  if (ms === undefined) return [];
  if (ms === 0)
    return [extent === 'short' ? 'Mesos: keeps its leading master' : 'Mesos keeps its leading master.'];
  const timeline = planTimeline(plan);
  // Their duration depends most on the hosts and their network.
  const installations = timeline.filter(
    ({ step, dependent }) => step.kind === 'install' && dependent !== null,
  ).length;
  const slowMs = installations * (traitsOf(plan.platform).supervised?.slowInstallMs ?? 0);
  const refusedMs = ifStartRefused?.withoutMesosLeaderMs ?? ms;
  const isLonger = gapTime(refusedMs) !== gapTime(ms);
  const longestMs = Math.min(ms, longestDependentGapMs(timeline));
  const gap = `about ${gapTime(ms)} without a leading Mesos master`;
  const longest = gapTime(longestMs) === gapTime(ms) ? ', in one gap' : `; longest gap ${gapTime(longestMs)}`;
  if (extent === 'short')
    return [`Mesos: about ${gapTime(ms)} without a leader${longest}. No task starts then.`];
  return [
    `Expect ${gap}${isLonger ? ` (${gapTime(refusedMs)} if Exhibitor refuses to start ZooKeeper at once)` : ''}${longest}.`,
    'The services of DC/OS are out in that time: no task can start, but the gap itself ends none.',
    ...(installations > 0
      ? [
          `Mesos waits for ${countWords(installations, 'installation')} of DC/OS, so slow hosts or downloads can add about ${gapTime(slowMs)}.`,
        ]
      : []),
  ];
}

/** ` (60 min of it is the soak)`. Empty without a soak. */
export function soakNote(soakMs: number): string {
  return soakMs === 0 ? '' : ` (${roundTime(soakMs)} of it is the soak)`;
}

/** What the soak is, and how to shorten it. Empty without a soak. */
export function soakSentences(soakMs: number): readonly string[] {
  if (soakMs === 0) return [];
  return [
    `${roundTime(soakMs)} of the duration is the soak, in which the run only watches the changed cluster. --soak sets its length, and \`succession approve\` ends it.`,
  ];
}
