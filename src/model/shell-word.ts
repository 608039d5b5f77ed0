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
