// Changes lines of a `zoo.cfg`. Texts are Latin-1, as Java reads them.

import {
  javaTrim,
  propertyKey,
  lineEndOf,
  type PropertyLine,
  propertyLines,
} from '../../../servers/member/zoo-cfg/properties.js';

/** The text with these values. All other lines stay byte for byte. A new key gets a line at the end. */
export function withSettings(text: string, settings: Readonly<Record<string, string>>): string {
  const lines = propertyLines(text);
  const wanted = new Map(Object.entries(settings).map(([key, value]) => [key, escaped(value)]));
  // ZooKeeper takes the last line of a key.
  const last = new Map(lines.map((line) => [propertyKey(line), line]));
  const written = lines.map((line) => {
    const value = wanted.get(propertyKey(line));
    return value === undefined || last.get(propertyKey(line)) !== line
      ? line.text
      : withValue(line, javaTrim(line.property?.value ?? ''), value);
  });
  return withFurther(
    text,
    written,
    [...wanted].filter(([key]) => !last.has(key)),
  );
}

/** Java reads `key =x` as the value `x`. So a value that begins with `=` or `:` needs a backslash. */
function escaped(value: string): string {
  return latin1(value.replaceAll('\\', '\\\\').replace(/^[=:]/, '\\$&'));
}

/** The lines, and new ones at the end. `text`: the file whose line ends they get. */
export function withFurther(
  text: string,
  lines: readonly string[],
  further: readonly (readonly [key: string, value: string])[],
): string {
  const lineEnd = lineEndOf(text);
  if (further.length === 0) return lines.join('');
  const last = lines.at(-1) ?? '';
  const isOpen = last !== '' && !/[\r\n]$/.test(last);
  // A blank line ends a line that a backslash continues.
  const isContinued = /\\(?:\r\n?|\n)?$/.test(last);
  return [
    ...lines,
    isOpen ? lineEnd : '',
    isContinued ? lineEnd : '',
    ...further.map(([key, value]) => `${key}=${value}${lineEnd}`),
  ].join('');
}

/** Java reads other characters only as escapes. */
export function latin1(text: string): string {
  return text.replace(
    /[^\x20-\x7e]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** The line with the value `next` instead of `value`. */
export function withValue({ text, property }: PropertyLine, value: string, next: string): string {
  if (value === next) return text;
  if (value !== '' && text.lastIndexOf(value) > 0) {
    const start = text.lastIndexOf(value);
    return text.slice(0, start) + next + text.slice(start + value.length);
  }
  return `${property?.key ?? ''}=${next}${/[\r\n]*$/.exec(text)?.[0] ?? ''}`;
}
