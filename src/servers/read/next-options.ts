// Finds the Java options of the next start of a running server. Pure.
//
// The evidence is the text of the files that a start reads, and only if one of them has changed since the server started.

import * as z from 'zod';
import { printed } from '../host/run-script.js';
import { javaFaultOf } from './java-faults.js';

/** What read-options.sh prints. The texts can contain passwords. */
export const optionFilesSchema = z.object({
  /** The files of the start that have changed since, and their lines. */
  changedFile: printed.texts,
  changedText: printed.text.default(''),
  /** The lines with Java options in all files and scripts of the start. */
  startText: printed.text.default(''),
  /** Files of Java agents that do not exist, as their options name them. */
  missingFile: printed.texts,
  /** The name of an option `-XX` in `changedText` that the Java of the server refuses. */
  unknownOption: printed.text.optional(),
  /** The Java of a `JAVA_HOME` in `changedText`, if it does not exist. */
  missingJava: printed.text.optional(),
});

/** How the next start differs from the running server. */
export interface NextOptions {
  readonly files: readonly string[];
  /** The options in these files that the server lacks, and those of the server that no file has. */
  readonly added: readonly string[];
  readonly dropped: readonly string[];
  /** All options of the next start. */
  readonly all: readonly string[];
  /** The files of agents that the next start needs, and that do not exist. */
  readonly missing: readonly string[];
  readonly missingJava: string | undefined;
  /** Why Java would not start with the options in `files`. */
  readonly javaFault: string | undefined;
  /** Where a start by a run gets its options. With `command-line`, only the operator's own script can use the files. */
  readonly source: 'files' | 'command-line';
}

/** Scripts compute many options, so their absence from all texts proves little. These, an operator writes. */
const writtenByOperators =
  /^-(?:javaagent:|Djute\.|Djava\.security\.|Dzookeeper\.(?!log\.|root\.|jmx\.|datadir\.autocreate))/;

export function nextOptionsOf(
  running: readonly string[],
  {
    changedFile: files,
    changedText,
    startText,
    missingFile,
    missingJava,
    unknownOption,
  }: z.infer<typeof optionFilesSchema>,
  { command, isRepeated }: { readonly command: string; readonly isRepeated: boolean },
): NextOptions {
  const text = isRepeated ? command : `${startText}\n${withoutOverwritten(command, changedText)}`;
  const written =
    files.length === 0 ? [] : (changedText.match(/(?<![^\s"'=])-(?:D|X|javaagent:)[^\s"'\\]+/g) ?? []);
  const added = [...new Set(written)].filter(
    (word) => !/[$`%]|=$/.test(word) && !running.some((option) => `${option} `.startsWith(`${word} `)),
  );
  const dropped = running.filter(
    (option) => files.length > 0 && writtenByOperators.test(option) && !text.includes(optionName(option)),
  );
  const all = isRepeated ? running : [...running.filter((option) => !dropped.includes(option)), ...added];
  return {
    files,
    added,
    dropped,
    all,
    missingJava,
    javaFault: javaFaultOf({ text: changedText, written, added, unknownOption }),
    source: isRepeated ? 'command-line' : 'files',
    missing: missingFile.filter((path) => text.includes(path)),
  };
}

/** `-Djute.maxbuffer`, `-javaagent`. */
export function optionName(option: string): string {
  return /^-javaagent|^[^=]*/.exec(option)?.[0] ?? option;
}

/** A start by hand passes on the variables of the running server, unless a file gives them another value. */
function withoutOverwritten(start: string, changedText: string): string {
  const names = overwrittenVariables(changedText);
  return start.replaceAll(/\b(\w+)=[^']*/g, (whole, name: string) => (names.includes(name) ? '' : whole));
}

/** The variables that these lines of shell give a new value, without their former one. */
export function overwrittenVariables(lines: string): readonly string[] {
  return [...lines.matchAll(/^[ \t]*(?:export[ \t]+)?(\w+)=(.*)$/gm)].flatMap(([, name = '', value = '']) =>
    value.includes(name) ? [] : [name],
  );
}
