// `kill -9` in the middle of each change of an observer: `rollback` undoes the stage, and `resume` reaches the target.
// @module-tag sweep

import { afterEach, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { rolesIn } from '../../support/zookeeper/observer.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const voters = members.map((address, index) => `${index + 1} ${address} voter`);
const [first, second] = ['10.0.0.8', '10.0.0.9'];
let lab: TestLab;

afterEach(() => lab.end());

interface Change {
  readonly options: readonly string[];
  /** The beginning of the record at which the process dies. */
  readonly dies: string;
  readonly by: 'rollback' | 'resume';
  /** The servers beside the voting members 1 to 3, after that. */
  readonly after: readonly string[];
}

/** One after the other, from an ensemble with the observer `first`. */
function changesBy(method: 'restart' | 'reconfigure'): readonly Change[] {
  const start = 'task-acted 1.observers.start';
  const list = `task-acted 1.observers.${method === 'restart' ? 'list' : 'reconfigure'}`;
  const [promote, demote, replace] = [
    ['--promote', first],
    ['--demote', first],
    ['--replace', `${first}=${second}`],
  ];
  const add = ['--add-observer', second];
  return [
    { options: promote, dies: 'step-intent', by: 'rollback', after: [`4 ${first} observer`] },
    { options: promote, dies: 'step-intent', by: 'resume', after: [`4 ${first} voter`] },
    { options: demote, dies: 'step-acted', by: 'rollback', after: [`4 ${first} voter`] },
    { options: demote, dies: 'task-acted 2.observers.start', by: 'resume', after: [`5 ${first} observer`] },
    // A rollback can't bring the former data back.
    { options: ['--rebuild', first], dies: start, by: 'resume', after: [`5 ${first} observer`] },
    { options: replace, dies: list, by: 'rollback', after: [`5 ${first} observer`] },
    { options: replace, dies: list, by: 'resume', after: [`4 ${second} observer`] },
    { options: ['--remove', second], dies: list, by: 'rollback', after: [`4 ${second} observer`] },
    { options: ['--promote', second], dies: 'step-acted', by: 'resume', after: [`4 ${second} voter`] },
    // Only the second stage is undone. The first one removed the voting member.
    { options: ['--demote', second], dies: 'task-acted 2.observers.start', by: 'rollback', after: [] },
    { options: add, dies: start, by: 'rollback', after: [] },
    { options: add, dies: start, by: 'resume', after: [`4 ${second} observer`] },
    { options: ['--remove', second], dies: list, by: 'resume', after: [] },
  ];
}

test.each(['restart', 'reconfigure'] as const)(
  'by %s, observers are changed although the run dies',
  async (method) => {
    const observers = [{ id: 4, address: first }];
    const reconfig = method === 'reconfigure';
    lab = await testLab(members, [first, second], null, 300, { observers, reconfig, idPolicy: 'explicit' });
    expect(await waitServing(lab.lab.cluster, [first])).toEqual([]);
    for (const { options, dies, by, after } of changesBy(method)) {
      const name = `${options.join(' ')}, ${by}`;
      const death = await beginKilled(lab.home, { begins: dies }, await lab.plan(...options)).end;
      expect(death.signal, `${name}: ${death.err}`).toBe('SIGKILL');
      const end = await run(lab.home, by, '-o', 'json');
      expect(end.status, `${name}: ${end.err}`).toBe(0);
      expect(JSON.parse(end.out), name).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
      expect(await rolesIn(lab), name).toEqual([...voters, ...after]);
      // A new host must have no data.
      for (const host of [first, second])
        if (!after.some((role) => role.includes(host))) await orderServer(lab.lab.directory, 'wipe', host);
    }
  },
);
