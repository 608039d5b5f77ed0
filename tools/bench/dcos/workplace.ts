// What both ways of doing a job work with, and what they return.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Address } from '../../../src/model/ensemble.js';
import type { Expected } from '../../../src/planner/plan.js';
import { onHost } from '../../dcos-lab/lab/lab-process.js';
import type { Variant } from './jobs.js';

export interface Workplace {
  readonly variant: Variant;
  readonly labFolder: string;
  /** For logs, samples and the run folder of `succession`. */
  readonly recordFolder: string;
  /** The interval of Exhibitor's checks. */
  readonly checkMs: number;
}

/** The start of the upgrade script on a master, in ms since the epoch. */
export interface MasterUpgrade {
  readonly address: Address;
  readonly atMs: number;
}

export type Outcome = {
  readonly upgrades: readonly MasterUpgrade[];
} & (
  | { readonly way: 'runbook'; readonly waitsGivenUp: number }
  | { readonly way: 'succession'; readonly expected: Expected; readonly expectedMs: number | undefined }
);

/** Adds a line with the time to `steps.log`. */
export function logStep({ recordFolder }: Workplace, text: string): void {
  appendFileSync(join(recordFolder, 'steps.log'), `${new Date().toISOString()} ${text}\n`);
}

/** Runs a command as root on a host, and returns its output. Throws if the command fails. */
export async function runOn(place: Workplace, host: Address, command: string): Promise<string> {
  logStep(place, `${host}: ${command}`);
  const { status, stdout, stderr } = await onHost(place.labFolder, host, command);
  if (status !== 0) throw new Error(`${host}: ${command}: exit status ${status}\n${stdout}${stderr}`);
  return stdout;
}
