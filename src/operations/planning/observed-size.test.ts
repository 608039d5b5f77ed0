import { expect, test } from 'vitest';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { ensembleOf } from '../../model/ensemble.js';
import { summaryLines } from '../../output/plan/summary.js';
import { timetable } from '../../output/plan/timetable.js';
import { plainPalette } from '../../output/text/palette.js';
import { derivePlan } from '../../planner/derive-plan.js';
import { withObservedSize } from './observed-size.js';

const current = ensembleOf([1, 2, 3].map((id) => ({ id, address: `zk${id}` })));
const assumed = planFrom({
  ...zookeeperRequest,
  current,
  change: edits({ replace: [{ old: 'zk1', new: 'zk4' }] }),
});

function reports(nodeCount: number | null, dataBytes: number | null, connections: number) {
  return current.map(({ address }) => ({ address, nodeCount, dataBytes, connections }));
}

test('a million nodes make the times longer, and the stored plan passes its check', () => {
  const plan = withObservedSize(assumed, reports(1_001_234, 412_345_678, 667), undefined);
  expect(plan.size).toEqual({ nodes: 1_000_000, bytes: 410_000_000, sessions: 2000 });
  expect(plan.expected.unavailableMs).toBeGreaterThan(3 * assumed.expected.unavailableMs);
  expect(timetable(plan, null).totalMs).toBeGreaterThan(1.5 * timetable(assumed, null).totalMs);
  expect(derivePlan(plan).differences).toEqual([]);
  expect(summaryLines(plan, plainPalette).join(' ')).toContain('1,000,000 znodes');
});

test('two small trees give the same plan, with the usual times', () => {
  const plan = withObservedSize(assumed, reports(5, 44, 1), undefined);
  expect(withObservedSize(assumed, reports(4000, 90_000, 20), undefined)).toEqual(plan);
  expect(plan.expected).toEqual(assumed.expected);
});

test('without a reported size, the plan says what it assumes', () => {
  const plan = withObservedSize(assumed, reports(null, null, 0), undefined);
  const text = summaryLines({ ...plan, cluster: 'west' }, plainPalette).join(' ');
  expect(text).toContain('assume at most 10,000 znodes');
});

test('elections that were measured on a small tree do not count for a large one', () => {
  const measured = { electionMs: 400, stages: 3 };
  expect(withObservedSize(assumed, reports(5, 44, 1), measured).expected.unavailableMs).toBe(400);
  expect(withObservedSize(assumed, reports(1_000_000, null, 1), measured).expected.measuredStages).toBe(0);
});
