// Runs one scenario on real hosts: the change, its faults, and the commands that lead to its end.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { listRuns } from '../../../../src/engine/journal/run-folder.js';
import type { Tried } from '../campaign.js';
import { bastion, execute, type Hosts, members } from '../rig/hosts.js';
import { type Observer, startObserver, verdict } from '../rig/observed.js';
import { describeEnd, operate, type Workplace } from '../rig/operator.js';
import { causes, clockEnvironment, setClock, type Target } from './kinds.js';
import { changeOf, type Fault, type Scenario } from './scenario.js';

/** The operator gives up after so many commands without a fault, and so much time: a repaired server can need a minute to join. */
const patience = { commands: 3, ms: 90_000 };
/** Every failure is expected under a fault, except an internal error and bad input. */
const expectedStatuses = [0, 3, 4, 5];
// oxlint-disable-next-line no-control-regex -- a member must not control the terminal
const terminalControl = /[\u001B\u009B\u202E]/;

/** `log` gets each fault, and the output of each command. */
export async function attempt(hosts: Hosts, scenario: Scenario, log: string[]): Promise<Tried> {
  const { folder, clusterFile } = await hosts.newEnsemble();
  const [home, clockFile] = [join(folder, 'home'), join(folder, 'clock')];
  mkdirSync(home);
  setClock(clockFile, 0);
  const hasClock = scenario.faults.some(({ kind }) => kind === 'clock of the operator stepped');
  const place = {
    home,
    machine: hosts.enter(bastion),
    environment: hasClock ? clockEnvironment(clockFile) : {},
  };
  const observer = await startObserver(hosts);
  const faults = injector(scenario.faults, { hosts, home, clockFile }, observer, log);
  await execute('mount', '-t', 'tmpfs', '-o', 'size=8m,mode=700', 'tmpfs', home);
  try {
    const { problems, isUndone } = await operateToEnd(scenario, place, clusterFile, faults, log);
    await faults.over();
    if (faults.phase() === 0) throw new Error('the run has ended before its first fault');
    const end = await verdict(hosts, observer, isUndone ? members : changeOf(scenario).target);
    return { faults: [...problems, ...end.faults], lostWrites: end.lostWrites };
  } finally {
    await observer.end();
    await execute('umount', '--lazy', home);
  }
}

interface Injector {
  /** Begins the next fault, if this is its record. */
  readonly onRecord: (record: string) => Promise<void>;
  /** Grows when a fault begins and when it ends, so it is odd while one lasts. */
  readonly phase: () => number;
  readonly over: () => Promise<void>;
}

function injector(
  faults: readonly Fault[],
  target: Omit<Target, 'host' | 'variant'>,
  observer: Observer,
  log: string[],
): Injector {
  let phase = 0;
  let records = 0;
  let lasting = Promise.resolve();
  const begin = async ({ kind, host, variant, delayMs }: Fault): Promise<() => Promise<unknown>> => {
    await sleep(delayMs);
    await observer.tell({ kind: 'disturb', address: host });
    return causes[kind]({ ...target, host, variant });
  };
  const last = async (begun: ReturnType<typeof begin>, { kind, lastsMs }: Fault): Promise<void> => {
    const repair = await begun;
    await sleep(lastsMs);
    await repair();
    await observer.tell({ kind: 'disturb', address: null });
    log.push(`end of: ${kind}`);
    records = 0;
    phase += 1;
  };
  return {
    onRecord: async (record) => {
      await observer.follow(record);
      // No fault has an odd phase as its place.
      const fault = faults[phase / 2];
      records += 1;
      if (fault === undefined || records < fault.record || record === 'run-finished') return;
      phase += 1;
      log.push(`fault: ${fault.kind} (${fault.host}) after ${record}`);
      const begun = begin(fault);
      lasting = last(begun, fault);
      if (fault.delayMs > 0) return;
      await begun;
      // The run has not seen the servers since the fault.
      await observer.follow(record.startsWith('step-intent') ? '' : record);
    },
    phase: () => phase,
    over: () => lasting,
  };
}

/** After a stop, the operator tries once at once, and then waits for the end of the fault. */
async function operateToEnd(
  scenario: Scenario,
  place: Workplace,
  clusterFile: string,
  faults: Injector,
  log: string[],
): Promise<{ readonly problems: readonly string[]; readonly isUndone: boolean }> {
  const problems: string[] = [];
  const records = new Set<string>();
  let { way } = scenario;
  let quiet = { commands: 0, sinceMs: performance.now() };
  const isPatient = (): boolean =>
    quiet.commands < patience.commands || performance.now() - quiet.sinceMs < patience.ms;
  while (!records.has('run-finished') && isPatient()) {
    // A refused run leaves no folder.
    const isNew = (await listRuns(place.home)).length === 0;
    const args = isNew ? ['apply', '--cluster', clusterFile, ...changeOf(scenario).options] : [way];
    const phase = faults.phase();
    const end = await operate(place, args, (record) => {
      records.add(record);
      return faults.onRecord(record);
    }).end;
    log.push(describeEnd(args[0] ?? '', end));
    if (!expectedStatuses.includes(end.status ?? -1))
      problems.push(`exit-status: ${end.signal ?? end.status}`);
    if (terminalControl.test(end.out + end.err)) problems.push('terminal: the output has control characters');
    if (end.err.includes('(lost-writes)')) problems.push('no-lost-write: the run reports lost writes');
    if (phase % 2 === 1) await faults.over();
    const wasQuiet = phase === faults.phase() && phase % 2 === 0;
    quiet = wasQuiet
      ? { ...quiet, commands: quiet.commands + 1 }
      : { commands: 0, sinceMs: performance.now() };
    if (wasQuiet && !records.has('run-finished')) await sleep(1000 * (quiet.commands - 1));
    // A rollback can refuse, or have nothing to undo.
    if (wasQuiet && !isNew) way = 'resume';
  }
  if (!records.has('run-finished')) problems.push('way-on: commands without a fault do not finish the run');
  return { problems, isUndone: records.has('rollback-started') };
}
