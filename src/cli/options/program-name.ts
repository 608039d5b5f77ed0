// How to call this program again, for commands that people copy.

import { realpathSync } from 'node:fs';
import { basename, delimiter, join, relative } from 'node:path';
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

/** Commands in texts for people, such as `succession resume RUN`. Not after a folder. */
const command =
  /(?<![\w/.-])succession (?=(?:apply|approve|agents|audit|backup|completion|explain|help|init|lab|plan|rehearse|resume|rollback|recover|runs|show|status|verify|watch)\b)/g;

/** The text with commands that work when they are copied into this shell. `home`: the value of the option `--home`. */
export function callable(text: string, home?: string): string {
  const option = home === undefined ? '' : `--home ${shellWord(home)} `;
  // The next command after a plan repeats the operator's own options.
  const hasHome = (at: number): boolean => /^.* --home /.test(text.slice(at));
  return text.replace(command, (_, at: number) => `${shellWord(programName())} ${hasHome(at) ? '' : option}`);
}

function realPath(path: string): string | null {
  try {
    return realpathSync(path);
  } catch {
    return null;
  }
}
