import { expect, test } from 'vitest';
import { knownDifferences } from './known-differences.js';
import { recordedVersions } from './recorded.js';
import { allPairings, rotation, type Pairing } from './rotation.js';
import { scenarios } from './scenarios/scenarios.js';

const nameOf = ({ scenario, version }: Pairing): string => `${scenario.name} ${version.exact}`;

test('runs each scenario once, each version, and each known difference', async () => {
  const chosen = await rotation(null);
  expect(chosen.map(({ scenario }) => scenario)).toEqual(scenarios);
  expect(new Set(chosen.map(({ version }) => version))).toEqual(new Set(recordedVersions));
  const shown = knownDifferences.filter(({ scenario, version }) =>
    chosen.map(nameOf).includes(`${scenario} ${version}`),
  );
  expect(new Set(shown.map(({ scenario }) => scenario))).toEqual(
    new Set(knownDifferences.map(({ scenario }) => scenario)),
  );
});

test('five consecutive sweeps run each scenario on each of its versions', async () => {
  const swept = await Promise.all([7, 8, 9, 10, 11].map(rotation));
  expect(new Set(swept.flat().map(nameOf))).toEqual(new Set((await allPairings()).flat().map(nameOf)));
});
