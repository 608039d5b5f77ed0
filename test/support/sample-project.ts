// A small git repository with our real scripts and a real Vitest, for the tests of `npm run test:all`.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { commitAll, git } from './checkout-copy.js';

const root = join(import.meta.dirname, '../..');

const settings = {
  setupFiles: ['last-begin.ts', 'prompt-failures.ts'].map((name) => join(root, 'test/support', name)),
  maxWorkers: 3,
  cache: false,
  testTimeout: 60_000,
  tags: [{ name: 'sweep' }],
};
const check = (name: string) =>
  JSON.stringify([name, ['sh', '-c', `echo ${name} >>"$TRACE/begun"; test ! -e "$TRACE/fail-${name}"`]]);

/** A test file that notes its start in the folder `trace`. `body` can ask whether the test has set a flag, and can wait for one. */
export function sampleTest(name: string, body = ''): string {
  return `
    import { spawn } from 'node:child_process';
    import { appendFileSync, existsSync } from 'node:fs';
    import { test, vi } from 'vitest';
    const has = (flag) => existsSync(process.env.TRACE + '/' + flag);
    const until = (condition) => vi.waitUntil(condition, 50_000);
    appendFileSync(process.env.TRACE + '/begun', '${name}\\n');
    test('passes', () => {});
    ${body}`;
}

export interface Call {
  readonly child: ChildProcess;
  readonly end: Promise<{ readonly status: number | null; readonly output: string }>;
}

/** The repository has these files, and lasts until the end of the test. Set-up and the build of a release do nothing in it. */
export function sampleProject(files: Readonly<Record<string, string>>) {
  const top = fs.mkdtempSync(join(tmpdir(), 'succession-sample-'));
  onTestFinished(() => fs.rmSync(top, { recursive: true }));
  const [folder, trace] = [join(top, 'checkout'), join(top, 'trace')];
  fs.mkdirSync(trace);
  fs.writeFileSync(join(trace, 'begun'), '');
  fs.cpSync(join(root, 'scripts'), join(folder, 'scripts'), { recursive: true });
  fs.symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  git(folder, 'init');
  const commit = (changes: Readonly<Record<string, string>>) => {
    for (const [path, content] of Object.entries(changes)) {
      fs.mkdirSync(dirname(join(folder, path)), { recursive: true });
      fs.writeFileSync(join(folder, path), content);
    }
    commitAll(folder);
  };
  const script = (name: string) => fs.readFileSync(join(root, 'scripts', name), 'utf8');
  commit({
    '.gitignore': '.test-results/\n',
    'vitest.config.mjs': `export default ${JSON.stringify({ test: settings })};`,
    'scripts/setup.mjs': 'export async function setUp() {}',
    'scripts/release-files.mjs': script('release-files.mjs').replace('buildReleaseFiles() {', '$& return;'),
    'scripts/static-checks.mjs': script('static-checks.mjs').replace(
      /^const shellFiles[^]*?(?=^export const allChecks)/m,
      () => `export const types = ${check('types')}, lint = ${check('lint')}, furtherChecks = [];\n`,
    ),
    ...files,
  });

  /** In a process group of its own, like a command in a terminal. */
  const start = (...args: readonly string[]): Call => {
    const env = { PATH: process.env['PATH'], NO_COLOR: '1', TRACE: trace };
    const child = spawn(process.execPath, args, { cwd: folder, env, detached: true });
    onTestFinished(() => void child.kill());
    const end = Promise.all([text(child.stderr), text(child.stdout), once(child, 'exit')]);
    return {
      child,
      end: end.then(([errors, output]) => ({ status: child.exitCode, output: errors + output })),
    };
  };
  return {
    folder,
    trace,
    logs: join(folder, '.test-results', 'all'),
    commit,
    start,
    startAll: (...options: readonly string[]) => start('scripts/test.mjs', 'all', ...options),
    testAll: (...options: readonly string[]) => start('scripts/test.mjs', 'all', ...options).end,
    release: () => start('scripts/release.mjs').end,
    setFlag: (flag: string) => fs.writeFileSync(join(trace, flag), ''),
    /** Each start of a check or a test file so far, sorted by name. */
    begun: () => fs.readFileSync(join(trace, 'begun'), 'utf8').split('\n').filter(Boolean).sort(),
  };
}
