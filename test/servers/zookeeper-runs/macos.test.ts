// The commands with a stand-in for macOS as the operator's machine (as-macos.mjs), against real servers over real SSH.
// @module-tag long

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { listRuns, runFolder } from '../../../src/engine/journal/run-folder.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { start } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { sshdMissing, testSshd, type TestSshd } from '../../support/zookeeper/ssh-server.js';

const standIn = new URL('../../support/commands/as-macos.mjs', import.meta.url).href;
const bin = fileURLToPath(new URL('../../../bin/succession', import.meta.url));
const change = ['--platform', 'zookeeper', '--ensemble', '1:a,2:b,3:c', '--replace', 'b=d'];

describe.skipIf(sshdMissing !== null)('on macOS', { timeout: 180_000 }, () => {
  let lab: TestLab;
  let sshd: TestSshd;
  let home: string;
  const begin = (...args: readonly string[]) => start(['--import', standIn, bin, ...args], home);
  const run = (...args: readonly string[]) => begin(...args).end;

  beforeAll(async () => {
    lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25'], null, 300);
    sshd = await testSshd(lab.lab.hosts.map((host) => host.standIn));
    // Too long for the path of a socket.
    home = join(lab.home, 'Application Support '.repeat(6), 'succession');
    const temporary = join(lab.home, 'folders'.repeat(14));
    mkdirSync(temporary);
    vi.stubEnv('TMPDIR', temporary);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await sshd.end();
    await lab.end();
  });

  test.each([[['rehearse', ...change]], [['lab', 'up', ...change.slice(0, 4)]]])(
    '%j names Linux and the simulation',
    async (args) => {
      const { status, err } = await run(...args);
      expect(status).toBe(5);
      expect(err).toMatch(/Linux.*macOS[^]*--simulate/);
    },
  );

  test('a simulation runs', async () => {
    const end = await run('rehearse', ...change, '--simulate');
    expect(end.status, end.err).toBe(0);
  });

  test('a replacement is watched, approved, killed and resumed, and no second process can drive it', async () => {
    const clusterFile = join(lab.home, 'over-ssh.yaml');
    const access = { transport: 'ssh', ssh: { configFile: sshd.configFile, sudo: 'none' } } as const;
    writeFileSync(clusterFile, renderClusterFile({ ...lab.lab.cluster, ...access }));
    expect((await run('status', '--cluster', clusterFile)).status).toBe(0);

    const apply = begin(
      'apply',
      '--cluster',
      clusterFile,
      '--replace',
      '10.0.0.2=10.0.0.25',
      '--yes',
      '--approve',
      'stages',
    );
    onTestFinished(() => void apply.child.kill('SIGKILL'));
    await apply.says('succession approve');
    const watch = begin('watch');
    onTestFinished(() => void watch.child.kill('SIGKILL'));
    const url = await Promise.race([
      watch.tells(/(http:\S+)/),
      new Promise<string>((resolve) =>
        watch.child.stdout?.on('data', (text: Buffer) => resolve(/http:\S+/.exec(String(text))?.[0] ?? '')),
      ),
    ]);
    expect((await fetch(url, { redirect: 'manual' })).status).toBeLessThan(400);
    expect((await run('resume')).status).toBe(6);
    expect((await run('approve', '--yes')).status).toBe(0);

    const { journal } = runFolder(home, (await listRuns(home)).at(-1) ?? '');
    await expect
      .poll(() => readFileSync(journal, 'utf8'), { timeout: 60_000 })
      .toMatch(/"step-intent".*"kind":"stop"/);
    apply.child.kill('SIGKILL');
    await apply.end;
    const killed = reportSchema.parse(JSON.parse((await run('show', '-o', 'json')).out));
    expect(killed.status).toBe('interrupted');

    const resume = begin('resume', '-o', 'json');
    onTestFinished(() => void resume.child.kill('SIGKILL'));
    const resumed = await resume.end;
    expect(resumed.status, resumed.err).toBe(0);
    const { verifiedWrites, total } = reportSchema.parse(JSON.parse(resumed.out));
    // In a folder that counts as a copy, the writes of the killed process would not be verified.
    expect(verifiedWrites).toMatchObject({ lost: 0, acknowledged: total.acknowledged });
  });
});
