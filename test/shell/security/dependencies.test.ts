// What an installation takes from the registry, and what it runs.

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as z from 'zod';

const root = join(import.meta.dirname, '../../..');
const read = (file: string): unknown => JSON.parse(readFileSync(join(root, file), 'utf8'));
const texts = z.record(z.string(), z.string()).default({});
const manifest = z.object({
  scripts: texts,
  dependencies: texts,
  devDependencies: texts,
  peerDependencies: texts,
  optionalDependencies: texts,
});
const entry = z.object({
  version: z.string(),
  integrity: z.string().optional(),
  dev: z.boolean().optional(),
  hasInstallScript: z.boolean().optional(),
});
const { scripts, ...lists } = manifest.parse(read('package.json'));
const { packages } = z.object({ packages: z.record(z.string(), entry) }).parse(read('package-lock.json'));

test('each dependency has an exact version, and each locked package a hash', () => {
  const named = Object.values(lists).flatMap((list) => Object.entries(list));
  expect(named.filter(([, version]) => !/^\d+\.\d+\.\d+$/.test(version))).toEqual([]);
  for (const [name, version] of Object.entries({ ...lists.dependencies, ...lists.devDependencies }))
    expect(packages[`node_modules/${name}`]?.version, name).toBe(version);
  const unhashed = Object.entries(packages).filter(
    ([, { integrity = '' }]) => !integrity.startsWith('sha512-'),
  );
  expect(unhashed.map(([path]) => path)).toEqual(['']);
});

test('the package and its dependencies have no install script', () => {
  // npm runs `prepare` to make the package from the sources, never to install the packed file.
  expect(Object.keys(scripts).filter((name) => /^(?:pre|post)?install$/.test(name))).toEqual([]);
  expect(execFileSync('git', ['ls-files', '*.gyp'], { cwd: root, encoding: 'utf8' })).toBe('');
  const installed = Object.entries(packages).filter(([, { dev }]) => dev !== true);
  expect(installed.filter(([, { hasInstallScript }]) => hasInstallScript === true)).toEqual([]);
});

test('the set-up of a checkout runs no install script of a tool', () => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-setup-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['scripts', 'bin', 'package.json', 'package-lock.json'])
    cpSync(join(root, name), join(folder, name), { recursive: true });
  mkdirSync(join(folder, 'programs'));
  // It fails, so that the second attempt is seen too.
  writeFileSync(
    join(folder, 'programs/npm'),
    `#!/bin/sh\necho "$*" >>${folder}/calls; echo refused >&2; exit 1\n`,
    {
      mode: 0o700,
    },
  );
  const env = { ...process.env, PATH: `${folder}/programs:${process.env['PATH'] ?? ''}` };
  spawnSync(process.execPath, [join(folder, 'bin/succession'), '--version'], { env });
  const calls = readFileSync(join(folder, 'calls'), 'utf8').trim().split('\n');
  expect(calls.map((call) => call.includes('--ignore-scripts'))).toEqual([true, true]);
});
