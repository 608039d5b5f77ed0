// The scenarios on real servers of one version, compared with the model and with the recordings.

import { beforeAll, describe, test, vi } from 'vitest';
import { type HeldSubnet, holdSubnet } from '../../../src/lab/processes/subnet.js';
import { type Distribution, findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { contradictionsOf, surprisesIn } from '../../model/conformance/judge.js';
import { isKnown } from '../../model/conformance/known-differences.js';
import { readRecording, recordedVersions, recordOutcome } from '../../model/conformance/recorded.js';
import { scenarios } from '../../model/conformance/scenarios/scenarios.js';
import { runScenario } from './real-run.js';

/** `all` writes all recordings again, `missing` only new ones: one run per scenario, two for a race. */
const recording = process.env['SUCCESSION_WRITE_RECORDINGS'];

/**
 * A scenario mostly waits until nothing changes, so two run at once. More use all of two cores, and a restarted server then
 * joins too late for `settle`. A recording has the machine to itself.
 */
export function testScenarios(version: string, chosen = scenarios): void {
  vi.setConfig({ maxConcurrency: 2 });
  const known = recordedVersions.find(({ wanted }) => wanted === version);
  if (known === undefined) throw new Error(`recorded.ts lacks ZooKeeper ${version}`);
  const { exact, family } = known;
  describe(`ZooKeeper ${version}`, { concurrent: recording === undefined }, async () => {
    const recorded = await readRecording(exact);
    let held: HeldSubnet;
    let distribution: Distribution;

    beforeAll(async () => {
      const found = await findDistribution(version);
      if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
      const subnet = await holdSubnet();
      if (subnet === undefined) throw new Error('no loopback subnet is free');
      [held, distribution] = [subnet, found.distribution];
      return () => void held.control.close();
    });

    for (const [index, scenario] of chosen.entries()) {
      const { name, race } = scenario;
      const before = recorded[name] ?? [];
      const isRecorded = before.length >= (race === true ? 2 : 1);
      test.skipIf(recording === 'missing' && isRecorded)(name, async ({ expect }) => {
        const outcome = await runScenario(scenario, distribution, { subnet: held.subnet, run: index + 1 });
        if (recording !== undefined) await recordOutcome(exact, scenario, outcome);
        const contradictions = contradictionsOf(outcome, scenario, family);
        const unknown = contradictions.filter((text) => !isKnown(exact, name, text));
        // A second run rarely has the same timing, so a failure shows all that was seen.
        const seen = JSON.stringify(outcome);
        expect(unknown, seen).toEqual([]);
        expect(surprisesIn(outcome, scenario, recording === undefined ? before : []), seen).toEqual([]);
      });
    }
  });
}
