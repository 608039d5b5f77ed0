// Runs each command of docs/tutorial.md in order, in one shell. The output must match the page.

import { spawnSync } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));
/** Has a test of its own. */
const installing = 'npm start';

interface Shown {
  readonly command: string;
  /** `…` matches anything: as a whole line any lines, within a line any text. */
  readonly output: readonly string[];
}

let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-tutorial-'));
});

afterAll(async () => {
  await rm(home, { recursive: true });
});

/** The commands in the page's `console` blocks, each with its output. */
function shownIn(markdown: string): readonly Shown[] {
  const blocks = [...markdown.matchAll(/^```console\n(.*?)^```$/gms)].map(([, block = '']) => block);
  return blocks.flatMap((block) =>
    block
      .split(/^\$ /m)
      .filter((part) => part !== '')
      .map((part) => {
        const [command = '', ...output] = part.trimEnd().split('\n');
        return { command, output };
      }),
  );
}

/** Runs them in one shell. Returns what each printed on both streams. */
function runAll(commands: readonly string[]): readonly string[] {
  const separator = '@@ next @@';
  const script = commands.map((command) => `${command}\nset -- $?; echo '${separator}'; (exit $1)`);
  const environment = Object.entries(process.env).filter(
    ([name]) => !/^(?:SUCCESSION_|XDG_STATE_HOME$|CI$)/.test(name),
  );
  const { stdout } = spawnSync('bash', ['--norc'], {
    cwd: root,
    input: `exec 2>&1\n${script.join('\n')}\n`,
    encoding: 'utf8',
    env: { ...Object.fromEntries(environment), HOME: home, NO_COLOR: '1' },
  });
  return stdout.split(`${separator}\n`);
}

/** The expected output as a pattern. */
function patternOf(output: readonly string[]): RegExp {
  const lines = output.map((line) =>
    line === '…'
      ? '(?:.*\\n)*?'
      : `.*?${line
          .replaceAll(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`)
          .replaceAll(/ ?…/g, '.*')
          .replaceAll(/ +/g, ' +')}\\n`,
  );
  return new RegExp(`^${lines.join('')}`, 'm');
}

describe('docs/tutorial.md', () => {
  test('every command prints what the page shows', async () => {
    const shown = shownIn(await readFile(join(root, 'docs', 'tutorial.md'), 'utf8'));
    expect(shown.map(({ command }) => command)).toContain(installing);
    const run = shown.filter(({ command }) => command !== installing);
    const printed = runAll(run.map(({ command }) => command));
    expect(printed).toHaveLength(run.length + 1);
    for (const [index, { command, output }] of run.entries())
      expect(printed[index], command).toMatch(patternOf(output));
  }, 180_000);
});
