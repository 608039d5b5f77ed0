// Breaks long lines for terminals and logs.
/* oxlint-disable no-restricted-properties -- breaks any text into lines */

import { stripVTControlCharacters } from 'node:util';
import { eastAsianWidth } from 'get-east-asian-width';
import { commandInText } from '../../model/command-in-text.js';

/** The longest line of a text, in columns, in windows that are wider and in files. */
export const textColumns = 110;

/** Marks join the character before them. */
const mark = /\p{M}/u;
const notAscii = /[^ -~]/;

/** The columns that a text takes in a terminal. Colours take none. */
export function textWidth(text: string): number {
  if (!notAscii.test(text)) return text.length;
  let width = 0;
  for (const character of stripVTControlCharacters(text))
    if (character <= '~') width += 1;
    else if (!mark.test(character)) width += eastAsianWidth(character.codePointAt(0) ?? 0);
  return width;
}

/** A space where a line can break. The spaces of a duration such as `2 min 00 s` are none. */
const breakable = /\s(?<=\S\s)(?!(?<=\d\s)(?:ms|s|min|h)\b)(?!(?<=\d (?:min|h)\s)\d)/g;

/** A command that a remedy has without backticks, up to the end of its clause. */
const bareCommand =
  /\b(?:kubectl -|printf |sudo (?:chown|kill|systemctl) |chown |systemctl daemon-reload)(?:'[^']*'|[^,.]|[,.](?! ))*|commands: \{.*\}/;

/** A command of Succession or of another program. */
const anyCommand = new RegExp(`\`[^\`]*\`|${commandInText.source}|${bareCommand.source}`, 'g');

/**
 * Breaks a line at its spaces, but not inside a duration, or a command that people copy. `first` starts the first line, `rest` the others. White space
 * inside a line is kept.
 */
export function wrapped(text: string, rest: string, first: string, columns: number): readonly string[] {
  let width = textWidth(first);
  if (width + textWidth(text) <= columns) return [(first + text).trimEnd()];
  const lines: string[] = [];
  // `start`: what the line has before `from`.
  let [start, from, word] = [first, 0, 0];
  const joined = text.replace(anyCommand, (command) => command.replaceAll(' ', '_'));
  const isAscii = !notAscii.test(text);
  while (word < text.length) {
    breakable.lastIndex = word + 1;
    const end = breakable.test(joined) ? breakable.lastIndex - 1 : text.length;
    width += isAscii ? end - word : textWidth(text.slice(word, end));
    if (word > 0 && width > columns) {
      lines.push((start + text.slice(from, word)).trimEnd());
      [start, from] = [rest + text.slice(word, end).trimStart(), end];
      width = textWidth(start);
    }
    word = end;
  }
  return [...lines, (start + text.slice(from)).trimEnd()];
}

/** Escape sequences for colours take no cell. */
const colour = /(\p{Cc}\[[\d;]*m)/u;

/** Cuts a line after `width` cells, and keeps its colours. */
export function clipped(line: string, width: number): string {
  if (textWidth(line) <= width) return line;
  let left = width - 1;
  const fitting = (text: string): string => {
    if (left < 0) return '';
    let shown = '';
    for (const character of text) {
      const cells = textWidth(character);
      if (cells > left) {
        left = -1;
        return `${shown}…`;
      }
      left -= cells;
      shown += character;
    }
    return shown;
  };
  return line
    .split(colour)
    .map((piece, index) => (index % 2 === 1 ? piece : fitting(piece)))
    .join('');
}
