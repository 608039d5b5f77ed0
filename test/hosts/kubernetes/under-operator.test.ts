// Repairs of a StatefulSet that an operator owns. tools/kubernetes-lab/operator.ts stands in for the operators.
// @module-tag long

import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { type Maker, startOperator } from '../../../tools/kubernetes-lab/operator.js';
import { type CommandEnd, follow } from '../../support/commands/command.js';
import { expectStatus, installRelease, labOfFile, soon } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();

const recovery = ['recover', '--from-file', 'saved.tar.gz'];
const word = ['--ignore', 'operator'];

describe.skipIf(lacking !== null)(`under an operator${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();

  async function install(namespace: string, maker: Maker, values: object = {}) {
    const zk = await installRelease(lab(), namespace, 'rebuild', values);
    const operator = await startOperator(lab(), namespace, maker);
    onTestFinished(async () => {
      await operator.end();
      await zk.remove();
    });
    /** Expects the exit status, and lets an administrator type the printed line of `kubectl` that has `part`. */
    const type = async (end: CommandEnd, status: number, part: string): Promise<string> => {
      const printed = expectStatus(end, status);
      const lines = `${end.out}\n${end.err}`.match(/kubectl --.*/g) ?? [];
      const line = lines.find((one) => one.includes(part));
      expect(line, end.out + end.err).toBeDefined();
      await lab().admin(['sh', '-c', line ?? '']);
      return printed;
    };
    /** Wakes the operator when a second pod works on a disk. */
    const wakeDuring = async (...args: string[]): Promise<CommandEnd> => {
      const { end } = zk.begin(...args);
      await expect.poll(() => zk.kubectl('get', 'pods', '-o', 'name'), soon).toContain('-succession');
      await operator.wake();
      return end;
    };
    const save = async (): Promise<void> => {
      await zk.write('/saved', 200);
      expectStatus(await zk.run('backup', 'saved.tar.gz'), 0);
      await zk.deleteAll('/saved');
    };
    const confirmed = [...recovery, '--confirm', (await zk.status()).cluster];
    return { zk, operator, type, wakeDuring, save, confirmed };
  }

  test('Strimzi: repairs are refused while it runs, and finish while it is paused', async () => {
    const { zk, operator, type, save, confirmed } = await install('paused', 'strimzi');
    await operator.showTo('rebuild');
    await save();
    const uids = await zk.uids();
    const rebuild = ['apply', '--rebuild', await zk.follower()];

    expect(expectStatus(await zk.run(...rebuild, '--dry-run'), 0)).toContain('or add --ignore operator');
    expect(expectStatus(await zk.run(...recovery, '--dry-run'), 0)).toContain('or add --ignore operator');
    expect(expectStatus(await zk.run(...confirmed), 5)).toContain('the Kafka zk runs');
    await type(await zk.run(...rebuild, '--yes'), 5, 'pause-reconciliation=true');
    expect(expectStatus(await zk.run('apply', '--replicas', '5', '--yes', ...word), 5)).toContain(
      'change the size in the Kafka zk',
    );
    expect(await zk.uids()).toEqual(uids);
    expect(await zk.findings()).toContainEqual(
      expect.objectContaining({ code: 'operator-owned', effect: 'advice' }),
    );

    const verdict = await zk.writer();
    expect(expectStatus(await zk.run(...rebuild, '--yes'), 0)).toContain('Start the operator again');
    expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
    await type(await zk.run(...confirmed), 0, 'pause-reconciliation=false');

    expect(await zk.count('/saved')).toEqual([200, 200, 200]);
    expect(await zk.findings()).toContainEqual(
      expect.objectContaining({ code: 'operator-owned', effect: 'no-run' }),
    );
  });

  test('Strimzi: it wakes during a rebuild, and deletes the other pods', async () => {
    const { zk, operator, type, wakeDuring } = await install('deleting', 'strimzi');
    await operator.showTo('rebuild');
    await type(await zk.run('status'), 0, 'pause-reconciliation=true');
    await operator.want({ revision: 'new' });
    const verdict = await zk.writer();

    const stopped = await wakeDuring('apply', '--rebuild', await zk.follower(), '--yes');

    expect(expectStatus(stopped, 4)).toContain('Only when this run has ended, start the operator again');
    expectStatus(await zk.run('rollback'), 5);
    expectStatus(await zk.run('resume'), 5);
    await type(stopped, 4, 'pause-reconciliation=true');
    expectStatus(await zk.run('resume', '--ignore', 'clients'), 0);
    expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
  });

  test('Strimzi: it wakes during a recovery, and again when the pods serve', async () => {
    const { zk, operator, type, wakeDuring, save, confirmed } = await install('twice', 'strimzi');
    await operator.showTo('rebuild');
    await save();
    await type(await zk.run(...confirmed), 5, 'pause-reconciliation=true');
    await operator.want({ revision: 'new' });

    await type(await wakeDuring(...confirmed), 4, 'pause-reconciliation=true');
    expect(await zk.modes()).toEqual(['none', 'none', 'none']);
    await operator.want({ revision: 'newer' });
    const resumed = zk.begin('resume');
    // kazoo gives up if no name resolves.
    const resolve = 'for n in 0 1 2; do getent hosts zk-$n.zk-headless.twice.svc.cluster.local || exit; done';
    const resolves = async () => (await follow(lab().spawn('client.sh', ['sh', '-c', resolve])).end).status;
    await expect.poll(resolves, soon).toBe(0);
    const verdict = await zk.writer();
    await operator.wake();
    await type(await resumed.end, 4, 'pause-reconciliation=true');
    expectStatus(await zk.run('resume'), 0);

    expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
    expect(await zk.count('/saved')).toEqual([200, 200, 200]);
  });

  test('Pravega: it wakes during a rebuild, and begins a rollout', async () => {
    const { zk, operator, type, wakeDuring } = await install('rollout', 'pravega', {
      podManagementPolicy: 'OrderedReady',
    });
    const rebuild = ['apply', '--rebuild', await zk.follower(), '--yes'];
    expect(await type(await zk.run(...rebuild), 5, '--all-namespaces')).toContain('may run');
    await operator.showTo('rebuild');
    await type(await zk.run(...rebuild), 5, '--replicas=0');
    await operator.want({ revision: 'new' });
    const verdict = await zk.writer();

    await type(await wakeDuring(...rebuild), 4, '--replicas=0');
    await zk.kubectl('rollout', 'status', 'statefulset/zk', '--timeout=240s');
    await type(await zk.run('resume', '--ignore', 'clients'), 0, '--replicas=1');

    expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
  });

  test('Pravega: the printed commands lead to a recovery although a pod is missing', async () => {
    const { zk, operator, type, save, confirmed } = await install('ordered', 'pravega', {
      podManagementPolicy: 'OrderedReady',
    });
    await operator.showTo('rebuild');
    await save();
    await type(await zk.run('status'), 0, '--replicas=0');
    await zk.inPod('zk-0', 'echo damaged >/data/zookeeper/version-2/currentEpoch');
    await zk.kubectl('delete', 'pod', 'zk-0');
    await expect
      .poll(() => zk.kubectl('get', 'pod', 'zk-0', '--ignore-not-found'), soon)
      .toContain('CrashLoopBackOff');
    await zk.kubectl('delete', 'pod', 'zk-1');

    await type(await zk.run(...confirmed), 5, '--cascade=orphan');
    await expect.poll(() => zk.modes(['zk-1', 'zk-2']), soon).not.toContain('none');
    await type(await zk.run(...confirmed), 0, '--replicas=1');

    expect(await zk.count('/saved')).toEqual([200, 200, 200]);
  });

  test('Stackable: by the user’s word, and it shrinks the StatefulSet during a recovery', async () => {
    const { zk, operator, type, wakeDuring, save, confirmed } = await install('unseen', 'stackable');
    await save();
    await type(await zk.run(...confirmed), 5, '"reconciliationPaused":true');
    expect(expectStatus(await zk.run(...confirmed), 5)).toContain(
      'repeat the command with --ignore operator',
    );
    await operator.want({ replicas: 1 });

    await type(await wakeDuring(...confirmed, ...word), 4, '"reconciliationPaused":true');
    expectStatus(await zk.run('resume'), 5);
    const stopped = await zk.run('resume', ...word);
    expect(expectStatus(stopped, 4)).toContain('set the size in the ZookeeperCluster zk back to 3');
    expect(await zk.modes()).toEqual(['none', 'none', 'none']);
    await operator.want({ replicas: 3 });
    await operator.wake();
    await type(await zk.run('resume'), 5, '"reconciliationPaused":true');
    await type(await zk.run('resume', ...word), 0, '"reconciliationPaused":false');

    expect(await zk.count('/saved')).toEqual([200, 200, 200]);
  });

  test('Stackable: its rollout waits for the held pod, and the printed commands lead to a rollback', async () => {
    const { zk, operator, type } = await install('held', 'stackable');
    await operator.showTo('rebuild');
    await type(await zk.run('status'), 0, '"reconciliationPaused":true');
    await operator.want({ revision: 'new' });
    const verdict = await zk.writer();
    const pod = await zk.follower();

    const { end } = zk.begin('apply', '--rebuild', pod, '--yes');
    await expect
      .poll(() => zk.kubectl('get', 'pod', pod, '-o', 'jsonpath={.metadata.finalizers}'), {
        ...soon,
        interval: 100,
      })
      .not.toBe('');
    await operator.wake();
    await type(await end, 4, '"reconciliationPaused":true');
    await type(await zk.run('rollback'), 4, 'OnDelete');
    await type(await zk.run('rollback'), 0, '"reconciliationPaused":false');

    expect(await verdict()).toMatchObject({ lost: [0, 0, 0] });
  });
});
