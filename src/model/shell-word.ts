/**
 * Writes an argument for a POSIX shell, which reads it as exactly one word.
 *
 * @throws RangeError when the argument holds a NUL: arguments of processes can't.
 */
export function shellWord(argument: string): string {
  if (argument.includes('\0')) throw new RangeError('an argument of a command holds a NUL');
  if (/^[A-Za-z0-9_./:@%+-]+$/.test(argument)) return argument;
  return `'${argument.replaceAll("'", `'\\''`)}'`;
}

/** A command that a person reads and copies. After its first word, `=` and `,` need no quotes. */
export function typedCommand(words: readonly string[]): string {
  return words.map((word) => (/^[\w@%+=:,./-]+$/.test(word) ? word : shellWord(word))).join(' ');
}
