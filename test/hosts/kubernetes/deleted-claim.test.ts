// A claim that is deleted while its pod runs, on a real Kubernetes cluster. One pod has the only copy, and kazoo counts its znodes.
// @module-tag long

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { sweep } from '../../support/all-cases.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();

describe.skipIf(lacking !== null)(`a deleted claim${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();
  const install = async (namespace: string) => {
    const zk = await installRelease(lab(), namespace, 'rebuild', { replicas: 1 });
    onTestFinished(async () => {
      await zk.remove();
    });
    await zk.write('/kept', 50, ['zk-0']);
    const confirm = ['--confirm', (await zk.status()).cluster];
    const asAdmin = `PATH=\${PATH#*:} KUBECONFIG=${join(lab().folder, 'state/kubeconfig')} kubectl -n ${namespace}`;
    return {
      ...zk,
      confirm,
      apply: (...change: string[]) => zk.run('apply', ...change, '--allow-outage', '--yes', ...confirm),
      recover: () => zk.run('recover', '--from-disk', 'zk-0', ...confirm),
      /** Deletes the claim as soon as a journal has this text. */
      deleteClaimAt: (text: string) =>
        zk.beforeKubectl(
          `! grep -qs '${text}' ${zk.home}/runs/*/journal.jsonl || ${asAdmin} delete pvc data-zk-0 --wait=false >/dev/null </dev/null`,
        ),
      /** Runs the command that `status` prints. */
      saveClaim: async () => {
        zk.beforeKubectl('');
        const status = await zk.run('status');
        expect(status.out).toContain('(deleted-claim)');
        await lab().admin(['sh', '-c', /kubectl .* patch pv .*/.exec(status.out)?.[0] ?? 'false']);
      },
    };
  };

  test('blocks each run, also after its preflight, until the command of status has saved it', async () => {
    const zk = await install('restart');
    const uids = await zk.uids();
    await zk.kubectl('delete', 'pvc', 'data-zk-0', '--wait=false');
    expect((await zk.findings()).map(({ code }) => code)).toContain('deleted-claim');
    for (const end of [await zk.apply('--restart'), await zk.apply('--replicas', '3'), await zk.recover()])
      expect(expectStatus(end, 5)).toContain('deleted-claim');
    await zk.saveClaim();
    expect(expectStatus(await zk.run('status'), 0)).not.toContain('deleted-claim');

    zk.deleteClaimAt('"step-intent"');
    expect(expectStatus(await zk.apply('--restart', '--new-pods'), 4)).toContain('deleted-claim');
    await zk.saveClaim();
    expect(await zk.uids()).toEqual(uids);
    expectStatus(await zk.run('resume'), 0);

    expect(await zk.uids()).not.toEqual(uids);
    expect(await zk.count('/kept', ['zk-0'])).toEqual([50]);
  });

  test('keeps its volume and its files after the commands of the manual', async () => {
    const zk = await install('aside');
    const field = (kind: string, name: string, path: string): Promise<string> =>
      zk.kubectl('get', kind, name, '--ignore-not-found', '-o', `jsonpath={${path}}`);
    const volume = await field('pvc', 'data-zk-0', '.spec.volumeName');
    await zk.kubectl('patch', 'pv', volume, '-p', '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}');
    const page = readFileSync(new URL('../../../docs/how-to/kubernetes.md', import.meta.url), 'utf8');
    const commands = /^claim=data-zk-3\n([^`]*)/m.exec(page)?.[1] ?? 'false';
    const inNamespace = 'kubectl() { command kubectl -n aside "$@"; }';
    await lab().admin(['sh', '-c', `${inNamespace}; claim=data-zk-0; ${commands}`]);
    await zk.kubectl('delete', 'pod', 'zk-0');

    await expect.poll(() => zk.modes(['zk-0']), soon).toEqual(['standalone']);
    expect(await field('pvc', 'data-zk-0', '.spec.volumeName')).not.toBe(volume);
    expect(await field('pv', volume, '.status.phase')).toBe('Released');
    expect(await field('pv', volume, '.spec.persistentVolumeReclaimPolicy')).toBe('Retain');
    const files = await lab().admin(['find', await field('pv', volume, '.spec.local.path'), '-type', 'f']);
    expect(files).toContain('version-2/log.');
  });

  test('is lost, and the copy of the manual brings its data back', sweep, async () => {
    const zk = await install('copy');
    await zk.kubectl('delete', 'pvc', 'data-zk-0', '--wait=false');
    const page = readFileSync(new URL('../../../docs/how-to/kubernetes.md', import.meta.url), 'utf8');
    const [copy = 'false'] = /kubectl exec .* >saved.tar.gz[^`]*/.exec(page) ?? [];
    const bin = join(import.meta.dirname, '../../../bin');
    await lab().admin(['sh', '-ec', `PATH=$0:$PATH; ${copy.replace('kubectl', 'kubectl -n copy')}`, bin]);
    await zk.kubectl('delete', 'pod', 'zk-0');
    await zk.whenWhole(['zk-0']);
    expect(await zk.count('/kept', ['zk-0'])).toEqual([0]);

    expectStatus(
      await zk.run('recover', '--from-file', join(lab().folder, 'saved.tar.gz'), ...zk.confirm),
      0,
    );

    expect(await zk.count('/kept', ['zk-0'])).toEqual([50]);
  });

  test('stops a recovery before it ends the pod, and before it releases the pod', sweep, async () => {
    const zk = await install('recover');
    const uids = await zk.uids();
    zk.deleteClaimAt('"task-intent".*"stop-all"');
    expect(expectStatus(await zk.recover(), 4)).toContain('deleted-claim');
    expect(await zk.modes(['zk-0'])).toEqual(['standalone']);
    await zk.saveClaim();

    zk.deleteClaimAt('"task-intent".*"start-all"');
    expect(expectStatus(await zk.run('resume'), 4)).toContain('deleted-claim');
    expect(await zk.uids()).toMatchObject(uids);
    await zk.saveClaim();
    expectStatus(await zk.run('resume'), 0);

    expect(await zk.count('/kept', ['zk-0'])).toEqual([50]);
    await zk.expectAsInstalled();
  });
});
