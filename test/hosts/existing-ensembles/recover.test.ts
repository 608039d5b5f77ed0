// Recovers ensembles that `succession` did not create, on real hosts: two of three machines lose their power for good.
// @module-tag long

import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { planSchema } from '../../../src/planner/plan.js';
import { recoveryOf } from '../../../src/planner/recovery/recovery-plan.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bareHosts } from '../../support/dcos-lab/hosts-lab.js';
import type { Combination } from '../../support/existing-ensembles/combinations.js';
import { debianPackages } from '../../support/existing-ensembles/debian-packages.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { services } from '../../support/existing-ensembles/service-managers.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';
import { cases } from '../../support/all-cases.js';
import { runTar } from '../../support/zookeeper/archives.js';

const lacking = whyNoHosts();
const hosts = ['10.77.0.11', '10.77.0.12', '10.77.0.13', '10.77.0.14', '10.77.0.15'] as const;
const [first, second, survivor, fourth, fifth] = hosts;

const combinations: readonly Combination[] = cases(
  [{ manager: 'docker', version: '3.9', security: 'plain' }],
  [{ manager: 'systemd', version: '3.8', security: 'plain' }],
);

describe.skipIf(lacking !== null)(`on real hosts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  test.each(combinations)('$manager, ZooKeeper $version', async (combination) => {
    const jars = await jarsOf(combination.version);
    // Only Debian's jars include the command line client.
    const debian = await jarsOf('3.8');
    const packages = await debianPackages([...(services[combination.manager].packages ?? [])]);
    const lab = await bareHosts('recover', hosts, [
      packages,
      debian,
      ...(jars.here === debian.here ? [] : [jars]),
    ]);
    onTestFinished(() => lab.end());
    const folder = mkdtempSync(join(lab.home, 'combination-'));
    await startEnsemble(lab, hosts, combination, jars, secure('plain', folder, hosts));
    const file = join(folder, 'succession.yaml');
    const init = await lab.cli(
      'init',
      first,
      '--name',
      'test',
      '--ssh-config',
      join(lab.folder, 'ssh_config'),
      '--output-file',
      file,
    );
    expect(init.status, init.err).toBe(0);
    const client = (host: string, command: string): Promise<string> =>
      lab.on(
        survivor,
        `java -cp '${debian.classPath}' org.apache.zookeeper.ZooKeeperMain -server ${host} ${command} 2>&1`,
      );
    await client(survivor, 'create /before precious');
    const archive = join(folder, 'zk.tar.gz');
    const backup = await lab.cli('backup', archive, '--cluster', file);
    expect(backup.status, backup.err).toBe(0);
    expect(String(runTar(readFileSync(archive), '-xO', 'version-2'))).toContain('precious');

    await Promise.all([first, second].map((host) => lab.order('kill', host)));
    const lost = ['--gone', `${first},${second}`, '--replace', `${first}=${fourth},${second}=${fifth}`];
    const report = finishedReport(
      await lab.cli('recover', '--cluster', file, ...lost, '--confirm', 'test', '-o', 'json'),
    );
    expect(report.reached.map(({ address }) => address)).toEqual([fourth, fifth, survivor]);
    for (const host of [fourth, fifth]) expect(await client(host, 'get /before')).toContain('precious');
    // The servers can use the files that root has copied, and nothing prevents the next change.
    const next = await lab.cli('plan', '--cluster', file, '--restart');
    expect(next.status, next.err).toBe(0);
    expect(next.out).not.toContain('Not ready');
    if (combination.manager !== 'docker') return;

    // The disks of stopped containers are read too, also on a host whose own Java does not work.
    await Promise.all([survivor, fourth, fifth].map((host) => lab.on(host, 'docker stop zookeeper')));
    await lab.on(fourth, 'ln -s /bin/false /usr/local/bin/java');
    await lab.on(
      fourth,
      `set -- $(docker inspect -f '{{range .Mounts}}{{if eq .Destination "/datalog"}}{{.Source}}{{end}}{{end}}' zookeeper)/version-2/log.*; shift $(($# - 1)); printf XXXX | dd of=$1 bs=1 seek=30 conv=notrunc`,
    );
    const plan = await lab.cli('recover', '--cluster', file, '--dry-run', '-o', 'json');
    expect(plan.status, plan.err).toBe(0);
    const disks = recoveryOf(planSchema.parse(JSON.parse(plan.out)))?.disks ?? [];
    expect(Object.fromEntries(disks.map(({ host, kind }) => [host, kind]))).toEqual({
      [survivor]: 'data',
      [fourth]: 'damaged',
      [fifth]: 'data',
    });
  });
});
