// Members that serve, while this machine does not reach their client ports.
// @module-tag long

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { type CommandEnd, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const newMember = '10.0.0.25';
let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(members, [newMember]);
});

afterAll(() => lab.end());

/** Runs a command that finds no open port on these members. */
async function withClosed(closed: readonly string[], ...command: readonly string[]): Promise<CommandEnd> {
  const { cluster } = lab.lab;
  const hosts = cluster.hosts.map((host) =>
    closed.includes(host.address) ? { ...host, clientPort: 2199 } : host,
  );
  const file = join(lab.home, 'closed.yaml');
  await writeFile(file, renderClusterFile({ ...cluster, hosts }));
  return run(lab.home, ...command, '--cluster', file);
}

test.each([{ closed: members }, { closed: ['10.0.0.1'] }])(
  'a plan is not called safe, and names the port: $closed',
  async ({ closed }) => {
    const plan = await withClosed(closed, 'plan', '--replace', `10.0.0.2=${newMember}`);
    expect(plan.status, plan.err).toBe(0);
    expect(plan.out).not.toMatch(/^Safe:/);
    for (const address of closed) expect(plan.out).toMatch(new RegExp(`${address}.* not answer`));
    expect(plan.out).toContain('port 2199');
  },
);

test('status gives the least failure tolerance', async () => {
  expect(await withClosed(['10.0.0.1'], 'status')).toMatchObject({
    status: 0,
    out: expect.stringContaining('The ensemble perhaps tolerates no failure') as string,
  });
});
