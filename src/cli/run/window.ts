// The width of the messages of a run.

import type { Wrap } from '../../output/status/failure-text.js';
import { wrapped } from '../../output/text/wrapped.js';
import type { CommandContext } from '../terminal/terminal.js';

/** In a file or a pipe a message keeps its line, so that `grep` finds it whole. */
export function wrapInWindow({ terminal }: CommandContext): Wrap {
  const columns = terminal.repaints || terminal.canPrompt ? terminal.size().columns : Infinity;
  return (text, rest, first) => wrapped(text, rest, first, columns);
}

/** The lines, none wider than the window except a command. `hanging`: the indent of a continued line, if not its own plus 2. */
export function inWindow(
  context: CommandContext,
  lines: readonly string[],
  hanging?: number,
): readonly string[] {
  return lines.flatMap((line) => {
    const text = line.trimStart();
    const indent = ' '.repeat(line.length - text.length);
    const rest = ' '.repeat(hanging ?? indent.length + 2);
    return wrapInWindow(context)(text, rest, indent);
  });
}
