// Reboots three real hosts with systemd and SSH, while clients write.
// @module-tag long

import { mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import type { CommandEnd } from '../../support/commands/command.js';
import { bareHosts, type HostsLab, innerProcess } from '../../support/dcos-lab/hosts-lab.js';
import { jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { configurationPath, dataFolder } from '../../support/existing-ensembles/service.js';
import { secure } from '../../support/existing-ensembles/security.js';

const hosts = ['10.77.12.11', '10.77.12.12', '10.77.12.13'] as const;
const [first] = hosts;

function finished(end: CommandEnd) {
  expect(end.status, end.err).toBe(0);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report.verifiedWrites?.lost).toBe(0);
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(0);
  return report;
}

describe.skipIf(whyNoHosts() !== null)('reboots of real hosts', () => {
  let lab: HostsLab;
  let cluster: readonly string[];

  beforeAll(async () => {
    const jars = await jarsOf('3.8');
    lab = await bareHosts('reboot', hosts, [jars]);
    const security = secure('plain', mkdtempSync(join(lab.home, 'security-')), hosts);
    await startEnsemble(
      lab,
      hosts,
      { manager: 'systemd', version: '3.8', security: 'plain' },
      jars,
      security,
    );
    const file = join(lab.home, 'succession.yaml');
    const init = await lab.cli(
      'init',
      first,
      '--ssh-config',
      join(lab.folder, 'ssh_config'),
      '--output-file',
      file,
    );
    if (init.status !== 0) throw new Error(init.err);
    cluster = ['--cluster', file];
    const unit =
      '[Service]\\nType=oneshot\\nExecStart=/bin/sh -c "echo boot >>/root/boots"\\n[Install]\\nWantedBy=multi-user.target\\n';
    await onEach(
      `printf '${unit}' >/etc/systemd/system/count.service; systemctl enable count 2>&1; : >/root/boots`,
    );
  });
  afterAll(() => lab?.end());

  const onEach = (script: string) =>
    Promise.all(hosts.map(async (host) => (await lab.on(host, script)).trim()));
  const boots = async () => (await onEach('wc -l </root/boots')).map(Number);

  test('each host is patched and reboots once, the leader last, although the run is killed during a reboot', async () => {
    const patch = '! pgrep -x java && echo patched >>/root/patches';
    const command = lab.begin('apply', ...cluster, '--reboot', '--while-stopped', patch, '--yes');
    const second = await command.tells(/ 1\.2 \w+ (\S+):/);
    await expect
      .poll(() => lab.on(second, 'systemctl is-system-running; true').catch(() => 'stopping'), {
        timeout: 60_000,
        interval: 50,
      })
      .toMatch(/stopping|starting/);
    process.kill(innerProcess(command), 'SIGKILL');
    await command.end;

    const report = finished(await lab.cli('resume', '--output', 'json'));
    const steps = report.stages.flatMap((stage) => stage.steps);
    expect(steps.find(({ host }) => host === second)?.result).not.toBe('done');
    expect(steps.at(-1)?.host).toBe(steps[0]?.gate?.leader);
    expect(await boots()).toEqual([1, 1, 1]);
    expect(await onEach('cat /root/patches')).toEqual(['patched', 'patched', 'patched']);
  });

  test(
    'a host that does not return stops the run, and `resume` does not reboot it again',
    sweep,
    async () => {
      const before = await boots();
      const neverBack =
        'ln -sf /lib/systemd/system/poweroff.target /run/systemd/system/reboot.target; systemctl daemon-reload';
      await onEach(neverBack);
      const command = lab.begin('apply', ...cluster, '--reboot', '--reboot-limit', '20s', '--yes');
      const lost = await command.tells(/ 1\.1 \w+ (\S+):/);
      const stopped = await command.end;
      expect(stopped.status, stopped.err).toBe(4);
      expect(stopped.out + stopped.err).toContain(`${lost} has not returned within 20 s`);
      expect(stopped.err).not.toContain(' 1.2 ');

      for (const host of hosts.filter((other) => other !== lost))
        await lab.on(host, 'rm /run/systemd/system/reboot.target; systemctl daemon-reload');
      await lab.order('start', lost);
      finished(await lab.cli('resume', '--output', 'json'));
      expect(await boots()).toEqual(before.map((count) => count + 1));
    },
  );

  test(
    'a command that fails keeps the host from its reboot, and a rollback starts the server',
    sweep,
    async () => {
      const before = await boots();
      const stopped = await lab.cli(
        'apply',
        ...cluster,
        '--reboot',
        '--while-stopped',
        'echo no mirror; exit 3',
        '--yes',
      );
      expect(stopped.status, stopped.err).toBe(4);
      expect(stopped.out + stopped.err).toContain('status 3: no mirror');

      const undone = await lab.cli('rollback', '--yes');
      expect(undone.status, undone.err).toBe(0);
      expect(await boots()).toEqual(before);
      expect((await lab.cli('status', ...cluster)).status).toBe(0);
    },
  );

  test('a server that reads zoo.cfg by an access list returns with a new setting and from a reboot', async () => {
    // The hosts have no setfacl.
    await onEach(`chown root:root ${dirname(configurationPath)} ${configurationPath}; chmod 640 ${configurationPath}
echo 'a+ ${configurationPath} - - - - u:zookeeper:r' | systemd-tmpfiles --create -`);
    for (const change of [
      ['--restart', first, '--set', 'maxClientCnxns=70'],
      ['--reboot', first],
    ])
      finished(await lab.cli('apply', ...cluster, ...change, '--yes', '--output', 'json'));
    expect(await lab.on(first, `ls -l ${configurationPath}`)).toMatch(/^-rw-r-----\+ 1 root root /);
  });

  const logUnit = '/etc/systemd/system/srv-log.mount';

  test('a log disk needs a unit that mounts it. If it is missing all the same, its server stays stopped', async () => {
    // The server may write to the mount point, so without the disk it creates version-2 itself.
    for (const host of hosts)
      await lab.on(
        host,
        `systemctl stop zookeeper
install -d -o zookeeper /srv/log /srv/disk /srv/disk/version-2
mv ${dataFolder}/version-2/log.* /srv/disk/version-2
echo dataLogDir=/srv/log >>${configurationPath}; touch -d '1 minute ago' ${configurationPath}
mount --bind /srv/disk /srv/log && systemctl start zookeeper
for round in $(seq 120); do grep -q 'Mode: [fl]' <<END && break; sleep 0.5
$(bash -c 'exec 3<>/dev/tcp/127.0.0.1/2181; echo srvr >&3; cat <&3' 2>&1)
END
done`,
      );
    const file = join(lab.home, 'log-disk.yaml');
    const init = ['init', first, '--ssh-config', join(lab.folder, 'ssh_config'), '--output-file', file];
    const found = await lab.cli(...init);
    expect(found.status, found.err).toBe(0);
    const reboot = ['--cluster', file, '--reboot', first];
    const expectRefusal = async () => {
      const end = await lab.cli('plan', ...reboot);
      expect(end.status, end.err).not.toBe(0);
      expect((end.out + end.err).replaceAll(/\s+/g, ' ')).toContain('is on the mount /srv/log');
    };
    await expectRefusal();
    const unit =
      '[Mount]\\nWhat=/srv/disk\\nWhere=/srv/log\\nOptions=bind\\n[Install]\\nWantedBy=local-fs.target\\n';
    await onEach(`printf '${unit}' >${logUnit}; systemctl daemon-reload`);
    await expectRefusal();
    await onEach('systemctl enable srv-log.mount 2>&1');

    const stopped = await lab.cli(
      'apply',
      ...reboot,
      '--while-stopped',
      'systemctl disable srv-log.mount',
      '--yes',
    );
    expect(stopped.status, stopped.err).toBe(4);
    expect((stopped.out + stopped.err).replaceAll(/\s+/g, ' ')).toContain(
      `/srv/log on ${first} lacks the files`,
    );
    expect(await lab.on(first, 'systemctl is-active zookeeper; true')).toBe('inactive\n');

    await lab.on(first, 'systemctl enable --now srv-log.mount 2>&1');
    finished(await lab.cli('resume', '--output', 'json'));
    expect(await lab.on(first, `find ${dataFolder} /srv -name '.succession*' -o -name '*.marked'`)).toBe('');
  });
});
