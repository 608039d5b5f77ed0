// Completions for the last word of a command line, from the definitions of the commands.

import type { Argument, Command, Option } from 'commander';
import { newestReleases } from '../../model/change/upgrade.js';
import { commonFormats } from '../terminal/terminal.js';
import { readTopics } from '../manual/pages.js';

/** Marks for paths, which the shell completes. */
const paths: Readonly<Record<string, string>> = { file: ':file', plan: ':file', folder: ':folder' };

/**
 * Lines of `WORD<tab>DESCRIPTION`, or one of the marks in `paths`.
 *
 * @param words what follows `succession`; the last one is being typed
 * @param listRuns the runs in the folder that `--home` names
 */
export async function offersFor(
  program: Command,
  words: readonly string[],
  listRuns: (home: string | undefined) => Promise<readonly string[]>,
): Promise<readonly string[]> {
  const { command, option, position, home } = readWords(program, separated(words).slice(0, -1));
  if (option === undefined && words.at(-1)?.startsWith('-'))
    return [...new Set([command, program].flatMap(optionLines))];
  if (option === undefined && command.commands.length > 0) return commandLines(command);
  const taker = option ?? command.registeredArguments[position];
  if (taker === undefined) return [];
  const name = labelOf(taker);
  if (name === 'run') return listRuns(home);
  if (name === 'topic')
    return [...commandLines(program), ...readTopics().map((topic) => `${topic.name}\t${topic.summary}`)];
  if (option?.long === '--upgrade-to') return newestReleases;
  if (option?.long === '--output' && command.name() !== 'status') return commonFormats;
  return taker.argChoices ?? [paths[name] ?? []].flat();
}

/** `--output=json` becomes two words. bash breaks it into three, and `1:zk1` as well. */
function separated(words: readonly string[]): readonly string[] {
  return words
    .join('\n')
    .replaceAll(/\n?([=:])\n?/g, '$1')
    .split('\n')
    .flatMap((word) => /^(--[a-z-]+)=(.*)$/.exec(word)?.slice(1) ?? [word]);
}

function commandLines(command: Command): readonly string[] {
  return command
    .createHelp()
    .visibleCommands(command)
    .map((child) => `${child.name()}\t${child.description()}`);
}

function optionLines(command: Command): readonly string[] {
  // The short help leaves options out.
  const options = command.setOptionValue('details', true).createHelp().visibleOptions(command);
  return options.flatMap(({ long, short, description }) =>
    [long, short].flatMap((name) => (name === undefined ? [] : `${name}\t${description}`)),
  );
}

interface CursorPlace {
  readonly command: Command;
  /** The option whose value comes next. */
  readonly option: Option | undefined;
  /** Number of arguments before this one. */
  readonly position: number;
  readonly home: string | undefined;
}

function readWords(program: Command, words: readonly string[]): CursorPlace {
  let command = program;
  let option: Option | undefined;
  let position = 0;
  let home: string | undefined;
  for (const word of words) {
    const child = command.commands.find((sub) => sub.name() === word);
    if (option !== undefined) {
      if (option.long === '--home') home = word;
      option = undefined;
    } else if (word.startsWith('-'))
      option = [...command.options, ...program.options].find(
        ({ long, short, required, optional }) => [long, short].includes(word) && (required || optional),
      );
    else if (child !== undefined) command = child;
    else position += 1;
  }
  return { command, option, position, home };
}

/** `file` of `--cluster <file>`. */
function labelOf(taker: Argument | Option): string {
  return 'flags' in taker ? (/[<[](.*)[>\]]/.exec(taker.flags)?.[1] ?? '') : taker.name();
}
