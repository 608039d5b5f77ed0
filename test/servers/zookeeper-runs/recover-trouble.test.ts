// `succession recover` when the quorum was lost during a run, when a recovery itself stops, and with two operators.
// The operator types only the commands that Succession prints.
// @module-tag long

import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listRuns, readableRun, runFolder } from '../../../src/engine/journal/run-folder.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { sweep } from '../../support/all-cases.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];
const twoLost = ['--gone', 'zk1,zk2', '--replace', 'zk1=zk4,zk2=zk5'];
const after = ['zk3', 'zk4', 'zk5'];

type Lab = Awaited<ReturnType<typeof losingLab>>;

async function withTwoLost(): Promise<Lab> {
  const lab = await losingLab(members, ['zk4', 'zk5']);
  await lab.write('zk3', '/before', 100);
  await lab.order('kill', 'zk1', 'zk2');
  return lab;
}

/** Kills a command at a record, and returns the name of its run. */
async function killedAt(lab: Lab, begins: string, name: string, ...args: readonly string[]): Promise<string> {
  const command = [name, '--cluster', lab.lab.clusterFile, ...args, '--confirm', 'test'];
  const { signal, err } = await beginKilled(lab.home, { begins }, command).end;
  expect(signal, err).toBe('SIGKILL');
  return (await listRuns(lab.home)).at(-1) ?? '';
}

async function statusOf({ home }: Lab, name: string): Promise<string | undefined> {
  return (await readableRun(runFolder(home, name)))?.status;
}

test('the quorum is lost during a replacement: the new member is stopped, and the fenced one returns', async () => {
  const lab = await losingLab(members, ['zk4', 'zk5']);
  await lab.write('zk3', '/before', 100);
  const change = await killedAt(lab, 'step-acted install', 'apply', '--replace', 'zk2=zk4', '--yes');
  // zk3 stays down: zk4 has the id of zk2, so the two would be a quorum within seconds.
  await lab.order('kill', 'zk1', 'zk3');
  expect(await lab.hostOf('zk2')).toMatchObject({ start: 'blocked', enabled: false });
  expect(await lab.hostOf('zk4')).toMatchObject({ running: true });

  const report = await lab.recover('--gone', 'zk1', '--replace', 'zk1=zk5', '--from-disk', 'zk3');
  expect(report.recovery?.leftOut).toEqual(['zk4']);
  await lab.expectNodes(['zk5', 'zk2', 'zk3'], '/before', 100);
  expect(await lab.hostOf('zk2')).toMatchObject({ start: 'allowed', enabled: true });
  expect(await lab.hostOf('zk4')).toMatchObject({ running: false, start: 'blocked', enabled: false });
  expect(await statusOf(lab, change)).toBe('abandoned');
  expect(await lab.namesOn('zk3', '/succession')).not.toContain('lock');
});

test('a rollback ends a recovery before its first stop, and later names another recovery', async () => {
  const lab = await withTwoLost();
  const early = await killedAt(lab, 'task-done claim-hosts', 'recover', ...twoLost);
  expect((await run(lab.home, 'rollback')).status).toBe(0);
  expect(await statusOf(lab, early)).toBe('abandoned');
  expect(existsSync(join(lab.dataOf('zk3'), 'succession.recovery'))).toBe(false);
  expect(await lab.hostOf('zk3')).toMatchObject({ running: true, start: 'allowed' });

  const late = await killedAt(lab, 'task-done replace-data', 'recover', ...twoLost);
  const refused = await run(lab.home, 'rollback');
  expect([refused.status, refused.err]).toEqual([
    5,
    expect.stringContaining(`--from-backup ${late} --from-disk zk3`),
  ]);
  finishedReport(await lab.follow(refused.err, 'begin another recovery'));
  await lab.expectNodes(after, '/before', 100);
  expect(await statusOf(lab, late)).toBe('abandoned');
});

test('a recovery that finds a quorum again offers its rollback, which works', sweep, async () => {
  const lab = await withTwoLost();
  const name = await killedAt(lab, 'task-done claim-hosts', 'recover');
  await lab.order('start', 'zk1', 'zk2');
  await expect
    .poll(async () => (await run(lab.home, 'status', '--cluster', lab.lab.clusterFile)).out, {
      timeout: 60_000,
    })
    .toContain('leads');
  const stopped = await run(lab.home, 'resume');
  expect([stopped.status, stopped.err]).toEqual([4, expect.stringContaining(`succession rollback ${name}`)]);
  expect((await run(lab.home, 'rollback')).status).toBe(0);
});

test('a second operator is refused, and can take over a dead recovery, which then can’t continue', async () => {
  const lab = await withTwoLost();
  const first = await killedAt(lab, 'task-done stop-all', 'recover', ...twoLost);
  const otherHome = join(lab.home, 'colleague');
  const args = ['recover', '--cluster', lab.lab.clusterFile, ...twoLost, '--confirm', 'test'];
  const refused = await run(otherHome, ...args);
  expect([refused.status, refused.err]).toEqual([5, expect.stringContaining(`--take-over ${first}`)]);

  finishedReport(await run(otherHome, ...args, '--take-over', first, '-o', 'json'));
  await lab.write('zk3', '/after', 1);
  const resumed = await run(lab.home, 'resume', first);
  expect([resumed.status, resumed.err]).toEqual([
    4,
    expect.stringContaining('no longer has the mark of this recovery'),
  ]);
  await lab.expectNodes(after, '/before', 100);
  await lab.expectNodes(after, '/after', 1);
});

test('a new host with data is refused, and a failed start leads on with resume', async () => {
  const lab = await withTwoLost();
  const leftover = join(lab.dataOf('zk4'), 'version-2');
  mkdirSync(leftover);
  writeFileSync(join(leftover, 'snapshot.5'), 'of another ensemble');
  const used = await lab.command('recover', ...twoLost, '--confirm', 'test');
  expect([used.status, used.err]).toEqual([
    5,
    expect.stringContaining('zk4 has the data of an earlier ZooKeeper'),
  ]);
  expect(await lab.hostOf('zk3')).toMatchObject({ running: true, start: 'allowed' });
  rmSync(leftover, { recursive: true });

  const { cluster, clusterFile } = lab.lab;
  const start = `[ ! -e {directory}/broken ] && ${cluster.commands.start}`;
  writeFileSync(clusterFile, renderClusterFile({ ...cluster, commands: { ...cluster.commands, start } }));
  const broken = join(lab.dataOf('zk5'), '../broken');
  writeFileSync(broken, '');
  const stopped = await lab.command('recover', ...twoLost, '--confirm', 'test');
  expect([stopped.status, stopped.err]).toEqual([4, expect.stringContaining('(start-all)')]);
  // The other two serve already. What clients write now must survive.
  await lab.serving('zk3', 'zk4');
  await lab.write('zk3', '/after', 1);
  rmSync(broken);
  finishedReport(await lab.follow(stopped.err, 'continue'));
  await lab.expectNodes(after, '/before', 100);
  await lab.expectNodes(after, '/after', 1);
});

test('resume starts a server again that has ended after its start', async () => {
  const lab = await withTwoLost();
  await killedAt(lab, 'task-done start-all', 'recover', ...twoLost);
  await lab.order('kill', 'zk4', 'zk5');
  finishedReport(await run(lab.home, 'resume', '-o', 'json'));
  await lab.expectNodes(after, '/before', 100);
});

test(
  'the same command replaces an unfinished recovery whose server list is known already',
  sweep,
  async () => {
    const lab = await withTwoLost();
    await killedAt(lab, 'task-done replace-data', 'recover', ...twoLost);
    // A cluster file without ids gets these members from the hosts.
    const { cluster, clusterFile } = lab.lab;
    const ensemble = ['zk4', 'zk5', 'zk3'].map((address, index) => ({ id: index + 1, address }));
    const hosts = cluster.hosts.filter(({ address }) => after.includes(address));
    const gone = cluster.hosts.filter((host) => !hosts.includes(host)).map(({ standIn = '' }) => standIn);
    writeFileSync(clusterFile, renderClusterFile({ ...cluster, ensemble, hosts }));
    const report = await lab.recover('--gone', gone.join(), '--replace', `${gone[0]}=zk4,${gone[1]}=zk5`);
    expect(report.reached).toEqual(ensemble);
    await lab.expectNodes(after, '/before', 100);
  },
);
