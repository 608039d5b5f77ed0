// Random small scripts to compare the two models: good orders of the planner, and bad ones.

import { ensembleOf, type Address, type Ensemble, type Member } from '../../../src/model/ensemble.js';
import type { ZooKeeperFamily } from '../../../src/model/family.js';
import { predict, predictStep } from '../../../src/planner/predict/predict.js';
import { provedSteps } from '../../../src/planner/schedule/proved-schedule.js';
import { schedule } from '../../../src/planner/schedule/schedule.js';
import { type StageState, stateAtStart } from '../../../src/planner/stage-state.js';
import type { Script, ScriptStep } from '../../../src/proof/zookeeper/script.js';
import { chanceOf, type Chance } from './chance.js';
import { shuffledOrder, type Transition } from './shuffled-order.js';

/** With the number of faults and a description. */
export interface Sample {
  readonly title: string;
  readonly script: Script;
  readonly faults: number;
}

/** An endless sequence of different scripts with at most five servers. A seed always gives the same ones. */
export function* randomScripts(seed: number): Generator<Sample> {
  const chance = chanceOf(seed);
  const known = new Set<string>();
  for (;;) {
    const sample = randomScript(chance);
    const key = JSON.stringify([sample.script, sample.faults]);
    if (!known.has(key)) yield sample;
    known.add(key);
  }
}

const families = ['3.4.6', '3.4.13', '3.5.4'] as const satisfies readonly ZooKeeperFamily[];
const kinds = ['replace', 'rebuild', 'grow', 'shrink', 'renumber'] as const;

function randomScript(chance: Chance): Sample {
  const kind = chance.one([...kinds, 'replace', 'replace', 'rebuild', 'rebuild', 'grow'] as const);
  const start = randomState(chance, kind);
  const good = chance.in(6) ? schedule(start) : null;
  const all = good !== null ? provedSteps(good) : followed(start, shuffledOrder(chance, start), chance);
  const passed = chance.in(3) ? chance.below(Math.max(1, all.length)) : 0;
  const stageState = stateAfter(start, all.slice(0, passed));
  const steps = all.slice(passed);
  const spoilt = chance.in(3) ? spoil(chance, steps) : { steps, how: 'as it is' };
  const faults = chance.one([0, 1, 1, 2, 2, 2, 2]);
  const { serving, leader } = predict(stageState);
  const order = good === null ? 'shuffled' : 'planned';
  const down = stageState.servers.filter((one) => one.holds !== 'nothing' && !one.running).length;
  return {
    title: `${kind} on ${stageState.family}, ${order}, ${spoilt.how}, from step ${passed + 1}, ${down} down, ${faults} faults`,
    script: {
      from: stageState.from,
      to: stageState.to,
      fresh: stageState.fresh,
      family: stageState.family,
      servers: stageState.servers,
      leader,
      serving,
      steps: spoilt.steps.map(({ kind: transition, host, serving: after }) => ({
        kind: transition,
        host,
        serving: after,
      })),
    },
    faults,
  };
}

/** The start of a stage: all members run, one is down, or too many are down for a leader. */
function randomState(chance: Chance, kind: (typeof kinds)[number]): StageState {
  const { from, to, fresh } = randomChange(chance, kind);
  const down = chance.in(4) ? chance.some(from, chance.one([1, 1, 2])) : [];
  const up = from.filter((member) => !down.includes(member));
  const leads = up.length > from.length / 2 ? chance.one(up).address : null;
  const fullStop = kind === 'renumber' && chance.in(2);
  const start = stateAtStart({ from, to, fresh, fullStop, family: chance.one(families), leader: leads });
  const seeds = chance.in(3) ? fresh : [];
  const servers = start.servers.map((server) => ({
    ...server,
    ...(seeds.includes(server.address) ? ({ seed: 'started' } as const) : {}),
    running: server.running && !down.some(({ address }) => address === server.address),
  }));
  return { ...start, servers };
}

interface Lists {
  readonly from: Ensemble;
  readonly to: Ensemble;
  readonly fresh: readonly Address[];
}

function randomChange(chance: Chance, kind: (typeof kinds)[number]): Lists {
  const size = chance.one(
    kind === 'shrink' ? [2, 3, 3, 4, 5] : kind === 'grow' ? [1, 2, 3, 3, 4] : [2, 3, 3, 4],
  );
  const ids = chance.some([1, 2, 3, 4, 5, 6, 7, 8], size + 2);
  const from = ids.slice(0, size).map((id, index): Member => ({ id, address: `s${index + 1}` }));
  const newMembers = ids.slice(size).map((id, index): Member => ({ id, address: `n${index + 1}` }));
  const of = (to: readonly Member[], fresh: readonly Address[]): Lists => ({
    from: ensembleOf(from),
    to: ensembleOf(to),
    fresh,
  });
  switch (kind) {
    case 'rebuild':
      return of(
        from,
        chance.some(from, size > 2 ? chance.one([1, 2, 2]) : 1).map((member) => member.address),
      );
    case 'grow': {
      const added = newMembers.slice(0, size === 4 ? 1 : chance.one([1, 2, 2, 2]));
      return of(
        [...from, ...added],
        added.map((member) => member.address),
      );
    }
    case 'shrink':
      return of(from.slice(0, size - (size > 2 ? chance.one([1, 2, 2]) : 1)), []);
    case 'replace': {
      const kept = size > 2 && size < 4 && !chance.in(3) ? size - 2 : size - 1;
      const next = from.map(({ id, address }, index) => ({
        // The new member gets the id of the old one, or an unused one.
        id: index < kept || !chance.in(4) ? id : (newMembers[index - kept]?.id ?? id),
        address: index < kept ? address : `n${index - kept + 1}`,
      }));
      return of(
        next,
        next.slice(kept).map((member) => member.address),
      );
    }
    case 'renumber': {
      // The ids shift by one, like those of a sorted list, with or without a new first member.
      const moved = from.map((member, index) => ({
        ...member,
        id: from[(index + 1) % size]?.id ?? member.id,
      }));
      const swap = chance.in(2) ? moved : [...moved.slice(1), { id: moved[0]?.id ?? 9, address: 'n1' }];
      return of(
        swap,
        swap.filter((member) => member.address === 'n1').map((member) => member.address),
      );
    }
    default:
      throw new Error('no such change');
  }
}

/** The steps with the predicted members that serve after each. Some predictions are wrong. */
function followed(
  stageState: StageState,
  transitions: readonly Transition[],
  chance: Chance,
): readonly ScriptStep[] {
  const asPredicted = !chance.in(8);
  let now = stageState;
  return transitions.map(({ kind, host }): ScriptStep => {
    const seen = predictStep(now, kind, host);
    now = seen.after;
    const running = now.servers.filter((server) => server.running).map((server) => server.address);
    return { kind, host, serving: asPredicted ? seen.serving : running };
  });
}

/** The state after these steps, without faults. */
function stateAfter(start: StageState, steps: readonly ScriptStep[]): StageState {
  return steps.reduce(
    (stageState, { kind, host }) =>
      kind === 'restart' ? stageState : predictStep(stageState, kind, host).after,
    start,
  );
}

/** A planned or shuffled order with one mistake. */
function spoil(chance: Chance, steps: readonly ScriptStep[]): { steps: readonly ScriptStep[]; how: string } {
  const how = chance.one([
    'fences dropped',
    'gates one step late',
    'a wrong gate',
    'a step left out',
    'a restart',
  ]);
  const at = chance.below(Math.max(1, steps.length));
  switch (how) {
    case 'fences dropped':
      return { steps: steps.filter((step) => step.kind !== 'fence'), how };
    case 'gates one step late':
      return {
        steps: steps.map((step, index) => ({ ...step, serving: steps[index - 1]?.serving ?? step.serving })),
        how,
      };
    case 'a wrong gate':
      return {
        steps: steps.map((step, index) =>
          index === at ? { ...step, serving: step.serving.slice(1) } : step,
        ),
        how,
      };
    case 'a step left out':
      return { steps: steps.filter((_, index) => index !== at), how };
    case 'a restart': {
      const host = steps[at]?.serving[0];
      if (host === undefined) return { steps, how: 'as it is' };
      const restart: ScriptStep = { kind: 'restart', host, serving: steps[at]?.serving ?? [] };
      return { steps: [...steps.slice(0, at + 1), restart, ...steps.slice(at + 1)], how };
    }
    default:
      throw new Error('no such spoiling');
  }
}
