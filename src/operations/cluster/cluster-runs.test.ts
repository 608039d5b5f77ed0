import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkout, scratchFolder } from '../../../test/shell/releases/samples.js';
import { serverPlace } from '../../cluster-file/cluster-identity.js';
import { historyOfCluster, runOfCluster } from './cluster-runs.js';
import { runFolder } from '../../engine/journal/run-folder.js';
import { recordAbandoned } from '../../engine/lifecycle/abandon.js';

const members = ['zk1', 'zk2', 'zk3'];
/** Two finished runs on these hosts, the older one first. */
const runs = [
  { fixture: 'archive-recovery', run: '20270102-043606-09c7', clientPort: 2181 },
  { fixture: 'ended-sessions', run: '20270103-091008-0dfd', clientPort: 2182 },
];

test.each([
  [2181, [0]],
  [2182, [1]],
  [null, [0, 1]],
])('of two ensembles on the same hosts, the port %s finds the runs %j', async (port, found) => {
  const home = scratchFolder();
  for (const { fixture, run, clientPort } of runs) {
    cpSync(join(checkout, 'test/fixtures', fixture), join(home, 'runs', run), { recursive: true });
    const about = { schema: 'succession.cluster/1', name: 'lab', platform: 'zookeeper', transport: 'ssh' };
    const file = { ...about, ensemble: members, zookeeper: { clientPort } };
    writeFileSync(join(home, 'runs', run, 'cluster.yaml'), JSON.stringify(file));
  }
  const placeOf = (address: string) => serverPlace({ transport: 'ssh' }, address, port);
  const history = await historyOfCluster(home, { file: '/other.yaml', members, placeOf });
  expect(history.map(({ folder }) => folder.run)).toEqual(found.map((index) => runs[index]?.run));
});

test('a restore belongs to the history of its cluster only until it ends, but is still found by its name', async () => {
  const folder = runFolder(scratchFolder(), '20270104-052536-5821');
  const home = join(folder.path, '../..');
  cpSync(join(checkout, 'test/fixtures/killed-restore'), folder.path, { recursive: true });
  const cluster = {
    file: '/srv/ops/home/lab/cluster.yaml',
    members: ['zk1', 'zk2', 'zk3'],
    placeOf: (address: string) => serverPlace({ transport: 'ssh' }, address, 2181),
  };
  expect(await historyOfCluster(home, cluster)).toHaveLength(1);
  await recordAbandoned({ now: Date.now, by: 'ann' }, folder, 'ended');
  expect(await historyOfCluster(home, cluster)).toEqual([]);
  expect(await runOfCluster(home, cluster, folder.run)).not.toBeNull();
});
