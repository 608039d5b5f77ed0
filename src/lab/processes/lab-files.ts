// Files in a lab's folder, and the schemas of its two JSON documents.

import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod';
import { valueBy } from '../../model/schema-faults.js';
import { earlierDaemonFile } from '../../migrations/lab.js';

/** What the daemon must know about its lab. Written before the daemon starts. */
export const labPlanSchema = z.object({
  schema: z.literal('succession.lab-plan/1'),
  /** The plan's addresses. The position in the list gives the local address: 127.S.0.1 for the first. */
  addresses: z.array(z.string()),
  java: z.string(),
  /** Class path without the host's own folder. */
  classPath: z.string(),
  /** The lab ends after this time without an owner. Null: it needs no owner. */
  lingerMs: z.number().nullable(),
});
export type LabPlan = z.infer<typeof labPlanSchema>;

/** How to reach a lab's daemon. Written by the daemon. */
export const daemonSchema = z.object({
  pid: z.int().min(1),
  /** Second octet of the lab's addresses: 64 to 199. */
  subnet: z.number(),
  /** Required with every order: other users of this machine can reach the port, but cannot read this file. */
  token: z.string(),
});
export type DaemonAccess = z.infer<typeof daemonSchema>;

/**
 * Port of the daemon on {@link daemonAddress}. It is also a port of the servers, so the daemon proves that
 * they can bind it.
 */
export const daemonPort = 2181;

/** Address on which the daemon of a subnet listens. */
export function daemonAddress(subnet: number): string {
  return `127.${subnet}.255.254`;
}

/** Local address of the host at this position of the list. */
export function standInOf(subnet: number, place: number): string {
  return `127.${subnet}.0.${place + 1}`;
}

/** Files in a lab's folder. `credentials`: of the super user, for servers that accept reconfiguration. */
export function labPaths(
  directory: string,
): Readonly<Record<'plan' | 'cluster' | 'credentials' | 'daemon', string>> {
  return {
    plan: join(directory, 'lab.json'),
    cluster: join(directory, 'cluster.yaml'),
    credentials: join(directory, 'credentials'),
    daemon: join(directory, 'daemon.json'),
  };
}

export function hostDirectory(directory: string, address: string): string {
  return join(directory, 'hosts', address);
}

/** Throws when the file is missing or damaged. */
export async function readLabPlan(directory: string): Promise<LabPlan> {
  const file = labPaths(directory).plan;
  return valueBy(labPlanSchema, JSON.parse(await readFile(file, 'utf8')), file);
}

/** Null when the file does not exist. */
export async function readDaemonAccess(directory: string): Promise<DaemonAccess | null> {
  const text = await readFile(labPaths(directory).daemon, 'utf8')
    .catch(() => readFile(join(directory, earlierDaemonFile), 'utf8'))
    .catch(() => null);
  return text === null ? null : valueBy(daemonSchema, JSON.parse(text), labPaths(directory).daemon);
}

/** Only the owner of the folder can read the file. */
export async function writeDaemonAccess(directory: string, daemon: DaemonAccess): Promise<void> {
  const path = labPaths(directory).daemon;
  await writeFile(`${path}.new`, `${JSON.stringify(daemon)}\n`, { mode: 0o600 });
  await rename(`${path}.new`, path);
}
