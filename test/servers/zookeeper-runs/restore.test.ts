// `succession restore` on real servers: kills, clients that write meanwhile, refusals, and --overwrite.
// @module-tag long

import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createNode, readNode, readWholeNode, replaceAcl } from '../../../src/clients/zookeeper/client.js';
import { removeBelow } from '../../../src/clients/zookeeper/node-tree.js';
import { listRuns, runFolder } from '../../../src/engine/journal/run-folder.js';
import { planSchema } from '../../../src/planner/plan.js';
import { begin, beginKilled, run } from '../../support/commands/command.js';
import { typeOffered } from '../../support/commands/offered.js';
import { runKilled } from '../../support/commands/run-killed.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';
import {
  appAcl,
  creation,
  deletion,
  members,
  readableAcl,
  restoreLab,
  setting,
} from '../../support/zookeeper/restore-lab.js';
import { writeAtOnce } from '../../../src/clients/zookeeper/multi.js';
import { mixedTreeFolder } from '../../support/zookeeper/mixed-tree.js';

const slow = { timeout: 600_000 };
const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));
const item = (index: number): string => `/queue/item-${String(index).padStart(10, '0')}`;

const limits = (count: number): string => `count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=${count}`;

test(
  'a killed restore continues without its source, and clients that write meanwhile win',
  slow,
  async () => {
    const lab = await restoreLab('3.8');
    const valueOf = (path: string) => lab.asApp(async (app) => (await readNode(app, path)).value.toString());
    await lab.commit(
      [creation('/queue', '', appAcl), creation('/queue/zone'), creation('/queue/zone/a')],
      ...times(30, (part) =>
        times(200, (index) => creation(item(part * 200 + index), Buffer.alloc(3000, 'SECRET'))),
      ),
      times(500, (index) => deletion(item(index))),
    );
    const archive = join(lab.home, 'zk.tar.gz');
    expect(await lab.command('backup', archive)).toMatchObject({ status: 0 });
    await lab.asApp((app) => removeBelow(app, '/queue'));

    const args = ['/queue', '--cluster', lab.lab.clusterFile, '--from-file', archive, '--confirm', 'test'];
    const first = begin(lab.home, ['restore', ...args]);
    await first.says('write the znodes of /queue');
    await lab.asApp(async (app) => {
      while ((await readWholeNode(app, item(600)).catch(() => null)) === null);
    });
    first.child.kill('SIGKILL');
    const { err } = await first.end;
    expect(err.replaceAll(/\s+/g, ' ')).toContain('watchers will see an incomplete subtree');
    rmSync(archive);
    const [name = ''] = await listRuns(lab.home);
    const folder = runFolder(lab.home, name);
    expect(statSync(join(folder.path, 'restore-writes.jsonl')).mode & 0o777).toBe(0o600);

    const status = await lab.command('status');
    expect(status.out + status.err).toContain(`resume ${name}`);
    expect(status.out + status.err).not.toContain('rollback');
    expect(await run(lab.home, 'rollback', name)).toMatchObject({ status: 5 });
    expect(await lab.command('restore', '/queue', '--to', '/other', '--confirm', 'test')).toMatchObject({
      status: 6,
    });
    const again = await lab.command('restore', '/queue', '--confirm', 'test');
    expect([again.status, again.err]).toEqual([5, expect.stringContaining(`resume ${name}`)]);
    await lab.commit([
      deletion(item(500)),
      creation(item(5990), 'mine'),
      creation(item(5991), 'mine'),
      creation('/queue/zone', '', appAcl),
    ]);

    const report = finishedReport(await run(lab.home, 'resume', '-o', 'json'));
    expect(report.tasks.find(({ id }) => id === 'restore-znodes')?.outputs.restored).toEqual({
      created: 5499,
      overwritten: 0,
      overwrittenAcls: 0,
      lowNumbers: [],
      members: expect.objectContaining({ served: members }) as unknown,
      clientWrites: [
        { path: item(5990), kind: 'created' },
        { path: item(5991), kind: 'created' },
        { path: '/queue/zone', kind: 'created' },
        { path: '/queue/zone', kind: 'closed' },
      ],
    });
    expect(await valueOf(item(5990))).toBe('mine');
    await expect(valueOf(item(500))).rejects.toMatchObject({ code: 'NONODE' });
    await expect(lab.namesOn('zk2', '/queue')).rejects.toMatchObject({ code: 'NOAUTH' });
    const next = await lab.asApp((app) =>
      createNode(app, '/queue/item-', Buffer.alloc(0), 'ephemeral-sequential'),
    );
    expect(Number(next.value.slice(-10))).toBeGreaterThanOrEqual(6000);
    expect((await lab.loadedFrom(await lab.copyFiles(), '/queue')).join()).not.toContain(
      'succession-restore',
    );

    const shown = await Promise.all(
      ['text', 'markdown', 'html'].map((format) => run(lab.home, 'show', name, '--details', '-o', format)),
    );
    for (const { out } of shown) expect(out).toContain(item(5990));
    const kept = readdirSync(folder.path, { withFileTypes: true }).filter((entry) => entry.isFile());
    const texts = [
      err,
      ...shown.map(({ out }) => out),
      ...kept.map((file) => readFileSync(join(folder.path, file.name), 'utf8')),
    ];
    expect(texts.filter((text) => /SECRET|U0VDUkVU/.test(text))).toEqual([]);
  },
);

test(
  '--overwrite survives a kill at each record, and its printed command brings the values back',
  slow,
  async () => {
    const lab = await restoreLab('3.8');
    const nodeAt = (path: string) => lab.asApp((app) => readWholeNode(app, path));
    const valuesAt = async (...paths: readonly string[]) =>
      (await Promise.all(paths.map(nodeAt))).map(({ value }) => value?.toString() ?? null);
    const [a, b, c, d] = ['/config/a', '/config/b', '/config/c', '/config/d'] as const;
    await lab.commit(
      [creation('/config'), ...[a, b, c, d].map((path) => creation(path, 'good'))],
      times(7, () => setting(d, 'good')),
    );
    const moment = `0x${((await nodeAt(d)).mzxid + 1n).toString(16)}`;
    await lab.commit([setting(a, 'bad'), setting(b, null), deletion(c), deletion(d), creation(d, 'anew')]);

    const plan = await lab.command('restore', '/config', '--before', moment, '--dry-run', '-o', 'json');
    expect(planSchema.parse(JSON.parse(plan.out)).restore, plan.err).toMatchObject({
      creates: 1,
      differing: [a, b, d],
      overwrites: [],
    });
    expect(await lab.namesOn('zk1', '/')).not.toContain('succession');

    const args = [
      'restore',
      '/config',
      '--cluster',
      lab.lab.clusterFile,
      '--before',
      moment,
      '--overwrite',
      '--confirm',
      'test',
      '-o',
      'json',
    ];
    const { end, records } = await runKilled(lab.home, args, {
      chosen: ['run-started', 'task-acted begin', 'task-acted restore', 'task-done end'],
      each: '',
    });
    expect(records.length).toBeGreaterThanOrEqual(4);
    expect(end.status, end.err).toBe(0);
    expect(await valuesAt(a, b, c, d)).toEqual(['good', 'good', 'good', 'good']);
    expect([(await nodeAt(a)).version, (await nodeAt(d)).version]).toEqual([2, 7]);
    await typeOffered(lab.home, (await run(lab.home, 'show')).out, 'restore', '--confirm', 'test');
    expect(await valuesAt(a, b, c, d)).toEqual(['bad', null, 'good', 'anew']);

    // The version of `d` is the planned one again, but the znode is another.
    await lab.commit([deletion(d), creation(d, 'anew')]);
    await beginKilled(lab.home, { begins: 'task-done begin' }, args).end;
    await lab.commit([setting(a, 'mine'), deletion(d), creation(d, 'mine')]);
    const resumed = await run(lab.home, 'resume');
    expect(resumed.out, resumed.err).toContain('Clients have written 2 znodes meanwhile');
    expect(await valuesAt(a, b, d)).toEqual(['mine', 'good', 'mine']);
    await typeOffered(lab.home, resumed.out, 'restore', '--confirm', 'test');
    expect(await valuesAt(a, b, d)).toEqual(['mine', null, 'mine']);
  },
);

test('missing rights, a hard quota and reserved paths are refused before the first write', slow, async () => {
  const lab = await restoreLab('3.8', ['enforceQuota=true', 'extendedTypesEnabled=false']);
  const refusal = async (status: number, ...args: readonly string[]): Promise<string> => {
    const end = await lab.command('restore', ...args, '--confirm', 'test');
    expect(end.status, end.err).toBe(status);
    expect(await listRuns(lab.home)).toEqual([]);
    return end.err;
  };
  const quota = '/zookeeper/quota/full';
  const children = times(5, (index) => `/full/${index}`);
  await lab.commit(
    [creation('/closed', '', readableAcl), creation('/closed/a'), creation('/secret', 'old', appAcl)],
    [creation('/full'), ...children.map((path) => creation(path))],
  );
  const moment = `0x${((await lab.asApp((app) => readWholeNode(app, '/full'))).mzxid + 1n).toString(16)}`;
  await lab.commit(
    [deletion('/closed/a'), setting('/closed', 'new'), setting('/secret', 'new')],
    children.map(deletion),
  );
  await lab.commit(
    [creation(quota), creation(`${quota}/zookeeper_limits`, limits(4))],
    [creation(`${quota}/zookeeper_stats`, 'count=0,bytes=0')],
  );

  const noRight = await refusal(5, '/closed', '--before', moment, '--overwrite');
  expect(noRight).toContain('/closed: our login may not create children');
  expect(noRight).toContain('/closed: our login may not set its value');
  expect(await refusal(5, '/secret', '--before', moment, '--overwrite')).toContain('may not read them');
  await lab.commit([creation('/closed-acl')], [creation('/closed-acl/mark')]);
  const aclMoment = await lab.nextZxid();
  await lab.asApp((app) => replaceAcl(app, '/closed-acl', readableAcl, -1));
  expect(await refusal(5, '/closed-acl', '--before', aclMoment, '--overwrite')).toContain(
    'may not set its access list',
  );
  await lab.asApp((app) => removeBelow(app, '/closed-acl'));
  expect(await refusal(5, '/full')).toContain('it allows 4 znodes, and the restore needs 6');
  expect(await refusal(5, '/absent', '--before', moment)).toContain('the source has no znode /absent');
  expect(await refusal(5, '/', '--from-folder', mixedTreeFolder, '--to', '/copy')).toContain(
    'it has a time to live',
  );
  for (const args of [['/zookeeper/quota'], ['/succession'], ['/full', '--to', '/zookeeper/x']])
    expect(await refusal(2, ...args)).toContain('neither reads nor writes');
  expect((await lab.namesOn('zk1', '/')).toSorted()).toEqual(['closed', 'full', 'secret', 'zookeeper']);
  await lab.expectNodes(members, '/full', 0);

  await lab.commit([setting(`${quota}/zookeeper_limits`, limits(6))]);
  await lab.restore('/full');
  await lab.expectNodes(members, '/full', 5);
  const again = await lab.command('restore', '/full', '--before', moment);
  expect([again.status, again.out]).toEqual([0, expect.stringContaining('There is nothing to write.')]);

  // The refused transactions of the checks must not make the followers doubt their data, also under other writes.
  await lab.commit(
    [creation('/app', '', appAcl), creation('/app/a'), setting('/app/a', 'v')],
    [deletion('/app/a'), deletion('/app')],
  );
  const restoring = { hasEnded: false };
  const restored = lab.restore('/app').finally(() => (restoring.hasEnded = true));
  await lab.asApp(async (other) => {
    while (!restoring.hasEnded) await writeAtOnce(other, [setting('/full', 'busy')]);
  });
  expect((await restored).restore?.temporaryAcls).toBe(1);
  expect(
    (await Promise.all(members.map(lab.observe))).map(({ digestMismatches }) => digestMismatches),
  ).toEqual([0, 0, 0]);
});

test(
  'on 3.4, the largest single transaction reaches all members, and a long restore goes on after Ctrl-C and after the loss of the leader',
  slow,
  async () => {
    const lab = await restoreLab('3.4.14');
    const kinds = await lab.command(
      'restore',
      '/',
      '--from-folder',
      mixedTreeFolder,
      '--to',
      '/copy',
      '--dry-run',
    );
    expect([kinds.status, kinds.err]).toEqual([5, expect.stringContaining('it is a container')]);

    // With 10 more bytes in each value, these need two transactions.
    await lab.commit(
      [creation('/full')],
      times(10, (index) => creation(`/full/${index}`, Buffer.alloc(104_775))),
    );
    await lab.asApp((app) => removeBelow(app, '/full'));
    const epoch = await lab.epochOn('zk1');
    expect((await lab.restore('/full')).restore?.transactions).toBe(1);
    await lab.expectNodes(members, '/full', 10);
    expect(await lab.epochOn('zk1')).toBe(epoch);

    await lab.commit(
      [creation('/long', 'top', appAcl), creation('/long/a')],
      ...times(20, () =>
        times(2000, () => [creation('/long/b'), deletion('/long/b'), setting('/long/a', 'v')]).flat(),
      ),
    );
    const source = await lab.copyFiles();
    const untilWritten = (count: number) =>
      lab.on('zk2', async (connection) => {
        const written = () =>
          readWholeNode(connection, '/succession/restore').then(
            ({ version }) => version,
            () => 0,
          );
        for (const first = await written(); (await written()) < first + count;);
      });
    const first = begin(lab.home, [
      'restore',
      '/long',
      '--cluster',
      lab.lab.clusterFile,
      '--from-folder',
      source,
      '--to',
      '/copy',
      '--confirm',
      'test',
    ]);
    await untilWritten(1);
    first.child.kill('SIGINT');
    const paused = await first.end;
    expect([paused.status, paused.err.includes('rollback')], paused.err).toEqual([4, false]);
    const leader = await lab.leaderOf(members);
    const second = begin(lab.home, ['resume', '-o', 'json']);
    await untilWritten(2);
    await lab.order('kill', leader);
    const stopped = await second.end;
    expect([stopped.status, stopped.err]).toEqual([
      4,
      expect.stringMatching(/stopped serving while the restore/),
    ]);
    await lab.serving(...members.filter((member) => member !== leader));
    expect(
      finishedReport(await run(lab.home, 'resume', '-o', 'json')).tasks.at(1)?.outputs.restored,
    ).toMatchObject({
      created: 2,
      overwritten: 0,
      clientWrites: [],
      members: { unseen: [leader] },
    });
    await lab.start(leader);
    expect(await lab.loadedFrom(await lab.copyFiles(), '/copy')).toEqual(
      await lab.loadedFrom(source, '/long'),
    );
  },
);
