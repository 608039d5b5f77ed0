// Each command over SSH begins 8 s late. The tests mostly wait, so they run side by side.
// @module-tag sweep

import { join } from 'node:path';
import { describe, expect, test, type TestContext } from 'vitest';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bareHosts } from '../../support/dcos-lab/hosts-lab.js';
import { operatorFirewall } from '../../support/dcos-lab/jump-host.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { dataFolder } from '../../support/existing-ensembles/service.js';

const lacking = whyNoHosts();
const hosts = ['10.77.0.11', '10.77.0.12', '10.77.0.13'] as const;
const [first, ...others] = hosts;
const slowly = { concurrent: true, timeout: 3_000_000 };

/** One session of receive-reads.sh runs many commands, so its loop gets the delay. */
const slowDown = `cat >/usr/local/bin/late <<'END'
loop='( eval "$succession_c" ) </dev/null'
[[ $SSH_ORIGINAL_COMMAND = *"$loop"* ]] || sleep 8
eval "\${SSH_ORIGINAL_COMMAND/"$loop"/sleep 8; $loop}"
END
echo 'ForceCommand bash /usr/local/bin/late' >/etc/ssh/sshd_config.d/late.conf
systemctl reload ssh`;

async function slowEnsemble({ onTestFinished }: TestContext) {
  const jars = await jarsOf('3.8');
  const lab = await bareHosts('slow', hosts, [jars]);
  onTestFinished(() => lab.end());
  const combination = { manager: 'systemd', version: '3.8', security: 'plain' } as const;
  await startEnsemble(lab, hosts, combination, jars, secure('plain', lab.home, hosts));
  await Promise.all(hosts.map((host) => lab.on(host, slowDown)));
  const succeed = async (...args: string[]): Promise<string> => {
    const { status, out, err } = await lab.cli(...args);
    expect(status, out + err).toBe(0);
    expect(out + err).not.toMatch(/timed out|no answer within/);
    return out;
  };
  const file = join(lab.home, 'succession.yaml');
  await succeed(
    'init',
    first,
    '--name',
    'slow',
    '--ssh-config',
    join(lab.folder, 'ssh_config'),
    '--output-file',
    file,
  );
  return { lab, jars, run: (...args: string[]) => succeed(...args, '--cluster', file) };
}

describe.skipIf(lacking !== null)(`on slow hosts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  test('init, then a restart through tunnels', slowly, async (context) => {
    const { lab, run } = await slowEnsemble(context);
    await operatorFirewall(lab, 'tcp dport 22 accept', 'drop');
    const processes = () =>
      Promise.all(hosts.map((host) => lab.on(host, 'systemctl show -p InvocationID zookeeper')));
    const before = await processes();
    await run('apply', '--restart', '--yes');
    expect((await processes()).filter((one) => before.includes(one))).toEqual([]);
  });

  test('init, status, then a recovery of two members', slowly, async (context) => {
    const { lab, jars, run } = await slowEnsemble(context);
    const status = statusSchema.parse(JSON.parse(await run('status', '-o', 'json')));
    expect(status.members.map(({ running }) => running)).toEqual([true, true, true]);
    expect(status.checks?.findings.filter(({ effect }) => effect !== 'advice')).toEqual([]);

    const client = (host: string, command: string): Promise<string> =>
      lab.on(host, `java -cp '${jars.classPath}' org.apache.zookeeper.ZooKeeperMain ${command} 2>&1`);
    await client(first, 'create /before precious');
    await Promise.all(
      others.map((host) => lab.on(host, `systemctl stop zookeeper && rm -r ${dataFolder}/version-2`)),
    );
    await run('recover', '--confirm', 'slow');
    for (const host of others) expect(await client(host, 'get /before')).toContain('precious');
  });
});
