// Finds options in the changed files of a start with which Java would not run. Pure.

import { heapBytesOf } from '../heap-size.js';

interface ChangedOptions {
  /** The lines of the files. They can contain passwords. */
  readonly text: string;
  /** The options in these lines, and those of them that the running server lacks. */
  readonly written: readonly string[];
  readonly added: readonly string[];
  /** An option that the server's Java was asked about, and has refused. */
  readonly unknownOption: string | undefined;
}

/** Below this, Java ends with "Too small maximum heap". A number without a unit means bytes. */
const leastHeapBytes = 2 * 2 ** 20;

export function invalidJavaOption({
  text,
  written,
  added,
  unknownOption,
}: ChangedOptions): string | undefined {
  if (unknownOption !== undefined) return `its Java refuses the option ${unknownOption}`;
  const wrong = added.find(
    (option) =>
      /^-Xm[sx](?!\d+[kmgt]?$)/i.test(option) || (heapBytesOf([option], '-Xmx') ?? Infinity) < leastHeapBytes,
  );
  if (wrong !== undefined) return `Java refuses the option ${wrong}`;
  // A script can compute another -Xmx, so both options must be in the files.
  const [first, most] = [heapBytesOf(written, '-Xms'), heapBytesOf(written, '-Xmx')];
  if ((first ?? 0) > (most ?? Infinity)) return 'Java refuses an option -Xms above -Xmx';
  return text.split('\n').flatMap((line) => collectorFault(line, added) ?? strayWordFault(line) ?? [])[0];
}

/** Two lines can be two branches of a condition, so only the options of one line count. */
function collectorFault(line: string, added: readonly string[]): string | undefined {
  const chosen = [...new Set(line.match(/-XX:\+Use(?:Serial|Parallel|ConcMarkSweep|G1|Z|Shenandoah)GC/g))];
  const isConflict = chosen.length > 1 && chosen.some((option) => added.includes(option));
  return isConflict && !/-XX:-Use\w+GC|[;|]/.test(line) ? `Java refuses ${chosen.join(' with ')}` : undefined;
}

/** The scripts split such a variable at its spaces. The fault does not quote the word: it can be a part of a password. */
function strayWordFault(line: string): string | undefined {
  const [, name, value = ''] =
    /^(?:export +)?((?:SERVER_)?JVMFLAGS|KAFKA_(?:HEAP_)?OPTS)="([^"'`\\(]*)"\s*$/.exec(line) ?? [];
  const words = value.replaceAll(/\$\{[^}]*\}/g, '$').match(/\S+/g) ?? [];
  const stray = words.findIndex((word, index) => !/^[-$@]/.test(word) && !takesValue(words[index - 1]));
  return stray === -1
    ? undefined
    : `word ${stray + 1} of ${name} is no option, so Java would take it for the main class`;
}

/** Whether the next word can be the value of this one. A variable can end with such an option. */
function takesValue(word = ''): boolean {
  return /^(?:-cp|-classpath|-p|--[^=]+|\$.*)$/.test(word);
}
