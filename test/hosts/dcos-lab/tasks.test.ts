// Tasks on real Mesos. Other tests trust these tasks as judges, so this one shows that they notice a loss.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { patiently } from '../../support/dcos-lab/lost-masters.js';
import { keepingTasks, startFramework } from '../../support/dcos-lab/mesos-tasks.js';

const [master, agent] = ['172.31.16.60', '172.31.20.11'];

describe.skipIf(whyNoHosts() !== null)('tasks on real Mesos', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'coreos',
      mesos: 'real',
      masters: [master],
      privateAgents: [agent],
    });
  });
  afterAll(() => lab.end());

  test('only tasks with checkpoints survive a restart of their agent', async () => {
    const fragile = await startFramework(lab, [agent], { count: 1, checkpoint: false });
    const [before] = await fragile.processes([agent]);
    await keepingTasks(lab, [agent], () => lab.on(agent, 'systemctl restart dcos-mesos-slave'));
    expect(await fragile.updates()).toContainEqual(
      expect.objectContaining({ task: before?.task, state: 'TASK_LOST' }),
    );
    expect(await fragile.processes([agent])).not.toContainEqual(before);
    await fragile.stop();
  });

  test('a framework finds the next leader', async () => {
    await keepingTasks(lab, [agent], () => lab.on(master, 'systemctl restart dcos-mesos-master'));
  });

  test('a task that fails is reported, and started again', async () => {
    const options = { name: 'failing', count: 1, command: 'status=3; exit ${status}', partitionAware: true };
    const failing = await startFramework(lab, [agent], options);
    await expect
      .poll(failing.updates, patiently)
      .toContainEqual(expect.objectContaining({ task: 'failing.2', state: 'TASK_FAILED' }));
    expect(await lab.on(master, `curl -s http://${master}:5050/frameworks`)).toContain('PARTITION_AWARE');
    await failing.stop();
  });

  test('a job that ends a task fails, although the framework replaces the task', async () => {
    const endTask = 'kill "$(pgrep -n -x sleep)"';
    await expect(keepingTasks(lab, [agent], () => lab.on(agent, endTask))).rejects.toMatchObject({
      actual: [{ state: 'TASK_FAILED' }],
    });
  });
});
