// A command loads only its own part of the program, so that it starts fast.

import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import * as z from 'zod';

const succession = join(import.meta.dirname, '../../../bin/succession');
const coverageSchema = z.object({ result: z.array(z.object({ url: z.string() })) });

/** The packages whose code a command loads. */
async function packagesLoadedBy(args: readonly string[]): Promise<readonly string[]> {
  const home = await mkdtemp(join(tmpdir(), 'succession-loaded-'));
  try {
    // Node writes the list of loaded files there.
    const coverage = join(home, 'coverage');
    await promisify(execFile)(succession, args, {
      env: { ...process.env, SUCCESSION_HOME: home, NODE_V8_COVERAGE: coverage },
    });
    const [name = ''] = await readdir(coverage);
    const { result } = coverageSchema.parse(JSON.parse(await readFile(join(coverage, name), 'utf8')));
    const built = result.filter(({ url }) => url.includes('/dist/'));
    const texts = await Promise.all(built.map(({ url }) => readFile(new URL(url), 'utf8')));
    // The build names the packages of each file in its first lines.
    const packages = texts.flatMap(
      (text) => text.match(/(?<=^\/\/ node_modules\/)(?:@[^/]+\/)?[^/]+/gm) ?? [],
    );
    return [...new Set(packages)].sort();
  } finally {
    await rm(home, { recursive: true });
  }
}

const always = ['commander', 'get-east-asian-width'];

test.each([
  ['--version', always],
  ['plan --current 10.0.0.1,10.0.0.2,10.0.0.3 --replace 10.0.0.2=10.0.0.25', [...always, 'preact', 'zod']],
])('succession %s loads only these packages', async (command, packages) => {
  expect(await packagesLoadedBy(command.split(' '))).toEqual(packages);
});
