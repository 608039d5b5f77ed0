// `recover --from-backup` looks for backups under the names of the members. After a move, these lead to the new machines.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stageOf } from '../../../../src/planner/work/stage-work.js';
import { backupTasks } from '../../../../src/platforms/zookeeper/tasks/backup/backup-task.js';
import { localTransport } from '../../../../src/remote/local.js';
import { testTask } from '../../../support/dcos/task-context.js';
import { fakePlatform, runningMember } from '../../../support/zookeeper/fake-host.js';

const [member, other, spare] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const machine = (host: string) => ({
  host,
  address: host,
  fixedAddress: host,
  keyName: host,
  identity: '0'.repeat(16),
});
const move = { member, from: machine(member), to: machine(spare), ttlMs: 0, cacheMs: 0, stale: [] };

test.each([
  ['a copy if each member with a backup moves', [other], [member, spare]],
  ['no copy if a member with a backup stays', [], [member, other]],
])('the new machine gets %s', async (_, down, expected) => {
  const fake = fakePlatform();
  const from = fake.cluster.ensemble;
  for (const { address } of from) runningMember(fake, address);
  const stage = stageOf(
    {
      number: 1,
      kind: 'move',
      from,
      ensemble: from,
      renumbered: [],
      fresh: [member],
      fullStop: false,
      reason: '',
      steps: [],
    },
    { kind: 'move', move },
  );
  const [task] = backupTasks(fake.cluster, localTransport(), { from, down, stages: [stage] }).beforeRun();
  const context = { ...testTask().context, run: 'run' };
  await task?.perform(context);
  expect(await task?.check(context)).toMatchObject({
    kind: 'done',
    outputs: { backups: expected.map((host) => ({ host })) },
  });
  const hasBackup = (host: string) =>
    existsSync(join(fake.home(host), 'data/succession-backup/run/version-2/log.1'));
  expect([member, other, spare].filter(hasBackup)).toEqual(expected);
});
