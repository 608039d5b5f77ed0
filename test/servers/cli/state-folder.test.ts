// A bad state folder and arguments with control characters are reported in one line, with exit status 2.

import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { main } from '../../../src/cli/main.js';
import { defaultHome } from '../../../src/operations/state-folder.js';
import { processTerminal } from '../../../src/cli/terminal/terminal.js';

const change = ['--current', '10.0.0.1,10.0.0.2,10.0.0.3', '--replace', '10.0.0.2=10.0.0.25'];
let folder: string;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-place-'));
  await writeFile(join(folder, 'file'), '');
  await symlink('loop', join(folder, 'loop'));
});

afterAll(() => rm(folder, { recursive: true }));

async function told(...argv: readonly string[]): Promise<{ readonly status: number; readonly text: string }> {
  let text = '';
  const say = (more: string): void => void (text += more);
  return { status: await main(argv, { ...processTerminal(), out: say, err: say }), text };
}

describe('a state folder that can’t be written', () => {
  // No folder can be made below /proc, not even by root: as on a read-only file system, Node says ENOENT.
  test.each(['/proc/runs', 'file', 'loop', 'x'.repeat(300)])('%s', async (home) => {
    for (const command of [
      ['rehearse', ...change, '--simulate'],
      ['lab', 'up', '--current', '10.0.0.1'],
    ]) {
      const { status, text } = await told(
        ...command,
        '--home',
        join(folder, home).replace(/.*\/proc/, '/proc'),
      );
      expect(text).toContain('--home');
      expect(text).not.toMatch(/^ +at /m);
      expect(status).toBe(2);
    }
  });

  test('without a home folder', () => {
    expect(() => defaultHome({ HOME: 'relative' })).toThrow('no home folder');
    expect(defaultHome({ HOME: '/home/ann', XDG_STATE_HOME: '' })).toBe('/home/ann/.local/state/succession');
    expect(defaultHome({ HOME: '/home/ann', XDG_STATE_HOME: '/var/x' })).toBe('/var/x/succession');
  });
});

test('a line break in XDG_STATE_HOME or HOME is refused like one in --home', () => {
  for (const env of [{ XDG_STATE_HOME: '/tmp/a\nb' }, { HOME: '/tmp/a\nb' }])
    expect(() => defaultHome(env)).toThrow('control character');
});

test.each([
  ['runs', '--home', '/tmp/a\nb'],
  ['lab', 'status', '--lab', '/tmp/a\u001b[2J'],
  ['runs', '--abandon', 'x\u009b2J'],
  ['show', 'a\rb'],
  ['plan', ...change, '--spare', '10.0.0.7\u0007'],
])('%s %s %s is refused for its control character', async (...argv) => {
  const { status, text } = await told(...argv);
  expect(text).toMatch(/^\S+: '.*\\(?:u00|n).*' .*control character/);
  expect(text.trimEnd().split('\n')).toHaveLength(2);
  expect(status).toBe(2);
});
