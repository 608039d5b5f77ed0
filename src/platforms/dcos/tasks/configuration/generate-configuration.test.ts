import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { bootstrapStandIn } from '../../../../../test/support/dcos/bootstrap-stand-in.js';
import { testCluster, testTask } from '../../../../../test/support/dcos/task-context.js';
import { sortedEnsemble } from '../../../../model/ensemble.js';
import type { Transport } from '../../../../remote/transport.js';
import { configureTask } from './configure.js';

test('the rollback of a replacement restores its files after the generator of a killed run has ended', async () => {
  const [before, after] = [
    sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']),
    sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.4']),
  ];
  const standIn = await bootstrapStandIn(before.map(({ address }) => address));
  onTestFinished(() => standIn.end());
  const former = await standIn.generate();
  for (const address of ['10.0.0.1', '10.0.0.2']) await standIn.runsWith(address, former, before);
  const cluster = { ...testCluster, bootstrap: standIn.folder };
  const forward = configureTask(
    { cluster, transport: standIn.transport },
    { number: 1, from: before, ensemble: after },
  );
  await forward.perform(testTask().context);
  const config = (): Promise<string> => readFile(standIn.path('genconf/config.yaml'), 'utf8');
  const whileRunning: string[] = [];
  const run: Transport['run'] = async (host, command, options) => {
    if (!command.includes('succession-test-1.configure-generate') || whileRunning.length === 2)
      return standIn.transport.run(host, command, options);
    whileRunning.push(await config());
    return { kind: 'exited', status: 0, stdout: 'state=running\n', stderr: '' };
  };
  const undo = configureTask(
    { cluster, transport: { ...standIn.transport, run } },
    { number: 2, from: after, ensemble: before },
  );
  expect(await undo.perform(testTask().context)).toMatchObject({ kind: 'done' });
  expect(whileRunning.map((text) => text.includes('10.0.0.4'))).toEqual([true, true]);
  expect(await config()).not.toContain('10.0.0.4');
  expect(await readFile(standIn.path('genconf/serve/dcos_install.sh'), 'utf8')).toContain(former);
});
