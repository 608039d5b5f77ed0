// A rehearsal on real servers acts only inside its lab.
// @module-tag long

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../shell/releases/samples.js';
import { sweep } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';

const ensemble = ['--platform', 'zookeeper', '--ensemble', '1:zk1,2:zk2,3:zk3', '--zookeeper', '3.8'];
const quickly = ['--tick', '300', '-o', 'json'];

test('the command of a plan file does not run, and the rehearsal shows it', async () => {
  const home = scratchFolder();
  const command = `touch ${home}/ran`;
  const plan = await run(
    home,
    'plan',
    ...ensemble,
    '--restart',
    'zk1',
    '--while-stopped',
    command,
    '-o',
    'json',
  );
  writeFileSync(join(home, 'plan.json'), plan.out);
  const end = await run(home, 'rehearse', join(home, 'plan.json'), ...quickly);
  finishedReport(end);
  expect(existsSync(join(home, 'ran'))).toBe(false);
  expect(end.err).toContain(command);
  expect(end.err).toContain('--run-while-stopped');
});

test(
  'with --run-while-stopped, the command runs, and finds only settings without a path',
  sweep,
  async () => {
    const home = scratchFolder();
    const settings = ['--set', 'maxClientCnxns=77', '--set', `oraclePath=${home}/oracle`];
    const command = ['--while-stopped', `cat {directory}/conf/zoo.cfg >>${home}/seen`, '--run-while-stopped'];
    const end = await run(home, 'rehearse', ...ensemble, '--restart', ...settings, ...command, ...quickly);
    const report = finishedReport(end);
    expect(readFileSync(join(home, 'seen'), 'utf8').match(/^tickTime=/gm)).toHaveLength(3);
    const [started = ''] = readFileSync(join(home, 'runs', report.run, 'journal.jsonl'), 'utf8').split('\n');
    expect(JSON.parse(started)).toHaveProperty('plan.stages.0.settings', { maxClientCnxns: '77' });
    expect(end.err).toContain('oraclePath');
  },
);
