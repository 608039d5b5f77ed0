// Copies over a line of 4 Mbit/s with delay, on which `kubectl exec` can lose the end of its streams.
// @module-tag long

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { sweep } from '../../support/all-cases.js';
import { expectStatus, installRelease, labOfFile, type Release } from '../../support/kubernetes-release.js';

describe.skipIf(whyNoKubernetes() !== null)('over a slow line', () => {
  const lab = labOfFile();
  let zk: Release;
  let line: ChildProcess | undefined;
  // The tests share one release. Its installation polls, which `beforeAll` does not allow.
  beforeEach(async () => {
    if (line !== undefined) return;
    zk = await installRelease(lab(), 'slow-line', 'rebuild');
    await zk.write('/large', 42, undefined, 500_000);
    const program = join(import.meta.dirname, '../../support/slow-line.mjs');
    // It ends with the cluster.
    line = lab().spawn('in.sh', [process.execPath, program, '7446']);
    await once(line.stdout ?? line, 'data');
    writeFileSync(zk.kubeconfig, readFileSync(zk.kubeconfig, 'utf8').replace(':6443', ':7446'));
  });

  async function cutAfter(bytes: number): Promise<void> {
    line?.stdin?.write(`cut ${bytes}\n`);
    if (line?.stdout) await once(line.stdout, 'data');
  }

  /** The first member must give it: in a pipe, no other one could take over. */
  async function expectBackup(name: string): Promise<string> {
    const archive = join(lab().folder, `${name}.tar.gz`);
    expect(expectStatus(await zk.run('backup', archive), 0)).not.toContain('No backup from');
    expect(statSync(archive).size).toBeGreaterThan(20 * 1024 ** 2);
    expectStatus(await zk.run('verify', archive), 0);
    return archive;
  }

  test('a backup with a log of 21 MB succeeds', async () => {
    await cutAfter(Infinity);
    await expectBackup('first');
  });

  test.for(Array.from({ length: 15 }, (_, index) => index + 1))(
    'backup %i of 15 succeeds',
    sweep,
    async (number) => {
      await cutAfter(Infinity);
      await expectBackup(`backup-${number}`);
    },
  );

  test('a backup and its restore continue if each connection breaks after 8 MB', sweep, async () => {
    await cutAfter(8_000_000);
    const archive = await expectBackup('broken');
    await zk.write('/later', 3);
    const { cluster } = await zk.status();
    expectStatus(await zk.run('recover', '--from-file', archive, '--confirm', cluster), 0);
    expect([await zk.count('/large'), await zk.count('/later')]).toEqual([
      [42, 42, 42],
      [0, 0, 0],
    ]);
  });
});
