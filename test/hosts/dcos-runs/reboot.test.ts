// Reboots the masters of a running DC/OS cluster, while clients write.
// @module-tag long

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { quote } from '../../../src/remote/quote.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { labCommand } from '../../support/dcos-lab/hosts-lab.js';
import { comparable, loginProbe } from '../../support/login-probe.js';

const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;

test.skipIf(whyNoHosts() !== null)('each master is patched and rebooted, the leader last', async () => {
  const agents = { privateAgents: ['172.31.20.11'], publicAgents: [] };
  const lab = await dcosLab({
    version: '1.9.10',
    profile: 'coreos',
    masters,
    ...agents,
    security: 'permissive',
  });
  onTestFinished(lab.end);
  const onEach = (script: string) =>
    Promise.all(masters.map(async (host) => (await lab.on(host, script)).trim()));
  const readBootId = 'cat /proc/sys/kernel/random/boot_id';
  const before = await onEach(readBootId);

  const patch = `echo {address} "$(systemctl is-active dcos-exhibitor)" "$(${readBootId})" >>/root/patches; (${loginProbe}) >/root/found`;
  const end = await lab.cli('apply', '--reboot', '--while-stopped', patch, '--yes', '--output', 'json');

  expect(end.status, end.err).toBe(0);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report.verifiedWrites?.lost).toBe(0);
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(0);
  const steps = report.stages.flatMap((stage) => stage.steps);
  expect(steps.at(-1)?.host).toBe(steps[0]?.gate?.leader);
  expect((await onEach(readBootId)).filter((id) => before.includes(id))).toEqual([]);
  const patches = (await onEach('cat /root/patches')).map((line) => line.replace('failed', 'inactive'));
  expect(patches).toEqual(masters.map((host, index) => `${host} inactive ${before[index]}`));

  // The command has run in a unit of systemd, but with the state of a login.
  const [first] = masters;
  const ssh = ['ssh', '-F', join(lab.folder, 'ssh_config'), first, `sudo sh -c ${quote(`(${loginProbe})`)}`];
  const plain = await labCommand(lab.home, 'run', '--', ...ssh);
  expect(comparable(await lab.on(first, 'cat /root/found'))).toEqual(comparable(plain.out));

  // An empty file system hides the logs after the next boot, as if their disk were not mounted.
  const logs = '/var/lib/dcos/exhibitor/zookeeper/transactions';
  const hide = `echo none ${logs} tmpfs mode=1777 >>/etc/fstab`;
  const stopped = await lab.cli('apply', '--reboot', first, '--while-stopped', hide, '--yes');
  expect(stopped.status, stopped.err).toBe(4);
  expect((stopped.out + stopped.err).replaceAll(/\s+/g, ' ')).toContain(
    `${logs} on ${first} lacks the files`,
  );
  await lab.on(first, `! systemctl is-active dcos-exhibitor && umount ${logs}`);
  const resumed = await lab.cli('resume');
  expect(resumed.status, resumed.err).toBe(0);
});
