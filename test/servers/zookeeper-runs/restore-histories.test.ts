// After `succession restore`, a subtree equals what ZooKeeper loads from the files of the moment before its deletion.
// @module-tag long

import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { removeBelow } from '../../../src/clients/zookeeper/node-tree.js';
import { sweepSeed } from '../../support/all-cases.js';
import { creation, members, restoreLab, writeHistory } from '../../support/zookeeper/restore-lab.js';

const isLasting = (line: string): boolean => !line.includes(' ephemeral ');

const zxidOf = (name: string): number => Number.parseInt(name.slice('snapshot.'.length), 16);

test.for(['3.4.14', '3.8', '3.10.0'])('a seeded history on %s', { timeout: 600_000 }, async (version) => {
  const hasKinds = version !== '3.4.14';
  const lab = await restoreLab(version, ['snapCount=400', 'extendedTypesEnabled=true']);
  // With these values, a snapshot takes so long that clients write meanwhile.
  await lab.commit(
    [creation('/app'), creation('/ballast')],
    ...Array.from({ length: 8 }, (_, index) => [creation(`/ballast/${index}`, Buffer.alloc(500_000, index))]),
  );
  const history = (client: number) => ({ seed: 1 + client + 7 * (sweepSeed ?? 0), writes: 800, hasKinds });
  const source = await lab.asApp(async (own) => {
    await Promise.all([
      ...members.map((member, client) =>
        lab.asApp((other) => writeHistory(other, '/app', history(client)), member),
      ),
      writeHistory(own, '/app', history(3)),
    ]);
    await createNode(own, '/app/owned', Buffer.alloc(0), 'ephemeral');
    const files = await lab.copyFiles();
    await removeBelow(own, '/app');
    return files;
  });
  await lab.write('zk2', '/later', 3);
  const before = await lab.loadedFrom(source, '/app');
  const expected = before.filter(isLasting);
  expect(expected.length).toBeGreaterThan(30);
  for (const sign of [
    / null$/,
    /:digest:app:/,
    /version=[1-9]\d /,
    ...(hasKinds ? [/ container /, / ttl-/] : []),
  ])
    expect(expected.join('\n')).toMatch(new RegExp(sign, 'm'));

  const { restore } = await lab.restore('/app');
  expect(restore).toMatchObject({ creates: expected.length, transactions: 1, beyondLimit: [] });
  expect(restore?.ephemerals).toHaveLength(before.length - expected.length);
  expect(restore?.ephemerals).toContain('/app/owned');
  expect(restore?.temporaryAcls).toBeGreaterThan(0);

  // An older snapshot, and more of the logs.
  const snapshots = readdirSync(join(source, 'version-2')).filter((name) => name.startsWith('snapshot.'));
  expect(snapshots.length).toBeGreaterThan(4);
  for (const name of snapshots.sort((a, b) => zxidOf(a) - zxidOf(b)).slice(-2))
    rmSync(join(source, 'version-2', name));
  await lab.restore('/app', '--from-folder', source, '--to', '/copies/app');

  const after = await lab.copyFiles();
  expect(await lab.loadedFrom(after, '/app')).toEqual(expected);
  expect(await lab.loadedFrom(after, '/copies/app')).toEqual(expected);
  await lab.expectNodes(members, '/later', 3);
  expect(await lab.namesOn('zk1', '/succession')).toEqual([]);
});
