// Every scenario on real servers of every version, compared with the model. Runs only with `npm run test:system --
// --all`.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type HeldSubnet, holdSubnet } from '../../../src/lab/processes/subnet.js';
import { type Distribution, findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { contradictionsOf, surprisesIn } from '../../model/conformance/judge.js';
import { isKnown } from '../../model/conformance/known-differences.js';
import { runScenario } from './real-run.js';
import { readRecording, recordedVersions, recordOutcome } from '../../model/conformance/recorded.js';
import { scenarios } from '../../model/conformance/scenarios/scenarios.js';

/** `all` writes all recordings again, `missing` only new ones: one run per scenario, two for a race. */
const recording = process.env['SUCCESSION_WRITE_RECORDINGS'];

let held: HeldSubnet;
let runs = 0;

beforeAll(async () => {
  const subnet = await holdSubnet();
  if (subnet === undefined) throw new Error('no loopback subnet is free');
  held = subnet;
});

afterAll(() => held.control.close());

const versions = recordedVersions.map((version) => [version.wanted, version] as const);

describe.each(versions)('ZooKeeper %s', async (_, { wanted, exact, family }) => {
  const recordedBefore = await readRecording(exact);
  let distribution: Distribution;

  beforeAll(async () => {
    const result = await findDistribution(wanted);
    if (result.kind === 'missing') throw new Error(`${result.what}: ${result.remedy}`);
    ({ distribution } = result);
  });

  const wantedScenarios = scenarios
    .filter(
      ({ name, race }) =>
        recording !== 'missing' || (recordedBefore[name]?.length ?? 0) < (race === true ? 2 : 1),
    )
    .map((one) => [one.name, one] as const);

  test.each(wantedScenarios)('%s', async (name, scenario) => {
    runs += 1;
    const outcome = await runScenario(scenario, distribution, { subnet: held.subnet, run: runs % 250 });
    if (recording !== undefined) await recordOutcome(exact, scenario, outcome);
    const recorded = (await readRecording(exact))[name] ?? [];
    const contradictions = contradictionsOf(outcome, scenario, family);
    expect(contradictions.filter((text) => !isKnown(exact, name, text))).toEqual([]);
    expect(surprisesIn(outcome, scenario, recorded)).toEqual([]);
  });
});
