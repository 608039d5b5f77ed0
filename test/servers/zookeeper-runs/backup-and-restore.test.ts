// The main way of `backup` and of a restore. backup-archive.test.ts and the files recover-*.test.ts have the faults.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

test('an archive brings an ensemble back to the moment of its backup', async () => {
  const lab = await losingLab(members);
  await lab.write('zk1', '/before', 100);
  const file = join(lab.home, 'zk.tar.gz');
  const saved = await lab.command('backup', file);
  expect(saved.status, saved.err).toBe(0);
  await lab.write('zk2', '/later', 1);

  await lab.recover('--from-file', file);

  await lab.expectNodes(members, '/before', 100);
  expect(await lab.namesOn('zk3', '/')).not.toContain('later');
});
