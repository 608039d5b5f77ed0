// Runs Spin on a model: broken rules, number of states, duration.

import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The Promela model does not have the rule `stuck`. */
export const spinRules = ['lost-write', 'split-brain', 'shared-id'] as const;

export type SpinRule = (typeof spinRules)[number];

export interface SpinOptions {
  /** `all` finds each rule that can break. `first` stops at the first one. */
  readonly rules: 'all' | 'first';
  /** Optimisation of gcc. Small models compile faster without it, large ones search faster with it. */
  readonly optimise: '-O0' | '-O2';
  /** The maximal depth of the search, in steps of the model. It sets the size of the stack. */
  readonly maxDepth: number;
  readonly maxMegabytes: number;
  readonly limitMs: number;
}

export const smallModels: SpinOptions = {
  rules: 'all',
  optimise: '-O0',
  maxDepth: 500_000,
  maxMegabytes: 1500,
  limitMs: 120_000,
};

/** Exact: Spin stores complete states. */
export interface SpinVerdict {
  /** `cut-short`: a limit of time, depth or memory was reached, and `broken` can be incomplete. */
  readonly verdict: 'safe' | 'unsafe' | 'cut-short';
  readonly broken: readonly SpinRule[];
  readonly states: number;
  /** Transitions, without those in atomic sequences. */
  readonly transitions: number;
  readonly megabytes: number;
  /** The time of Spin and gcc. */
  readonly compileMs: number;
  readonly searchMs: number;
}

/** Throws with the output if spin or gcc is missing or fails. */
export async function runSpin(model: string, options: SpinOptions = smallModels): Promise<SpinVerdict> {
  const folder = await mkdtemp(join(tmpdir(), 'succession-spin-'));
  try {
    await writeFile(join(folder, 'model.pml'), model);
    const begun = performance.now();
    await succeeds(folder, 'spin', ['-a', 'model.pml']);
    const memory = `-DMEMLIM=${options.maxMegabytes}`;
    await succeeds(folder, 'gcc', [
      options.optimise,
      '-w',
      '-DSAFETY',
      '-DNOREDUCE',
      memory,
      '-o',
      'pan',
      'pan.c',
    ]);
    const compiled = performance.now();
    const errors = options.rules === 'all' ? '-c0' : '-c1';
    const args = ['-E', '-n', '-w20', errors, `-m${options.maxDepth}`];
    // pan reports its progress when it is interrupted.
    const { output } = await run(folder, join(folder, 'pan'), args, options.limitMs);
    const searched = performance.now();
    return {
      ...readVerdict(output, options),
      compileMs: Math.round(compiled - begun),
      searchMs: Math.round(searched - compiled),
    };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Parses the report of `pan`. Throws if it is no exhaustive search. */
export function readVerdict(
  output: string,
  { rules }: Pick<SpinOptions, 'rules'>,
): Omit<SpinVerdict, 'compileMs' | 'searchMs'> {
  if (!output.includes('Full statespace search') || /bitstate|hash-compact/i.test(output))
    throw new Error(`pan did not search exhaustively:\n${output}`);
  const violated = [...output.matchAll(/assertion violated\W+(\w+)/g)].map(([, name = '']) => name);
  const broken = spinRules.filter((rule) => violated.includes(rule.replace('-', '_')));
  const errors = numberIn(output, /errors: (\d+)/);
  if (errors > 0 !== broken.length > 0) throw new Error(`pan found errors that are no rules:\n${output}`);
  const incomplete = /max search depth too small|out of memory|Search not completed/i.test(output);
  const decided = !incomplete || (rules === 'first' && broken.length > 0);
  return {
    verdict: !decided ? 'cut-short' : broken.length > 0 ? 'unsafe' : 'safe',
    broken,
    states: numberIn(output, /([\d.e+]+) states, stored/),
    transitions: numberIn(output, /([\d.e+]+) transitions/),
    megabytes: numberIn(output, /([\d.]+)\s+total actual memory usage/),
  };
}

function numberIn(output: string, pattern: RegExp): number {
  const found = pattern.exec(output)?.[1];
  if (found === undefined) throw new Error(`pan did not say ${pattern.source}:\n${output}`);
  return Number(found);
}

interface Ended {
  readonly status: number;
  readonly output: string;
}

async function succeeds(folder: string, program: string, args: readonly string[]): Promise<void> {
  const { status, output } = await run(folder, program, args, 60_000);
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} ended with ${status}:\n${output}`);
}

function run(folder: string, program: string, args: readonly string[], limitMs: number): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const options = { cwd: folder, maxBuffer: 64 * 1024 * 1024 };
    const child = execFile(program, [...args], options, (error, stdout, stderr) => {
      clearTimeout(limit);
      if (error?.code === 'ENOENT')
        reject(
          new Error(
            `${program} is not installed: apt-get install spin gcc, or node scripts/setup.mjs system`,
          ),
        );
      else resolve({ status: error === null ? 0 : Number(error.code ?? 1), output: stdout + stderr });
    });
    // The timeout of execFile would close the pipes before the report.
    const limit = setTimeout(() => child.kill('SIGINT'), limitMs);
  });
}
