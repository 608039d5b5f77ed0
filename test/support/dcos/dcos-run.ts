// The folder of a run on a DC/OS cluster that updates its agents. It needs no lab.

import { dcosRequest, planFrom } from '../run-model/plan-request.js';
import { writeFile } from 'node:fs/promises';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import { agentsTask } from '../../../src/platforms/dcos/tasks/agents/agents.js';
import { mesosAccess } from '../../../src/platforms/dcos/observe/services/mesos-access.js';
import { localTransport } from '../../../src/remote/local.js';
import { Journal } from '../../../src/engine/journal/journal.js';
import type { LiveReading } from '../../../src/engine/journal/live-state.js';
import { type RunFolder, runFolder } from '../../../src/engine/journal/run-folder.js';
import { settingsFor } from '../../../src/engine/contract/settings.js';
import { testCluster } from './task-context.js';

const agents = [11, 12, 13, 14, 15].map((last) => `172.31.20.${last}`);

/** The run: two agents are done and two are active. `fail` adds a failed agent. */
export async function dcosRun(
  home: string,
): Promise<{ readonly folder: RunFolder; readonly fail: () => Promise<void> }> {
  const folder = runFolder(home, '20991231-235959-dc05');
  const journal = await Journal.create(folder.journal, { now: Date.now, onRecord: () => undefined });
  const cluster = { ...testCluster, agents: { private: agents.slice(0, 3), public: agents.slice(3) } };
  const plan = planFrom({
    ...dcosRequest,
    cluster: cluster.name,
    current: sortedEnsemble(cluster.masters),
    change: { kind: 'target', addresses: ['10.0.0.1', '10.0.0.25', '10.0.0.3'] },
    leader: '10.0.0.3',
  });
  const transport = localTransport();
  const task = agentsTask({ cluster, transport }, mesosAccess({ cluster, transport }), 1);
  await journal.append({
    kind: 'run-started',
    schema: 'succession.journal/1',
    version: 'test',
    run: folder.run,
    purpose: 'apply',
    cluster: cluster.name,
    clusterFile: '/c.yaml',
    by: 'ana@ops',
    plan,
    settings: settingsFor(2000, 1000),
  });
  await journal.append({ kind: 'stage-started', stage: 1, epoch: 4, leader: '10.0.0.3', servers: [] });
  await journal.append({ kind: 'stage-done', stage: 1, ensemble: plan.to, epoch: 5 });
  await journal.append({
    kind: 'task-intent',
    id: task.id,
    task: task.kind,
    place: { when: 'after-stage', stage: 1 },
    sentence: task.sentence,
  });
  const progress = {
    kind: 'agents',
    total: 5,
    done: 2,
    atWork: agents.slice(2, 4),
    faults: [],
    leftMs: 90_000,
  } as const;
  const live: LiveReading = {
    schema: 'succession.live/1',
    at: Date.now(),
    pid: process.pid,
    gate: null,
    services: [],
    servicesAt: null,
    writeProbe: {
      acknowledged: 0,
      unknown: 0,
      readsMissing: 0,
      sinceLastWriteMs: null,
      longestGapMs: 0,
      unavailableMs: 0,
    },
    task: progress,
    pausing: false,
  };
  await writeFile(folder.live, JSON.stringify(live));
  return {
    folder,
    fail: async () => {
      const evidence = ['4 of 5 agents done', '172.31.20.13: docker ps ends with 1'];
      await journal.append({
        kind: 'task-acted',
        id: task.id,
        result: 'failed',
        evidence,
        agents: {
          ...progress,
          done: 4,
          atWork: [],
          faults: [{ agent: '172.31.20.13', seen: 'docker ps ends with 1' }],
        },
      });
      await journal.close();
      await writeFile(folder.live, JSON.stringify({ ...live, task: null }));
    },
  };
}
