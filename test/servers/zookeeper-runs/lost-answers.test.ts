// Less knowledge never gives more permission: see "Lost answers" in docs/internals/fault-search.md.
// @module-tag long

import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { cases } from '../../support/all-cases.js';
import { loseEachAnswer } from '../../support/lost-answers/lose-answers.js';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

async function labWithData() {
  const zk = await losingLab(members);
  await zk.write('zk1', '/precious', 20);
  await zk.expectNodes(members, '/precious', 20);
  return { ...zk, cluster: zk.lab.clusterFile };
}

test('a running member has no myid', async () => {
  const zk = await labWithData();
  rmSync(join(zk.dataOf('zk1'), 'myid'));
  await loseEachAnswer(zk, /files-differ/, 'status', { restart: ['zk1'] });
});

test('a stopped member has the only copy of the data', async () => {
  const zk = await labWithData();
  await zk.order('kill', 'zk1');
  await zk.emptyDisks('zk2', 'zk3');
  await zk.start('zk2', 'zk3');
  await zk.write('zk2', '/later', 40);
  await loseEachAnswer(zk, /newer-data/, 'status', { rebuild: ['zk1'] }, { restart: ['zk1'] });
  await zk.order('kill', 'zk2', 'zk3');
  await loseEachAnswer(zk, /--from-disk/, 'recover');
});

test('the quorum is lost, and one disk has later writes than the others', async () => {
  const zk = await labWithData();
  await zk.order('kill', 'zk1');
  await zk.serving('zk2', 'zk3');
  await zk.write('zk2', '/later', 5);
  await zk.order('kill', 'zk2');
  await zk.emptyDisks('zk3');
  await loseEachAnswer(zk, /failing|best-disk/, 'status', 'recover');
});

test.each(cases(['the admin server'], ['mntr']))(
  'only the digests from %s show other data',
  async (source) => {
    const zk = await labWithData();
    await zk.order('kill', ...members);
    const folder = join(zk.dataOf('zk1'), 'version-2');
    // Both words have the same Adler-32 checksum.
    for (const file of readdirSync(folder).map((name) => join(folder, name)))
      writeFileSync(file, readFileSync(file, 'latin1').replace('value', 'w_mue'), 'latin1');
    for (const { address, standIn } of source === 'mntr' ? [] : zk.lab.hosts)
      appendFileSync(
        join(zk.dataOf(address), '../conf/zoo.cfg'),
        `4lw.commands.whitelist=srvr\nadmin.enableServer=true\nadmin.serverAddress=${standIn}\n`,
      );
    await zk.start('zk2', 'zk3');
    await zk.start('zk1');
    // An admin server that never answers can't be told from a port behind a firewall.
    const lasting = `${zk.lab.hosts[0]?.standIn}:8080:  (always)`;
    await loseEachAnswer({ ...zk, lasting }, /data-differ/, 'status', { restart: ['zk2'] });
  },
);
