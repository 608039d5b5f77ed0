// The changes that the plan of a recovery announces, beside what a client reads before and after it.
// @module-tag long

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listChildren, readAcl, readNode, replaceAcl } from '../../../src/clients/zookeeper/client.js';
import type { Connection } from '../../../src/clients/zookeeper/connection.js';
import { appAcl, creation, deletion, restoreLab, setting } from '../../support/zookeeper/restore-lab.js';

/** The value and the access list of each znode of the applications. */
async function treeOn(connection: Connection): Promise<ReadonlyMap<string, string>> {
  const tree = new Map<string, string>();
  const paths = ['/brokers', '/config', '/queue'];
  for (const path of paths) {
    const [data, acl] = [await readNode(connection, path), await readAcl(connection, path)];
    tree.set(path, JSON.stringify([data.value.toString(), acl.value]));
    paths.push(...(await listChildren(connection, path)).value.map((name) => `${path}/${name}`));
  }
  return tree;
}

test('the plan names the znodes that an archive takes away, brings back and changes', async () => {
  const lab = await restoreLab('3.8');
  const items = Array.from({ length: 30 }, (_, index) => `/queue/item-${index}`);
  const topics = ['/config/topics/raised', '/config/topics/same', '/config/topics/closed'];
  const first = ['/brokers', '/brokers/topics', '/config', '/config/topics', ...topics, '/queue', ...items];
  await lab.commit(first.map((path) => creation(path, 'first')));
  const archive = join(lab.home, 'zk.tar.gz');
  expect((await lab.command('backup', archive)).status).toBe(0);
  await lab.commit(
    [setting('/config/topics/raised', 'segment.bytes=7'), setting('/config/topics/same', 'first')],
    ['/config/topics/later', '/brokers/topics/later', '/brokers/topics/later/0'].map((path) =>
      creation(path),
    ),
    items.map(deletion),
  );
  await lab.asApp((connection) => replaceAcl(connection, '/config/topics/closed', appAcl, -1));

  const before = await lab.asApp(treeOn);
  const { out } = await lab.command('recover', '--from-file', archive, '--dry-run');
  const rows = [...out.matchAll(/^ +(\d+) +(\d+) +(\d+) +(\S.*)$/gm)].map(([, ...cells]) => cells.join(' '));
  expect(out).not.toContain('segment.bytes');
  expect(rows.slice(0, -1), out).toEqual([
    '2 0 0 /brokers/topics/later',
    '0 0 1 /config/topics/closed',
    '1 0 0 /config/topics/later',
    '0 0 1 /config/topics/raised',
    '0 30 0 /queue',
  ]);

  await lab.recover('--from-file', archive);
  const after = await lab.asApp(treeOn);
  const seen = [
    [...before.keys()].filter((path) => !after.has(path)),
    [...after.keys()].filter((path) => !before.has(path)),
    [...after].filter(([path, znode]) => (before.get(path) ?? znode) !== znode),
  ];
  expect(rows.at(-1)).toBe(`${seen.map(({ length }) => length).join(' ')} in all`);
});
