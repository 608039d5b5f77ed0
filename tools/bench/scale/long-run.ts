// `show`, `watch` and `resume` of a real run whose files are extended to 100,000 records and 10 million writes.

import { readFile, stat, writeFile } from 'node:fs/promises';
import { setTimeout as wait } from 'node:timers/promises';
import { countAfterWrites, WriteCounter } from '../../../src/clients/write-probe/count-writes.js';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { listRuns, type RunFolder, runFolder } from '../../../src/engine/journal/run-folder.js';
import { beginKilled, type RunningCommand } from '../../../test/support/commands/command.js';
import { journalLines, repeatedSteps, steadyWrites } from '../../../test/support/run-model/long-run.js';
import { expectStatus, onNewLab, type Table, timed, timedCells } from './timed.js';

const [totalRecords, totalWrites] = [100_000, 10_000_000];
const members = ['10.0.0.1', '10.0.0.3', '10.0.0.5', '10.0.0.7', '10.0.0.9'];
const change = ['--replace', '10.0.0.1=10.0.0.2', '--replace', '10.0.0.3=10.0.0.4'];

/** The figures of each command. */
export function longRun(rounds: number): Promise<Table> {
  const lab = ['--current', members.join(), '--spare', '10.0.0.2,10.0.0.4', '--tick', '500'];
  return onNewLab(lab, async ({ home, file }) => {
    await beginKilled(home, { begins: 'stage-done' }, ['apply', '--cluster', file, ...change, '--yes']).end;
    const folder = runFolder(home, (await listRuns(home)).at(-1) ?? '');
    await extend(folder);
    const sizes = await Promise.all([stat(folder.journal), stat(folder.ledger)]);
    const [journalMb, ledgerMb] = sizes.map(({ size }) => Math.round(size / 1e6));
    const show = async (...options: readonly string[]) => {
      const shown = await timed(home, ['show', ...options]);
      expectStatus(shown.end, 0);
      return shown;
    };
    let left = rounds;
    const resume = async () => {
      left -= 1;
      const resumed = await timed(home, ['resume'], async (command) => {
        await untilWrite(folder, command);
        // The last one continues to the end of the run, and prints the report.
        if (left > 0) command.child.kill('SIGINT');
      });
      expectStatus(resumed.end, left > 0 ? 4 : 0);
      if (left === 0) process.stderr.write(resumed.end.out);
      return resumed;
    };
    return [
      [`journal of ${journalMb} MB, ledger of ${ledgerMb} MB`, 'median', 'longest', 'memory'],
      ['`show`', ...(await timedCells(rounds, show))],
      [
        '`watch`, until it has served the writes',
        ...(await timedCells(rounds, () => timed(home, ['watch'], untilServed))),
      ],
      ['`resume`, until its first write', ...(await timedCells(rounds, resume))],
      ['`show -o json`', ...(await timedCells(rounds, () => show('-o', 'json')))],
      ['`show -o markdown`', ...(await timedCells(rounds, () => show('-o', 'markdown')))],
      ['`show -o html`', ...(await timedCells(rounds, () => show('-o', 'html')))],
      ['`show --details`', ...(await timedCells(rounds, () => show('--details')))],
    ];
  });
}

/** The ledger is as the write probe leaves it right before it counts again: its largest form. */
async function extend(folder: RunFolder): Promise<void> {
  const reading = await readJournal(folder.journal);
  if (reading.kind !== 'read') throw new Error(`the journal of the run is ${reading.kind}`);
  const untilMs = Date.parse(reading.records[0]?.at ?? '');
  const fromMs = untilMs - totalWrites * 100 - (totalWrites / 10_000) * 900;
  await writeFile(
    folder.journal,
    [...journalLines(repeatedSteps(reading.records, totalRecords, fromMs))].join(''),
  );
  const counter = new WriteCounter((_, at) => at < untilMs - countAfterWrites * 100);
  const lines: string[] = [];
  for (const entry of steadyWrites(totalWrites, fromMs, members))
    for (const complete of counter.add(entry)) lines.push(`${JSON.stringify(complete)}\n`);
  await writeFile(folder.ledger, lines.join('') + (await readFile(folder.ledger, 'utf8')));
}

async function untilServed({ child }: RunningCommand): Promise<void> {
  const printed = await new Promise((resolve) => child.stdout?.once('data', resolve));
  const url = new URL(String(printed).trim());
  url.pathname = '/api/availability';
  const acknowledged = Number(/"total":\{"acknowledged":(\d+)/.exec(await (await fetch(url)).text())?.[1]);
  child.kill('SIGINT');
  if (!(acknowledged >= totalWrites)) throw new Error(`the dashboard shows ${acknowledged} writes`);
}

/** Resolves when the ledger has an acknowledged write of a new write probe. */
async function untilWrite({ ledger }: RunFolder, { child }: RunningCommand): Promise<void> {
  const { size } = await stat(ledger);
  const isWritten = async (): Promise<boolean> =>
    (await stat(ledger)).size > size && (await readFile(ledger)).includes('"acknowledged"', size);
  while (child.exitCode === null && !(await isWritten())) await wait(20);
}
