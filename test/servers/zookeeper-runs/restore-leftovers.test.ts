// What `succession restore` does with access lists, and what it leaves when it does not finish.
// @module-tag long

import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  type NodeAcl,
  readAclVersion,
  readWholeNode,
  replaceAcl,
} from '../../../src/clients/zookeeper/client.js';
import { removeBelow } from '../../../src/clients/zookeeper/node-tree.js';
import { listRuns, runFolder } from '../../../src/engine/journal/run-folder.js';
import { openAcl } from '../../../src/servers/storage/formats/transaction-format.js';
import { begin, beginKilled, run } from '../../support/commands/command.js';
import { offeredIn, typeOffered } from '../../support/commands/offered.js';
import { appAcl, creation, deletion, restoreLab, setting } from '../../support/zookeeper/restore-lab.js';

const items = (part: number) =>
  Array.from({ length: 200 }, (_, index) => creation(`/app/${part}-${index}`, Buffer.alloc(3000)));
const slow = { timeout: 600_000 };

test(
  '--overwrite brings access lists back, with a way back, and the plan names what the source lacks',
  slow,
  async () => {
    const lab = await restoreLab('3.8');
    const wrong: NodeAcl = [...openAcl, { permissions: 1, scheme: 'ip', id: '127.0.0.9' }];
    const paths = ['/cfg', '/cfg/secret', '/cfg/value'];
    const state = () =>
      lab.asApp((app) =>
        Promise.all(
          paths.map(async (path) => [
            String((await readWholeNode(app, path)).value),
            (await readAclVersion(app, path)).acl,
          ]),
        ),
      );
    await lab.commit([
      creation('/cfg', 'top'),
      creation('/cfg/secret', 'old', appAcl),
      creation('/cfg/value', 'good'),
    ]);
    const [moment, good] = [await lab.nextZxid(), await state()];
    await lab.commit([
      setting('/cfg/secret', 'new'),
      setting('/cfg/value', 'bad'),
      creation('/cfg/added'),
      creation('/cfg/added/below'),
    ]);
    for (const path of ['/cfg', '/cfg/secret']) await lab.asApp((app) => replaceAcl(app, path, wrong, -1));

    const plain = await lab.command('restore', '/cfg', '--before', moment);
    expect([plain.status, plain.out.includes('Already as'), plain.out.includes('/cfg/added\n')]).toEqual([
      0,
      false,
      true,
    ]);
    const args = [
      'restore',
      '/cfg',
      '--cluster',
      lab.lab.clusterFile,
      '--before',
      moment,
      '--overwrite',
      '--confirm',
      'test',
    ];
    await beginKilled(lab.home, { begins: 'task-acted restore' }, args).end;
    const resumed = await run(lab.home, 'resume');
    expect([resumed.status, resumed.out], resumed.err).toEqual([
      0,
      expect.stringContaining('2 values overwritten, 2 access lists set'),
    ]);
    expect(await state()).toEqual(good);

    // Our login may no longer read the secret.
    await lab.asApp((app) => replaceAcl(app, '/cfg/secret', openAcl, -1));
    await lab.commit([setting('/cfg', 'later')]);
    await typeOffered(lab.home, resumed.out, 'restore', '--confirm', 'test');
    expect(await state()).toEqual([
      ['later', wrong],
      ['new', wrong],
      ['bad', openAcl],
    ]);
  },
);

test('a hard quota that the servers do not enforce is only named', slow, async () => {
  const lab = await restoreLab('3.8');
  const quota = '/zookeeper/quota/full';
  const limits = 'count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=1';
  await lab.commit(
    [creation('/full'), creation('/full/a'), creation(quota), creation(`${quota}/zookeeper_limits`, limits)],
    [creation(`${quota}/zookeeper_stats`, 'count=0,bytes=0')],
    [deletion('/full/a')],
  );
  const end = await lab.command('restore', '/full', '--confirm', 'test');
  expect([end.status, end.err]).toEqual([0, expect.stringContaining('do not enforce the hard quota')]);
});

test(
  'a restore that does not finish names what it has left, and the printed command removes that',
  slow,
  async () => {
    const lab = await restoreLab('3.8');
    await lab.commit([creation('/app', '', appAcl)], ...Array.from({ length: 30 }, (_, part) => items(part)));
    await lab.asApp((app) => removeBelow(app, '/app'));
    const aclOfApp = () =>
      lab
        .asApp((app) => readAclVersion(app, '/app'))
        .then(
          ({ acl }) => acl,
          () => [],
        );
    const args = ['restore', '/app', '--cluster', lab.lab.clusterFile, '--confirm', 'test'];
    const first = begin(lab.home, args);
    while ((await aclOfApp()).length === 0);
    first.child.kill('SIGKILL');
    await first.end;
    const folder = runFolder(lab.home, (await listRuns(lab.home))[0] ?? '');
    expect(await aclOfApp()).toHaveLength(2);

    // As on a full disk, the run can't note the write of a client.
    await lab.commit([creation('/app/9-99', 'mine')]);
    mkdirSync(join(folder.path, 'restore-clients.jsonl.new'));
    const stopped = await run(lab.home, 'resume');
    expect([stopped.status, stopped.err.replaceAll(/\s+/g, ' ')]).toEqual([
      4,
      expect.stringContaining('the restore is unfinished, because the folder'),
    ]);
    expect(offeredIn(stopped.err, 'resume')).toContain(folder.run);
    rmSync(join(folder.path, 'restore-clients.jsonl.new'), { recursive: true });

    await typeOffered(lab.home, stopped.out, 'runs --abandon');
    expect(await aclOfApp()).toEqual(appAcl);
    expect(await lab.namesOn('zk1', '/succession')).toEqual([]);
    expect(readdirSync(folder.path).filter((name) => name.startsWith('restore-'))).toEqual([]);

    for (const [status, ...command] of [
      ['5', 'resume', 'RUN'],
      ['0', 'runs', '--abandon', 'RUN'],
      [
        '0',
        'restore',
        '/app',
        '--cluster',
        lab.lab.clusterFile,
        '--from-folder',
        await lab.copyFiles(),
        '--to',
        '/copy',
        '--confirm',
        'test',
      ],
    ]) {
      const killed = runFolder(lab.home, '20270101-000000-0000');
      mkdirSync(killed.path, { mode: 0o700 });
      writeFileSync(join(killed.path, 'restore-writes.jsonl.new'), 'values');
      const end = await run(lab.home, ...command.map((word) => (word === 'RUN' ? killed.run : word)));
      expect([String(end.status), end.err + end.out, existsSync(killed.path)]).toEqual([
        status,
        expect.stringContaining('had not begun'),
        false,
      ]);
    }
  },
);
