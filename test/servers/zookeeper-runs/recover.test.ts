// `succession recover` on real servers: two of three hosts are lost for good.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { cases, long, sweep } from '../../support/all-cases.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';
import { runKilled } from '../../support/commands/run-killed.js';

const members = ['zk1', 'zk2', 'zk3'];
const twoLost = ['--gone', 'zk1', '--gone', 'zk2', '--replace', 'zk1=zk4', '--replace', 'zk2=zk5'];
const after = ['zk4', 'zk5', 'zk3'];

test('the survivor’s data reach two new hosts, after refusals and a kill -9', async () => {
  const lab = await losingLab(members, ['zk4', 'zk5']);
  await lab.write('zk3', '/before', 100);

  const stillThere = await lab.command('recover', ...twoLost, '--confirm', 'test');
  expect(stillThere.status, stillThere.err).toBe(5);
  expect(stillThere.err).toContain('zk1 accepts connections from zk3');

  await lab.order('kill', 'zk1', 'zk2');
  const unconfirmed = await lab.command('recover', ...twoLost);
  expect(unconfirmed.status, unconfirmed.err).toBe(2);
  expect(unconfirmed.err).toMatch(/last transaction that is kept is 0x1000000\w\w from 20/);
  expect(unconfirmed.err).toContain('Never start ZooKeeper on zk1 and zk2 again');
  expect(await lab.hostOf('zk3')).toMatchObject({ running: true, start: 'allowed' });
  expect(await listRuns(lab.home)).toEqual([]);

  const args = ['recover', '--cluster', lab.lab.clusterFile, ...twoLost, '--confirm', 'test'];
  const killed = await beginKilled(lab.home, { begins: 'task-acted replace-data' }, args).end;
  expect(killed.signal, killed.err).toBe('SIGKILL');
  const { out } = await lab.command('status');
  expect(out).toContain(`succession resume ${(await listRuns(lab.home)).join()}`);
  expect(out).not.toContain('succession apply');
  const resumed = await run(lab.home, 'resume');
  expect(resumed.status, resumed.err).toBe(0);
  expect(resumed.out).toContain('Kept up to transaction 0x1000000');
  expect(resumed.out).not.toContain('No write lost');
  expect(resumed.out).toMatch(/they can elect a leader of\s+their own/);

  await lab.expectNodes(after, '/before', 100);
  expect(await lab.epochOn('zk4')).toBeGreaterThan(1000);
  expect(readFileSync(lab.lab.clusterFile, 'utf8')).toMatch(/id: 1, address: "zk4"/);
  expect(existsSync(join(lab.dataOf('zk3'), 'succession.recovery'))).toBe(false);
  const [name = ''] = await listRuns(lab.home);
  expect(readdirSync(join(lab.dataOf('zk3'), 'succession-backup', name, 'version-2'))).toContain(
    'log.100000001',
  );
  expect(await lab.namesOn('zk3', '/succession')).not.toContain('lock');
});

test('it survives kill -9 after the copy, and at its end', long, async () => {
  const lab = await losingLab(members, ['zk4', 'zk5']);
  await lab.write('zk3', '/before', 100);
  await lab.order('kill', 'zk1', 'zk2');
  const args = ['recover', '--cluster', lab.lab.clusterFile, ...twoLost, '--confirm', 'test'];
  const { end, records } = await runKilled(lab.home, args, {
    chosen: ['task-acted copy-data', 'stage-done', 'run-finished'],
    each: '',
  });
  expect(end.status, end.err).toBe(0);
  expect(records).toEqual(expect.arrayContaining(['task-acted copy-data', 'stage-done', 'run-finished']));
  await lab.expectNodes(after, '/before', 100);
  expect((await lab.command('status')).status).toBe(0);
});

test.each(cases(['3.4.14'], ['3.9']))('ZooKeeper %s is recovered', long, async (version) => {
  const lab = await losingLab(members, ['zk4', 'zk5'], { version });
  await lab.write('zk3', '/before', 100);
  await lab.order('kill', 'zk1', 'zk2');
  await lab.recover(...twoLost);
  await lab.expectNodes(after, '/before', 100);
});

test.each(cases(['3.9'], [null]))(
  'with reconfigEnabled, a later reconfiguration works (version %s)',
  sweep,
  async (version) => {
    const lab = await losingLab(members, ['zk4', 'zk5', 'zk6'], { version, reconfig: true });
    await lab.write('zk3', '/before', 100);
    await lab.order('kill', 'zk1', 'zk2');
    await lab.recover(...twoLost);
    const change = finishedReport(await lab.command('apply', '--replace', 'zk4=zk6', '--yes', '-o', 'json'));
    expect(change.stages.map(({ method }) => method)).toEqual(['reconfigure']);
    await lab.expectNodes(['zk6', 'zk5', 'zk3'], '/before', 100);
  },
);

test('an observer gets the data and the list, and a gone one leaves', long, async () => {
  const observers = [
    { id: 8, address: 'zk8' },
    { id: 9, address: 'zk9' },
  ];
  const lab = await losingLab(members, ['zk4', 'zk5', 'zk8', 'zk9'], { observers });
  await lab.serving('zk8');
  await lab.write('zk8', '/before', 100);
  await lab.order('kill', 'zk1', 'zk2', 'zk9');
  await lab.recover(...twoLost, '--gone', 'zk9');
  await lab.expectNodes([...after, 'zk8'], '/before', 100);
  expect(await lab.observe('zk8')).toMatchObject({ mode: 'observer' });
  for (const host of [...after, 'zk8'])
    expect(await lab.hostOf(host)).toMatchObject({ observers: [observers[0]] });
});

test('without replacements the survivor serves alone, and can grow again', long, async () => {
  const lab = await losingLab(members, ['zk4', 'zk5']);
  await lab.write('zk3', '/before', 100);
  await lab.order('kill', 'zk1', 'zk2');
  const report = await lab.recover('--gone', 'zk1,zk2');
  expect(report.reached).toEqual([{ id: 3, address: 'zk3' }]);
  const consent = ['--allow-outage', '--confirm', 'test', '--yes', '-o', 'json'];
  // In a lab the lost hosts still answer, as if they had returned. With their old data they could form a quorum.
  const refused = await lab.command('apply', '--add', 'zk4,zk5', ...consent);
  expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('apply --target 3:zk3 ')]);
  finishedReport(await lab.command('apply', '--target', '3:zk3', ...consent));
  for (const lost of ['zk1', 'zk2']) expect(await lab.hostOf(lost)).toMatchObject({ enabled: false });
  finishedReport(await lab.command('apply', '--add', 'zk4,zk5', ...consent));
  await lab.expectNodes(after, '/before', 100);
});

test('a rehearsal recovers a lab, from options and from the plan of a dry run', long, async () => {
  const lab = await losingLab(members, ['zk4', 'zk5']);
  await lab.write('zk3', '/before', 1);
  await lab.order('kill', 'zk1', 'zk2');
  const dry = await lab.command('recover', ...twoLost, '--dry-run', '-o', 'json');
  expect(JSON.parse(dry.out)).toMatchObject({ schema: 'succession.plan/2', stages: [{ kind: 'recover' }] });
  const file = join(lab.home, 'recovery.json');
  writeFileSync(file, dry.out);
  const refused = await lab.command('apply', file, '--confirm', 'test');
  expect([refused.status, refused.err]).toEqual([2, expect.stringContaining('is the plan of a recovery')]);

  for (const args of [[file], ['--recover', '--current', 'zk1,zk2,zk3', ...twoLost]]) {
    const end = await run(lab.home, 'rehearse', ...args, '--tick', '300', '-o', 'json');
    expect(finishedReport(end)).toMatchObject({ purpose: 'rehearsal', recovery: { gone: ['zk1', 'zk2'] } });
    expect(end.err).toContain('/written-before-the-loss is on zk4, zk5 and zk3');
  }
});
