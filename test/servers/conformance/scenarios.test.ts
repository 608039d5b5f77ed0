// The scenarios on real servers, compared with the model and with the recordings.
// @module-tag long

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, test, vi } from 'vitest';
import { holdSubnet } from '../../../src/lab/processes/subnet.js';
import { type Distribution, findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { contradictionsOf, standingOf, surprisesIn } from '../../model/conformance/judge.js';
import { isKnown } from '../../model/conformance/known-differences.js';
import { recordOutcome } from '../../model/conformance/recorded.js';
import { allPairings, rotation } from '../../model/conformance/rotation.js';
import { scenarios } from '../../model/conformance/scenarios/scenarios.js';
import { sweepSeed } from '../../support/all-cases.js';
import { runScenario } from './real-run.js';

/** `all` writes all recordings again, `missing` only new ones: one run per scenario and version, two for a race. */
const recording = process.env['SUCCESSION_WRITE_RECORDINGS'];
const pairings = recording === undefined ? await rotation(sweepSeed) : (await allPairings()).flat();
/** Scenarios that start at once must not fetch the same version twice. */
const distributions = new Map<string, ReturnType<typeof findDistribution>>();

// A scenario mostly waits, so three run at once. On an overloaded machine a leader loses its followers after 1.5 s, which
// is a fault that the scenario does not have. A recording has the machine to itself.
vi.setConfig({ maxConcurrency: 3 });

describe('real servers', { concurrent: recording === undefined }, () => {
  let subnet: number;

  beforeAll(async () => {
    const held = await holdSubnet();
    if (held === undefined) throw new Error('no loopback subnet is free');
    ({ subnet } = held);
    return () => void held.control.close();
  });

  for (const { scenario, version, recorded } of pairings) {
    const { name, race } = scenario;
    const { wanted, exact, family } = version;
    const isRecorded = recorded.length >= (race === true ? 2 : 1);
    const isExcused = (text: string): boolean => isKnown(exact, name, text);
    test.skipIf(recording === 'missing' && isRecorded)(
      `${name} on ${wanted}`,
      async ({ expect, onTestFailed }) => {
        const logs = await mkdtemp(join(tmpdir(), `succession-logs-${name}-`));
        onTestFailed(() => void process.stderr.write(`The servers' logs of ${name} on ${wanted}: ${logs}\n`));
        const place = { subnet, run: scenarios.indexOf(scenario) + 1, logs };
        const outcome = await runScenario(scenario, await distributionOf(wanted), place, (moments) =>
          standingOf(moments, scenario, family, isExcused),
        );
        if (recording !== undefined) await recordOutcome(exact, scenario, outcome);
        const unknown = contradictionsOf(outcome, scenario, family).filter((text) => !isExcused(text));
        // A second run rarely has the same timing, so a failure shows all that was seen.
        const seen = JSON.stringify(outcome);
        expect(unknown, seen).toEqual([]);
        expect(surprisesIn(outcome, scenario, recording === undefined ? recorded : []), seen).toEqual([]);
        await rm(logs, { recursive: true });
      },
    );
  }
});

async function distributionOf(version: string): Promise<Distribution> {
  const finding = distributions.get(version) ?? findDistribution(version);
  distributions.set(version, finding);
  const found = await finding;
  if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
  return found.distribution;
}
