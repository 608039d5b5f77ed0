// The steps of `npm run demo:dcos`. demo.sh starts this program in the checkout, and deletes the lab after it.

import * as z from 'zod';
import { CommandError, exitStatus } from '../../src/cli/exit-status.js';
import { invariant } from '../../src/model/invariant.js';
import { startDemoTasks } from './demo-tasks.js';
import { hostsClusterPath } from './lab/lab-folder.js';
import { runInLab } from './lab/lab-process.js';
import { sampleReplacement, whyIgnoreAudit } from './lab/sample-change.js';
import { bringUp, labFileAt } from './lab/up.js';

const [directory, mesos] = z.tuple([z.string(), z.enum(['stand-in', 'real'])]).parse(process.argv.slice(2));
// scripts/demo-dcos.mjs closes the input at Ctrl-C.
process.stdin.on('end', () => process.exit(1)).resume();
process.env['SUCCESSION_CLUSTER'] = hostsClusterPath(directory);

try {
  await demonstrate();
} catch (error) {
  if (!(error instanceof CommandError)) throw error;
  say(...error.lines);
  process.exitCode = error.status;
} finally {
  process.stdin.destroy();
}

async function demonstrate(): Promise<void> {
  const file = await labFileAt('tools/dcos-lab/examples/demo.yaml');
  const replacement = sampleReplacement(file);
  invariant(replacement !== null, 'the lab of the demo has a spare host');

  say(`== 1 of 4: boot the hosts, and install DC/OS ${file.dcos.version}`);
  const trouble = await bringUp(directory, { ...file, dcos: { ...file.dcos, mesos } }, 'dcos');
  if (trouble !== undefined) throw failure(`DC/OS was not installed: ${trouble}`);
  if (mesos === 'real') say('Starting tasks on each agent, with a framework that checkpoints.');
  const compareTasks = mesos === 'real' ? await startDemoTasks(directory, file) : undefined;
  if (compareTasks === null) throw failure('Mesos has not started the tasks');

  say('== 2 of 4: check the cluster');
  await succession('status');

  say(
    '== 3 of 4: replace a master, and update the agents',
    'The plan estimates the duration for real DC/OS. The stand-ins are much faster.',
    'Without --soak 0, a run watches the cluster at its end, usually for an hour.',
    whyIgnoreAudit,
  );
  await succession(...replacement, '--soak', '0', '--yes');

  say('== 4 of 4: check the result');
  await succession('status');
  await succession('agents', '--check');
  if (compareTasks === undefined) return;
  const { areKept, table } = await compareTasks();
  say(...table);
  if (!areKept) throw failure('the agents have other tasks than before');
  say('Each task has kept its process.');
}

async function succession(...args: readonly string[]): Promise<void> {
  say(`$ succession ${args.join(' ')}`);
  const status = await runInLab(directory, [process.execPath, 'bin/succession', ...args]);
  if (status === null) throw failure('its lab has ended');
  if (status !== 0) throw failure(`\`succession ${args[0]}\` has ended with the status ${status}`);
}

function failure(reason: string): CommandError {
  return new CommandError(exitStatus.notAsExpected, [
    `The demo has failed: ${reason}.`,
    '  To look for the cause, start a lab that stays: npm run dcos-lab -- up tools/dcos-lab/examples/demo.yaml',
  ]);
}

function say(...lines: readonly string[]): void {
  process.stderr.write(`\n${lines.join('\n')}\n`);
}
