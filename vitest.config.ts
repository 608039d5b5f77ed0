import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { longestFirst } from './scripts/suites.mjs';
import { allCases } from './test/support/all-cases.js';

const setupFiles = ['src/platforms/registry.ts', 'test/support/property-seed.ts'];
/** Pure layers without state. */
const core = 'src/{model,proof,planner,output}/**/*.test.ts';
/** It replaces a module, so other files must not have loaded it before. */
const mocking = 'test/conformance/mutants.test.ts';
/** They run scripts for hosts on this machine. */
const hosts = '{src/{platforms,remote},test/platforms}/**/*.test.ts';
/** Real servers and hosts. They mostly wait for elections and boots, so two of these files fit on two cores. */
const servers = [
  'test/browser/dashboard.test.ts',
  'test/{dcos-runs,existing-ensembles}/*.test.ts',
  'test/{zookeeper-runs,zookeeper-servers}/**/*.test.ts',
  'tools/dcos-lab/{,stand-ins/}*.test.ts',
];
/** Tries of the campaign on real servers. They wait even more, and accept a busy machine. */
const tries = 'test/withstand/*/{hosts,servers}.test.ts';
/** They measure times of real servers, or need the whole processor themselves. */
const alone = [
  'test/conformance/servers/*.test.ts',
  'test/existing-ensembles/matrix.test.ts',
  'test/zookeeper-servers/write-probe.test.ts',
];

/** In a fresh clone, Vitest knows no times and starts large files first. Then a long file can run alone at the end. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const projects = sorted.map(({ project }) => project);
    return sorted.sort(
      (a, b) => projects.indexOf(a.project) - projects.indexOf(b.project) || placeOf(a) - placeOf(b),
    );
  }
}

function placeOf({ moduleId }: TestSpecification): number {
  const place = longestFirst.findIndex((file) => moduleId.endsWith(`/${file}`));
  return place === -1 ? longestFirst.length : place;
}

export default defineConfig({
  test: {
    // Vitest leaves one core free, which is half of two.
    maxWorkers: '100%',
    // Many tests start `./bin/succession`.
    globalSetup: 'scripts/build.mjs',
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        // In one process: half the time.
        test: {
          name: 'core',
          setupFiles,
          include: [core],
          pool: 'threads',
          isolate: false,
          testTimeout: 60_000,
        },
      },
      {
        test: {
          name: 'edge',
          setupFiles,
          include: ['{src,test,tools}/**/*.test.ts'],
          exclude: [core, hosts, mocking, tries, ...servers, ...alone],
          pool: 'forks',
          // The next file finds the modules loaded: a third less processor time.
          isolate: false,
          testTimeout: 60_000,
          hookTimeout: 60_000,
        },
      },
      {
        test: {
          name: 'hosts',
          setupFiles: [...setupFiles, 'test/support/dcos/limited-path.ts'],
          include: [hosts],
          pool: 'forks',
          isolate: false,
          testTimeout: 60_000,
          hookTimeout: 60_000,
        },
      },
      {
        // After the tests above, which need the whole processor.
        test: {
          name: 'servers',
          setupFiles,
          include: [...servers, mocking],
          exclude: alone,
          pool: 'forks',
          sequence: { groupOrder: 1 },
          testTimeout: 1_200_000,
          hookTimeout: 900_000,
        },
      },
      {
        test: {
          name: 'tries',
          setupFiles,
          include: [tries],
          pool: 'forks',
          // In the full campaign, a file has two labs.
          maxWorkers: allCases ? 2 : 3,
          sequence: { groupOrder: 2 },
          testTimeout: 1_200_000,
          hookTimeout: 900_000,
        },
      },
      {
        // At the end, one file at a time.
        test: {
          name: 'alone',
          setupFiles,
          include: alone,
          pool: 'forks',
          maxWorkers: 1,
          fileParallelism: false,
          testTimeout: 1_200_000,
          hookTimeout: 900_000,
        },
      },
    ],
  },
});
