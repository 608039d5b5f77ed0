// Judges a job by the registry of real Mesos.

import { join } from 'node:path';
import { expect } from 'vitest';
import * as z from 'zod';
import { type HostsLab, innerProcess, startLabCommand } from './hosts-lab.js';

const program = [process.execPath, '--import', 'tsx', join(import.meta.dirname, 'registry-program.ts')];

const resultSchema = z.object({
  acknowledged: z.number(),
  lost: z.number(),
  longestGapMs: z.number(),
  lastWriteFailure: z.string().nullable(),
  agentsBefore: z.array(z.string()),
  agentsAfter: z.array(z.string()),
});

/**
 * Writes to the registry while `job` runs. Fails unless the last leader has each acknowledged write and accepts a new one,
 * and each agent is active with its old id. `masters` are the old and the new ones.
 */
export async function keepingRegistry<Result>(
  lab: HostsLab,
  masters: readonly string[],
  agents: readonly string[],
  job: () => Promise<Result>,
): Promise<Result> {
  const writer = startLabCommand(lab.home, 'run', '--', ...program, masters.join(), String(agents.length));
  await writer.says('writing');
  const result = await job().catch((error: unknown) => {
    writer.child.kill();
    throw error;
  });
  if (writer.child.exitCode === null) process.kill(innerProcess(writer), 'SIGUSR2');
  const { status, out, err } = await writer.end;
  expect(status, err).toBe(0);
  const { acknowledged, lost, longestGapMs, agentsBefore, agentsAfter, lastWriteFailure } =
    resultSchema.parse(JSON.parse(out));
  process.stdout.write(`registry: ${acknowledged} writes, ${lost} lost, longest gap ${longestGapMs} ms\n`);
  expect(lost).toBe(0);
  expect(acknowledged).toBeGreaterThan(5);
  expect(agentsBefore).toHaveLength(agents.length);
  expect(agentsAfter).toEqual(agentsBefore);
  expect(lastWriteFailure).toBeNull();
  return result;
}
