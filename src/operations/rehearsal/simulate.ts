// A rehearsal on simulated servers with a virtual clock. Engine, gates and journal are the real ones.

import { appendFileSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { resumeRun, type LifecycleEnd, type RunPorts } from '../../engine/lifecycle/lifecycle.js';
import { newObservers } from '../../engine/observe/preflight.js';
import { eventLine, injectedKinds, type SimulationEvent } from '../../lab/simulation/events.js';
import { simulate } from '../../lab/simulation/simulation.js';
import { type Address, addressesIn, describeEnsemble, idOf } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { openLedger } from '../../clients/write-probe/ledger.js';
import type { SimulationFacts } from '../../engine/journal/events.js';
import { lockFolder } from '../../engine/lock/process-lock.js';
import { type RunFolder, runFolder } from '../../engine/journal/run-folder.js';
import { settingsFor } from '../../engine/contract/settings.js';
import type { OperationContext } from '../operate.js';
import { addresses } from '../planning/typed-hosts.js';
import { badInput } from '../problem.js';
import { concludeRun } from '../run/conclude-run.js';
import { beginRun } from '../run/drive-run.js';
import type { RunChoices } from '../run/run-choices.js';
import { makeStateFolder } from '../state-folder.js';
import type { Rehearsed } from './rehearsed.js';
import { nameOfSimulation, repeatCommand } from './repeat-simulation.js';

/** In ms of virtual time, longer than any fault. The simulated operator then resumes the run. */
const HEALED_MS = 60_000;

/** The members that `--down` names. Throws bad input for other addresses. */
export function downMembers(plan: Plan, names: readonly string[]): readonly Address[] {
  const down = addresses(names, traitsOf(plan.platform).addressKind, '--down', addressesIn(plan.from));
  const other = down.find((address) => idOf(plan.from, address) === undefined);
  if (other === undefined) return down;
  throw badInput(`--down: ${other} is not a member.`, `  The members are ${describeEnsemble(plan.from)}.`);
}

/** Runs the plan on simulated servers. */
export async function rehearseSimulated(
  context: OperationContext,
  plan: Plan,
  tickMs: number,
  facts: SimulationFacts,
  choices: RunChoices,
): Promise<Rehearsed> {
  if (newObservers(plan).length > 0)
    throw badInput(
      "The simulation can't add an observer.",
      '  Rehearse it on real servers: leave out --simulate.',
    );
  makeStateFolder(context.home);
  const settings = settingsFor(tickMs, plan.expected.unavailableMs);
  const folder = runFolder(context.home, nameOfSimulation(plan, settings, facts));
  await context.operator.beforeRun?.(folder.run);
  const servers = {
    kind: 'simulated',
    eventsFile: folder.events,
    repeatCommand: repeatCommand(folder, { settings }, facts),
  } as const;
  if (!(await emptyFolder(folder))) return { kind: 'busy', run: folder.run, servers };
  context.say(`Simulation with seed ${facts.seed}: no ZooKeeper runs, and all times are virtual.`);
  const ledger = await openLedger(folder.ledger);
  try {
    const onEvent = (event: SimulationEvent): void => {
      const line = eventLine(event);
      appendFileSync(folder.events, `${line}\n`);
      if (injectedKinds.includes(event.kind)) appendFileSync(folder.faults, `${line}\n`);
      context.emit({ kind: 'simulation-event', line });
    };
    const simulation = simulate({
      plan,
      settings,
      ...facts,
      onEvent,
      onEntry: (entry) => ledger.append(entry),
    });
    // The simulated operator resumes a run that a fault has stopped, at most once for each fault.
    const resumeAfterFaults = async (first: LifecycleEnd, ports: RunPorts): Promise<LifecycleEnd> => {
      let last = first;
      let left = facts.faults;
      while (left > 0 && last.kind === 'stopped' && last.failure.code !== 'lost-writes') {
        context.say(`The simulated operator waits ${HEALED_MS / 1000} s and resumes.`);
        simulation.servers.advance(HEALED_MS);
        last = await resumeRun(ports, folder);
        left -= 1;
      }
      return last;
    };
    const run = { purpose: 'simulation', folder, plan, settings, choices, clusterFile: '' } as const;
    const end = await beginRun(
      context,
      { ...run, servers: { kind: 'simulated', simulation, facts } },
      resumeAfterFaults,
    );
    await ledger.flush();
    return { ...(await concludeRun(context, folder, end)), servers };
  } finally {
    await ledger.close().catch(() => undefined);
  }
}

/** Deletes an earlier run of the same simulation. False when a process works on it now. */
async function emptyFolder({ path }: RunFolder): Promise<boolean> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  const lock = await lockFolder(path);
  if (lock.kind === 'in-use') return false;
  await rm(path, { recursive: true });
  await mkdir(path, { recursive: true, mode: 0o700 });
  await lock.release();
  return true;
}
