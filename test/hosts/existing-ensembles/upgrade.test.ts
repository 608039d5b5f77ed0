// The commands of docs/how-to/upgrade.md on real hosts with systemd and SSH.
// @module-tag sweep

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { hostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { configurationPath } from '../../support/existing-ensembles/service.js';

const [first, ...others] = ['10.77.8.11', '10.77.8.12', '10.77.8.13'] as const;
const hosts = [first, ...others];

test.skipIf(whyNoHosts() !== null)('servers with DIGEST-MD5 between them go from 3.4.14 to 3.9', async () => {
  const shared = [];
  for (const version of ['3.4.14', '3.5.10', '3.6.4', '3.8.6', '3.9.7']) {
    const { here, there } = await jarsOf(version);
    shared.push({ here, there });
  }
  const dcos = { version: '1.9.10', variant: 'open' };
  const about = { schema: 'succession.hosts-lab/1', name: 'upgrade', dcos };
  const lab = await hostsLab({ ...about, bootstrap: first, masters: others, shared }, '--bare');
  onTestFinished(lab.end);
  for (const host of hosts) await lab.on(host, 'ln -s /opt/zookeeper-3.4.14 /opt/zookeeper');
  const sasl = secure('SASL', mkdtempSync(join(lab.home, 'security-')), hosts);
  await startEnsemble(
    lab,
    hosts,
    { manager: 'systemd', version: '3.4.14', security: 'SASL' },
    { ...(await jarsOf('3.4.14')), classPath: '/opt/zookeeper/lib/*' },
    {
      ...sasl,
      settings: sasl.settings.filter((line) => /^(?:clientPort|quorum\.auth)/.test(line)),
      javaOptions: `${sasl.javaOptions} -Dzookeeper.4lw.commands.whitelist=srvr,mntr,conf`,
    },
  );
  const before = await lab.on(first, `cat ${configurationPath}`);
  const file = join(lab.home, 'succession.yaml');
  const init = await lab.cli(
    'init',
    first,
    '--ssh-config',
    join(lab.folder, 'ssh_config'),
    '--output-file',
    file,
  );
  expect(init.status, init.err).toBe(0);
  const change = [
    '--upgrade-to',
    '3.9.x',
    '--while-stopped',
    'ln -sfn /opt/zookeeper-{version} /opt/zookeeper',
  ];
  const plan = await lab.cli('plan', '--cluster', file, ...change);
  expect(plan.out, plan.err).toContain('through 3.5.10, 3.6.4 and 3.8.6 to 3.9.7');
  const end = await lab.cli('apply', '--cluster', file, ...change, '--yes');

  expect(end.status, end.err).toBe(0);
  expect(end.out).toMatch(/all members run ZooKeeper\s+3\.9\.7[^]*No write lost/);
  // The Java option keeps its priority.
  expect(await lab.on(first, `cat ${configurationPath}`)).toBe(
    `${before}admin.enableServer=false\nsnapshot.trust.empty=false\nfips-mode=false\n`,
  );
});
