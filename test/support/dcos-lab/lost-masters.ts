// Writes to the stores of a DC/OS lab and reads them, without the product. The registry needs real Mesos.

import { expect } from 'vitest';
import { z } from 'zod';
import { reportSchema, type RunReport } from '../../../src/output/report/report.js';
import type { CommandEnd } from '../commands/command.js';
import { bootstrap, type DcosLab } from './dcos-lab.js';

export const patiently = { timeout: 180_000, interval: 2000 };
export const confirmed = ['--confirm', 'test', '--output', 'json'];

export function finishedReport({ status, out, err }: CommandEnd): RunReport {
  expect(status, err).toBe(0);
  return reportSchema.parse(JSON.parse(out));
}

function askMesos(lab: DcosLab, master: string, path: string, options = ''): Promise<string> {
  return lab.on(bootstrap, `/usr/bin/curl -fsSL -m 10 ${options} http://${master}:5050/master/${path}`);
}

export async function writeWeight(lab: DcosLab, master: string, role: string): Promise<void> {
  const put = `-X PUT -d '${JSON.stringify([{ role, weight: 2 }])}'`;
  await expect.poll(() => askMesos(lab, master, 'weights', put), patiently).toBe('');
}

export async function weightedRoles(lab: DcosLab, master: string): Promise<readonly string[]> {
  const weights = z
    .array(z.object({ role: z.string() }))
    .parse(JSON.parse(await askMesos(lab, master, 'weights')));
  return weights.map(({ role }) => role).sort();
}

export async function agentIds(lab: DcosLab, master: string): Promise<readonly string[]> {
  const { slaves } = z
    .object({ slaves: z.array(z.object({ id: z.string(), active: z.boolean() })) })
    .parse(JSON.parse(await askMesos(lab, master, 'slaves')));
  return slaves.flatMap(({ id, active }) => (active ? [id] : [])).sort();
}

/** One command of ZooKeeper's own client, in DC/OS 1.9. */
export function zkCli(lab: DcosLab, master: string, command: string): Promise<string> {
  return lab.on(
    master,
    `timeout 30 /usr/bin/java -cp '/usr/lib/zookeeper/3.4.8/*' org.apache.zookeeper.ZooKeeperMain ${command} 2>&1`,
  );
}

export function clusterIds(lab: DcosLab, masters: readonly string[]): Promise<readonly string[]> {
  return Promise.all(masters.map((master) => lab.on(master, 'cat /var/lib/dcos/cluster-id')));
}
