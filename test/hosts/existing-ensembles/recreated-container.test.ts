// A container is created again during a restart, with an entry point that ignores ZOO_SERVERS. No check can foresee that.
// @module-tag sweep

import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { offeredIn } from '../../support/commands/offered.js';
import { hostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';

const [first, ...others] = ['10.77.8.21', '10.77.8.22', '10.77.8.23'] as const;
const hosts = [first, ...others];

/** Like Compose, it keeps the volumes. */
const recreate = `sed -e '/^docker volume/d' /srv/create.sh | sh && docker cp zookeeper:/docker-entrypoint.sh /srv && sed -i '2i ZOO_SERVERS=server.1=localhost:2888:3888' /srv/docker-entrypoint.sh && docker cp /srv/docker-entrypoint.sh zookeeper:/`;

test.skipIf(whyNoHosts() !== null)(
  'the run stops its server, and the printed commands repair it',
  async () => {
    const jars = await jarsOf('3.8');
    const shared = [{ here: jars.here, there: jars.there }];
    const about = {
      schema: 'succession.hosts-lab/1',
      name: 'recreated',
      dcos: { version: '1.9.10', variant: 'open' },
    };
    const lab = await hostsLab({ ...about, bootstrap: first, masters: others, shared }, '--bare');
    onTestFinished(lab.end);
    const plain = secure('plain', mkdtempSync(join(lab.home, 'security-')), hosts);
    await startEnsemble(lab, hosts, { manager: 'docker', version: '3.8', security: 'plain' }, jars, plain);
    const file = join(lab.home, 'succession.yaml');
    const succeeds = async (...args: readonly string[]): Promise<void> => {
      const { status, out, err } = await lab.cli(...args);
      expect(status, out + err).toBe(0);
    };
    await succeeds(
      'init',
      first,
      '--name',
      'zk',
      '--ssh-config',
      join(lab.folder, 'ssh_config'),
      '--output-file',
      file,
    );

    const { status, err } = await lab.cli(
      'apply',
      '--cluster',
      file,
      '--restart',
      first,
      '--while-stopped',
      recreate,
      '--yes',
    );
    expect(status, err).toBe(4);
    expect(err).toMatch(/wrong-member[^]*ZOO_SERVERS/);
    expect(err).not.toContain('/etc/hosts');
    expect((await lab.on(first, 'docker ps --quiet')).trim()).toBe('');

    const [, name] = offeredIn(err, 'resume');
    for (const beginning of [`rollback ${name} --down`, 'apply'])
      await succeeds(...offeredIn(err, beginning), '--yes', '--confirm', 'zk');
    await succeeds('status', '--cluster', file);
  },
);
