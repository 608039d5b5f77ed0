// One cell of `npm run test:releases`. With an order that lets a process outlive its leader, members serve other values than the
// client wrote (ZOOKEEPER-2845). The pauses are not judged, because other tests share the machine.

import { expect, test } from 'vitest';
import { ownProgram, runCell } from '../../../tools/release-matrix/run-cell.js';

test('a replacement on 3.4.10 under load leaves each acknowledged write on each member', async () => {
  const { claim, faults, acknowledged } = await runCell(
    { release: '3.4.10', upgradeTo: '3.4.14', job: 'replace', size: 3, leader: 'zk2', followers: 'calm' },
    { path: ownProgram, seed: 1 },
  );
  expect(faults).toEqual({ served: [], restarted: [] });
  expect(claim).toMatchObject({ exitStatus: 0, failure: null, status: { exitStatus: 0 } });
  expect(acknowledged).toBeGreaterThan(1000);
});
