// Builds the scripts for hosts from `.sh` files. TypeScript only chooses the files and gives values to their
// inputs.
//
// A file is plain POSIX shell. Two kinds of lines at its top, each at the start of a line, tell what it needs:
//
//   . ./member.sh                    the file calls functions of member.sh, which must come before it
//   : "${data?}" # The data folder.  the file has the input `data`
//
// ShellCheck understands both. The host receives neither these lines nor the comment lines.

import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { quote } from './quote.js';

/**
 * The value of an input. A boolean becomes `yes` or `no`. A list becomes quoted words, which the script turns
 * into its arguments with `eval "set -- $list"`.
 */
export type ShellValue = string | number | boolean | readonly string[];

/** A `.sh` file with values for its inputs. */
interface FilledFile {
  readonly name: string;
  /** The names of the files that must come before this one. */
  readonly libraries: readonly string[];
  readonly text: string;
}

/** A part of a script: a file, a short command whose values went through `quote`, or several parts. */
export type ShellPart = FilledFile | string | readonly ShellPart[];

/** What scripts/inline-shell.mjs writes into a bundle in place of the URL of a file. */
interface InlinedFile {
  readonly pathname: string;
  readonly text: string;
}

const inputLine = /^: "\$\{(\w+)\?\}"(?: +#.*)?$/;
const libraryLine = /^\. \.\.?\/(?:\S+\/)?([\w-]+\.sh)$/;
const commentLine = /^\s*#(?: |$)/;

/**
 * Loads a `.sh` file, and returns the function that gives values to its inputs. Call it at the top level of
 * a module, so that wrong `inputs` fail each test that loads the module. The compiler checks the values.
 *
 * @param source written as `new URL('./shell/stop.sh', import.meta.url)`: the bundler looks for this form.
 * @throws RangeError when the file names other inputs.
 */
export function shellFile<const Input extends string = never>(
  source: URL | InlinedFile,
  inputs: readonly Input[] = [],
): (values: Readonly<Record<Input, ShellValue>>) => ShellPart {
  const name = basename(source.pathname);
  const lines = ('text' in source ? source.text : readFileSync(source, 'utf8')).trimEnd().split('\n');
  const declared = lines.flatMap((line) => inputLine.exec(line)?.[1] ?? []);
  if (declared.toSorted().join() !== inputs.toSorted().join())
    throw new RangeError(`${name} has the inputs [${declared.join(', ')}], not [${inputs.join(', ')}]`);
  const libraries = lines.flatMap((line) => libraryLine.exec(line)?.[1] ?? []);
  const code = lines.filter((line) => ![inputLine, libraryLine, commentLine].some((kind) => kind.test(line)));
  return (values) => {
    const assignments = inputs.map((input) => `${input}=${quote(textOf(values[input]))}`);
    return { name, libraries, text: [...assignments, ...code].join('\n') };
  };
}

function textOf(value: ShellValue): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return typeof value === 'object' ? quote(...value) : String(value);
}

/**
 * Joins the parts to the text that a host runs. Each part starts on a new line.
 *
 * @throws RangeError when a file comes without one of its libraries before it.
 */
export function shellScript(...parts: readonly ShellPart[]): string {
  const included = new Set<string>();
  const textOfPart = (part: ShellPart): string => {
    if (typeof part === 'string') return `${part}\n`;
    if (!('text' in part)) return part.map(textOfPart).join('');
    const missing = part.libraries.find((library) => !included.has(library));
    if (missing !== undefined) throw new RangeError(`${part.name} needs ${missing} before it`);
    included.add(part.name);
    return `${part.text}\n`;
  };
  return textOfPart(parts);
}
