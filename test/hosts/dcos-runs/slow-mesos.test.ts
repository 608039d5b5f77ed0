// Three masters become five while real Mesos starts slowly on the old ones, as it does behind dcos-net. The judge is the
// journal of each Mesos master.
// @module-tag sweep

import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { dcosLab, type DcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { mesosHistory } from '../../support/dcos-lab/mesos-history.js';
import { keepingRegistry } from '../../support/dcos-lab/mesos-registry.js';
import { runInLab } from '../../../tools/dcos-lab/lab/lab-process.js';

const old = ['172.31.27.182', '172.31.27.57', '172.31.31.150'];
const added = ['172.31.31.160', '172.31.31.170'];
const all = [...old, ...added];

/** The first start of Mesos with the new list takes 35 s longer. */
const slowStart = `mkdir -p /run/systemd/system/dcos-mesos-master.service.d && cd /run/systemd/system/dcos-mesos-master.service.d &&
printf '[Service]\\nExecStartPre=/bin/sh -c "[ -e /run/slept ] || { sleep 35; touch /run/slept; }"\\n' >slow.conf && systemctl daemon-reload`;

async function slowLab(version: string): Promise<DcosLab> {
  const lab = await dcosLab({
    version,
    variant: 'open',
    mesos: 'real',
    profile: 'coreos',
    masters: old,
    spares: added,
  });
  onTestFinished(() => lab.end());
  await expect
    .poll(async () => (await lab.cli('status')).out, { timeout: 120_000, interval: 2000 })
    .toContain('The ensemble tolerates 1 failure');
  for (const master of old) await lab.on(master, slowStart);
  return lab;
}

/** Returns the report as JSON. */
async function expand(lab: DcosLab, ...options: readonly string[]): Promise<string> {
  const plan = await lab.plan('--add', added.join(), ...options);
  const { status, out, err } = await keepingRegistry(lab, all, [], () =>
    lab.cli('apply', plan, '--yes', '--confirm', 'test', '--ignore', 'audit', '--output', 'json'),
  );
  expect(status, err).toBe(0);
  const histories = await mesosHistory(lab, all);
  const startsWithFive = (hosts: readonly string[]): number[] =>
    hosts.map((host) => histories.get(host)?.runs.find(({ quorum }) => quorum === 3)?.from ?? NaN);
  expect(Math.min(...startsWithFive(added))).toBeGreaterThan(Math.max(...startsWithFive(old)));
  for (const master of all)
    expect(
      await lab.on(master, 'journalctl -q -u dcos-mesos-master | grep "Failed to perform fetch" || true'),
    ).toBe('');
  return out;
}

describe.skipIf(whyNoHosts() !== null)('no leader waits in vain for its replicas', () => {
  test('after a slow early start, the gate waits, and the znode of the leader stays', async () => {
    const out = await expand(await slowLab('1.13.9'));
    expect(out).toContain('so the run waits for it');
    expect(out).toContain('fewer than 3 replicas can vote');
    expect(out).not.toContain('its empty Mesos master');
    expect(out).not.toContain('restarting the Mesos master');
  });

  test('when all five wait at the gate of DC/OS, the old masters start first', async () => {
    const lab = await slowLab('1.13.9');
    const out = await expand(lab, '--no-shortcuts');
    expect(out).not.toContain('restarting the Mesos master');
    for (const master of added) expect(await lab.on(master, 'ls /run')).not.toContain('await-voters');
  });

  test('if no znode may be deleted, the run restarts the leader that has asked too early', async () => {
    const lab = await slowLab('2.2.0');
    const program = join(import.meta.dirname, '../../support/dcos-lab/lasting-replicas-program.ts');
    expect(await runInLab(lab.folder, [process.execPath, '--import', 'tsx', program, ...old])).toBe(0);
    const out = await expand(lab, '--no-shortcuts');
    expect(out).toContain('restarting the Mesos master');
    expect((await lab.cli('status')).out).toContain('The ensemble tolerates 2 failures');
  });
});
