// Brings values back with nothing but the commands that Succession has printed.

import { join } from 'node:path';
import type { MarkedLab } from './marked-lab.js';
import { marksBelow, without } from './marks.js';
import { commandsIn, type Operator } from './operator.js';

const mostCommands = 8;

/** Returns the values that no command has brought back. Two histories need not be served at the same time. */
export async function serveAgain(
  lab: MarkedLab,
  operator: Operator,
  marks: readonly string[],
): Promise<readonly string[]> {
  let missing = without(marks, await lab.servedMarks());
  const tried = new Set<string>();

  /** A recovery takes long, so only those are tried whose source has missing values. Among equals, the latest offer. */
  const bestCommand = (): string | undefined =>
    [...operator.printed]
      .filter((command) => command.startsWith('recover') && !tried.has(command))
      .map((command) => ({ command, left: without(missing, marksOfSource(lab, command)).length }))
      .filter(({ left }) => left < missing.length)
      .toSorted((one, other) => other.left - one.left)
      .at(-1)?.command;

  while (missing.length > 0 && tried.size < mostCommands) {
    if (bestCommand() === undefined) await operator.status('status');
    if (bestCommand() === undefined) await operator.status('status --deep');
    const command = bestCommand();
    if (command === undefined) break;
    tried.add(command);
    let end = await operator.type(command);
    const abandon = commandsIn(end.err).find((one) => one.startsWith('runs --abandon'));
    if (end.status === 6 && abandon !== undefined) {
      await operator.type(abandon);
      end = await operator.type(command);
    }
    if (end.status === 0) missing = without(missing, await lab.servedMarks());
  }
  return missing;
}

function marksOfSource(lab: MarkedLab, command: string): ReadonlySet<string> {
  const backup = /--from-backup (\S+)/.exec(command)?.[1];
  const host = /--from-disk (\S+)/.exec(command)?.[1];
  const hosts = host === undefined ? lab.hosts : [host];
  return marksBelow(
    ...hosts.map((one) => (backup === undefined ? lab.diskOf(one) : join(lab.backupsOf(one), backup))),
  );
}
