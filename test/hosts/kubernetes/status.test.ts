// What `status` finds on a real Kubernetes cluster, and which changes are refused there.
// @module-tag long

import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes, type Rights } from '../../../tools/kubernetes-lab/lab.js';
import { sweep } from '../../support/all-cases.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();
const finding = (fields: object): unknown => expect.objectContaining(fields);

describe.skipIf(lacking !== null)(`a StatefulSet${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();
  const install = async (namespace: string, rights: Rights, values: object = {}) => {
    const zk = await installRelease(lab(), namespace, rights, values);
    onTestFinished(async () => {
      await zk.remove();
    });
    return zk;
  };

  test('what can not work is refused with the right way, and no pod ends', async () => {
    const zk = await install('refused', 'status');
    const uids = await zk.uids();
    const refusal = async (status: number, ...change: string[]) =>
      expectStatus(await zk.run('apply', ...change, '--yes'), status);
    expect(await zk.status('--deep')).toMatchObject({
      failureTolerance: 1,
      checks: { isDeep: true, dataCompared: 'digests' },
    });

    expect(await refusal(2, '--restart', '--set', 'syncLimit=7')).toContain('OnDelete');
    expect(await refusal(2, '--replace', 'zk-1=zk-5')).toContain('--rebuild POD');
    expect(await refusal(2, '--reboot')).toContain('kubectl drain');
    expect(await refusal(5, '--restart')).toContain('right to create pods/eviction');
    expect(await refusal(5, '--rebuild', 'zk-0')).toContain('may not patch zk-0');
    expect(expectStatus(await zk.run('recover', '--dry-run'), 5)).toContain('may not patch zk-0');

    // A ConfigMap stands in for the resource of an operator: it owns the StatefulSet, and does nothing.
    const uid = await zk.kubectl('create', 'configmap', 'owner', '-o', 'jsonpath={.metadata.uid}');
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid, controller: true }];
    await zk.kubectl('patch', 'statefulset', 'zk', '-p', JSON.stringify({ metadata: { ownerReferences } }));
    expect(expectStatus(await zk.run('status'), 0)).toContain('operator-owned');
    expect(expectStatus(await zk.run('status'), 0)).toContain('scale its Deployment to 0');
    expect(await refusal(5, '--replicas', '5')).toContain('change the size in the ConfigMap owner');
    expect(await zk.uids()).toEqual(uids);
  });

  test('data on an emptyDir allow no change', sweep, async () => {
    const zk = await install('empty-dir', 'rebuild', { persistence: false });
    expect(expectStatus(await zk.run('apply', '--restart', '--yes'), 5)).toContain('no-claim');
    expect(expectStatus(await zk.run('apply', '--rebuild', 'zk-0', '--yes'), 5)).toContain('no-claim');
    expect(expectStatus(await zk.run('recover', '--dry-run'), 5)).toContain('no-claim');

    const uid = await zk.kubectl('create', 'configmap', 'owner', '-o', 'jsonpath={.metadata.uid}');
    const ownerReferences = [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid, controller: true }];
    await zk.kubectl('patch', 'statefulset', 'zk', '-p', JSON.stringify({ metadata: { ownerReferences } }));
    const codes = (await zk.findings()).map(({ code }) => code);
    expect(codes).toEqual(expect.arrayContaining(['operator-owned', 'no-claim']));
  });

  test('in a container without a shell, the ports still tell the roles', sweep, async () => {
    const zk = await install('no-shell', 'restart', { exporter: true });
    const file = ['--cluster', 'exporter.yaml'];
    await zk.run(
      'init',
      '--statefulset',
      'zk',
      '--namespace',
      'no-shell',
      '--container',
      'exporter',
      '--output-file',
      'exporter.yaml',
    );
    const status = await zk.status(...file);
    expect(status.members.map(({ mode }) => String(mode)).toSorted()).toEqual([
      'follower',
      'follower',
      'leader',
    ]);
    expect(status.checks?.findings).toContainEqual(
      finding({ code: 'no-shell', seen: expect.stringContaining('has no /bin/sh') as unknown }),
    );
    expect(expectStatus(await zk.run('apply', '--restart', '--yes', ...file), 5)).toContain('no-shell');
    expect(expectStatus(await zk.run('recover', '--dry-run', ...file), 5)).toContain('no-shell');
    for (const command of [['history'], ['backups'], ['restore', '/app', '--before', '1s', '--dry-run']])
      expect(expectStatus(await zk.run(...command, ...file), 5)).toContain('has no /bin/sh');
  });

  test(
    'a growth by Helm that has left two leaders is found, and then the claims that remain',
    sweep,
    async () => {
      const zk = await install('split', 'restart', { replicas: 1, updateStrategy: 'OnDelete' });
      await zk.helm({ replicas: 3 });
      await expect
        .poll(() => zk.modes().then((modes) => modes.toSorted()), soon)
        .toEqual(['follower', 'leader', 'standalone']);
      expect((await zk.status()).conflicts).toContainEqual(finding({ kind: 'two-leaders' }));
      expectStatus(await zk.run('apply', '--restart', '--yes'), 5);

      await zk.helm({ replicas: 1 });
      const left = finding({
        code: 'leftover-claim',
        seen: expect.stringContaining('data-zk-1 and data-zk-2') as unknown,
      });
      await expect.poll(zk.findings, soon).toContainEqual(left);
    },
  );

  test(
    'after two lost volumes, the member with the data is found behind the empty majority',
    sweep,
    async () => {
      const zk = await install('lost', 'rebuild');
      await (
        await zk.writer()
      )();
      const zxidOf = async (pod: string) =>
        Number(/Zxid: (\w+)/.exec(await zk.inPod(pod, 'printf srvr | nc -w 2 127.0.0.1 2181'))?.[1]);
      const lastZxid = await zxidOf('zk-0');
      // The survivor must not vote first.
      const address = await zk.kubectl('get', 'pod', 'zk-0', '-o', 'jsonpath={.status.podIP}');
      const rules = `table bridge cut { chain cut { type filter hook forward priority 0; ip saddr ${address} drop; ip daddr ${address} drop; }; }`;
      await lab().admin(['nft', '-f', '-'], rules);
      await zk.kubectl('delete', 'pvc', 'data-zk-1', 'data-zk-2', '--wait=false');
      await zk.kubectl('delete', 'pod', 'zk-1', 'zk-2');
      await expect.poll(() => zk.modes(), soon).toEqual(['none', 'follower', 'leader']);
      // Each `status` opens sessions, and so raises the zxid of the empty majority.
      await expect.poll(() => zk.status().then(() => zxidOf('zk-2')), soon).toBeGreaterThan(lastZxid);

      expect(await zk.findings()).toContainEqual(
        finding({ code: 'newer-data', host: 'zk-0', effect: 'other-data' }),
      );
      expect(expectStatus(await zk.run('apply', '--rebuild', 'zk-0', '--yes'), 5)).toContain('newer-data');
    },
  );

  test('a member with other data is found', sweep, async () => {
    const zk = await install('differ', 'rebuild');
    const pod = await zk.follower();
    await (
      await zk.writer()
    )();
    // The member starts from a copy of its files without the first log, and with the zxid of the last write.
    const zxid = /Zxid: 0x(\w+)/.exec(await zk.inPod(pod, 'printf srvr | nc -w 2 127.0.0.1 2181'))?.[1];
    await zk.inPod(
      pod,
      `cd /data/zookeeper/version-2; rm log.*; mv "$(ls snapshot.* | tail -n 1)" snapshot.${zxid}; kill 1`,
    );

    await expect.poll(zk.findings, soon).toContainEqual(finding({ code: 'data-differ', host: pod }));
    expect(expectStatus(await zk.run('backup', `${zk.home}.tar.gz`), 0)).toContain(`${pod} has other data`);
    expectStatus(await zk.run('apply', '--rebuild', pod, '--yes'), 0);
    expectStatus(await zk.run('status'), 0);
  });
});
