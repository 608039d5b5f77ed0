// The observer finds what a careless operator does to real servers.
// @module-tag sweep

import { expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../../tools/dcos-lab/lab/requirements.js';
import { configurationPath, dataFolder } from '../../../support/existing-ensembles/service.js';
import { members, spare, startHosts } from '../../../support/withstand/rig/hosts.js';
import { startObserver } from '../../../support/withstand/rig/observed.js';

test.runIf(whyNoHosts() === null)('a second stop, empty disks and a second holder of an id', async () => {
  const hosts = await startHosts();
  onTestFinished(() => hosts.end());
  await hosts.newEnsemble();
  const observer = await startObserver(hosts);
  onTestFinished(() => observer.end());
  const [first, second, third] = members;
  await hosts.on(first, 'systemctl stop zookeeper');
  await observer.tell({ kind: 'verify', members: [second, third] });
  await observer.follow('step-acted stop');
  await observer.follow('step-intent stop');
  for (const host of [second, third]) await hosts.on(host, 'systemctl stop zookeeper');
  await observer.follow('step-acted stop');
  for (const host of members)
    await hosts.on(host, `rm -r ${dataFolder}/version-2; systemctl start zookeeper`);
  await observer.tell({ kind: 'verify', members });
  const files = `echo '${await hosts.on(first, `cat ${configurationPath}`)}' >${configurationPath}`;
  await hosts.on(spare, `${files}; echo 1 >${dataFolder}/myid; systemctl start zookeeper`);
  const broken = async (): Promise<readonly string[]> => {
    const { faults } = await observer.tell({ kind: 'wait' });
    return [...new Set(faults.map((line) => line.split(':')[0] ?? ''))];
  };
  await expect
    .poll(broken, { timeout: 120_000 })
    .toEqual(expect.arrayContaining(['one-at-a-time', 'no-lost-write', 'one-holder']));
});
