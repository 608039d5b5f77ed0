// The summaries of the suites say what a real Vitest has found.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { withoutLong } from '../../scripts/run-vitest.mjs';
import { notStarted, passSummaryOf, worthAnotherTry } from '../../scripts/test-pass.mjs';
import { readResults } from '../../scripts/test-reporter.mjs';
import { summaryOf } from '../../scripts/test-summary.mjs';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'succession-suites-'));
afterAll(() => rmSync(folder, { recursive: true }));

const settings = {
  setupFiles: `${root}/test/support/property-seed.ts`,
  runner: `${root}/test/support/deadline-runner.ts`,
  tags: [{ name: 'long' }],
};
const samples = {
  'broken.test.ts': `throw new Error('does not load');`,
  'flaky.test.ts': `
    import { test } from 'vitest';
    test('steady', () => {});
    test('unsteady', () => { if (process.env.FIRST_TRY) throw new Error('too slow'); });`,
  'mixed.test.ts': `
    import fc from 'fast-check';
    import { test } from 'vitest';
    test('passes', () => {});
    test('needs a program', ({ skip }) => skip('no Java'));
    test('is slow', { tags: ['long'] }, () => {});
    test('a false property', () => fc.assert(fc.property(fc.nat(), (number) => number < 5)));`,
};
const files = Object.keys(samples);
symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
writeFileSync(join(folder, 'vitest.config.mjs'), `export default ${JSON.stringify({ test: settings })};`);
for (const [name, text] of Object.entries(samples)) writeFileSync(join(folder, name), text);

/** Adds its results to those in the file `results`. */
function vitest(results: string, args: readonly string[], env: Record<string, string> = {}) {
  const reporters = ['--reporter=default', `--reporter=${root}/scripts/test-reporter.mjs`];
  const end = spawnSync(
    join(root, 'node_modules/.bin/vitest'),
    ['run', '--no-cache', ...reporters, ...args],
    {
      cwd: folder,
      env: {
        PATH: process.env['PATH'],
        NO_COLOR: '1',
        SUCCESSION_PROPERTY_SEED: '77',
        SUCCESSION_TEST_RESULTS: join(folder, results),
        SUCCESSION_TEST_COMMIT: 'a',
        ...env,
      },
      encoding: 'utf8',
      timeout: 55_000,
    },
  );
  return {
    status: end.status ?? 1,
    output: end.stdout + end.stderr,
    files: readResults(join(folder, results)),
  };
}

describe('a suite without the long tests', () => {
  let run: ReturnType<typeof vitest>;
  beforeAll(() => void (run = vitest('suite', withoutLong)));

  test('names what the machine lacks, and ends with the failures', () => {
    const { text } = summaryOf([run], { hasLong: false, mayLack: true });
    expect(text).toMatch(/1 long tests[^]*needs a program: no Java\n\nFailed:\n/);
    expect(text).toContain('broken.test.ts > (outside of its tests): does not load');
    expect(text).toMatch(/\n3 passed, 2 failed, 2 skipped\n$/);
  });

  test('in CI, counts a test that lacks a program as failed', () => {
    expect(summaryOf([run], { hasLong: false, mayLack: false }).text).toMatch(
      /\n3 passed, 3 failed, 1 skipped\n$/,
    );
  });

  test('has used the seed for a false property, and tells how to repeat it', () => {
    expect(run.output).toContain('seed: 77,');
    expect(run.output).toContain('Repeat it: SUCCESSION_PROPERTY_SEED=77 npx vitest run mixed.test.ts');
  });
});

test('a Vitest that ends without results has failed', () => {
  expect(summaryOf([{ status: 0, files: [] }], { hasLong: false, mayLack: true }).hasFailed).toBe(true);
});

test('a pass continues after its deadline, and tries a failed file twice on each commit', () => {
  const first = vitest('pass', ['flaky'], { FIRST_TRY: 'yes' });
  expect(worthAnotherTry(files, first.files, 'a')).toEqual(['flaky.test.ts']);

  const late = vitest('pass', ['--passWithNoTests', 'broken', 'mixed'], { SUCCESSION_TEST_DEADLINE: '1' });
  expect(notStarted(files, late.files)).toEqual(['broken.test.ts', 'mixed.test.ts']);

  vitest('pass', ['broken', 'mixed']);
  const { files: results } = vitest('pass', []);
  expect(worthAnotherTry(files, results, 'a')).toEqual([]);
  expect(worthAnotherTry(files, results, 'b')).toEqual(['broken.test.ts', 'mixed.test.ts']);
  const { text, status } = passSummaryOf(files, results, 'a');
  expect(status).toBe(1);
  expect(text).toContain('flaky.test.ts > unsteady: too slow');
  expect(text).toMatch(
    /\n3 passed, 2 failed, 1 passed only on a second try, not run: 1 tests and 0 of 3 files\n$/,
  );
});
