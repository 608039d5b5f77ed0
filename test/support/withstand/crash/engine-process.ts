// One session of the engine in a process of its own. The simulated servers outlive it, so its ports are calls to the parent.

import { readSync, writeSync } from 'node:fs';
import '../../../../src/platforms/registry.js';
import {
  type NewRun,
  resumeRun,
  type RunPorts,
  startRun,
} from '../../../../src/engine/lifecycle/lifecycle.js';
import { runsBeside } from '../../run-model/runs-beside.js';

/** The first answer of the parent. `host`: its data, and `remote` in the place of each function. */
export interface Order {
  readonly command: 'start' | 'resume';
  readonly request: NewRun;
  readonly host: unknown;
}

/** One line of JSON in each direction, on descriptor 3. Some ports are synchronous, so the process blocks. */
function call(path: readonly string[], args: readonly unknown[]): unknown {
  writeSync(3, `${JSON.stringify({ path, args })}\n`);
  const chunks: Buffer[] = [];
  while (chunks.at(-1)?.at(-1) !== 10) {
    const chunk = Buffer.allocUnsafe(4096);
    const length = readSync(3, chunk);
    if (length === 0) throw new Error('the test has ended');
    chunks.push(chunk.subarray(0, length));
  }
  const answer: unknown = JSON.parse(
    Buffer.concat(chunks).toString(),
    (_, value: { mapEntries?: [unknown, unknown][] } | null) =>
      value?.mapEntries === undefined ? value : new Map(value.mapEntries),
  );
  const parts: readonly unknown[] = Array.isArray(answer) ? answer : [];
  const [isPromise, value] = parts;
  return isPromise === true ? Promise.resolve(value) : value;
}

function connected(shape: unknown, path: readonly string[]): unknown {
  if (shape === 'remote') return (...args: readonly unknown[]) => call(path, args);
  if (typeof shape !== 'object' || shape === null || Array.isArray(shape)) return shape;
  return Object.fromEntries(
    Object.entries(shape).map(([key, value]) => [key, connected(value, [...path, key])]),
  );
}

// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- `in-processes.ts` sends it
const { command, request, host: shape } = call(['order'], []) as Order;
// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the shape is that of a `RunPorts`
const remote = connected(shape, ['host']) as RunPorts;
// A generator does not pass through JSON.
const runsOfCluster = () => runsBeside(request.folder);
const host = { ...remote, runsOfCluster, signal: new AbortController().signal, onProgress: () => undefined };
call(['end'], [await (command === 'start' ? startRun(host, request) : resumeRun(host, request.folder))]);
