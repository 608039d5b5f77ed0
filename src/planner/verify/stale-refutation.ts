// Refutes an order of steps in which a server serves again after it has outlived its leader.

import { at } from '../../model/invariant.js';
import { isByRestart } from '../../model/stage.js';
import { formatList } from '../../model/wording.js';
import type { Refutation } from '../../proof/script-proof.js';
import { isReconfigureState, type ScriptStep } from '../../proof/zookeeper/script.js';
import { addressesOfSet, topologyOf } from '../../proof/zookeeper/topology.js';
import { momentOf, stepEffect } from '../predict/predict.js';
import { type PlayedStep, staleAfter } from '../predict/stale.js';
import type { StageState } from '../stage-state.js';

/** Null if the releases of the stage bear that, or if no such server serves. */
export function staleRefutation(stageState: StageState, steps: readonly ScriptStep[]): Refutation | null {
  const { mustNotOutlive } = stageState;
  if (mustNotOutlive === undefined || isReconfigureState(stageState)) return null;
  const topology = topologyOf(stageState);
  const start = momentOf(topology, stageState);
  const played: (PlayedStep & { readonly index: number })[] = [];
  for (const [index, { kind, host }] of steps.entries()) {
    if (!isByRestart(kind)) continue;
    const step = { kind, server: topology.addresses.indexOf(host) };
    const effect = stepEffect(topology, played.at(-1)?.effect.after ?? start, step, 'leader');
    played.push({ ...step, effect, index });
  }
  const stale = staleAfter(topology, mustNotOutlive, start, played);
  const last = played.findIndex(({ effect }, place) => (effect.after.serving & at(stale, place)) !== 0);
  if (last < 0) return null;
  const names = (set: number): string => formatList(addressesOfSet(topology, set));
  const serving = at(played, last).effect.after.serving & at(stale, last);
  const events = played.slice(0, last + 1).map(({ kind, server }, place) => {
    const outliving = at(stale, place) & ~(stale[place - 1] ?? 0);
    const result = outliving === 0 ? '' : ` The leader ends, and the process on ${names(outliving)} runs on.`;
    return `The run takes the step ${kind} ${at(topology.addresses, server)}.${result}`;
  });
  const broken = `Broken: ${names(serving)} can serve again without a restart, with data that lack the last writes of the log. Acknowledged writes can then get other values (ZOOKEEPER-2845).`;
  return {
    broken: 'stale-server',
    counterexample: [...events, broken],
    trace: [],
    step: at(played, last).index,
    atStart: false,
  };
}
