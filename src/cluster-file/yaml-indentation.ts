import { CST, Lexer } from 'yaml';

/**
 * Far more than a configuration has. Each place costs two passes over the text, and each line gets these
 * spaces.
 */
const maxPlaces = 50;
const maxSpaces = 200;
const documentMark = /^(?:---|\.\.\.)(?:\s|$)/;

/** A text, and how to take the added spaces out of it after an edit. */
interface IndentedText {
  readonly text: string;
  readonly restore: (edited: string) => string;
}

/**
 * Indents the lines that continue a list in brackets or a text in quotes. PyYAML ignores their indentation,
 * and the library refuses those in column 0. The lines keep their numbers. No other line begins with as many
 * spaces as are added.
 */
export function indentContinuedLines(text: string): IndentedText {
  const longest = Math.max(0, ...Array.from(text.matchAll(/^ +/gm), ([spaces]) => spaces.length));
  if (longest > maxSpaces) return { text, restore: (edited) => edited };
  const added = ' '.repeat(longest + 1);
  let lines = text.split('\n');
  for (let places = 0; places < maxPlaces; places += 1) {
    const first = refusedLine(lines.join('\n'));
    if (first === null || documentMark.test(lines[first] ?? '')) break;
    const last = lastLine(lines.map((line, at) => (at < first ? line : added + line)).join('\n'), first);
    lines = lines.map((line, at) => (at < first || at > last ? line : added + line));
  }
  const restore = (edited: string): string => edited.replaceAll(new RegExp(`^${added}`, 'gm'), '');
  return { text: lines.join('\n'), restore };
}

/** The first line, from 0, at which the lexer ends brackets or quotes too early; null: there is none. */
function refusedLine(text: string): number | null {
  let line = 0;
  for (const lexeme of new Lexer().lex(text)) {
    const kind = CST.tokenType(lexeme);
    if (kind === 'flow-error-end') return line;
    line += lexeme.split('\n').length - 1;
    const quote = kind === 'double-quoted-scalar' ? '"' : kind === 'single-quoted-scalar' ? "'" : '';
    if (quote !== '' && (lexeme.length === 1 || !lexeme.endsWith(quote))) return line + 1;
  }
  return null;
}

/** The line on which the brackets or quotes end that are open at the beginning of line `from`. */
function lastLine(text: string, from: number): number {
  let [line, brackets] = [0, 0];
  for (const lexeme of new Lexer().lex(text)) {
    const kind = CST.tokenType(lexeme);
    if (kind === 'flow-seq-start' || kind === 'flow-map-start') brackets += 1;
    if (kind === 'flow-seq-end' || kind === 'flow-map-end') brackets -= 1;
    line += lexeme.split('\n').length - 1;
    if (line >= from && brackets === 0 && kind !== 'newline') return line;
  }
  return line;
}
