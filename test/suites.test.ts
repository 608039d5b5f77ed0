// The last line of a suite tells the truth, and its lists name files that exist.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { leftToAll, longestFirst, mainJob } from '../scripts/suites.mjs';
import type { FileResult } from '../scripts/test-reporter.mjs';
import { patternWithout, summaryOf } from '../scripts/test-summary.mjs';

const root = join(import.meta.dirname, '..');
const lastLineOf = (...results: Parameters<typeof summaryOf>) =>
  summaryOf(...results)
    .text.split('\n')
    .at(-2);

test('each file of scripts/suites.mjs exists', () => {
  const named = [mainJob, ...longestFirst, ...leftToAll.map(({ file }) => file)];
  expect(named.filter((file) => !existsSync(join(root, file)))).toEqual([]);
});

test('a Vitest that ends without results has failed', () => {
  expect(lastLineOf([{ status: 0, files: [] }], [])).toBe('0 passed, 1 failed, 0 skipped');
});

describe('after a real run of Vitest', () => {
  const samples = {
    'vitest.config.mjs': `export default { test: { setupFiles: '${root}/test/support/property-seed.ts' } };`,
    'broken.test.ts': `throw new Error('does not load');`,
    'mixed.test.ts': `
      import fc from 'fast-check';
      import { describe, test } from 'vitest';
      test('passes', () => {});
      test.skip('lacks a program', () => {});
      describe('a (long) group', () => test('is slow', () => {}));
      test('a false property', () => fc.assert(fc.property(fc.nat(), (number) => number < 5)));`,
  };
  const title = '(long) group is slow';
  let folder: string;
  let output: string;
  let run: { status: number; files: FileResult[] };

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'succession-suites-'));
    symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
    for (const [name, text] of Object.entries(samples)) writeFileSync(join(folder, name), text);
    const results = join(folder, 'results.json');
    const reporters = ['--reporter=default', `--reporter=${root}/scripts/test-reporter.mjs`];
    const args = ['run', '--no-cache', ...reporters, '-t', patternWithout([title])];
    const end = spawnSync(join(root, 'node_modules/.bin/vitest'), args, {
      cwd: folder,
      env: {
        PATH: process.env['PATH'],
        NO_COLOR: '1',
        SUCCESSION_PROPERTY_SEED: '77',
        SUCCESSION_TEST_RESULTS: results,
      },
      encoding: 'utf8',
      timeout: 55_000,
    });
    output = end.stdout + end.stderr;
    run = { status: end.status ?? 1, files: JSON.parse(readFileSync(results, 'utf8')) as FileResult[] };
  });

  afterAll(() => rmSync(folder, { recursive: true }));

  test('skipped tests and files are named and counted', () => {
    const left = [{ file: 'mixed.test.ts', tests: [title] }, { file: 'long.test.ts' }];
    expect(summaryOf([run], left).text).toMatch(
      /Slowest[^]*long\.test\.ts[^]*lacks a program\n +a \(long\) group is slow/,
    );
    expect(lastLineOf([run], left)).toBe('1 passed, 2 failed, 3 skipped');
  });

  test('a title of the list that matches no test is a failure', () => {
    expect(lastLineOf([run], [{ file: 'mixed.test.ts', tests: ['renamed'] }])).toBe(
      '1 passed, 3 failed, 2 skipped',
    );
  });

  test('a false property has used the seed, and tells how to repeat it', () => {
    expect(output).toContain('seed: 77,');
    expect(output).toContain('Repeat it: SUCCESSION_PROPERTY_SEED=77 npx vitest run mixed.test.ts');
  });
});
