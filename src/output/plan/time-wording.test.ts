import { expect, test } from 'vitest';
import {
  dcosRequest,
  edits,
  planFrom,
  zookeeperRequest,
} from '../../../test/support/run-model/plan-request.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import { plainPalette } from '../text/palette.js';
import { planMarkdown } from './change-request.js';
import { planText } from './plan-document.js';
import { summaryLines } from './summary.js';
import { timetable, usualPlannedTasks, withDuration } from './timetable.js';

const request = {
  current: sortedEnsemble(['10.0.0.2', '10.0.0.4', '10.0.0.6']),
  change: edits({ replace: [{ old: '10.0.0.2', new: '10.0.0.1' }] }),
  leader: '10.0.0.6',
};
const plan = planFrom({ ...dcosRequest, ...request });
const plain = planFrom({ ...zookeeperRequest, ...request });

const views = {
  'whole plan': (shown: typeof plan) => planText(shown).replaceAll(/\s+/g, ' '),
  'change request': (shown: typeof plan) => planMarkdown(shown),
};

test.each(Object.entries(views))(
  'the %s gives the times without writes and Mesos, and the soak',
  (_, view) => {
    const times = { unavailableMs: 16_000, withoutMesosLeaderMs: 95_000 };
    const ifStartRefused = { unavailableMs: 70_000, withoutMesosLeaderMs: 180_000 };
    const text = view({ ...plan, expected: { ...plan.expected, ...times, ifStartRefused } });
    expect(text).toMatch(/16 s without writes [^.]*70 s if Exhibitor refuses/);
    expect(text).toMatch(/95 s without a leading [^.]*3 min if Exhibitor refuses/);
    expect(text).toMatch(/60 min of (it|the duration) is the soak/);
    expect(view({ ...plan, expected: { ...plan.expected, ...times, ifStartRefused: times } })).not.toContain(
      'Exhibitor refuses',
    );
    expect(view(plain)).not.toMatch(/Mesos|Exhibitor|is the soak/);
  },
);

test('the summary gives only the expected times', () => {
  const times = { unavailableMs: 16_000, withoutMesosLeaderMs: 95_000 };
  const ifStartRefused = { unavailableMs: 70_000, withoutMesosLeaderMs: 180_000 };
  const shown = { ...plan, expected: { ...plan.expected, ...times, ifStartRefused } };
  const text = summaryLines(shown, plainPalette).join(' ');
  expect(text).toMatch(
    /Writes: paused for about 16 s.*Mesos: about 95 s without a leader.*60 min of it is the soak/,
  );
  expect(text).not.toContain('Exhibitor refuses');
  expect(summaryLines(plain, plainPalette).join(' ')).not.toMatch(/Mesos|Exhibitor|is the soak/);
});

test('the JSON of a plan has its duration and its soak', () => {
  expect(withDuration(plan).duration).toEqual({ totalMs: timetable(plan, null).totalMs, soakMs: 3_600_000 });
  const plannedTasks = { beforeRun: [], stages: [], afterRun: [] };
  expect(withDuration({ ...withDuration(plan), plannedTasks }).duration?.soakMs).toBe(0);
  expect(withDuration(plain)).toEqual(plain);
});

test.each(Object.entries(views))('the %s names the wait of a leader without a quorum', (_, view) => {
  expect(view({ ...plain, syncTimeMs: 30_000 })).toContain('another 30 s (initLimit × tickTime)');
  expect(view(plain)).toContain('another initLimit × tickTime');
  expect(view({ ...plain, expected: { ...plain.expected, elections: 0 } })).not.toContain('initLimit');
});

const summary = (shown: typeof plan, agentCount?: number): string =>
  summaryLines(shown, plainPalette, agentCount === undefined ? {} : { agentCount })
    .join(' ')
    .replaceAll(/\s+/g, ' ');

test.each(Object.entries({ ...views, summary }))(
  'the %s says under which conditions tasks survive',
  (name, view) => {
    expect(view(plan)).toMatch(/Agents: all restart.*framework checkpoints/);
    expect(/checkpoints.*10 min to register/.test(view(plan))).toBe(name !== 'summary');
    const rebuild = planFrom({ ...dcosRequest, ...request, change: edits({ rebuild: ['10.0.0.2'] }) });
    expect(view(rebuild)).toContain('Agents: none restarts');
    expect(view({ ...plan, stages: [...plan.stages, ...rebuild.stages] })).toContain('Agents: all restart');
    expect(view(plain)).not.toContain('Agents');
  },
);

test('the summary counts the agents and their restarts', () => {
  const round = { kind: 'agents', sentence: '' };
  const plannedTasks = { beforeRun: [], stages: [{ before: [], after: [round, round] }], afterRun: [] };
  expect(summary({ ...plan, plannedTasks }, 120)).toContain('Agents: 120 restart 2 times.');
});

test.each(Object.entries(views))('the %s names the backup that a run on DC/OS makes', (_, view) => {
  expect(view({ ...plan, plannedTasks: usualPlannedTasks(plan) })).toMatch(
    /back up the configuration and ZooKeeper's data/i,
  );
  expect(view(plan)).not.toContain('succession backup FILE');
});
