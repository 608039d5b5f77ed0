// `succession backups` on real servers. The folders on the hosts and the znodes of the servers are the judges.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { listBackups } from '../../../src/index.js';
import { backupListSchema } from '../../../src/output/recovery/backup-list.js';
import { samplePath, unpack } from '../../shell/releases/samples.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { typeOffered } from '../../support/commands/offered.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

async function labWithCopies(spares: readonly string[] = []) {
  const lab = await losingLab(members, spares);
  const folderOn = (host: string): string => join(lab.dataOf(host), 'succession-backup');
  return {
    ...lab,
    folderOn,
    namesIn: (host: string) => readdirSync(folderOn(host)).toSorted(),
    remove: (name: string, ...more: readonly string[]) => lab.command('backups', 'delete', name, ...more),
    list: async (...more: readonly string[]) => {
      const { status, out, err } = await lab.command('backups', '-o', 'json', ...more);
      expect(status, err).toBe(0);
      return backupListSchema.parse(JSON.parse(out)).backups;
    },
  };
}

test('it tells the only copy from a spare one, and deletes each only with its own consent', async () => {
  const lab = await labWithCopies();
  expect(await lab.list()).toEqual([]);
  await lab.write('zk1', '/early', 20);
  const { run: backup } = finishedReport(
    await lab.command('apply', '--restart', 'zk1', '--yes', '-o', 'json'),
  );
  await lab.write('zk1', '/late', 20);
  const { run: kept } = await lab.recover('--from-backup', backup);

  const copies = await lab.list();
  expect(copies.map(({ name, host, kind, inEnsemble }) => [name, host, kind, inEnsemble])).toEqual([
    ...members.map((host) => [backup, host, 'backup', 'yes']),
    ...members.map((host) => [kept, host, 'kept-disk', 'no']),
  ]);
  for (const { folders, bytes } of copies) {
    const used = execFileSync('find', [...folders, '-type', 'f', '-printf', '%b\n'], { encoding: 'utf8' });
    expect(bytes).toBe(used.split('\n').reduce((sum, blocks) => sum + Number(blocks) * 512, 0));
  }

  const refusal = await lab.remove(kept, '--yes');
  expect([refusal.status, refusal.err]).toEqual([
    2,
    expect.stringMatching(/has writes that the ensemble lacks/),
  ]);
  expect((await lab.remove(kept, '--confirm', 'other')).status).toBe(2);
  expect((await lab.remove('version-2', '--confirm', 'test')).status).toBe(2);
  expect(members.map(lab.namesIn)).toEqual(members.map(() => [backup, kept]));

  const { run: second } = await lab.recover('--from-backup', kept);
  await lab.expectNodes(members, '/late', 20);
  expect((await lab.list()).filter(({ name }) => name === backup)).toMatchObject(
    members.map(() => ({ inEnsemble: 'yes' })),
  );
  const question = await lab.remove(backup, '--on', 'zk2');
  expect(question.status).toBe(2);
  await typeOffered(lab.home, question.err, 'backups delete');
  expect(members.map((host) => lab.namesIn(host).includes(backup))).toEqual([true, false, true]);
  expect((await lab.remove(backup, '--yes')).status).toBe(0);
  await typeOffered(lab.home, refusal.err, 'backups delete');
  expect(members.map(lab.namesIn)).toEqual(members.map(() => [second]));
  await lab.elect(1, ...members);
  await lab.expectNodes(members, '/late', 20);
});

test('the disks of several recoveries are all known to be spare', async () => {
  const lab = await labWithCopies();
  for (const parent of ['/first', '/second', '/third']) {
    await lab.write('zk1', parent, 5);
    await lab.recover('--from-disk', await lab.leaderOf(members));
  }
  const copies = await lab.list('--on', 'zk1');
  expect(copies.map(({ inEnsemble, reason }) => reason ?? inEnsemble)).toEqual(['yes', 'yes', 'yes']);

  // The note goes back with the tree.
  await lab.recover('--from-backup', copies[0]?.name ?? '');
  expect((await lab.list('--on', 'zk1')).map(({ inEnsemble }) => inEnsemble)).toEqual([
    'yes',
    'no',
    'no',
    'no',
  ]);
});

test('runs prune their older backups, but none with a file of the operator', async () => {
  const lab = await labWithCopies();
  const runs: string[] = [];
  while (runs.length < 3) {
    await lab.write('zk1', `/round-${runs.length}`, 5);
    runs.push(finishedReport(await lab.command('apply', '--restart', 'zk1', '--yes', '-o', 'json')).run);
    if (runs.length === 1) writeFileSync(join(lab.folderOn('zk2'), runs[0] ?? '', 'notes.txt'), 'mine');
  }
  expect(members.map(lab.namesIn)).toEqual([runs.slice(1), runs, runs.slice(1)]);
});

test('it needs no quorum and no run folder, and names a host that it could not read', async () => {
  const lab = await labWithCopies();
  await lab.write('zk1', '/early', 20);
  const { run: kept } = await lab.recover('--from-disk', await lab.leaderOf(members));
  expect(await lab.list()).toMatchObject(
    members.map((host) => ({ host, inEnsemble: 'yes', last: { foundIn: 'log' } })),
  );

  await lab.order('kill', ...members);
  const commands = join(lab.dataOf('zk3'), '../ctl');
  renameSync(commands, `${commands}.away`);
  const home = join(lab.home, 'elsewhere');
  expect(await listBackups({ cluster: lab.lab.clusterFile, home })).toMatchObject({
    kind: 'listed',
    list: {
      backups: ['zk1', 'zk2'].map((host) => ({
        name: kept,
        host,
        inEnsemble: 'unknown',
        last: { foundIn: 'log' },
      })),
      unread: [{ host: 'zk3' }],
    },
  });
  expect(await lab.command('backups')).toMatchObject({
    status: 5,
    out: expect.stringContaining('Not read: zk3') as unknown,
  });
  expect((await lab.remove(kept, '--yes')).status).toBe(2);
  expect(await lab.remove(kept, '--confirm', 'test')).toMatchObject({
    status: 4,
    err: expect.stringContaining('is deleted on zk1 and zk2') as unknown,
  });
  expect(members.map(lab.namesIn)).toEqual([[], [], [kept]]);
  renameSync(`${commands}.away`, commands);
});

test('an unfinished run keeps its backup and its source, also against another machine', async () => {
  const lab = await labWithCopies();
  await lab.write('zk1', '/early', 20);
  const cluster = ['--cluster', lab.lab.clusterFile];
  const elsewhere = join(lab.home, 'elsewhere');
  mkdirSync(elsewhere);
  const fromElsewhere = (...words: readonly string[]) =>
    run(elsewhere, 'backups', 'delete', ...words, ...cluster);
  await beginKilled(lab.home, { begins: 'step-done restart' }, ['apply', '--restart', '--yes', ...cluster])
    .end;
  const [backup = ''] = await listRuns(lab.home);
  await lab.serving(...members);
  expect(await lab.list()).toMatchObject(members.map(() => ({ neededBy: backup })));
  expect((await fromElsewhere(backup, '--confirm', 'test')).status).toBe(5);
  const refusal = await lab.remove(backup, '--confirm', 'test');
  expect(refusal.status).toBe(5);
  await typeOffered(lab.home, refusal.err, 'resume');

  const recover = ['recover', '--from-backup', backup, '--confirm', 'test', ...cluster];
  await beginKilled(lab.home, { begins: 'task-intent copy-data' }, recover).end;
  const source = await lab.remove(backup, '--confirm', 'test');
  expect(source.status).toBe(5);
  expect(await fromElsewhere(backup, '--yes')).toMatchObject({
    status: 2,
    err: expect.stringContaining('of another machine') as unknown,
  });
  await typeOffered(lab.home, source.err, 'resume');
  expect((await lab.remove(backup, '--confirm', 'test')).status).toBe(0);
  expect(members.filter((host) => existsSync(join(lab.folderOn(host), backup)))).toEqual([]);
  await lab.expectNodes(members, '/early', 20);
});

// test/releases/samples/README.md says what these copies have.
test.each([
  [
    '6cb56184',
    [
      ['backup', ['early']],
      ['kept-disk', ['early', 'late']],
    ],
  ],
  [
    '126289b4',
    [
      ['backup', ['early']],
      ['kept-disk', ['early', 'late']],
      ['kept-disk', ['early', 'lost']],
    ],
  ],
  [
    '7922184a',
    [
      ['backup', ['early']],
      ['kept-disk', ['early', 'late']],
      ['kept-disk', ['early', 'lost']],
    ],
  ],
] as const)('the copies that %s has left are listed, restored and deleted', async (release, expected) => {
  const lab = await labWithCopies();
  await lab.write('zk1', '/present', 1);
  unpack(samplePath(release, 'copies.tar.gz'), lab.dataOf('zk1'));
  const copies = await lab.list();
  expect(copies.map(({ kind, inEnsemble }) => [kind, inEnsemble])).toEqual(
    expected.map(([kind]) => [kind, 'no']),
  );
  for (const [index, { name }] of copies.entries()) {
    const parents = expected[index]?.[1] ?? [];
    await lab.recover('--from-backup', name);
    const top = await lab.namesOn('zk2', '/');
    expect(top.filter((one) => /^(?:early|late|lost|present)$/.test(one)).toSorted()).toEqual(parents);
    for (const parent of parents) await lab.expectNodes(members, `/${parent}`, 100);
    expect((await lab.remove(name, '--confirm', 'test')).status).toBe(0);
    expect(lab.namesIn('zk1')).not.toContain(name);
  }
});
