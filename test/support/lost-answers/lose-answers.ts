// Less knowledge never gives more permission: see "Lost answers" in docs/internals/fault-search.md.

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build, type OnLoadArgs, type OnLoadResult } from 'esbuild';
import { expect, onTestFinished } from 'vitest';
import { isSweep } from '../all-cases.js';
import { follow } from '../commands/command.js';
import { type Command, lossReportSchema } from './job.js';
import { edges } from './tape.js';

/** A lab has its own network, so the library runs in another process, where `vi.mock` has no effect. */
async function buildProgram(outfile: string): Promise<void> {
  const wrapped: string[] = [];
  const load = ({ path }: OnLoadArgs): OnLoadResult => {
    const text = readFileSync(path, 'utf8').replaceAll(
      'import.meta.url',
      JSON.stringify(pathToFileURL(path)),
    );
    const name = Object.keys(edges).find((one) =>
      new RegExp(`^export (async )?function ${one}\\b`, 'm').test(text),
    );
    if (name === undefined) return { loader: 'ts', contents: text };
    wrapped.push(name);
    const tape = JSON.stringify(join(import.meta.dirname, 'tape.ts'));
    return {
      loader: 'ts',
      contents: `${text}\nimport { edges } from ${tape};\n${name} = edges.${name}(${name});`,
    };
  };
  await build({
    entryPoints: [join(import.meta.dirname, 'program.ts')],
    outfile,
    bundle: true,
    external: ['kerberos'],
    platform: 'node',
    format: 'esm',
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
    plugins: [{ name: 'edges', setup: (bundler) => bundler.onLoad({ filter: /\/src\/.*\.ts$/ }, load) }],
  });
  expect(wrapped.toSorted()).toEqual(Object.keys(edges).toSorted());
}

export interface LosingPlace {
  readonly cluster: string;
  /** The name of a loss that looks like a lasting limit, which only warns. */
  readonly lasting?: string;
  /** Starts Node in the network of the lab. */
  readonly node?: (args: readonly string[]) => ChildProcess;
}

/** With all answers, each command must say `known`, and give no permission to run. No lost answer may add a permission. */
export async function loseEachAnswer(
  { cluster, lasting, node = (args) => spawn(process.execPath, args) }: LosingPlace,
  known: RegExp,
  ...commands: readonly Command[]
): Promise<void> {
  const home = mkdtempSync(join(tmpdir(), 'succession-losses-'));
  onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const program = join(home, 'program.mjs');
  await buildProgram(program);
  const job = { home, cluster, commands, maxTurns: isSweep ? 1000 : 1 };
  const { status, err } = await follow(node([program, JSON.stringify(job)])).end;
  expect(status, err).toBe(0);
  const reports = lossReportSchema
    .array()
    .parse(JSON.parse(readFileSync(join(home, 'reports.json'), 'utf8')));
  for (const { command, said, permissions, lost, waiting, holes } of reports) {
    const name = JSON.stringify(command);
    process.stdout.write(
      `${known.source}, ${name}: ${lost} losses, ${holes.length} holes, still waiting: ${waiting.join('; ') || 'none'}\n`,
    );
    expect.soft(said, name).toMatch(known);
    expect
      .soft(
        permissions.filter((one) => /^(?:run|healthy)$/.test(one)),
        name,
      )
      .toEqual([]);
    expect.soft(lost, name).toBeGreaterThan(10);
    expect
      .soft(
        holes.filter((hole) => hole.split(' => ')[0] !== lasting),
        name,
      )
      .toEqual([]);
  }
}
