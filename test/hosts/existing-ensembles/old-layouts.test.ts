// Two set-ups in which a usual command could leave a member down: `conf` inside the folder of the release, and a release
// that never resolves a name again.
// @module-tag sweep

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bareHosts, type HostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble, stopEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { type NamedHosts, nameHosts } from '../../support/existing-ensembles/named-hosts.js';
import { configurationPath } from '../../support/existing-ensembles/service.js';

const addresses = ['10.77.7.11', '10.77.7.12', '10.77.7.13', '10.77.7.14'] as const;
const members = ['zk1', 'zk2', 'zk3'];
const combination = { manager: 'systemd', version: '3.8', security: 'plain' } as const;
const lacking = whyNoHosts();

describe.skipIf(lacking !== null)(`old layouts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  let lab: HostsLab;
  let hosts: NamedHosts;

  const start = async (version: string, settings: readonly string[]): Promise<void> => {
    const secured = { settings: ['clientPort=2181', ...settings], files: {}, javaOptions: '', client: null };
    await startEnsemble({ ...lab, on: hosts.on }, hosts.names, combination, await jarsOf(version), secured);
  };
  const init = async (name: string): Promise<readonly string[]> => {
    const file = join(hosts.home, `${name}.yaml`);
    const access = ['--ssh-config', join(hosts.home, '.ssh', 'config'), '--output-file', file];
    await expect.poll(() => hosts.on('zk3', 'systemctl is-active zookeeper')).toBe('active\n');
    await hosts.cli('init', 'zk1', '--name', name, ...access);
    await expect
      .poll(async () => (await hosts.cli('status', '--cluster', file)).out, { timeout: 60_000 })
      .toContain('The ensemble tolerates 1');
    return ['--cluster', file];
  };

  beforeAll(async () => {
    const jars = await Promise.all(['3.4.6', '3.8.6', '3.9.5'].map(jarsOf));
    lab = await bareHosts('layouts', ['10.77.7.10', ...addresses], jars);
    hosts = await nameHosts(lab, addresses);
  });

  afterAll(() => lab?.end());

  test('an upgrade takes a zoo.cfg in the folder of the release along', async () => {
    await start('3.8.6', ['4lw.commands.whitelist=*', 'admin.enableServer=false']);
    const move = `set -e; install -d /opt/zookeeper-3.8.6/conf; cp ${configurationPath} /opt/zookeeper-3.8.6/conf/
ln -s /opt/zookeeper-3.8.6 /opt/zookeeper
sed -i 's|/opt/zookeeper-3.8.6|/opt/zookeeper|; s|${configurationPath}|/opt/zookeeper/conf/zoo.cfg|' /etc/systemd/system/zookeeper.service
systemctl daemon-reload; systemctl restart zookeeper`;
    await Promise.all(members.map((name) => hosts.on(name, move)));
    const upgrade = [...(await init('release')), '--upgrade-to', '3.9.5', '--while-stopped'];
    const link = 'ln -sfn /opt/zookeeper-{version} /opt/zookeeper';
    const end = await hosts.cli('apply', ...upgrade, link, '--yes');
    expect(end.status, end.err).toBe(0);
  });

  test('on 3.4.6, the members restart to find a new machine under an old name', async () => {
    await stopEnsemble({ ...lab, on: hosts.on }, hosts.names, combination);
    await start('3.4.6', []);
    const cluster = await init('names');
    await hosts.on('zk2', 'systemctl disable --now --quiet zookeeper');
    const [, old, , added] = addresses;
    const rename = (path: string): string =>
      `text=$(sed '/${added}/ d; s/${old}/${added}/' ${path}); echo "$text" >${path}`;
    await Promise.all(['zk1', 'zk3', 'zk4'].map((name) => hosts.on(name, rename('/etc/hosts'))));
    execFileSync('sh', [
      '-c',
      `${rename(join(hosts.home, 'hosts'))}; sed -i s/${old}/${added}/ ${hosts.home}/.ssh/config`,
    ]);
    const end = await hosts.cli(
      'apply',
      ...cluster,
      '--down',
      'zk2',
      '--rebuild',
      'zk2',
      '--yes',
      '--confirm',
      'names',
    );
    expect(end.status, end.err).toBe(0);
    expect(end.err).toContain('ZOOKEEPER-1506');
  });
});
