// Each test begins in a state from which a manual recovery has lost data on real servers: the operator starts empty
// members beside the survivor. `succession recover` must keep the data.
// @module-tag long

import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { cases, sweep } from '../../support/all-cases.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const three = ['zk1', 'zk2', 'zk3'];
const five = [...three, 'zk4', 'zk5'];

type Lab = Awaited<ReturnType<typeof losingLab>>;

async function findingsOf(lab: Lab): Promise<readonly string[]> {
  const { checks } = statusSchema.parse(JSON.parse((await lab.command('status', '-o', 'json')).out));
  return (checks?.findings ?? []).map(({ code, host }) => `${code} ${host}`);
}

test.each(cases([3], [1]))('two empty members, and a survivor with epoch %i', sweep, async (epoch) => {
  const lab = await losingLab(three);
  await lab.elect(epoch - 1, ...three);
  await lab.write('zk3', '/before', 100);
  await lab.emptyDisks('zk1', 'zk2');
  const report = await lab.recover();
  expect(report.recovery?.source).toMatchObject({ kind: 'best-disk', host: 'zk3' });
  await lab.expectNodes(three, '/before', 100);
});

test('two empty members, and a survivor that stalls', sweep, async () => {
  const lab = await losingLab(three);
  await lab.write('zk3', '/before', 100);
  await lab.emptyDisks('zk1', 'zk2');
  await lab.order('pause', 'zk3');
  await lab.recover();
  await lab.expectNodes(three, '/before', 100);
});

test('empty members serve and the survivor can’t join: no plan runs, and its disk brings the data back', async () => {
  const lab = await losingLab(three, ['zk4']);
  await lab.elect(2, ...three);
  await lab.write('zk3', '/before', 100);
  await lab.order('kill', 'zk3');
  await lab.emptyDisks('zk1', 'zk2');
  await lab.start('zk1', 'zk2');
  await lab.order('start', 'zk3');

  expect(await findingsOf(lab)).toContain('newer-data zk3');
  const changes = [
    ['--rebuild', 'zk3'],
    ['--remove', 'zk3'],
    ['--replace', 'zk3=zk4'],
    ['--restart', 'zk3'],
    ['--restart', 'zk1'],
  ];
  for (const change of changes) {
    const refused = await lab.command(
      'apply',
      ...change,
      '--allow-outage',
      '--faults',
      '0',
      '--confirm',
      'test',
    );
    expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('recover --from-disk zk3')]);
  }
  const unnamed = await lab.command('recover', '--confirm', 'test');
  expect([unnamed.status, unnamed.err]).toEqual([5, expect.stringContaining('needs a named source')]);
  finishedReport(await lab.follow(unnamed.err, 'give all servers the data of zk3'));
  await lab.expectNodes(three, '/before', 100);
});

test('empty members serve in the epoch of a stopped survivor, whose zxid is higher', sweep, async () => {
  const lab = await losingLab(three);
  await lab.write('zk3', '/before', 300);
  await lab.order('kill', 'zk3');
  await lab.emptyDisks('zk1', 'zk2');
  await lab.start('zk1', 'zk2');
  await lab.write('zk1', '/new', 5);
  expect(await findingsOf(lab)).toContain('newer-data zk3');
  const refused = await lab.command(
    'apply',
    '--down',
    'zk3',
    '--rebuild',
    'zk3',
    '--confirm',
    'test',
    '--yes',
  );
  expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('newer-data')]);

  const report = await lab.recover('--from-disk', 'zk3');
  await lab.expectNodes(three, '/before', 300);
  // The data that were served are in the backup of the recovery.
  await lab.recover('--from-backup', report.run, '--from-disk', 'zk1');
  await lab.expectNodes(three, '/new', 5);
});

test(
  'empty members have reached a higher epoch and have stopped: the operator must choose',
  sweep,
  async () => {
    const lab = await losingLab(three);
    await lab.write('zk3', '/before', 100);
    await lab.order('kill', 'zk3');
    await lab.emptyDisks('zk1', 'zk2');
    await lab.start('zk1', 'zk2');
    await lab.write('zk1', '/new', 1);
    await lab.elect(1, 'zk1', 'zk2');
    await lab.order('kill', 'zk1', 'zk2');
    const unnamed = await lab.command('recover', '--confirm', 'test');
    expect([unnamed.status, unnamed.err]).toEqual([
      5,
      expect.stringContaining('zk3 has a later transaction'),
    ]);
    finishedReport(await lab.follow(unnamed.err, 'give all servers the data of zk3'));
    await lab.expectNodes(three, '/before', 100);
  },
);

test('a member with only a higher acceptedEpoch is no finding', sweep, async () => {
  const lab = await losingLab(three);
  await lab.write('zk1', '/before', 10);
  await lab.order('kill', 'zk1');
  await lab.serving('zk2', 'zk3');
  writeFileSync(join(lab.dataOf('zk1'), 'version-2/acceptedEpoch'), '9');
  expect(await findingsOf(lab)).not.toContain('newer-data zk1');
  finishedReport(
    await lab.command(
      'apply',
      '--down',
      'zk1',
      '--rebuild',
      'zk1',
      '--yes',
      '--confirm',
      'test',
      '-o',
      'json',
    ),
  );
  await lab.expectNodes(three, '/before', 10);
});

test('a standalone server is named as one of three, and the other two are empty', sweep, async () => {
  const lab = await losingLab(['zk3'], ['zk1', 'zk2']);
  await lab.write('zk3', '/before', 100);
  const ensemble = [
    { id: 1, address: 'zk3' },
    { id: 2, address: 'zk1' },
    { id: 3, address: 'zk2' },
  ];
  writeFileSync(lab.lab.clusterFile, renderClusterFile({ ...lab.lab.cluster, ensemble }));
  await lab.recover();
  await lab.expectNodes(three, '/before', 100);
});

test('of five members two survive, and the one with the lower id has later writes', async () => {
  const lab = await losingLab(five);
  await lab.write('zk5', '/before', 90);
  await lab.order('kill', 'zk5');
  await lab.serving('zk1', 'zk2', 'zk3', 'zk4');
  await lab.write('zk1', '/later', 10);
  await lab.emptyDisks('zk2', 'zk3', 'zk4');
  await lab.order('start', 'zk5');
  const report = await lab.recover();
  expect(report.recovery?.source).toMatchObject({ host: 'zk1' });
  await lab.expectNodes(five, '/before', 90);
  await lab.expectNodes(five, '/later', 10);
});

/** zk3 has epoch 1, and zk1 and zk2 have reached epoch 3 without it. Then all three are down. */
async function withOutdatedSurvivor(spares: readonly string[]): Promise<Lab> {
  const lab = await losingLab(three, spares);
  await lab.write('zk3', '/before', 100);
  await lab.order('kill', 'zk3');
  await lab.elect(2, 'zk1', 'zk2');
  await lab.write('zk1', '/only-on-the-lost', 5);
  await lab.order('kill', 'zk1', 'zk2');
  return lab;
}

async function restartLeader(lab: Lab, members: readonly string[]): Promise<void> {
  const leader = await lab.leaderOf(members);
  await lab.order('kill', leader);
  await lab.start(leader);
  await lab.serving(...members);
}

test('a lost disk with a higher epoch returns at its address, and the leader restarts', sweep, async () => {
  const lab = await withOutdatedSurvivor([]);
  const [disk, saved] = [join(lab.dataOf('zk1'), 'version-2'), join(lab.home, 'lost-disk')];
  cpSync(disk, saved, { recursive: true });
  expect(Number(readFileSync(join(saved, 'currentEpoch'), 'utf8'))).toBeGreaterThanOrEqual(3);
  await lab.emptyDisks('zk1', 'zk2');
  await lab.recover();
  await lab.write('zk3', '/after', 20);

  await lab.order('kill', 'zk1');
  rmSync(disk, { recursive: true });
  cpSync(saved, disk, { recursive: true });
  await lab.start('zk1');
  await restartLeader(lab, three);
  await lab.expectNodes(three, '/before', 100);
  await lab.expectNodes(three, '/after', 20);
  expect(await lab.namesOn('zk1', '/')).not.toContain('only-on-the-lost');
});

test('both replaced hosts return with a higher epoch: the recovered members keep their data', async () => {
  const lab = await withOutdatedSurvivor(['zk4', 'zk5']);
  const members = ['zk3', 'zk4', 'zk5'];
  await lab.recover('--gone', 'zk1,zk2', '--replace', 'zk1=zk4,zk2=zk5');
  await lab.write('zk3', '/after', 20);
  await lab.order('start', 'zk1', 'zk2');
  await restartLeader(lab, members);
  await lab.expectNodes(members, '/before', 100);
  await lab.expectNodes(members, '/after', 20);
});
