// Lets the program do the job of a cell, and notes what it says.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import { begin, type Ended, type Program, run } from './program.js';
import type { Claim } from './result.js';

const json = ['--output', 'json'];
const consents = ['--yes', '--confirm', 'lab', '--clients-ready'];
const pausedStatus = 4;
const lossCodes = new Set(['lost-writes', 'compare-data']);

const planSchema = z.object({
  expected: z.object({ unavailableMs: z.number() }),
  stages: z.array(z.object({ steps: z.array(z.unknown()) })),
});
const reportSchema = z.object({
  failure: z.object({ code: z.string(), message: z.string() }).nullable(),
  verifiedWrites: z.object({ lost: z.number() }).nullable(),
});

export interface Job {
  readonly clusterFile: string;
  readonly options: readonly string[];
  /** From 0 to below 1: the share of the steps after which the run is paused and rolled back. Null: the run finishes. */
  readonly rollBackAt: number | null;
}

export async function runJob(program: Program, job: Job): Promise<Omit<Claim, 'status'>> {
  const cluster = ['--cluster', job.clusterFile];
  const planned = await run(program, 'plan', ...cluster, ...job.options, ...json);
  writeFileSync(join(program.home, 'plan.json'), planned.out);
  if (planned.status !== 0) return { ...claimOf(planned), plannedPauseMs: null };
  const { expected, stages } = planSchema.parse(JSON.parse(planned.out));
  const { child, end } = begin(program, ['apply', 'plan.json', ...cluster, ...consents, ...json]);
  if (job.rollBackAt === null) return { ...claimOf(await end), plannedPauseMs: expected.unavailableMs };

  // Ctrl-C pauses the run after its current step. After the last step, nothing would be left to undo.
  const step = 1 + Math.floor(job.rollBackAt * ((stages[0]?.steps.length ?? 0) - 1));
  while (child.exitCode === null && child.signalCode === null && stepsBegun(program.home) < step)
    await sleep(20);
  child.kill('SIGINT');
  const paused = await end;
  if (paused.status === 0) throw new Error(`the run has finished in spite of Ctrl-C in step ${step}`);
  const ended =
    paused.status === pausedStatus ? await run(program, 'rollback', ...consents, ...json) : paused;
  // There and back.
  return { ...claimOf(ended), plannedPauseMs: 2 * expected.unavailableMs };
}

export async function askStatus(program: Program, clusterFile: string): Promise<Claim['status']> {
  const { status, out } = await run(program, 'status', '--cluster', clusterFile, ...json);
  writeFileSync(join(program.home, 'status.json'), out);
  return {
    verdict: parsed(z.object({ verdict: z.string() }), out)?.verdict ?? 'unknown',
    exitStatus: status,
  };
}

function claimOf({ status, out, err }: Ended): Omit<Claim, 'status' | 'plannedPauseMs'> {
  const report = parsed(reportSchema, out);
  const failure = report?.failure ?? null;
  const otherwise = status === 0 ? null : (err.trim() || out).slice(-600);
  return {
    exitStatus: status,
    failure: failure === null ? otherwise : `${failure.code}: ${failure.message}`,
    reportsLoss: (report?.verifiedWrites?.lost ?? 0) > 0 || lossCodes.has(failure?.code ?? ''),
  };
}

function parsed<T>(schema: z.ZodType<T>, text: string): T | undefined {
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    return undefined;
  }
}

function stepsBegun(home: string): number {
  const [name = ''] = existsSync(join(home, 'runs')) ? readdirSync(join(home, 'runs')) : [];
  const journal = join(home, 'runs', name, 'journal.jsonl');
  return existsSync(journal) ? readFileSync(journal, 'utf8').split('"kind":"step-intent"').length - 1 : 0;
}
