// A real server as process 1 of its own namespaces, seen from inside. It stands in for a pod: it has the variable that the
// kubelet sets and an account without a name, but no container runtime.
// @module-tag long

import { spawn } from 'node:child_process';
import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { distributionFor } from '../../../src/operations/rehearsal/rehearsal-lab.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type CommandEnd, follow } from '../../support/commands/command.js';
import { mainClass } from '../../support/existing-ensembles/service.js';

const bin = join(import.meta.dirname, '../../../bin/succession');

test.skipIf(whyNoHosts() !== null)(
  'Kubernetes is named as the owner, and no change stops process 1',
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'succession-pod-'));
    chmodSync(folder, 0o777);
    const zooCfg = `dataDir=${folder}/data\nclientPort=2181\nadmin.enableServer=false\n4lw.commands.whitelist=*\n`;
    writeFileSync(join(folder, 'zoo.cfg'), zooCfg);
    const { java, classPath } = await distributionFor('3.8');
    const asServer =
      'ip link set lo up && exec setpriv --reuid 54321 --regid 54321 --clear-groups --pdeathsig KILL "$@"';
    const server = [java, '-Xmx64m', '-cp', classPath, mainClass, join(folder, 'zoo.cfg')];
    const pod = spawn(
      'unshare',
      ['--pid', '--net', '--mount-proc', '--kill-child', 'sh', '-c', asServer, 'sh', ...server],
      {
        cwd: folder,
        env: { ...process.env, KUBERNETES_SERVICE_HOST: 'kubernetes.invalid' },
        stdio: 'ignore',
      },
    );
    onTestFinished(() => {
      pod.kill('SIGKILL');
      rmSync(folder, { recursive: true, maxRetries: 5 });
    });
    const processOne = (): string => readFileSync(`/proc/${pod.pid}/task/${pod.pid}/children`, 'utf8').trim();
    const listens = (): boolean =>
      /:0885 0+:0000 0A/.test(
        readFileSync(`/proc/${processOne()}/net/tcp6`, 'utf8') +
          readFileSync(`/proc/${processOne()}/net/tcp`, 'utf8'),
      );
    await expect.poll(() => processOne() !== '' && listens(), { timeout: 60_000 }).toBe(true);
    const pid = processOne();
    const env = { ...process.env, SUCCESSION_HOME: join(folder, 'state'), NO_COLOR: '1' };
    const inside = (...args: readonly string[]): Promise<CommandEnd> =>
      follow(
        spawn('nsenter', ['-t', pid, '-p', '-m', '-n', `-w${folder}`, process.execPath, bin, ...args], {
          env,
        }),
      ).end;

    const init = await inside('init', 'localhost');
    expect(init.status, init.err).toBe(0);
    expect(readFileSync(join(folder, 'succession.yaml'), 'utf8')).toMatch(
      /account: 54321[^]*pod of Kubernetes/,
    );
    expect(await inside('status')).toMatchObject({
      status: 0,
      out: expect.stringContaining('Kubernetes manages') as string,
    });
    for (const set of [[], ['--set', 'maxClientCnxns=99']]) {
      const end = await inside('apply', '--restart', ...set, '--allow-outage', '--yes');
      expect([end.status, end.err]).toEqual([5, expect.stringContaining('Kubernetes')]);
    }
    expect([processOne(), readFileSync(join(folder, 'zoo.cfg'), 'utf8')]).toEqual([pid, zooCfg]);
  },
);
