// What a rebuild keeps on a full disk, and in a container.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { offeredIn } from '../../support/commands/offered.js';
import { waitServing } from '../../support/existing-ensembles/ensemble.js';
import {
  type ExaminedEnsemble,
  examinedEnsemble,
  members,
} from '../../support/existing-ensembles/examined-ensemble.js';
import { dataFolder } from '../../support/existing-ensembles/service.js';

const files = (pattern: string): string => `/var/lib/docker/volumes/*/_data/${pattern}`;

describe.skipIf(whyNoHosts() !== null)('a rebuild', () => {
  let zk: ExaminedEnsemble;
  beforeAll(async () => void (zk = await examinedEnsemble('10.77.9')));
  afterAll(() => zk?.lab.end());

  test('frees a disk that its own files have filled, if the ensemble has their writes', async () => {
    await zk.start();
    expect(await zk.init()).toMatchObject({ status: 0 });
    expect(await zk.canWrite(30)).toBe(true);
    // The blocks behind the end of the log stand for the files that nobody has purged.
    const fill = `cd ${dataFolder}/version-2; for log in log.*; do :; done
fallocate --keep-size --length 100G "$log"; df --output=avail . | tail -n 1`;
    await expect.poll(() => zk.hosts.on('zk1', `ls ${dataFolder}/version-2`)).toContain('log.');
    expect(Number(await zk.hosts.on('zk1', `systemctl stop zookeeper; ${fill}`))).toBe(0);

    const { status, err } = await zk.cli('apply', '--rebuild', 'zk1', '--yes');
    expect(status, err).toBe(0);
    expect(await zk.hosts.on('zk1', `find ${dataFolder} -name 'disk-*'`)).toBe('');
    expect(await zk.status()).toMatchObject({ failureTolerance: 1 });
  });

  test('keeps the only copy in a container, and the printed commands bring it back and free its space', async () => {
    await zk.start('docker');
    expect(await zk.init()).toMatchObject({ status: 0 });
    const holders = async (): Promise<number> =>
      (await zk.onEach(members, `grep -ls /judge- ${files('version-2/*')} || true`)).filter(
        (found) => found !== '',
      ).length;
    expect(await zk.canWrite(30)).toBe(true);
    await expect.poll(holders, { timeout: 30_000 }).toBe(3);
    await zk.onEach(members, 'docker stop zookeeper');
    await zk.onEach(['zk2', 'zk3'], `rm ${files('version-2/*')}; docker start zookeeper; ${waitServing()}`);

    const rebuild = ['--rebuild', 'zk1', '--yes', '--confirm', 'test'];
    expect(await zk.cli('apply', ...rebuild)).toMatchObject({ status: 5 });
    const { status, out, err } = await zk.cli('apply', ...rebuild, '--give-up-disk', 'zk1');
    expect([status, await holders()], err).toEqual([0, 0]);
    const restored = await zk.hosts.cli(
      ...offeredIn(out, 'recover --from-backup disk-'),
      '--confirm',
      'test',
    );
    expect([restored.status, await holders()], restored.err).toEqual([0, 3]);
    const listing = (): Promise<string> =>
      zk.hosts.on('zk1', `find ${files('succession-backup')} -type f | sort`);
    const before = (await listing()).split('\n');
    const deleted = await zk.hosts.cli(...offeredIn(out, 'backups delete disk-'), '--confirm', 'test');
    expect([deleted.status, await holders()], deleted.err).toEqual([0, 3]);
    const others = before.filter((path) => !path.includes('/disk-'));
    expect(others.length).toBeLessThan(before.length);
    expect((await listing()).split('\n')).toEqual(others);
  });
});
