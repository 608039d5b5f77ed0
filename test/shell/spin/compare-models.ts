// Compares the results of Spin and src/proof. Two at a time, because gcc needs most of the time.

import { explore, type Exploration } from '../../../src/proof/explorer/explore.js';
import { ensembleModel, type EnsembleModel } from '../../../src/proof/zookeeper/model.js';
import { everyState } from '../../support/proof-model/reachable-rules.js';
import { beginsWithTwins, promelaOf } from './promela.js';
import { randomScripts, type Sample } from './random-scripts.js';
import { runSpin, type SpinRule, type SpinVerdict } from './run-spin.js';

export interface Comparison {
  readonly sample: Sample;
  readonly spin: SpinVerdict;
  /** The explorer of src/proof, which merges states. */
  readonly merged: Exploration;
  /** Every state of the model. */
  readonly states: number;
}

/** Random scripts with these numbers of safe and unsafe ones. Without the numbers, two thirds would be safe. */
export function balancedSamples(seed: number, safe: number, unsafe: number): readonly Sample[] {
  const chosen: Sample[] = [];
  const room = { safe, unsafe, 'cut-short': 0 };
  for (const sample of randomScripts(seed)) {
    if (beginsWithTwins(sample.script)) continue;
    const { verdict } = explore(modelOf(sample));
    if (room[verdict] > 0) chosen.push(sample);
    room[verdict] -= 1;
    if (chosen.length === safe + unsafe) break;
  }
  return chosen;
}

/** In the order of the samples. */
export async function compareModels(samples: readonly Sample[]): Promise<readonly Comparison[]> {
  const waiting = [...samples.entries()];
  const compared: [number, Comparison][] = [];
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift())
      compared.push([next[0], await compare(next[1])]);
  };
  await Promise.all([work(), work()]);
  return compared.sort(([a], [b]) => a - b).map(([, comparison]) => comparison);
}

async function compare(sample: Sample): Promise<Comparison> {
  const spin = await runSpin(promelaOf(sample.script, sample.faults));
  const model = modelOf(sample);
  let states = 0;
  everyState(model, () => {
    states += 1;
  });
  return { sample, spin, merged: explore(model), states };
}

function modelOf({ script, faults }: Sample): EnsembleModel {
  return ensembleModel(script, { faults, canFinish: () => true });
}

/** The differences. [] if there are none. */
export function disagreements({ spin, merged, states }: Comparison): readonly string[] {
  const found: string[] = [];
  if (merged.verdict !== spin.verdict)
    found.push(`the verdict is ${merged.verdict}, Spin says ${spin.verdict}`);
  const broken = merged.violation?.broken;
  // The first broken rule depends on the order of the search.
  if (broken !== undefined && !spin.broken.includes(broken as SpinRule))
    found.push(`${broken} breaks, Spin has ${spin.broken.join(', ') || 'nothing'}`);
  // Spin counts the state before its first statement. After a broken rule, it continues.
  if (merged.verdict === 'safe' && spin.verdict === 'safe' && states + 1 !== spin.states)
    found.push(`${states} states, Spin has ${spin.states} with its own first one`);
  return found;
}
