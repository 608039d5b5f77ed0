// A few scenarios on real servers, each on one version, compared with the recordings.
// @module-tag long

import { afterAll, beforeAll, expect, test } from 'vitest';
import { type HeldSubnet, holdSubnet } from '../../../src/lab/processes/subnet.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { contradictionsOf, surprisesIn } from '../../model/conformance/judge.js';
import { runScenario } from './real-run.js';
import { readRecording, recordedVersions } from '../../model/conformance/recorded.js';
import { scenarios } from '../../model/conformance/scenarios/scenarios.js';

let held: HeldSubnet;
let runs = 0;

beforeAll(async () => {
  const subnet = await holdSubnet();
  if (subnet === undefined) throw new Error('no loopback subnet is free');
  held = subnet;
});

afterAll(() => held.control.close());

const few = scenarios.flatMap((scenario) =>
  recordedVersions
    .filter(({ wanted }) => wanted === scenario.always)
    .map((version) => [scenario.name, version.exact, version, scenario] as const),
);

test.each(few)('%s on ZooKeeper %s', async (name, exact, { wanted, family }, scenario) => {
  const found = await findDistribution(wanted);
  if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
  runs += 1;
  const outcome = await runScenario(scenario, found.distribution, { subnet: held.subnet, run: runs });
  expect(contradictionsOf(outcome, scenario, family)).toEqual([]);
  expect(surprisesIn(outcome, scenario, (await readRecording(exact))[name] ?? [])).toEqual([]);
});
