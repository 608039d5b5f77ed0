// Recovers ensembles on real hosts while no server runs, so that no process tells how a server starts.
// @module-tag long

import { appendFileSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { cases, sweep } from '../../support/all-cases.js';
import { bareHosts } from '../../support/dcos-lab/hosts-lab.js';
import { debianPackages } from '../../support/existing-ensembles/debian-packages.js';
import { jarsOf, startEnsemble, startMembers } from '../../support/existing-ensembles/ensemble.js';
import { secure } from '../../support/existing-ensembles/security.js';
import { type ServiceManager, services } from '../../support/existing-ensembles/service-managers.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';

const lacking = whyNoHosts();
const all = ['10.77.0.11', '10.77.0.12', '10.77.0.13', '10.77.0.14', '10.77.0.15'] as const;
const [first, second, third, fourth, fifth] = all;
const members = [first, second, third];
const killServer = `pkill -9 -f '[Q]uorumPeerMain'; while pgrep -f '[Q]uorumPeerMain'; do sleep 0.1; done`;

/** Three members with the znode /before. */
async function ensembleOf(manager: ServiceManager, hosts: readonly string[] = members) {
  const combination = { manager, version: '3.8', security: 'plain' } as const;
  const jars = await jarsOf('3.8');
  const packages = await debianPackages([...(services[manager].packages ?? [])]);
  const lab = await bareHosts('stopped', hosts, [packages, jars]);
  onTestFinished(() => lab.end());
  await startEnsemble(lab, hosts, combination, jars, secure('plain', lab.home, hosts));
  const file = join(lab.home, 'succession.yaml');
  const client = (host: string, command: string): Promise<string> =>
    lab.on(
      third,
      `java -cp '${jars.classPath}' org.apache.zookeeper.ZooKeeperMain -server ${host} ${command} 2>&1`,
    );
  await client(third, 'create /before precious');
  const onMembers = (command: string) => Promise.all(members.map((host) => lab.on(host, command)));
  const recover = (...options: readonly string[]) =>
    lab.cli('recover', '--cluster', file, '--confirm', 'test', ...options);
  return {
    lab,
    file,
    client,
    onMembers,
    recover,
    start: () => startMembers(lab, members, combination),
    init: async () => {
      const access = ['--ssh-config', join(lab.folder, 'ssh_config')];
      const end = await lab.cli('init', first, '--name', 'test', ...access, '--output-file', file);
      expect(end.status, end.err).toBe(0);
    },
    /** All servers end by `stop`, and two lose their data. */
    breakDown: async (stop: string, data = '/var/lib/zookeeper/version-2') => {
      await onMembers(stop);
      for (const host of [first, second]) await lab.on(host, `rm -r ${data}`);
    },
    expectRecovery: async () => {
      finishedReport(await recover('-o', 'json'));
      expect(await client(first, 'get /before')).toContain('precious');
    },
    forget: (...folders: readonly string[]) => {
      for (const name of folders) rmSync(join(lab.home, name), { recursive: true, force: true });
    },
  };
}

describe.skipIf(lacking !== null)(`on real hosts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  test('zkServer.sh by hand: from init, from a run, and with the commands of the refusal', async () => {
    const ensemble = await ensembleOf('zkServer.sh');
    const { lab, onMembers, breakDown, expectRecovery, forget } = ensemble;
    // No unit exists, and only the environment of the servers has an option.
    await onMembers(services['zkServer.sh'].stop);
    await onMembers('systemctl daemon-reload; echo -Dvault.login=hunter2 >/etc/zookeeper/tool-options');
    await ensemble.start();
    await ensemble.init();
    const options = `cat /proc/$(pgrep -f '[Q]uorumPeerMain')/environ`;

    await breakDown(killServer);
    // This finds no process, and must not replace what the first `init` has found.
    const access = ['--ssh-config', join(lab.folder, 'ssh_config')];
    const again = await lab.cli('init', first, ...access, '--output-file', `${ensemble.file}.again`);
    expect(again.err).toContain('No server runs');
    await expectRecovery();
    expect(await lab.on(first, options)).toContain('-Dvault.login=hunter2');
    const stored = readdirSync(lab.home, { recursive: false, encoding: 'utf8' })
      .filter((name) => name === 'runs' || name === 'clusters')
      .flatMap((name) => readdirSync(join(lab.home, name), { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name));
    const withOption = [ensemble.file, ...stored].filter((path) =>
      readFileSync(path, 'utf8').includes('hunter2'),
    );
    expect(withOption.map((path) => [path.endsWith('.yaml'), statSync(path).mode & 0o777])).toEqual([
      [true, 0o600],
      [true, 0o600],
    ]);

    forget('clusters');
    await breakDown(killServer);
    await expectRecovery();
    expect(await lab.on(first, options)).toContain('-Dvault.login=hunter2');

    forget('runs');
    await breakDown(killServer);
    const refused = await ensemble.recover();
    expect(refused.status, refused.err).toBe(5);
    const [line = ''] = /commands: \{.*\}$/m.exec(refused.err) ?? [];
    expect(line, refused.err).toContain('zkServer.sh');
    appendFileSync(ensemble.file, `${line}\n`);
    await expectRecovery();
    // The pasted commands can also stop a server.
    const restarted = await lab.cli('apply', '--cluster', ensemble.file, '--restart', '--yes');
    expect(restarted.status, restarted.err).toBe(0);
  }, 900_000);

  test.each(
    cases(
      [['supervisord', 'supervisorctl status zookeeper']],
      [['runit', 'sv status zookeeper | grep ^run']],
    ),
  )('%s: from init, and from its files', { ...sweep, timeout: 900_000 }, async (manager, isManaged) => {
    const ensemble = await ensembleOf(manager);
    await ensemble.init();
    await ensemble.breakDown(services[manager].stop);
    await ensemble.expectRecovery();
    await ensemble.onMembers(isManaged);

    ensemble.forget('clusters', 'runs');
    await ensemble.breakDown(services[manager].stop);
    await ensemble.expectRecovery();
    await ensemble.onMembers(isManaged);
  });

  test('docker: the stopped containers start again', async () => {
    const ensemble = await ensembleOf('docker');
    await ensemble.init();
    await ensemble.breakDown('docker stop zookeeper', '/var/lib/docker/volumes/*/_data/version-2');
    expect((await ensemble.lab.cli('status', '--cluster', ensemble.file)).out).toContain(
      'succession recover',
    );
    await ensemble.expectRecovery();
    await ensemble.onMembers('docker top zookeeper');
  }, 900_000);

  test(
    'an init script is registered on a new host, and a server starts even if that fails',
    { ...sweep, timeout: 900_000 },
    async () => {
      const { lab, init, recover, client } = await ensembleOf('/etc/init.d', all);
      await init();
      for (const host of [fourth, fifth]) await lab.on(host, 'update-rc.d -f zookeeper remove');
      // update-rc.d refuses a script without run levels.
      await lab.on(fifth, `sed -i 's/^# Default-Start:.*/# Default-Start:/' /etc/init.d/zookeeper`);
      await Promise.all([first, second].map((host) => lab.order('kill', host)));
      const end = await recover(
        '--gone',
        `${first},${second}`,
        '--replace',
        `${first}=${fourth},${second}=${fifth}`,
      );
      expect(end.status, end.err).toBe(0);
      expect(await client(fifth, 'get /before')).toContain('precious');
      await lab.on(fourth, 'ls /etc/rc2.d/S*zookeeper');
      const report = finishedReport(await lab.cli('show', '-o', 'json'));
      const notEnabled = report.tasks.flatMap(({ outputs }) => outputs.notEnabled ?? []);
      expect(notEnabled.map(({ host }) => host)).toEqual([fifth]);
      expect(notEnabled[0]?.reason).toContain('update-rc.d');
      expect(end.out.replaceAll(/\s+/g, ' ')).toMatch(new RegExp(`To do.*${fifth} start after a reboot`));
    },
  );
});
