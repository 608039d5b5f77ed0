// Dynamic server lists that the scripts of a chart have left broken, on a real Kubernetes cluster. Each test types what `status`
// prints, and kazoo then counts the znodes on each pod.
// @module-tag long

import { describe, expect, onTestFinished, test } from 'vitest';
import { isListFault } from '../../../src/engine/contract/member-checks.js';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();
const all = ['zk-0', 'zk-1', 'zk-2'];
/** As Pravega's operator makes them. */
const values = { dynamicList: true, podManagementPolicy: 'OrderedReady', publishNotReadyAddresses: false };
const listFile = '$(sed -n s/^dynamicConfigFile=//p /data/conf/zoo.cfg)';

describe.skipIf(lacking !== null)(`a dynamic server list${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();
  const install = async (namespace: string) => {
    const zk = await installRelease(lab(), namespace, 'rebuild', values);
    onTestFinished(async () => {
      await zk.remove();
    });
    await zk.write('/kept', 50);
    const restarts = (pod: string) =>
      zk.kubectl('get', 'pod', pod, '-o', 'jsonpath={.status.containerStatuses[0].restartCount}');
    const end = async (pod: string, script = 'true') => {
      const before = await restarts(pod);
      await zk.inPod(pod, `${script} && kill 1`).catch(() => 'the container has ended first');
      await expect.poll(() => restarts(pod), soon).not.toBe(before);
    };
    /** Waits until the headline of `status` has these words, and returns its text. */
    const seen = async (expected: string) => {
      let out = '';
      const headline = async () => {
        ({ out } = await zk.run('status'));
        return /(?:Failing|At risk): [^.]*/.exec(out.replaceAll(/\s+/g, ' '))?.[0] ?? out;
      };
      await expect.poll(headline, soon).toContain(expected);
      expect(out).not.toContain('--replicas N');
      return out;
    };
    return {
      ...zk,
      end,
      reconfig: (...words: string[]) =>
        zk.kubectl(
          'exec',
          'zk-0',
          '--',
          'bash',
          '-c',
          '. /scripts/common.sh; DOMAIN=localhost client reconfig "$@"',
          '-',
          ...words,
        ),
      whenCrashing: (pod: string) =>
        expect.poll(() => zk.kubectl('get', 'pod', pod), soon).toMatch(/CrashLoopBackOff|Error/),
      /** Types the lines under "What to do" into a shell. */
      follow: async (expected: string) => {
        const out = await seen(expected);
        const lines =
          out.slice(out.lastIndexOf('\nWhat to do')).match(/^ +(?:kubectl|printf|sleep) .*/gm) ?? [];
        expect(lines, out).not.toEqual([]);
        await lab().admin(['sh', '-ec', lines.join('\n')]);
        return out;
      },
      recover: async (expected: string) => {
        const out = await seen(expected);
        const [cluster = ''] = out.split(':');
        expect(out).toMatch(/^ +\S*succession recover(?: --cluster \S+)?$/m);
        expectStatus(await zk.run('recover', '--confirm', cluster), 0);
      },
      expectWhole: async (pods = all) => {
        await zk.whenWhole(pods);
        const state = async () => {
          const { verdict, conflicts, checks } = await zk.status('--deep');
          return { verdict, conflicts, faults: checks?.findings.filter(isListFault) };
        };
        const verdict = pods.length === 3 ? 'healthy' : 'at-risk';
        await expect.poll(state, soon).toEqual({ verdict, conflicts: [], faults: [] });
        expect(await zk.count('/kept', pods)).toEqual(pods.map(() => 50));
      },
    };
  };

  test('takes a pod back that has dropped out, or has stayed an observer', async () => {
    const zk = await install('dropped');
    await zk.reconfig('-remove', '2');
    await zk.end('zk-1');
    await zk.whenCrashing('zk-1');
    for (const change of [['--rebuild', 'zk-1'], ['--restart']])
      expect(expectStatus(await zk.run('apply', ...change, '--yes'), 5)).not.toContain('--replicas');
    expect(await zk.follow('not-in-list on zk-1')).toContain('My id 2 not in the peer list');
    await zk.expectWhole();
    expect(await zk.inPod('zk-1', 'ls /data/version-2.*')).toContain('log.');

    await zk.reconfig('-remove', '3');
    await expect.poll(() => zk.modes(['zk-2']), soon).toEqual(['follower']);
    await zk.follow('not-in-list on zk-2');
    await zk.expectWhole();

    await zk.inPod('zk-2', 'touch /data/no-promotion');
    await zk.reconfig('-add', 'server.3=zk-2.zk-headless.dropped.svc.cluster.local:2888:3888:observer;2181');
    await expect.poll(() => zk.modes(['zk-2']), soon).toEqual(['observer']);
    await zk.follow('stays-observer on zk-2');
    await zk.expectWhole();
  });

  test('gives a pod its own name, if the list has it in another domain', async () => {
    const zk = await install('domain');
    await zk.reconfig('-add', 'server.2=zk-1.zk-headless.old.svc.cluster.local:2888:3888:participant;2181');
    await zk.follow('not-in-list on zk-1');
    await zk.expectWhole();
  });

  test('gives a pod with a wrong file the committed list', async () => {
    const zk = await install('stale');
    await zk.inPod('zk-1', `sed -i '/^server.2=/!d' ${listFile}`);
    await zk.follow('stale-list on zk-1');
    await zk.expectWhole();

    await zk.end('zk-2', `sed -i '/^server.3=/d' ${listFile}`);
    await zk.whenCrashing('zk-2');
    await zk.follow('stale-list on zk-2');
    await zk.expectWhole();

    // What the start script leaves on an empty volume while no pod is Ready.
    const alone = `grep ^server.1= ${listFile} >/tmp/own && mv /tmp/own /data/zoo.cfg.dynamic`;
    const empty = `rm -r /data/version-2 && echo dynamicConfigFile=/data/zoo.cfg.dynamic >/data/conf/zoo.cfg`;
    await zk.end('zk-0', `${alone} && ${empty}`);
    await expect
      .poll(async () => (await zk.modes()).filter((mode) => mode === 'leader'), soon)
      .toHaveLength(2);
    await zk.follow('own-ensemble on zk-0');
    await zk.expectWhole();
  });

  test('loses the entries of pods that have gone, and takes them back with their claims', async () => {
    const zk = await install('gone');
    await zk.kubectl('scale', 'statefulset/zk', '--replicas=1');
    await zk.kubectl('wait', '--for=delete', 'pod/zk-1', 'pod/zk-2', '--timeout=120s');
    await zk.follow('entry-without-pod on zk-1 and zk-2');
    await zk.expectWhole();

    await zk.kubectl('scale', 'statefulset/zk', '--replicas=2');
    await zk.kubectl('wait', '--for=delete', 'pod/zk-2', '--timeout=120s');
    await zk.whenWhole(['zk-0', 'zk-1']);
    await zk.follow('entry-without-pod on zk-2');
    await zk.expectWhole(['zk-0', 'zk-1']);

    await zk.kubectl('scale', 'statefulset/zk', '--replicas=3');
    await expect.poll(() => zk.inPod('zk-2', `cat ${listFile}`), soon).not.toContain('server.3');
    await zk.follow('not-in-list on zk-2');
    await zk.expectWhole();
  });

  test('is repaired one pod at a time, down from a single voter', async () => {
    const zk = await install('two');
    for (const id of ['3', '2']) await zk.reconfig('-remove', id);
    await expect.poll(() => zk.inPod('zk-1', `cat ${listFile}`), soon).not.toContain('server.2');
    for (const pod of ['zk-2', 'zk-1']) await zk.end(pod);
    for (const pod of ['zk-2', 'zk-1']) await zk.whenCrashing(pod);
    await zk.follow('not-in-list on zk-1 and zk-2');
    await expect.poll(() => zk.inPod('zk-0', `cat ${listFile}`), soon).toMatch(/^server\.2=.*participant/m);
    await expect.poll(() => zk.modes(['zk-1']), soon).toEqual(['follower']);
    await zk.follow('not-in-list on zk-2');
    await zk.expectWhole();
  });

  test('stays whole if a pod returns empty or is rebuilt', async () => {
    const zk = await install('empty');
    await zk.kubectl('delete', 'pvc/data-zk-1', 'pod/zk-1');
    await zk.expectWhole();
    expectStatus(await zk.run('apply', '--rebuild', 'zk-2', '--yes'), 0);
    await zk.expectWhole();
  });

  test('is written anew by a recovery, for pods that are empty or have gone', async () => {
    const zk = await install('lost');
    await zk.kubectl('scale', 'statefulset/zk', '--replicas=1');
    await zk.kubectl('wait', '--for=delete', 'pod/zk-1', 'pod/zk-2', '--timeout=120s');
    await zk.kubectl('delete', 'pvc', 'data-zk-1', 'data-zk-2');
    await zk.kubectl('scale', 'statefulset/zk', '--replicas=2');
    await zk.recover('entry-without-pod on zk-2; empty-pod on zk-1');
    await zk.expectWhole(['zk-0', 'zk-1']);
  });
});
