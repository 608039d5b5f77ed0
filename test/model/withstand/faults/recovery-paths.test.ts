// After any stop, `resume`, `rollback` or the named action leads to a complete ensemble.

import { describe, expect, test } from 'vitest';
import { edits, planFrom, zookeeperRequest } from '../../../support/run-model/plan-request.js';
import { Crash } from '../../../support/run-model/model-platform.js';
import { ensemble, host } from '../../../support/run-model/model-plans.js';
import {
  afterAction,
  done,
  type Ending,
  standing,
  standingAt,
  type Trial,
  trialsFolder,
} from '../../../support/run-model/model-run.js';
import type { Change } from '../../../../src/model/change.js';
import type { Address, Ensemble } from '../../../../src/model/ensemble.js';
import type { Plan } from '../../../../src/planner/plan.js';
import { inTurn, judge, seeds, slow, type Tried } from '../../../support/withstand/campaign.js';
import { triedBy } from '../../../support/withstand/rig/simulated.js';

const trials = trialsFolder();

const methods = [
  { zookeeper: '3.4.8', reconfigure: false },
  { zookeeper: '3.8.0', reconfigure: false },
  { zookeeper: '3.8.0', reconfigure: true },
] as const;
const changes = {
  'a follower replaced': edits({ replace: [{ old: host(2), new: host(25) }] }),
  'the leader replaced': edits({ replace: [{ old: host(3), new: host(35) }] }),
  'two members added': edits({ add: [host(6), host(7)] }),
  'a member rebuilt': edits({ rebuild: [host(2)] }),
} as const satisfies Readonly<Record<string, Change>>;

const cases = methods.flatMap((method) =>
  [3, 5].flatMap((size) =>
    Object.entries(changes).flatMap(([name, change]) => {
      // A rebuild changes no list. Of five members one change is enough: each case takes a second or more.
      if (method.reconfigure && name === 'a member rebuilt') return [];
      if (size === 5 && name !== 'a follower replaced') return [];
      const how = method.reconfigure ? 'by reconfiguration' : 'by restarts';
      return [{ name: `${name}, ${size} members, ${method.zookeeper} ${how}`, size, change, ...method }];
    }),
  ),
);

function planOf({ size, change, ...method }: (typeof cases)[number]): Plan {
  const plan = planFrom({
    ...zookeeperRequest,
    current: ensemble(size),
    leader: host(3),
    change,
    ...method,
  });
  // A run stops only when its rest is unsafe without a further fault: it is enough, and quick, to prove that.
  return { ...plan, proof: { ...plan.proof, faults: 0 } };
}

/** Something that is wrong with a member until an operator corrects it. */
interface Trouble {
  readonly begin: (trial: Trial, fresh: readonly Address[]) => void;
  readonly mend: (trial: Trial, fresh: readonly Address[]) => void;
}

const bringsUp = ['install', 'join', 'start', 'switch-list'];

const troubles: Readonly<Record<string, Trouble>> = {
  'a new member that never joins': {
    begin: (trial, fresh) => isolate(trial, fresh, true),
    mend: (trial, fresh) => isolate(trial, fresh, false),
  },
  'a new member that dies after each start': {
    begin: ({ cluster: { servers, trouble } }, fresh) => {
      for (const address of fresh) servers.halt(address);
      trouble.afterAction = ({ kind, address }) => {
        if (fresh.includes(address) && bringsUp.includes(kind)) servers.halt(address);
      };
    },
    mend: (trial, fresh) => {
      trial.cluster.trouble.afterAction = () => undefined;
      start(trial, fresh);
    },
  },
  'a new member on which every action fails': {
    begin: ({ cluster: { trouble } }, fresh) => {
      trouble.mishap = ({ kind, address }) =>
        fresh.includes(address) && bringsUp.includes(kind) ? { changes: 2, ends: 'failed' } : null;
    },
    mend: ({ cluster: { trouble } }) => {
      trouble.mishap = () => null;
    },
  },
  'a member that stays and dies': {
    begin: ({ cluster }) => cluster.servers.halt(host(1)),
    mend: (trial) => start(trial, [host(1)]),
  },
};

function isolate(trial: Trial, addresses: readonly Address[], isolated: boolean): void {
  const { servers } = trial.cluster;
  for (const address of addresses) {
    servers.server(address).isolated = isolated;
    if (servers.server(address).process !== null) servers.halt(address);
  }
  start(trial, addresses);
}

/** As an operator or a reboot does. */
function start({ cluster: { servers } }: Trial, addresses: readonly Address[]): void {
  for (const address of addresses) if (servers.server(address).enabled) servers.boot(address);
  // An operator looks whether it serves before the run is resumed.
  servers.advance(10_000);
}

/** What an operator does about a run that has stopped, one after the other, until it is finished. */
const ways = [['rollback'], ['resume', 'rollback'], ['rollback', 'rollback'], ['mend', 'resume']] as const;

/** Follows a way. Where its commands refuse, the failure must name a manual action: that is done, and the run resumed. */
async function leadOn(trial: Trial, way: (typeof ways)[number], mend: () => void): Promise<Ending> {
  let end: Ending = { kind: 'crashed' };
  for (const act of way) {
    if (act === 'mend') mend();
    else end = await trial[act]();
    // A run that has changed nothing and has released the lock leaves the trouble to the operator.
    if (end.kind === 'nothing-to-undo' && done(trial).length === 0 && trial.cluster.held.by === null) mend();
    if (end.kind === 'finished' || end.kind === 'nothing-to-undo') return end;
  }
  if ((end.kind !== 'refused' && end.kind !== 'stopped') || end.failure.next.length === 0) return end;
  mend();
  const resumed = await trial.resume();
  // See the last test: the only way forward can be an outage. The failure then names the rollback.
  const namesRollback =
    resumed.kind === 'stopped' &&
    resumed.failure.next.some((line) => line.includes('roll back: a rollback accepts'));
  return namesRollback ? trial.rollback() : resumed;
}

/** One trouble, one next step, and whether the run's process dies as well. */
const situations = Object.entries(troubles).flatMap(([what, trouble]) =>
  ways.flatMap((way) => [true, false].map((dies) => ({ what, ...trouble, way, dies }))),
);
type Situation = (typeof situations)[number];

/** Why the run does not end in a whole ensemble when the situation begins after so many records; null when it does. */
async function deadEnd(trial: Trial, records: number, situation: Situation): Promise<string | null> {
  const { what, begin, mend, way, dies } = situation;
  const { plan } = trial;
  const fresh = plan.stages.flatMap((stage) => stage.fresh);
  trial.onRecord = () => {
    if (trial.records.length !== records) return;
    begin(trial, fresh);
    if (dies) throw new Crash();
  };
  const first = await trial.start();
  trial.onRecord = () => undefined;
  if (first.kind === 'finished') return null;
  const end = await leadOn(trial, way, () => mend(trial, fresh));
  const isWhole = [plan.from, plan.to].some((one) => stands(trial, one));
  if (isWhole && (end.kind === 'finished' || end.kind === 'nothing-to-undo')) return null;
  const failure = 'failure' in end ? `${end.failure.message} (${end.failure.next.join('; ')})` : '';
  return `${what} after record ${records}${dies ? ', the run dies' : ''}, then ${way.join(', ')}: ${end.kind} ${failure}`;
}

/** Stops sooner than in production: fewer samples. */
const settings = { gateLimitMs: 30_000 };

describe('every stopped run can reach a complete ensemble', () => {
  test.for(cases)('$name', slow, async (given, context) => {
    const plan = planOf(given);
    const straight = await trials.of(plan, { settings });
    await straight.start();
    const tries: Tried[] = [];
    // Nothing is changed before the second record. After the last stage the run is over except for its verification and its lock.
    const last = straight.records.findLastIndex(({ kind }) => kind === 'stage-done') + 1;
    for (const seed of seeds(1, 4))
      for (let records = 2; records <= last; records += 1) {
        // Every point of every case. The situations take turns, so 32 seeds have each one at each point.
        const situation = inTurn(situations, 5 * (records + 7 * cases.indexOf(given)) + 9 * seed);
        const trial = await trials.of(plan, { settings });
        tries.push(triedBy(trial, await deadEnd(trial, records, situation)));
      }
    judge(context, 'Faults: simulation, a next step from each record', tries);
  });
});

test('members that can join only by an outage: resume stops no server, and a rollback needs no outage', async () => {
  const grow = {
    zookeeper: '3.8.0',
    reconfigure: false,
    size: 3,
    change: changes['two members added'],
  } as const;
  const trial = await trials.of(planOf({ name: '', ...grow }), { settings });
  // Of the five members on the new list, only two serve then: the restarted member and the new one find no quorum.
  afterAction(trial, `update ${host(2)}`, () => {
    isolate(trial, [host(2), host(6)], true);
    isolate(trial, [host(2), host(6)], false);
  });
  const refusal = { kind: 'stopped', failure: { code: 'no-schedule' } };
  expect([await trial.start(), await trial.resume()]).toMatchObject([refusal, refusal]);
  expect(done(trial).at(-1)).toBe(`update ${host(2)}`);
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  const intents = trial.records.flatMap((record) => (record.kind === 'step-intent' ? record.step : []));
  expect(intents.filter(({ failureTolerance }) => failureTolerance < 0)).toEqual([]);
  expect(stands(trial, trial.plan.from)).toBe(true);
});

function stands(trial: Trial, wanted: Ensemble): boolean {
  return JSON.stringify(standing(trial)) === JSON.stringify(standingAt(trial, wanted));
}
