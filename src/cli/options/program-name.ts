// How to call this program again, for commands that people copy.

import { realpathSync } from 'node:fs';
import { basename, delimiter, join, relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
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
  'history',
  'plan',
  'recover',
  'restore',
  'status',
  'tree',
];

/** The fields of results and events that have a text of the operator or of a host. So have paths, and warnings about `--while-stopped`. */
const foreignField = /^(?:argv|whileStopped|settings|value|before|after|asked|log|by|name|cluster)$/;
/** The fields with sentences of ours that can quote such a text. */
const quotingField = /^(?:message|reason|seen|evidence|about|noAnswer)$/;

/**
 * In those sentences, our own command stands between backticks, or ends a clause after a colon. A text of a host in that form
 * counts as ours: a command without its `--home` does more harm than a changed line of a log.
 */
function isOwn(line: string, { 0: command, 1: verb, index }: RegExpExecArray): boolean {
  const takesWord = verb === 'help' || verb === 'explain';
  const endsClause = takesWord || !/^ (?!or )\p{L}/u.test(line.slice(index + command.length));
  return line[index - 1] === '`' || (line.endsWith(': ', index) && endsClause);
}

/** What only looks like our command, with its neighbours in the same line. Both parts are {@link letters}. */
export interface Lookalike {
  readonly before: string;
  readonly from: string;
}

/** What stays of a text when it is wrapped, coloured, quoted for a shell, or escaped for Markdown. */
function letters(text: string): string {
  return stripVTControlCharacters(text).replaceAll(/[^\p{L}\d]/gu, '');
}

/** The lookalikes in data that are about to be printed, such as in `logger succession apply has begun`. */
export function lookalikesIn(data: unknown, field = ''): readonly Lookalike[] {
  if (Array.isArray(data)) return data.flatMap((item) => lookalikesIn(item, field));
  if (typeof data === 'object' && data !== null)
    return Object.entries(data).flatMap(([key, item]) =>
      lookalikesIn(item, field === 'settings' ? field : key),
    );
  if (typeof data !== 'string' || !data.includes(`${name} `)) return [];
  const isForeign = foreignField.test(field) || /^\/|command of --while-stopped/.test(data);
  if (!isForeign && !quotingField.test(field)) return [];
  return data.split('\n').flatMap((line) =>
    [...line.matchAll(commandInText)]
      .filter((found) => isForeign || !isOwn(line, found))
      .map(({ index }) => ({
        before: letters(line.slice(0, index)).slice(-12),
        from: letters(line.slice(index)).slice(0, 30),
      })),
  );
}

/** The text with commands that work when they are copied into this shell. The lookalikes stay as they are. */
export function callable(
  text: string,
  { home, cluster }: TypedOptions = {},
  lookalikes: readonly Lookalike[] = [],
): string {
  return text.replace(commandInText, (command: string, verb: string, at: number) => {
    const [before, from] = [
      letters(text.slice(Math.max(0, at - 300), at)),
      letters(text.slice(at, at + 300)),
    ];
    if (lookalikes.some((one) => before.endsWith(one.before) && from.startsWith(one.from))) return command;
    // The next command after a plan repeats the operator's own options, also after a plan file. A quoted value has none.
    const line = text
      .slice(at)
      .split('\n', 1)
      .join('')
      .replaceAll(/ '[^']*'/g, '');
    const [rest = ''] = /^(?:(?! succession )[^`])*/.exec(line) ?? [];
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
