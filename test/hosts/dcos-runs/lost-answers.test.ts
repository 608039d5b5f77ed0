// Less knowledge never gives more permission: see "Lost answers" in docs/internals/fault-search.md.
// @module-tag sweep

import { expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { startLabCommand } from '../../support/dcos-lab/hosts-lab.js';
import { loseEachAnswer } from '../../support/lost-answers/lose-answers.js';

const masters = ['172.31.16.60', '172.31.18.152', '172.31.29.145'] as const;
const [odd, ...others] = masters;
const data = '/var/lib/dcos/exhibitor/zookeeper';
const epoch = `${data}/snapshot/version-2/currentEpoch`;

test.skipIf(whyNoHosts() !== null)('two hidden defects, and the only copy on a stopped master', async () => {
  const lab = await dcosLab({ version: '1.9.10', variant: 'open', profile: 'centos7', masters });
  onTestFinished(() => lab.end());
  const place = {
    cluster: lab.clusterFile,
    node: (args: readonly string[]) =>
      startLabCommand(lab.home, 'run', '--', process.execPath, ...args).child,
  };
  const untilStatus = (text: string) =>
    expect
      .poll(async () => (await lab.cli('status')).out, { timeout: 180_000, interval: 3000 })
      .toContain(text);
  await untilStatus('Healthy');

  await lab.on(odd, `cp ${epoch} /root/epoch; : >${epoch}`);
  await loseEachAnswer(place, /epoch-files/, 'status', { restart: [odd] });
  await lab.on(odd, `cat /root/epoch >${epoch}`);

  await lab.on(
    odd,
    `fallocate -l $(($(df -B1 --output=avail ${data} | tail -n 1) - 30000000)) /var/lib/filler`,
  );
  await loseEachAnswer(place, /disk-full/, 'status', { restart: [odd] });
  await lab.on(odd, 'rm /var/lib/filler');

  await Promise.all(
    masters.map((master) => lab.on(master, 'systemctl stop dcos-exhibitor dcos-mesos-master')),
  );
  for (const master of others)
    await lab.on(
      master,
      `rm ${data}/*/version-2/*; systemctl start --no-block dcos-exhibitor dcos-mesos-master`,
    );
  await untilStatus('Defect (newer-data)');
  await loseEachAnswer(place, /newer-data/, 'status', { rebuild: [odd] });
});
