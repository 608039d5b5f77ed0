import { describe, expect, test } from 'vitest';
import { dcosRequest, edits, planFrom } from '../../../../../test/support/run-model/plan-request.js';
import { type Address, sortedEnsemble } from '../../../../model/ensemble.js';
import type { Change } from '../../../../model/change.js';
import type { BootstrapGate } from '../../versions.js';
import { serviceFindings } from './service-findings.js';

function stepsWithoutMesos(
  current: readonly Address[],
  change: Change,
  gate: BootstrapGate,
  gone: readonly Address[] = [],
): readonly string[] {
  const { stages } = planFrom({
    ...dcosRequest,
    zookeeper: '3.4.14',
    current: sortedEnsemble(current),
    change,
    down: gone,
    gone,
  });
  const [finding] = serviceFindings(stages, { serviceGate: gate });
  return (finding?.message ?? '').match(/\d+\.\d+/g) ?? [];
}

const five = ['172.31.16.60', '172.31.18.152', '172.31.29.145', '172.31.29.82', '172.31.31.63'];
const swap = (old: Address, next: Address): Change => edits({ replace: [{ old, new: next }] });

describe('services that wait for ZooKeeper', () => {
  test('if all servers must serve, Mesos has no quorum until the new member in the middle position has joined', () => {
    const steps = stepsWithoutMesos(five, swap('172.31.29.145', '172.31.29.150'), 'all');
    expect(steps).toMatchInlineSnapshot(`
      [
        "1.3",
        "1.4",
      ]
    `);
  });

  test('if a majority is enough, Mesos keeps its quorum', () => {
    expect(stepsWithoutMesos(five, swap('172.31.29.145', '172.31.29.150'), 'majority')).toEqual([]);
    expect(stepsWithoutMesos(five, swap('172.31.29.145', '172.31.29.150'), 'own')).toEqual([]);
  });

  test('in the highest position the new member joins before any restart, so Mesos keeps its quorum', () => {
    expect(stepsWithoutMesos(five, swap('172.31.31.63', '172.31.31.70'), 'all')).toEqual([]);
  });

  test('with a second dead member, services wait from the first stage until the next', () => {
    const gone = ['172.31.29.82', '172.31.31.63'];
    const change = edits({
      replace: [
        { old: '172.31.31.63', new: '172.31.31.70' },
        { old: '172.31.29.82', new: '172.31.29.90' },
      ],
    });
    expect(stepsWithoutMesos(five, change, 'all', gone)).toMatchInlineSnapshot(`
      [
        "1.2",
        "1.3",
        "1.4",
        "2.1",
        "2.2",
      ]
    `);
  });

  test('from three to five, services wait for the last new member', () => {
    const three = ['172.31.27.182', '172.31.27.57', '172.31.31.133'];
    const change = edits({ add: ['172.31.31.150', '172.31.31.160'] });
    expect(stepsWithoutMesos(three, change, 'all')).toMatchInlineSnapshot(`
      [
        "1.2",
        "1.3",
        "1.4",
      ]
    `);
  });
});
