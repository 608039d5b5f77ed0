import { expect, test } from 'vitest';
import { testCluster, testTask } from '../../../../test/support/dcos/task-context.js';
import { describeEnsemble, sortedEnsemble } from '../../../model/ensemble.js';
import type { Transport } from '../../../remote/transport.js';
import { rolloutSchema } from '../cluster-file.js';
import { checkHosts } from './check-hosts.js';
import { preflightOf } from './check-subject.js';

const from = sortedEnsemble(testCluster.masters);
const [good, silent] = ['10.1.0.1', '10.1.0.2'];

function answer(address: string, command: string): string {
  if (command.includes('say now')) return `now=${Date.now()}`;
  const role = testCluster.masters.includes(address) ? 'master' : 'slave';
  const list = `serversSpec=${describeEnsemble(from)}\nmasters=${JSON.stringify(testCluster.masters)}`;
  return `root=yes\ndockerFault=\nversion=1.9.10\n${list}\nroles=${role}\nisInterrupted=no`;
}

test.each([
  [0, [silent]],
  [1, []],
])('an agent whose clock is not read counts against a failure budget of %i', async (failureBudget, hosts) => {
  const transport: Transport = {
    run: async (address, command) =>
      address === silent && command.includes('say now')
        ? { kind: 'unknown', reason: 'no connection' }
        : { kind: 'exited', status: 0, stdout: answer(address, command), stderr: '' },
    close: () => Promise.resolve(),
  };
  const agentsRollout = rolloutSchema.parse({ failureBudget });
  const cluster = { ...testCluster, agents: { private: [good, silent], public: [] }, agentsRollout };
  const noMesos = {
    clientThrough: () => async () => ({ kind: 'refused', reason: '' }) as const,
    loginFailure: async () => null,
  };
  const plan = { from, down: [], stages: [] };
  const found = await checkHosts(preflightOf({ cluster, transport }, plan, testTask().context, noMesos));
  expect(found.problems.map(({ host }) => host).filter((host) => host !== cluster.bootstrap.address)).toEqual(
    hosts,
  );
  expect(found.outputs).toMatchObject({ knownAgents: [good, silent], agentsLeft: [{ agent: silent }] });
  expect(found.notes[0]).toContain("succession agents --cluster 'my cluster.yaml'");
});

test('an agent whose faults are ignored is not counted among those that are well', async () => {
  const transport: Transport = {
    run: async (address, command) => {
      const right = answer(address, command);
      const wrong = right
        .replace('1.9.10', '1.9.9')
        .replace(/serversSpec=.*\nmasters=.*/, 'serversSpec=\nmasters=');
      return { kind: 'exited', status: 0, stdout: address === silent ? wrong : right, stderr: '' };
    },
    close: () => Promise.resolve(),
  };
  const agentsRollout = rolloutSchema.parse({ failureBudget: 1 });
  const cluster = { ...testCluster, agents: { private: [good, silent], public: [] }, agentsRollout };
  const noMesos = {
    clientThrough: () => async () => ({ kind: 'refused', reason: '' }) as const,
    loginFailure: async () => null,
  };
  const plan = { from, down: [], stages: [{ number: 1, from, ensemble: from.slice(0, 2), fresh: [] }] };
  const { notes } = await checkHosts(preflightOf({ cluster, transport }, plan, testTask().context, noMesos));
  expect(notes).toContain('DC/OS 1.9.10 runs on 3 masters and 1 agent');
  expect(notes.join('\n')).not.toContain('enough masters');
});
