// Compares `succession` with the manual procedure: the same changes, on new labs of the same ZooKeeper, with the same
// load.
//
// npm run bench [-- --zookeeper 3.4.8] [--tick 2000] [--only masters] [--rounds 5]
//
// As root: the last comparison needs its own network.

import { spawnSync } from 'node:child_process';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { findDistribution } from '../../src/lab/processes/zookeeper-distribution.js';
import { compareAnsible } from './ansible-restart.js';
import { compareElections } from './elections.js';
import { countIn } from './rounds.js';
import { compareWorkedExample } from './worked-example.js';

const { values } = parseArgs({
  options: {
    zookeeper: { type: 'string' },
    tick: { type: 'string', default: '1000' },
    rounds: { type: 'string', default: '5' },
    only: { type: 'string' },
  },
});
const tickMs = countIn('--tick', values.tick);
const found = await findDistribution(values.zookeeper ?? null);
if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
const { version } = found.distribution;
const options = {
  distribution: values.zookeeper ?? null,
  version,
  tickMs,
  only: values.only ?? '',
  rounds: countIn('--rounds', values.rounds),
};
await compareWorkedExample(options);
await compareElections(options);
await compareAnsible(options);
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
if (status !== 0) process.exitCode = 1;
