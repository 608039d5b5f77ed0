import type { DcosCluster } from '../../../src/platforms/dcos/cluster-file.js';
import type { TaskContext } from '../../../src/engine/contract/task.js';
import type { TaskOutputs, TaskProgress } from '../../../src/engine/contract/task-data.js';

/** A DC/OS cluster with three masters of 1.9.10 and no agents. */
export const testCluster: DcosCluster = {
  schema: 'succession.cluster/1',
  name: 'test',
  platform: 'dcos',
  dcos: { version: '1.9.10', variant: 'open', security: 'disabled' },
  bootstrap: { address: '10.0.0.100', directory: '/root/dcos', generator: 'dcos_generate_config.sh' },
  masters: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
  agents: { private: [], public: [], only: [] },
  ssh: { sudo: 'none' },
};

/** The context of a task. Its clock advances with each wait, and it records the reported progress. */
export function testTask(outputs: TaskOutputs = {}): {
  readonly context: TaskContext;
  readonly said: readonly TaskProgress[];
} {
  const said: TaskProgress[] = [];
  let elapsedMs = 0;
  const context: TaskContext = {
    run: 'test',
    clusterFile: 'my cluster.yaml',
    id: 'test-1.task',
    outputs,
    signal: new AbortController().signal,
    now: () => elapsedMs,
    elapsedMs: () => elapsedMs,
    sleep: async (ms) => {
      elapsedMs += ms;
    },
    progress: (progress) => said.push(progress),
    journal: { tasks: () => [], append: () => Promise.resolve() },
    pauseRequested: () => false,
    areClientsReady: false,
    allowsTaskLoss: false,
    ask: () => Promise.resolve({ kind: 'unanswered' }),
  };
  return { context, said };
}
