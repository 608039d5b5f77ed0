// Compares `succession` with the manual procedure: the same changes, on new labs of the same ZooKeeper, with the same
// load.
//
// npm run bench [-- --zookeeper 3.4.8] [-- --tick 2000] [-- --only masters]
//
// The first table has medians of `--rounds` runs. `--keep FILE` saves each run, and a later call makes only the missing ones.
// `--by runbook,seeds` makes only the runs of these columns.
//
// As root: the last comparison needs its own network.

import { spawnSync } from 'node:child_process';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { findDistribution } from '../../src/lab/processes/zookeeper-distribution.js';
import { compareAnsible } from './ansible-restart.js';
import { compareElections } from './elections.js';
import { compareReconfiguration } from './reconfiguration.js';
import { compareWorkedExample } from './worked-example.js';

const { values } = parseArgs({
  options: {
    zookeeper: { type: 'string' },
    tick: { type: 'string', default: '1000' },
    rounds: { type: 'string', default: '5' },
    by: { type: 'string', default: 'runbook,succession,seeds' },
    keep: { type: 'string' },
    only: { type: 'string' },
  },
});
const tickMs = Number(values.tick);
const found = await findDistribution(values.zookeeper ?? null);
if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
const { version } = found.distribution;
const options = {
  distribution: values.zookeeper ?? null,
  version,
  tickMs,
  only: values.only ?? '',
  rounds: Number(values.rounds),
};
await compareWorkedExample({ ...options, by: values.by.split(','), keepFile: values.keep ?? null });
await compareElections(options);
await compareAnsible(options);
await compareReconfiguration(values.zookeeper ?? null, version, tickMs, values.only ?? '');
// In their own network, whose speed they limit.
const seeds = [
  fileURLToPath(new URL('seeds.ts', import.meta.url)),
  ...Object.entries({ zookeeper: values.zookeeper, tick: values.tick, only: values.only }).flatMap(
    ([name, value]) => (value === undefined ? [] : [`--${name}=${value}`]),
  ),
];
const { status } = spawnSync('unshare', ['--net', '--', process.execPath, ...process.execArgv, ...seeds], {
  // Memory for 1 GB of data in each server.
  env: { ...process.env, _JAVA_OPTIONS: '-Xmx3g' },
  stdio: 'inherit',
});
process.exitCode = status ?? 1;
