// A replacement over real SSH connections, which are cut in the middle of a step.
// @module-tag long

import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { sweep } from '../../support/all-cases.js';
import { begin, type CommandEnd, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { sshdMissing, testSshd, type TestSshd } from '../../support/zookeeper/ssh-server.js';

/** Shell text that waits until the test releases it. */
function waiting(home: string): string {
  return `touch ${home}/held; while [ -e ${home}/hold ]; do sleep 0.05; done`;
}

if (sshdMissing !== null) test.skip(`a run over SSH (${sshdMissing})`, () => undefined);

describe.skipIf(sshdMissing !== null)('a run over SSH', () => {
  let lab: TestLab;
  let sshd: TestSshd;
  let clusterFile: string;
  beforeAll(async () => {
    lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25'], null, 200);
    sshd = await testSshd(lab.lab.hosts.map((host) => host.standIn));
    const { home } = lab;
    const { commands, ...cluster } = lab.lab.cluster;
    // Every stop waits until the test releases it.
    const stop = `${commands.stop} && if [ -e ${home}/hold ]; then ${waiting(home)}; fi`;
    clusterFile = join(home, 'over-ssh.yaml');
    const access = { transport: 'ssh', ssh: { configFile: sshd.configFile, sudo: 'none' } } as const;
    writeFileSync(clusterFile, renderClusterFile({ ...cluster, ...access, commands: { ...commands, stop } }));
  });
  afterAll(async () => {
    await sshd.end();
    await lab.end();
  });

  /** Applies a change, and cuts all connections while a command on a host is `waiting`. */
  async function applyWithCut(...change: readonly string[]): Promise<CommandEnd> {
    const [hold, held] = [join(lab.home, 'hold'), join(lab.home, 'held')];
    rmSync(held, { force: true });
    writeFileSync(hold, '');
    const applied = begin(lab.home, ['apply', ...change, '--yes', '-o', 'json']);
    while (!existsSync(held) && applied.child.exitCode === null)
      await new Promise((wake) => setTimeout(wake, 20));
    sshd.cut();
    rmSync(hold);
    const end = await applied.end;
    expect(end.status, end.err).toBe(0);
    return end;
  }

  test('completes although all connections are cut in the middle of a step', sweep, async () => {
    const { home } = lab;
    const plan = await run(
      home,
      'plan',
      '--cluster',
      clusterFile,
      '--replace',
      '10.0.0.2=10.0.0.25',
      '-o',
      'json',
    );
    expect(plan.status, plan.err).toBe(0);
    const planFile = join(home, 'plan.json');
    writeFileSync(planFile, plan.out);
    const logins = sshd.logins();
    expect(logins, 'one connection a host').toBe(4);

    const end = await applyWithCut(planFile, '--cluster', clusterFile);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report.status).toBe('finished');
    expect(report.to.map((member) => member.address)).toEqual(['10.0.0.1', '10.0.0.25', '10.0.0.3']);
    expect(report.verifiedWrites?.lost).toBe(0);
    const [name = ''] = await readdir(join(home, 'runs'));
    const journal = await readFile(join(home, 'runs', name, 'journal.jsonl'), 'utf8');
    expect(journal).toContain('"result":"unknown"');
    expect(sshd.logins()).toBeGreaterThan(logins + 4);
  });

  test('a command for stopped members runs once on each host although all connections are cut meanwhile', async () => {
    const { home } = lab;
    const log = join(home, 'calls');
    const command = `echo {address} >>${log}; ${waiting(home)}`;
    const change = ['--restart', '--while-stopped', command, '--cluster', clusterFile];
    const end = await applyWithCut(...change);
    expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    const calls = (await readFile(log, 'utf8')).trim().split('\n');
    expect(calls).toHaveLength(3);
    expect(new Set(calls).size).toBe(3);
  });
});
