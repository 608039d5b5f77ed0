import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import * as z from 'zod';

const root = fileURLToPath(new URL('../../../..', import.meta.url));
const hasGroff = spawnSync('groff', ['--version']).status === 0;
let folder: string;

beforeAll(() => {
  folder = join(mkdtempSync(join(tmpdir(), 'succession-man-')), 'man');
  execFileSync('node', ['--import', 'tsx', 'scripts/man.mjs', folder], { cwd: root });
});

afterAll(() => rmSync(join(folder, '..'), { recursive: true }));

describe('manual pages', () => {
  test('package.json names the page of each command', () => {
    const manifest = z
      .object({ man: z.array(z.string()) })
      .parse(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')));
    expect(manifest.man.toSorted()).toEqual(
      readdirSync(folder)
        .map((file) => `man/${file}`)
        .sort(),
    );
  });

  test.skipIf(!hasGroff)('groff reads every page without a warning', () => {
    const end = spawnSync('groff', ['-man', '-Tutf8', '-ww', '-z', ...readdirSync(folder)], {
      cwd: folder,
      encoding: 'utf8',
    });
    expect(end.stderr).toBe('');
    expect(end.status).toBe(0);
  });

  test.skipIf(!hasGroff)('an example can be copied', () => {
    const args = ['-man', '-Tascii', '-P-cbou', '-rLL=200n', 'succession-plan.1'];
    const end = spawnSync('groff', args, { cwd: folder, encoding: 'utf8' });
    expect(end.stdout).toContain(
      'succession plan --current 10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.4,10.0.0.5 \\\n',
    );
    expect(end.stdout).toMatch(/--allow-rebuild\n +\w/);
  });
});
