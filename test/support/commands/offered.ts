// Types a command that Succession has printed.

import { expect } from 'vitest';
import { type CommandEnd, run } from './command.js';

/** The arguments of the first command in `text` that begins with these words, and that ends its line. */
export function offeredIn(text: string, beginning: string): readonly string[] {
  const commands = [...text.matchAll(/succession ([^\n`]+)$/gm)].map(([, words = '']) => words);
  const command = commands.find((words) => words.startsWith(beginning));
  return (command ?? expect.fail(`no command begins with "${beginning}":\n${text}`)).split(' ');
}

/** Runs that command with the operator's consent, and expects it to succeed. */
export async function typeOffered(
  home: string,
  text: string,
  beginning: string,
  ...consent: readonly string[]
): Promise<CommandEnd> {
  const end = await run(home, ...offeredIn(text, beginning), ...consent);
  expect(end.status, end.err).toBe(0);
  return end;
}
