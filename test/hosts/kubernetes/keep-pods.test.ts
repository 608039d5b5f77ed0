// Which pods `apply --restart` keeps, and the sessions of clients, on a real Kubernetes cluster. kazoo is the judge.
// @module-tag long

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { sweep } from '../../support/all-cases.js';
import { runKilled } from '../../support/commands/run-killed.js';
import { expectStatus, installRelease, labOfFile, type Release } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();
const keepPods = ['apply', '--restart', '--keep-pods', '--yes'];
const because = (reason: string) => expect.stringContaining(reason) as unknown;
const restarts = (zk: Release) =>
  zk.kubectl('get', 'pods', '-o', 'jsonpath={.items[*].status.containerStatuses[0].restartCount}');

describe.skipIf(lacking !== null)(`a restart${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();
  const install = async (namespace: string, values: object = {}) => {
    const zk = await installRelease(lab(), namespace, 'restart', values);
    onTestFinished(async () => {
      await zk.remove();
    });
    return zk;
  };

  test('of an unchanged StatefulSet saves the data, and keeps all pods and sessions', async () => {
    const zk = await install('kept', { whitelist: 'srvr,mntr,ruok,cons' });
    const [uids, verdict] = [await zk.uids(), await zk.writer(3, 3, 18)];
    expect(expectStatus(await zk.run('plan', '--restart', '--new-pods'), 0)).toContain(
      'Up to 18 client sessions can expire',
    );

    const report = expectStatus(await zk.run('apply', '--restart', '--yes'), 0);

    expect(await verdict()).toMatchObject({ lost: [0, 0, 0], elections: 1, sessionsLost: 0 });
    expect(report).toContain('All 18 client sessions from before the run survived');
    expect(await zk.uids()).toEqual(uids);
    expect(await restarts(zk)).toBe('1 1 1');
    expect(report).not.toContain('can expire');
    const saved = await zk.inPod('zk-0', 'ls /data/zookeeper/succession-backup');
    expect(expectStatus(await zk.run('backups'), 0)).toContain(saved.trim());
  });

  test('makes a new pod where a ConfigMap or a Secret has changed, so that the change is in force', async () => {
    const zk = await install('inputs', { updateStrategy: 'OnDelete' });
    await zk.kubectl('create', 'configmap', 'conf', '--from-literal=ZOO_A=1', '--from-literal=ZOO_B=1');
    await zk.kubectl('create', 'secret', 'generic', 'login', '--from-literal=ZOO_C=1');
    // As in Bitnami's chart, a file on an emptyDir is written once for each pod.
    const prepare = {
      name: 'prepare',
      image: 'localhost/zookeeper:test',
      imagePullPolicy: 'Never',
      command: ['sh', '-c', 'env | grep ^ZOO_ | sort | xargs >/tmp/prepared'],
      envFrom: [{ configMapRef: { name: 'conf' } }, { secretRef: { name: 'login' } }],
      volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }],
    };
    const patch = JSON.stringify({ spec: { template: { spec: { initContainers: [prepare] } } } });
    await zk.kubectl('patch', 'statefulset', 'zk', '-p', patch);
    const pod = await zk.follower();
    const restart = async () => {
      const before = await zk.uids();
      const said = expectStatus(await zk.run('apply', '--restart', pod, '--yes', '--no-backup'), 0);
      const isNew = (await zk.uids())[pod] !== before[pod];
      return [isNew, (await zk.inPod(pod, 'cat /tmp/prepared')).trim(), said];
    };

    expect(await restart()).toEqual([true, 'ZOO_A=1 ZOO_B=1 ZOO_C=1', because('with the new template')]);
    expect(expectStatus(await zk.run('plan', '--restart', pod), 0)).toContain('only the containers');
    const saved = join(zk.home, 'kept.json');
    writeFileSync(saved, (await zk.run('plan', '--restart', pod, '-o', 'json')).out);
    await zk.kubectl(
      'patch',
      'configmap',
      'conf',
      '--type=json',
      '-p',
      '[{"op":"remove","path":"/data/ZOO_B"}]',
    );
    expect(expectStatus(await zk.run('apply', saved, '--yes'), 5)).toContain('the plan keeps the pod, but');
    expect(await restart()).toEqual([true, 'ZOO_A=1 ZOO_C=1', because('the ConfigMap conf has changed')]);
    await zk.kubectl('patch', 'secret', 'login', '-p', '{"stringData":{"ZOO_C":"not-to-be-shown"}}');
    await zk.kubectl('label', 'pod', pod, 'touched=later');
    const afterSecret = await restart();
    expect(afterSecret).toEqual([
      true,
      'ZOO_A=1 ZOO_C=not-to-be-shown',
      because('the Secret login has changed'),
    ]);
    expect(afterSecret[2]).not.toContain('not-to-be-shown');
    expect(await zk.inPod(pod, 'ls /data/zookeeper')).not.toContain('succession-backup');

    await zk.kubectl('delete', 'configmap', 'conf');
    expect(expectStatus(await zk.run('apply', '--restart', pod, '--yes'), 5)).toContain(
      'conf does not exist',
    );
  });

  test('of the pods counts the sessions that kazoo has lost', sweep, async () => {
    const zk = await install('counted', { whitelist: 'srvr,mntr,ruok,cons' });
    const verdict = await zk.writer(3, 3, 18);
    const report = expectStatus(await zk.run('apply', '--restart', '--new-pods', '--yes'), 0);
    const { sessionsLost } = await verdict();
    expect(report).toContain(
      sessionsLost === 0 ? 'All 18 client sessions' : `${sessionsLost} of 18 client sessions did not survive`,
    );
    expect(report.includes('Clients connect as before')).toBe(sessionsLost === 0);
  });

  test(
    'of the containers survives kill -9, leaves a new template alone, and waits for a delayed start',
    sweep,
    async () => {
      const zk = await install('killed', { updateStrategy: 'OnDelete' });
      await zk.helm({ whitelist: 'srvr,mntr,ruok,conf' });
      const [uids, verdict] = [await zk.uids(), await zk.writer()];
      const { end } = await runKilled(
        zk.home,
        keepPods,
        { chosen: ['step-intent', 'step-acted'], each: 'step-' },
        zk.killed,
      );
      expectStatus(end, 0);
      expect(expectStatus(await zk.run('show'), 0)).toContain(
        'has not seen whether their sessions have survived',
      );
      expect(await restarts(zk)).toBe('1 1 1');

      const again = expectStatus(await zk.run('apply', '--restart', 'zk-0', '--keep-pods', '--yes'), 0);
      expect(again).toContain('will not get the new template');
      expect(again).toContain('delays the next start');
      expect(await restarts(zk)).toBe('2 1 1');
      expect(await zk.uids()).toEqual(uids);
      expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
    },
  );

  test(
    'of a container works below a waiting shell, and is refused beside another process',
    sweep,
    async () => {
      const zk = await install('wrapped', { updateStrategy: 'OnDelete' });
      const wrap = async (rest: string) => {
        const containers = [
          { name: 'zookeeper', command: ['sh', '-c', `/opt/zookeeper/start-server.sh ${rest}`] },
        ];
        const spec = { containers, terminationGracePeriodSeconds: 1 };
        await zk.kubectl(
          'patch',
          'statefulset',
          'zk',
          '-p',
          JSON.stringify({ spec: { template: { spec } } }),
        );
        await zk.kubectl('delete', 'pod', 'zk-0');
        await zk.whenWhole();
        return zk.run('apply', '--restart', 'zk-0', '--keep-pods', '--yes');
      };
      expect(expectStatus(await wrap('& sleep infinity'), 5)).toContain('could keep its container running');
      expect(await zk.modes()).not.toContain('none');
      expect(expectStatus(await zk.run('plan', '--restart', 'zk-0'), 0)).toMatch(
        /new pod, because .* could keep/,
      );
      expectStatus(await wrap('; exit 1'), 0);
      expect(await restarts(zk)).toBe('1 0 0');
    },
  );
});
