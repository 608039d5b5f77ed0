// Which scenario runs on which version of ZooKeeper.

import { at } from '../../../src/model/invariant.js';
import { readRecording, recordedVersions } from './recorded.js';
import type { RealOutcome } from './outcome.js';
import type { Scenario } from './scenarios/scenario.js';
import { scenarios } from './scenarios/scenarios.js';

export interface Pairing {
  readonly scenario: Scenario;
  readonly version: (typeof recordedVersions)[number];
  readonly recorded: readonly RealOutcome[];
}

/** Scenarios that show a known difference or a rule of one version family (mutants.test.ts), or that meet a bug of one version. */
const fitting: Readonly<Record<string, Pairing['version']['exact']>> = {
  'e5a-id1-second-failure': '3.4.14',
  'staying-unknown-voter': '3.4.14',
  'x1-acknowledged-by-new-members-only': '3.4.8',
  'matrix-id1-leader2': '3.4.8',
  'matrix-id2-leader4': '3.4.8',
  'three-id1': '3.8.0',
  'replace-leader-first': '3.8.0',
  // B and the outdated C are an exact quorum while A starts. On 3.8.0 that can lose writes, and the model lacks this loss (M.8).
  'staying-hold-back-leader-first': '3.9.5',
};

/** For each scenario, all its versions. The model treats 3.5.9 as it treats 3.8 and 3.9, so 3.5.9 only runs seeds. */
export async function allPairings(): Promise<readonly (readonly Pairing[])[]> {
  const recordings = await Promise.all(recordedVersions.map(({ exact }) => readRecording(exact)));
  return scenarios.map((scenario) =>
    recordedVersions
      .map((version, index) => ({ scenario, version, recorded: at(recordings, index)[scenario.name] ?? [] }))
      .filter(
        ({ version }) => version.exact !== '3.5.9' || scenario.events.some(({ kind }) => kind === 'seed'),
      ),
  );
}

/** Each scenario once. Five consecutive seeds of a sweep give all pairings. */
export async function rotation(sweepSeed: number | null): Promise<readonly Pairing[]> {
  return (await allPairings()).map((all, index) => {
    const choices = sweepSeed === null ? preferred(all) : all;
    return at(choices, (index + (sweepSeed ?? 0)) % choices.length);
  });
}

/** A run is also compared with its recording. A series that is recorded on one version only still rotates through all. */
function preferred(all: readonly Pairing[]): readonly Pairing[] {
  const fixed = all.filter(({ scenario, version }) => fitting[scenario.name] === version.exact);
  if (fixed.length > 0) return fixed;
  const withRecording = all.filter(({ recorded }) => recorded.length > 0);
  return withRecording.length > 1 ? withRecording : all;
}
