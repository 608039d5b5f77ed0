// Rehearsals on simulated servers, by the command line. They are repeatable, marked as simulated, and need no Java.

import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { eventLegend } from '../../../src/lab/simulation/events.js';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { beginKilled, run } from '../../support/commands/command.js';

const change = ['--current', '10.0.0.1,10.0.0.2,10.0.0.3', '--replace', '10.0.0.2=10.0.0.25'];
const simulate = ['rehearse', ...change, '--simulate', '--seed', '42'];
let home: string;

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-simulate-'));
});

afterEach(async () => {
  await rm(home, { recursive: true, force: true });
});

/** The only run in this state folder. */
async function onlyRun(under: string): Promise<string> {
  const runs = await readdir(join(under, 'runs'));
  expect(runs).toHaveLength(1);
  return join(under, 'runs', runs[0] ?? '');
}

describe('rehearse --simulate', () => {
  test('gives a report that fits the schema and says that it is simulated', async () => {
    const end = await run(home, ...simulate, '-o', 'json');
    expect(end.status, end.err).toBe(0);
    const report = reportSchema.parse(JSON.parse(end.out));
    expect(report).toMatchObject({
      purpose: 'simulation',
      status: 'finished',
      to: sortedEnsemble(['10.0.0.1', '10.0.0.25', '10.0.0.3']),
      verifiedWrites: { lost: 0 },
      simulation: { seed: 42, faults: 0, injected: [] },
    });
    expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(1000);
    expect(await readJournal(join(await onlyRun(home), 'journal.jsonl'))).toMatchObject({ kind: 'read' });
    const shown = await run(home, 'show', '-o', 'json');
    expect(shown.out).toBe(end.out);
    const text = await run(home, 'show', '-o', 'markdown');
    expect(text.out).toMatch(/^# Simulation finished: .*\n\n\*\*Simulated with seed 42/);
    const page = await run(home, 'show', '-o', 'html');
    expect(page.out).toMatch(/^<!doctype html>\n/);
    expect(page.out).toContain('Simulated with seed 42:');
    const request = await run(home, 'plan', ...change, '-o', 'html');
    expect(page.out).toContain(/(<code>[0-9a-f]{64}<\/code>)/.exec(request.out)?.[1]);
    expect((await run(home, 'runs')).out).toMatch(/sim-42-\w+ +finished +simulation +simulated +1 of 1/);
  });

  test('repeats a seed byte for byte, in any folder', async () => {
    const other = join(home, 'elsewhere');
    const faults = ['--simulate-faults', '3', '-o', 'json'];
    const ends = [await run(home, ...simulate, ...faults), await run(other, ...simulate, ...faults)];
    expect(ends[1]?.out).toBe(ends[0]?.out);
    const [here, there] = [await onlyRun(home), await onlyRun(other)];
    for (const name of ['events.log', 'journal.jsonl', 'ledger.jsonl'])
      expect(await readFile(join(there, name), 'utf8')).toBe(await readFile(join(here, name), 'utf8'));
    expect(ends[0]?.out).toContain(' s  ');
    expect(reportSchema.parse(JSON.parse(ends[0]?.out ?? '')).simulation?.injected).not.toHaveLength(0);
    const next = await run(home, ...simulate, '--seed', '43', ...faults);
    expect(next.out).not.toBe(ends[0]?.out);
  });

  test('cannot be resumed after a kill, prints how to repeat it, and can be abandoned without a cluster', async () => {
    const killed = await beginKilled(home, { begins: '' }, simulate).end;
    expect(killed.signal).toBe('SIGKILL');
    expect((await run(home, 'runs')).out).toMatch(/interrupted +simulation/);
    const [resumed, back] = [await run(home, 'resume'), await run(home, 'rollback')];
    expect([resumed.status, back.status]).toEqual([5, 5]);
    const given = await run(home, 'runs', '--abandon', basename(await onlyRun(home)));
    expect(given.status, given.err).toBe(0);
    expect((await run(home, 'runs')).out).toMatch(/abandoned +simulation/);
    const again = /repeat: \S*succession (.*)/.exec(resumed.err)?.[1] ?? '';
    const end = await run(home, ...again.split(' '), '-q');
    expect(end.status, end.err).toBe(0);
    expect(await readdir(join(home, 'runs'))).toHaveLength(1);
  });

  test('prints its events, and --help explains them', async () => {
    const end = await run(home, ...simulate, '--verbose');
    expect(end.err).toMatch(/\nt=\d{5}\.\d{3} s {2}lead {3}10\S+ {2}epoch 2, followed by /);
    const help = await run(home, 'rehearse', '--help', '--details');
    for (const [kind, meaning] of Object.entries(eventLegend))
      expect(help.out).toContain(`  ${kind.padEnd(5)}  ${meaning}\n`);
  });

  test('is the only command that accepts a seed', async () => {
    const end = await run(home, 'rehearse', ...change, '--seed', '3');
    expect(end.status).toBe(2);
    expect(end.err).toMatch(/--seed .*\n.*--simulate/);
  });
});
