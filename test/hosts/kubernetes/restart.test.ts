// `apply --restart` on a real Kubernetes cluster, with real Helm. kazoo is the judge.

import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes, type Rights } from '../../../tools/kubernetes-lab/lab.js';
import { cases, long, sweep } from '../../support/all-cases.js';
import {
  expectStatus,
  installRelease,
  labOfFile,
  quickOptions,
  soon,
  switchContext,
} from '../../support/kubernetes-release.js';
import { runKilled } from '../../support/commands/run-killed.js';

const lacking = whyNoKubernetes();
const restart = ['apply', '--restart', '--yes'];
const newPods = [...restart, '--new-pods'];

describe.skipIf(lacking !== null)(`pods restart${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();
  const install = async (namespace: string, values: object = {}, rights: Rights = 'restart') => {
    const zk = await installRelease(lab(), namespace, rights, values);
    onTestFinished(async () => {
      await zk.remove();
    });
    return zk;
  };

  test('a new template is rolled out with one election, beside a sidecar, whatever the current context is', async () => {
    const zk = await install('rollout', { updateStrategy: 'OnDelete', exporter: true });
    switchContext(zk);
    const address = await zk.kubectl('get', 'pod', 'zk-0', '-o', 'jsonpath={.status.podIP}');
    const route = lab().admin(['ip', '-n', 'laptop', 'route', 'get', address]);
    await expect(route).rejects.toThrow('unreachable');
    await zk.helm({ whitelist: 'srvr,mntr,ruok,conf' });
    expect(await zk.findings()).toContainEqual(expect.objectContaining({ code: 'new-template' }));
    const verdict = await zk.writer();

    expectStatus(await zk.run(...restart), 0);

    expect(await verdict()).toMatchObject({ lost: [0, 0, 0], elections: 1 });
    for (const pod of ['zk-0', 'zk-1', 'zk-2'])
      expect(await zk.inPod(pod, 'cat /tmp/zoo.cfg')).toContain('ruok,conf');
    await zk.expectAsInstalled();
  });

  // The API server refuses like this if the kubelet updates the pod during the request. A test can't time that, so a script in
  // front of kubectl gives this answer, for all of the leader's step.
  test(
    'a leader is evicted in a further step, if that is refused after its server has ended',
    long,
    async () => {
      const zk = await install('refused');
      const before = await zk.uids();
      zk.beforeKubectl(`case "$*" in */eviction*)
      body=$(cat)
      steps=$(cat "$SUCCESSION_HOME"/runs/*/journal.jsonl | grep -c '"step-intent"')
      case "$steps $body" in *dryRun*) ;; '3 '*)
        echo "Error from server (TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget." >&2
        exit 1
      esac
      echo "$body" | PATH=\${PATH#*:} kubectl "$@"
      exit
    esac`);
      const verdict = await zk.writer();

      expect(expectStatus(await zk.run(...newPods), 0)).toMatch(/1\.4 restart zk-\d: it is a follower/);

      expect(await verdict()).toMatchObject({ lost: [0, 0, 0], elections: 1 });
      expect(Object.entries(await zk.uids()).filter(([pod, uid]) => before[pod] !== uid)).toHaveLength(3);
    },
  );

  test.for(cases(['OrderedReady'], ['Parallel']))(
    'after kill -9, no pod has ended twice: %s',
    sweep,
    async (policy) => {
      const zk = await install(`killed-${policy.toLowerCase()}`, { podManagementPolicy: policy });
      const creations = async () =>
        (await zk.kubectl('get', 'events', '--field-selector=reason=Scheduled', '-o', 'name'))
          .trim()
          .split('\n');
      const verdict = await zk.writer();

      const { end, records } = await runKilled(
        zk.home,
        newPods,
        { chosen: ['step-acted', 'step-acted', 'step-acted'], each: '' },
        zk.killed,
      );

      expectStatus(end, 0);
      expect(records.filter((record) => record.startsWith('step-acted'))).toHaveLength(3);
      expect(await creations()).toHaveLength(6);
      expect(await verdict()).toMatchObject({ lost: [0, 0, 0], elections: 1 });
      await zk.expectAsInstalled();
      await expect.poll(() => lab().admin(['sh', '-c', 'pgrep -f "[p]ort-forward" || :']), soon).toBe('');
    },
  );

  test.each(cases(['rebuild'], ['restart']))(
    'a template that does not start stops the run at one pod, and its correction lets it go on, with the rights of a %s',
    long,
    async (rights) => {
      const zk = await install(`broken-${rights}`, { updateStrategy: 'OnDelete' }, rights);
      const before = await zk.uids();
      const verdict = await zk.writer();
      // No comparison accounts for this file, so the crashed pod is saved before its next start.
      for (const pod of Object.keys(before))
        await zk.inPod(pod, 'echo unknown >/data/zookeeper/version-2/saved.tgz');
      await zk.helm({ javaOptions: '-XX:+NoSuchOption' });

      const stopped = expectStatus(await zk.run(...restart), 4);

      expect(stopped).toContain('Java refuses one of its options');
      const crashed = Object.entries(await zk.uids()).flatMap(([pod, uid]) =>
        before[pod] === uid ? [] : [pod],
      );
      expect(crashed).toHaveLength(1);
      await zk.helm({ javaOptions: `${quickOptions} -Xss512k` });
      const resumed = expectStatus(await zk.run('resume'), 0);
      expect(resumed.includes('are not kept before its start'), resumed).toBe(rights === 'restart');
      if (rights === 'rebuild')
        expect(
          await zk.inPod(crashed[0] ?? '', 'ls /data/zookeeper/succession-backup/disk-*/version-2'),
        ).toMatch(/log\.[^]*saved\.tgz/);
      expect(await verdict()).toMatchObject({ lost: [0, 0, 0], elections: 1 });
      expect(await zk.findings()).not.toContainEqual(expect.objectContaining({ code: 'new-template' }));
    },
  );

  test(
    'a run ends no further pod after the size was changed, or the StatefulSet was created again',
    sweep,
    async () => {
      const zk = await install('changed', { updateStrategy: 'OnDelete' });
      await zk.killed(zk.home, { begins: 'step-done' }, restart).end;
      const uids = await zk.uids();
      await zk.helm({ listed: 5 });
      expect(expectStatus(await zk.run('resume'), 4)).toContain('would change the server list');

      await zk.helm({ listed: 0 });
      await zk.kubectl('delete', 'statefulset', 'zk', '--cascade=orphan');
      await zk.helm({});
      expect(expectStatus(await zk.run('resume'), 4)).toContain('it was created again');
      expect(await zk.uids()).toEqual(uids);
    },
  );

  test('a pod that is Ready but does not serve is found, and restarts first', sweep, async () => {
    const zk = await install('idle');
    const pod = await zk.follower();
    // Its election port stays open, but it reaches nobody, and nobody reaches it.
    const address = await zk.kubectl('get', 'pod', pod, '-o', 'jsonpath={.status.podIP}');
    const rules = `table bridge cut { chain cut { type filter hook forward priority 0; ip saddr ${address} drop; ip daddr ${address} drop; }; }`;
    await lab().admin(['nft', '-f', '-'], rules);
    await expect
      .poll(zk.findings, soon)
      .toContainEqual(expect.objectContaining({ code: 'ready-not-serving', host: pod }));

    expectStatus(await zk.run('apply', '--restart', pod, '--yes'), 0);

    expect(await zk.modes()).not.toContain('none');
  });
});
