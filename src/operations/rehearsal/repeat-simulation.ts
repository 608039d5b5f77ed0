// The name of a simulation, and the command that repeats it.

import { createHash } from 'node:crypto';
import { quote } from '../../remote/quote.js';
import type { SimulationFacts } from '../../engine/journal/events.js';
import type { Plan } from '../../planner/plan.js';
import { type RunFolder, simulationName } from '../../engine/journal/run-folder.js';
import type { RunSettings } from '../../engine/contract/settings.js';
import { inKeyOrder } from '../../output/plan/fingerprint.js';
import { version } from '../version.js';

/** Defaults of the options of `rehearse`. Times in ms. */
export const usualRehearsal = { tickMs: 2000, clients: 3, pauseMs: 20 } as const;

/** The same name for the same plan, options, seed and version of this program. */
export function nameOfSimulation(plan: Plan, settings: RunSettings, facts: SimulationFacts): string {
  const all = JSON.stringify({ version, plan, settings, facts }, inKeyOrder);
  return simulationName(facts.seed, createHash('sha256').update(all).digest('hex'));
}

/** The command that repeats a simulation. */
export function repeatCommand(
  folder: RunFolder,
  { settings }: { readonly settings: RunSettings },
  facts: SimulationFacts,
): string {
  return [
    `succession rehearse ${quote(folder.plan)} --simulate --seed ${facts.seed}`,
    ...unless(facts.faults, 0, '--simulate-faults'),
    ...unless(settings.tickMs, usualRehearsal.tickMs, '--tick'),
    ...unless(facts.clients, usualRehearsal.clients, '--clients'),
    ...unless(facts.pauseMs, usualRehearsal.pauseMs, '--pause'),
    ...facts.down.map((address) => `--down ${address}`),
  ].join(' ');
}

function unless(value: number, usual: number, option: string): readonly string[] {
  return value === usual ? [] : [`${option} ${value}`];
}
