// A member that ends while it is read, or that this machine can't log in to, does not count as sound.
// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import {
  type ExaminedEnsemble,
  examinedEnsemble,
} from '../../support/existing-ensembles/examined-ensemble.js';
import { hiddenDefects } from '../../support/existing-ensembles/hidden-defects.js';

describe.skipIf(whyNoHosts() !== null)('an unread member', () => {
  let zk: ExaminedEnsemble;

  beforeAll(async () => {
    zk = await examinedEnsemble('10.77.43');
    await zk.start();
    expect(await zk.init()).toMatchObject({ status: 0 });
  });

  afterAll(() => zk?.lab.end());

  test('a monitor that knows another host key says UNKNOWN', async () => {
    await zk.hosts.on('zk1', hiddenDefects['myid is missing'].cause);
    const file = join(zk.lab.folder, 'known_hosts');
    const keys = readFileSync(file, 'utf8');
    const [own = '', other = ''] = zk.addresses.map(
      (address) =>
        keys
          .split('\n')
          .find((line) => line.startsWith(address))
          ?.split(' ')[2],
    );
    writeFileSync(file, keys.replace(own, other));
    const [status, nagios] = await Promise.all([zk.status(), zk.cli('status', '-o', 'nagios')]).finally(() =>
      writeFileSync(file, keys),
    );
    expect(status).toMatchObject({ verdict: 'unknown', failureTolerance: 0 });
    expect(status.checks?.findings).toContainEqual(
      expect.objectContaining({ code: 'not-read', host: 'zk1' }),
    );
    expect(nagios).toMatchObject({ status: 3, out: expect.stringContaining('UNKNOWN') as unknown });
    expect((await zk.cli('status', '-o', 'nagios')).out).toContain('files-differ');
  });

  test('the defect of a member counts although the session of the checks ends that member', async () => {
    // A new member creates its first log at the first transaction.
    await zk.start();
    const server = (await zk.hosts.on('zk1', 'systemctl show -p MainPID --value zookeeper')).trim();
    // After a failed write, ZooKeeper ends its process only sometimes. Otherwise it joins the leader again and again.
    const end = `journalctl -f -n all _PID=${server} | { grep -q 'Severe unrecoverable error' && kill -9 ${server}; }`;
    await zk.hosts.on('zk1', `systemd-run --unit test-end sh -c "${end}"`);
    await zk.hosts.on('zk1', hiddenDefects['version-2 belongs to root'].cause);
    const refused = { status: 5, err: expect.stringContaining('data-unwritable') as unknown };
    expect(await zk.cli('plan', '--restart')).toMatchObject(refused);
    await expect
      .poll(() => zk.hosts.on('zk1', `[ -d /proc/${server} ] || echo ended`), { timeout: 20_000 })
      .toContain('ended');

    await zk.hosts.on('zk1', 'systemctl stop zookeeper');
    expect(await zk.cli('plan', '--restart')).toMatchObject(refused);
    expect(await zk.findings()).toContainEqual(
      expect.objectContaining({ code: 'data-unwritable', host: 'zk1' }),
    );
  });
});
