// Servers that authenticate each other with Kerberos accept only hosts on the server list that they started with.

import { expect, test } from 'vitest';
import { allCases } from '../../../test/support/all-cases.js';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import {
  done,
  expectEnd,
  standing,
  standingAt,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';

const trials = trialsFolder();
const newMember = host(25);

const ways = [
  { zookeeper: '3.4.14', reconfigure: false },
  { zookeeper: '3.8.0', reconfigure: false },
  { zookeeper: '3.8.0', reconfigure: true },
] as const;
type Way = (typeof ways)[number];

function replacement(way: Way): Promise<Trial> {
  const change = edits({ replace: [{ old: host(2), new: newMember }] });
  const request = { ...zookeeperRequest, current: ensemble(3), leader: host(3), change, ...way };
  const plan = planFrom({ ...request, quorumKerberos: true });
  // To prove the rest of a stage without a further fault is quick.
  return trials.of({ ...plan, proof: { ...plan.proof, faults: 0 } });
}

/** The run dies after this number of changes on hosts. */
async function dyingAfter(way: Way, changes: number): Promise<Trial> {
  const trial = await replacement(way);
  let count = 0;
  trial.cluster.trouble.onAction = () => {
    count += 1;
    if (count === changes) throw new Crash();
  };
  return trial;
}

test.each(ways)('all members accept the new one before it starts: %j', async (way) => {
  const trial = await replacement(way);
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial).slice(0, 3)).toEqual([1, 2, 3].map((last) => `update ${host(last)}`));
  expect(done(trial).filter((step) => step.endsWith(newMember))[0]).toBe(
    `${way.reconfigure ? 'join' : 'install'} ${newMember}`,
  );
  expectEnd(trial);
});

test.each([3, 5])('of %i members that change their own list, one that is down is replaced', async (size) => {
  const change = edits({ replace: [{ old: host(2), new: newMember }] });
  const down = [host(2)];
  const request = { ...zookeeperRequest, current: ensemble(size), leader: host(3), change, down };
  const plan = planFrom({ ...request, quorumKerberos: true, reconfigure: true });
  const trial = await trials.of(plan, { down });
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial).slice(0, 2)).toEqual([`remove ${host(2)}`, `fence ${host(2)}`]);
  expectEnd(trial);
});

test.each(ways)('a run that dies at any moment can be resumed or undone: %j', async (way) => {
  for (let changes = 1; ; changes += allCases ? 1 : 5) {
    const resumed = await dyingAfter(way, changes);
    if ((await resumed.start()).kind === 'finished') break;
    expect(await resumed.resume(), `after ${changes} changes`).toEqual({ kind: 'finished' });
    expectEnd(resumed);
    const undone = await dyingAfter(way, changes);
    await undone.start();
    expect(await undone.rollback(), `after ${changes} changes`).toEqual({ kind: 'finished' });
    const starts = undone.plan.stages.map((stage) => standingAt(undone, stage.from));
    expect(starts).toContainEqual(standing(undone));
  }
});
