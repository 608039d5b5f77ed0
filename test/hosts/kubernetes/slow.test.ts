// Each call of `kubectl` begins 8 s late. The tests mostly wait, so they run side by side.
// @module-tag sweep

import { describe, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();
const slowly = { concurrent: true, timeout: 3_000_000 };

describe.skipIf(lacking !== null)(`with a slow kubectl${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();

  test('init and status report what they do with a quick one', slowly, async ({ expect }) => {
    const zk = await installRelease(lab(), 'reads', 'status');
    const usual = await zk.findings();
    zk.beforeKubectl('sleep 8');
    const [init, status] = await Promise.all([
      zk.run('init', '--statefulset', 'zk', '--namespace', 'reads', '--output-file', 'slow.yaml'),
      zk.status(),
    ]);
    await zk.remove();
    expect(expectStatus(init, 0)).not.toMatch(/no-shell|no.answer|timed out|another server list/);
    expect(status).toMatchObject({ writes: 'yes', conflicts: [] });
    expect(status.members.map(({ running }) => running)).toEqual([true, true, true]);
    expect(status.checks?.findings.map(({ code }) => code)).toEqual(usual.map(({ code }) => code));
  });

  test('an exec that never answers is a timeout, and no run begins', slowly, async ({ expect }) => {
    const zk = await installRelease(lab(), 'silent', 'restart');
    zk.beforeKubectl('case " $* " in *" exec "*) sleep 600 ;; esac');
    const [status, apply] = await Promise.all([zk.status(), zk.run('apply', '--restart', '--yes')]);
    await zk.remove();
    expect(status).toMatchObject({ writes: 'yes', conflicts: [] });
    for (const text of [JSON.stringify(status), expectStatus(apply, 5)]) {
      expect(text).toMatch(/no answer within.*commandTimeout/);
      expect(text).not.toMatch(/no-shell|another server list|--gone/);
    }
  });

  test('all members restart', slowly, async ({ expect }) => {
    const zk = await installRelease(lab(), 'restart', 'restart');
    const before = Object.values(await zk.uids());
    zk.beforeKubectl('sleep 8');
    expectStatus(await zk.run('apply', '--restart', '--new-pods', '--yes'), 0);
    expect(Object.values(await zk.uids()).filter((uid) => !before.includes(uid))).toHaveLength(3);
    await zk.remove();
  });

  test('two crashing members are recovered', slowly, async ({ expect }) => {
    const zk = await installRelease(lab(), 'recover', 'rebuild');
    const { cluster } = await zk.status();
    await zk.write('/before', 20);
    const crashing = ['zk-1', 'zk-2'];
    const damage = 'echo rubbish >/data/zookeeper/version-2/currentEpoch; kill 1';
    await Promise.all(crashing.map((pod) => zk.inPod(pod, damage)));
    for (const pod of crashing)
      await expect.poll(() => zk.kubectl('get', 'pod', pod), soon).toContain('CrashLoopBackOff');
    zk.beforeKubectl('sleep 8');
    expectStatus(await zk.run('recover', '--confirm', cluster), 0);
    expect(await zk.count('/before')).toEqual([20, 20, 20]);
    await zk.remove();
  });
});
