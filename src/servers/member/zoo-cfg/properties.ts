// Reads a file as `java.util.Properties.load` does, without losing a byte. Every function takes linear time.
// Texts are Latin-1, as that class reads them: one character for each byte.

import { withoutNul } from '../../../model/visible.js';

/** A property, or lines without one: a comment, or blank lines. */
export interface PropertyLine {
  /** The text with its line ends. The texts of all lines, joined, are the file. */
  readonly text: string;
  /** The number of its first physical line; the file's first line is 1. */
  readonly line: number;
  /** Undefined for a comment and for a line without text. */
  readonly property: Property | undefined;
}

/**
 * A key and its value, with escapes replaced. `isMalformed`: Java refuses the whole file, because of `\u`
 * without 4 digits.
 */
export interface Property {
  readonly key: string;
  readonly value: string;
  readonly isMalformed: boolean;
}

/** The lines of a file. A line that ends with a backslash includes the next one. */
export function propertyLines(text: string): readonly PropertyLine[] {
  const lines: PropertyLine[] = [];
  let [start, line, first, logical] = [0, 1, 1, ''];
  for (const { 0: piece, index } of text.matchAll(/[^\r\n]*(?:\r\n?|\n)|[^\r\n]+/g)) {
    const end = index + piece.length;
    line += 1;
    const content = piece.replace(/^[ \t\f]+/, '').replace(/[\r\n]+$/, '');
    // Java forgets that a line was continued while it has no text.
    const isComment = logical === '' && /^[#!]/.test(content);
    const continues = !isComment && endsWithBackslash(content);
    if (!isComment) logical += continues ? content.slice(0, -1) : content;
    if (continues && end < text.length) continue;
    lines.push({
      text: text.slice(start, end),
      line: first,
      property: logical === '' ? undefined : propertyOf(logical),
    });
    [start, first, logical] = [end, line, ''];
  }
  return lines;
}

/**
 * The settings of a `zoo.cfg`. As ZooKeeper does, takes the last line of a key, and trims keys and values.
 */
export function settingsIn(text: string): ReadonlyMap<string, string> {
  return new Map(
    propertyLines(text).flatMap(({ property }) =>
      property === undefined ? [] : [[javaTrim(property.key), withoutNul(javaTrim(property.value))] as const],
    ),
  );
}

/** The key as ZooKeeper uses it. Empty for a line without a property. */
export function propertyKey({ property }: PropertyLine): string {
  return javaTrim(property?.key ?? '');
}

/** The line end that new lines of this file get: that of its first line. */
export function lineEndOf(text: string): string {
  return /\r\n|\r|\n/.exec(text)?.[0] ?? '\n';
}

/** `String.trim`: removes characters up to the blank. */
export function javaTrim(text: string): string {
  let [start, end] = [0, text.length];
  while (start < end && text.charCodeAt(start) <= 32) start += 1;
  while (end > start && text.charCodeAt(end - 1) <= 32) end -= 1;
  return text.slice(start, end);
}

/** The key ends at the first `=`, `:` or blank without a backslash. */
function propertyOf(logical: string): Property {
  let end = 0;
  while (end < logical.length && !/[=: \t\f]/.test(logical.charAt(end)))
    end += logical.charAt(end) === '\\' ? 2 : 1;
  const value = logical.slice(end).replace(/^[ \t\f]*[=:]?[ \t\f]*/, '');
  const [key, text] = [unescaped(logical.slice(0, end)), unescaped(value)];
  return { key: key ?? '', value: text ?? '', isMalformed: key === null || text === null };
}

const escapes = new Map([
  ['t', '\t'],
  ['n', '\n'],
  ['r', '\r'],
  ['f', '\f'],
]);

/** Null: malformed. */
function unescaped(text: string): string | null {
  let isMalformed = false;
  const plain = text.replace(
    /\\(?:u([\da-fA-F]{4})|([^]?))/g,
    (_, code: string | undefined, character: string) => {
      if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
      isMalformed ||= character === 'u';
      return escapes.get(character) ?? character;
    },
  );
  return isMalformed ? null : plain;
}

/** Two backslashes are one of the value; an odd number continues the line. */
function endsWithBackslash(content: string): boolean {
  let first = content.length;
  while (first > 0 && content[first - 1] === '\\') first -= 1;
  return (content.length - first) % 2 === 1;
}
