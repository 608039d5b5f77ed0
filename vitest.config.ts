// One project for each tier of tests. A test's folder says what it needs: see CONTRIBUTING.md.

import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { plainExports } from './scripts/plain-exports.mjs';

/** One replacement on real ZooKeeper servers. Projects start in the order of their names, so it runs beside `unit`. */
const mainJob = 'test/servers/zookeeper-runs/replace.test.ts';
/** They measure times of real servers, or need the whole processor themselves. */
const alone = [
  'test/hosts/existing-ensembles/matrix.test.ts',
  'test/servers/conformance/*.test.ts',
  'test/servers/zookeeper-runs/other-znodes.test.ts',
  'test/servers/zookeeper-runs/secured.test.ts',
  'test/servers/zookeeper-servers/same-znodes.test.ts',
  'test/servers/zookeeper-servers/write-probe.test.ts',
];
/** It replaces a module, so other files must not have loaded that module before. */
const mocking = 'test/model/conformance/mutants.test.ts';

// As the first shell of its process tree, `bash -c` takes Node's pipes for a remote login, and runs the user's ~/.bashrc.
if (!(Number(process.env['SHLVL']) > 0)) process.env['SHLVL'] = '1';

const common = {
  setupFiles: [
    'test/support/last-begin.ts',
    'test/support/network/loopback-only.ts',
    'src/platforms/registry.ts',
    'test/support/property-seed.ts',
    'test/support/limited-path.ts',
    'test/support/prompt-failures.ts',
  ],
  tags: [
    { name: 'long', description: '`.ci/run` leaves it to `npm run test:all`.' },
    {
      name: 'sweep',
      description: 'Only `npm run test:withstand` runs it.',
      ...(process.env['SUCCESSION_SWEEP'] === undefined && { skip: true }),
    },
  ],
};
/** Without isolation, the next file finds the modules loaded: a third less processor time. */
const light = { ...common, isolate: false, testTimeout: 60_000, hookTimeout: 60_000 };
const plugins = [plainExports];
const real = { ...common, testTimeout: 1_200_000, hookTimeout: 900_000 };
const withLab = { globalSetup: 'scripts/build-lab.mjs' };
/** The short runs mostly wait for elections and boots. They start after the light tiers, which need the whole processor. */
const short = { maxWorkers: availableParallelism() + 1, sequence: { groupOrder: 1 } };
/** Long runs write under load. On hosts, one of them can fill two cores: two at once then take twice as long. */
const long = (coresEach: number, groupOrder: number): typeof short => ({
  maxWorkers: Math.ceil(availableParallelism() / coresEach),
  sequence: { groupOrder },
});
const hasLong = process.env['SUCCESSION_TEST_LONG'] !== undefined;
const shared = { ...real, ...withLab, exclude: [mainJob, ...alone] };
const onServers = { ...shared, ...(hasLong ? long(1, 1) : short) };
const onHosts = { ...shared, ...(hasLong ? long(2, 2) : short) };

/** Each backup reads the zeros at the end of a log, by default 64 MB. The tier `servers` has 1 MB. */
const smallLogs = { JAVA_TOOL_OPTIONS: '-Dzookeeper.preAllocSize=1024' };

export default defineConfig({
  test: {
    // Vitest leaves one core free, which is half of two.
    maxWorkers: '100%',
    // Many tests start `./bin/succession`.
    globalSetup: 'scripts/build.mjs',
    projects: [
      { test: { ...real, name: 'main-job', include: [mainJob] } },
      { plugins, test: { ...light, name: 'unit', include: ['src/**/*.test.ts'] } },
      {
        plugins,
        test: { ...light, name: 'model', include: ['test/model/**/*.test.ts'], exclude: [mocking] },
      },
      { plugins, test: { ...light, name: 'model-isolated', include: [mocking], isolate: true } },
      { plugins, test: { ...light, name: 'shell', include: ['{test/shell,tools}/**/*.test.ts'] } },
      { test: { ...onServers, name: 'servers', env: smallLogs, include: ['test/servers/**/*.test.ts'] } },
      { test: { ...onHosts, name: 'hosts', include: ['test/hosts/**/*.test.ts'] } },
      { test: { ...real, ...withLab, name: 'alone', include: alone, fileParallelism: false } },
    ],
  },
});
