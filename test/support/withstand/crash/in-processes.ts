// Simulated runs whose engine has a real process, which `kill -9` ends. A fresh process resumes.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Duplex } from 'node:stream';
import { build } from 'esbuild';
import { inlineShell } from '../../../../scripts/inline-shell.mjs';
import { Crash } from '../../run-model/model-platform.js';
import type { Ending, Trial } from '../../run-model/model-run.js';
import type { Order } from './engine-process.js';

/** Bundles the engine's process into `folder`, because hundreds start. Returns the path of the program. */
export async function bundleEngine(folder: string): Promise<string> {
  const entryPoints = [join(import.meta.dirname, 'engine-process.ts')];
  const output = { outdir: folder, outExtension: { '.js': '.mjs' }, format: 'esm', splitting: true } as const;
  await build({ entryPoints, ...output, bundle: true, platform: 'node', plugins: [inlineShell] });
  return join(folder, 'engine-process.mjs');
}

/** The same trial, but a `Crash` kills a process. */
export function inProcesses(program: string, trial: Trial): Trial {
  return {
    ...trial,
    start: () => session(program, trial, 'start'),
    resume: () => session(program, trial, 'resume'),
  };
}

async function session(program: string, trial: Trial, command: Order['command']): Promise<Ending> {
  const [host, request] = trial.session();
  let end: Ending | undefined;
  const shape: unknown = JSON.parse(
    JSON.stringify(host, (_, value: unknown) => (typeof value === 'function' ? 'remote' : value)),
  );
  const ports = {
    host,
    order: (): Order => ({ command, request, host: shape }),
    end: (ending: Ending) => void (end = ending),
  };
  const child = spawn(process.execPath, [program], { stdio: ['ignore', 'inherit', 'inherit', 'pipe'] });
  const gone = once(child, 'exit');
  const [, , , channel] = child.stdio;
  if (!(channel instanceof Duplex)) throw new Error('the process has no channel');
  try {
    for await (const line of createInterface({ input: channel })) {
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `engine-process.ts` sends it
      const { path, args } = JSON.parse(line) as { path: readonly string[]; args: readonly unknown[] };
      const port = path.reduce<unknown>((object, key): unknown => Reflect.get(Object(object), key), ports);
      const result: unknown = typeof port === 'function' ? Reflect.apply(port, null, args) : null;
      channel.write(`${JSON.stringify([result instanceof Promise, await result], withMaps)}\n`);
    }
  } catch (error) {
    child.kill('SIGKILL');
    if (!(error instanceof Crash)) throw error;
    // The session of a dead process ends.
    await host.lock.disconnect();
    end = { kind: 'crashed' };
  }
  await gone;
  if (end === undefined) throw new Error(`the engine's process has ended with status ${child.exitCode}`);
  return end;
}

/** JSON has no maps. */
function withMaps(_: string, value: unknown): unknown {
  return value instanceof Map ? { mapEntries: [...value] } : value;
}
