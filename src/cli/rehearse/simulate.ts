// A rehearsal on simulated servers with a virtual clock. Engine, gates and journal are the real ones.

import { appendFileSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { eventLine, injectedKinds, type SimulationEvent } from '../../lab/simulation/events.js';
import { type Simulation, simulate } from '../../lab/simulation/simulation.js';
import { type Address, describeEnsemble, idOf } from '../../model/ensemble.js';
import { visible } from '../../model/visible.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { openLedger } from '../../clients/write-probe/ledger.js';
import type { Recipient } from '../../remote/deliver.js';
import type { SimulationFacts } from '../../engine/journal/events.js';
import { takeProcessLock } from '../../engine/lock/process-lock.js';
import { type RunFolder, runFolder } from '../../engine/journal/run-folder.js';
import { resumeRun, type SessionEnd, type SessionHost, startRun } from '../../engine/lifecycle/lifecycle.js';
import { type RunSettings, settingsFor } from '../../engine/contract/settings.js';
import { conclude } from '../run/finish-run.js';
import { badInput, type ExitStatus } from '../exit-status.js';
import { addresses } from '../options/change-options.js';
import { makeStateFolder } from '../state-folder.js';
import { withRunViews } from '../run/run-views.js';
import { withDashboard } from './rehearsal-dashboard.js';
import { nameOfSimulation, repeatLines } from './repeat-simulation.js';
import type { CommandContext } from '../terminal/terminal.js';
import { proveRest } from '../../engine/run/prove-rest.js';

/** In ms of virtual time, longer than any fault. The simulated operator then resumes the run. */
const HEALED_MS = 60_000;

/** The members that `--down` names. Throws bad input for other addresses. */
export function downMembers(plan: Plan, names: readonly string[]): readonly Address[] {
  const down = addresses(names, traitsOf(plan.platform).addressKind, '--down');
  const other = down.find((address) => idOf(plan.from, address) === undefined);
  if (other === undefined) return down;
  throw badInput(`--down: ${other} is not a member.`, `  The members are ${describeEnsemble(plan.from)}.`);
}

/** Runs the plan on simulated servers and prints the report. */
export async function rehearseSimulated(
  context: CommandContext,
  plan: Plan,
  tickMs: number,
  facts: SimulationFacts,
  recipients: readonly Recipient[],
  isWatched: boolean,
): Promise<ExitStatus> {
  makeStateFolder(context.home);
  const settings = settingsFor(tickMs, plan.expected.unavailableMs);
  const folder = runFolder(context.home, nameOfSimulation(plan, settings, facts));
  return withDashboard(context, folder, isWatched, () =>
    runSimulated(context, folder, plan, settings, facts, recipients),
  );
}

async function runSimulated(
  context: CommandContext,
  folder: RunFolder,
  plan: Plan,
  settings: RunSettings,
  facts: SimulationFacts,
  recipients: readonly Recipient[],
): Promise<ExitStatus> {
  const { run } = folder;
  if (!(await emptyFolder(folder))) return conclude(context, folder, { kind: 'busy' });
  // The file is safe to print on a terminal.
  await writeFile(folder.plan, `${visible(JSON.stringify(plan, null, 2))}\n`);
  context.say(`Simulation with seed ${facts.seed}: no ZooKeeper runs, and all times are virtual.`);
  const ledger = await openLedger(folder.ledger);
  try {
    const onEvent = (event: SimulationEvent): void => {
      const line = eventLine(event);
      appendFileSync(folder.events, `${line}\n`);
      if (injectedKinds.includes(event.kind)) appendFileSync(folder.faults, `${line}\n`);
      if (context.verbose) context.say(line);
    };
    const simulation = simulate({
      plan,
      settings,
      ...facts,
      onEvent,
      onEntry: (entry) => ledger.append(entry),
    });
    const end = await inSession(context, simulation, recipients, async (session) => {
      const host = { ...session, settings };
      const about = { purpose: 'simulation', cluster: 'simulated', clusterFile: '' } as const;
      let last = await startRun(host, { folder, ...about, plan, settings, simulation: facts });
      // The simulated operator resumes a run that a fault stopped, at most once for each fault.
      let left = facts.faults;
      while (left > 0 && last.kind === 'stopped' && last.failure.code !== 'lost-writes') {
        context.say(`The simulated operator waits ${HEALED_MS / 1000} s and resumes.`);
        simulation.servers.advance(HEALED_MS);
        last = await resumeRun(host, folder);
        left -= 1;
      }
      return last;
    });
    await ledger.flush();
    const status = await conclude(context, folder, end, repeatLines(folder, { settings }, facts));
    if (end.kind !== 'refused') context.say(`Run ${run}. Events: ${folder.events}`);
    return status;
  } finally {
    await ledger.close().catch(() => undefined);
  }
}

/** Deletes an earlier run of the same simulation. False when a process works on it now. */
async function emptyFolder({ path }: RunFolder): Promise<boolean> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  const release = await takeProcessLock(path);
  if (release === null) return false;
  await rm(path, { recursive: true });
  await mkdir(path, { recursive: true, mode: 0o700 });
  await release();
  return true;
}

function inSession(
  context: CommandContext,
  { servers, ...ports }: Simulation,
  recipients: readonly Recipient[],
  work: (session: Omit<SessionHost, 'settings'>) => Promise<SessionEnd>,
): Promise<SessionEnd> {
  // Minutes pass in a second: lines with virtual times, no repainted frame.
  const terminal = { ...context.terminal, now: ports.now, repaints: false };
  return withRunViews({ ...context, terminal }, ports.writeProbe, recipients, (views) =>
    work({
      ...views,
      ...ports,
      elapsedMs: ports.now,
      sleep: async (ms) => {
        servers.advance(ms);
        // Node delivers signals only between two turns of the event loop.
        await new Promise((resolve) => setImmediate(resolve));
      },
      by: 'simulation',
      proveRest: async (rest) => proveRest(rest),
    }),
  );
}
