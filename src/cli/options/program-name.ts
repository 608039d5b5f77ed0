// How to call this program again, for commands that people copy.

import { realpathSync } from 'node:fs';
import { basename, delimiter, join, relative } from 'node:path';
import { commandInText } from '../../model/command-in-text.js';
import { shellWord } from '../../model/shell-word.js';

const name = 'succession';

/**
 * `succession` when the shell finds it, otherwise its path, such as `./bin/succession` in a checkout.
 *
 * @param script the program that runs, as in `process.argv`
 */
export function programName(
  script: string | undefined = process.argv[1],
  searchPath: string = process.env['PATH'] ?? '',
): string {
  // A test or another program can run the commands in its own process.
  if (script === undefined || basename(script) !== name) return name;
  const present = realPath(script);
  const found = searchPath
    .split(delimiter)
    .map((folder) => realPath(join(folder, name)))
    .find((path) => path !== null);
  if (found === present) return name;
  const near = relative(process.cwd(), script);
  return near.startsWith('..') ? script : `./${near}`;
}

/** The values of options that the operator has typed, and that the next command needs too. */
export interface TypedOptions {
  readonly home?: string | undefined;
  readonly cluster?: string | undefined;
}

/** These commands read the cluster file. A run knows its own. */
const withClusterFile: readonly string[] = [
  'agents',
  'apply',
  'audit',
  'backup',
  'plan',
  'recover',
  'restore',
  'status',
];

/** The text with commands that work when they are copied into this shell. */
export function callable(text: string, { home, cluster }: TypedOptions = {}): string {
  return text.replace(commandInText, (command: string, verb: string, at: number) => {
    // The next command after a plan repeats the operator's own options, also after a plan file.
    const [rest = ''] = /^(?:(?! succession )[^\n`])*/.exec(text.slice(at)) ?? [];
    const lacksCluster =
      withClusterFile.includes(verb) && !/ --(?:cluster|current|ensemble|help)\b/.test(rest);
    return [
      shellWord(programName()),
      ...(home === undefined || rest.includes(' --home ') ? [] : ['--home', shellWord(home)]),
      command.slice(command.indexOf(' ') + 1),
      ...(cluster !== undefined && lacksCluster ? ['--cluster', shellWord(cluster)] : []),
    ].join(' ');
  });
}

function realPath(path: string): string | null {
  try {
    return realpathSync(path);
  } catch {
    return null;
  }
}
