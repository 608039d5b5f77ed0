import { expect, test } from 'vitest';
import { SimulatedAgents } from '../../../../test/support/dcos/simulated-agents.js';
import { testCluster, testTask } from '../../../../test/support/dcos/task-context.js';
import { sortedEnsemble } from '../../../model/ensemble.js';
import type { Transport } from '../../../remote/transport.js';
import { preflightTask } from './preflight.js';

test('one refusal has the faults of all checks, each with its host and the reason of SSH', async () => {
  const transport: Transport = {
    run: async () => ({ kind: 'unknown', reason: 'another host key' }),
    close: () => Promise.resolve(),
  };
  // Without its password, the check of the ensemble ends before it opens a socket.
  const hosts = { cluster: { ...testCluster, exhibitor: { passwordFile: '/dev/null/password' } }, transport };
  const from = sortedEnsemble(testCluster.masters);
  const ensemble = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.4']);
  const plan = { from, down: [], stages: [{ number: 1, from, ensemble, fresh: ['10.0.0.4'] }] };

  const result = await preflightTask(hosts, new SimulatedAgents(0).sources().access, plan).check(
    testTask().context,
  );

  const seen = result.kind === 'refused' ? result.failure.seen : [];
  for (const fault of [
    /10\.0\.0\.4\b.*another host key/,
    /10\.0\.0\.100\b.*another host key/,
    /this machine: .*password/,
  ])
    expect(seen).toContainEqual(expect.stringMatching(fault));
});
