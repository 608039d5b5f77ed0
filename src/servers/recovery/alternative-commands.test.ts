import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { TaskKind } from '../../engine/contract/task-kinds.js';
import type { Plan } from '../../planner/plan.js';
import type { Disk, Recovery } from '../../planner/recovery/recovery.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { otherRecoveries } from './alternative-commands.js';

const planFile = new URL('../../../test/fixtures/archive-recovery/plan.json', import.meta.url);
const plan = JSON.parse(readFileSync(planFile, 'utf8')) as Plan;
const restore = recoveryOf(plan) as Recovery;
const disk = (host: string, epoch: number) => ({ ...restore.disks[0], host, epoch }) as Disk;
const empty = { kind: 'empty', host: 'a' } as const;
const former = (host: string): string =>
  `recover --cluster f --from-backup R --from-disk ${host} --ignore-logs`;

test.each<[string, object, TaskKind, string]>([
  ['the best former disk', {}, 'start-all', former('c')],
  ["the former leader's disk", { leaders: [{ host: 'b' }] }, 'start-all', former('b')],
  ['no empty disk', { disks: [empty] }, 'start-all', 'resume R'],
  ['the present data, once they were served', {}, 'compare-data', 'recover --cluster f'],
  [
    'not the data that were just undone',
    { source: { kind: 'backup', run: 'Q', host: 'b' }, takesOver: ['Q'] },
    'start-all',
    'recover --cluster f',
  ],
])('the first command after a start takes %s', async (_, changes, reached, command) => {
  const tasks = (['replace-data', 'start-all', reached] as const).map((kind) => ({
    kind,
    done: { outputs: {} },
  }));
  const [first] = await otherRecoveries(
    { lostAmong: async () => [] },
    plan,
    { ...restore, leaders: [], disks: [empty, disk('b', 1), disk('c', 2)], ...changes },
    { run: 'R', clusterFile: 'f', tasks } as unknown as Parameters<typeof otherRecoveries>[3],
  );
  expect(first?.command).toBe(`succession ${command}`);
});
