// Makes invisible characters of external text visible, so that they cannot affect a terminal.

/** Control characters, format characters such as bidi overrides, line separators, and single surrogates. */
const invisible = /(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}]/gu;

/**
 * Shows each invisible character as `\u001b` or similar. Line breaks and tabs stay. In a JSON string this
 * form has the same meaning, so JSON stays exact.
 */
export function visible(text: string): string {
  // Classes of Unicode are slower than a range, and most text is ASCII.
  return text.replaceAll(/[^\n -~]+/g, (others) => others.replaceAll(invisible, escaped));
}

function escaped(character: string): string {
  return Array.from(
    { length: character.length },
    (_, index) => `\\u${character.charCodeAt(index).toString(16).padStart(4, '0')}`,
  ).join('');
}

/** One line: line breaks become visible. Colours stay. */
export function oneLine(text: string): string {
  return text.replaceAll('\n', '\\n');
}

/** Lines as one text. A line break within a line becomes visible. */
export function joinLines(lines: readonly string[]): string {
  return lines.map(oneLine).join('\n');
}

/**
 * The text of a host can become an argument of a command, which can't contain NUL. U+FFFD takes its place.
 */
export function withoutNul(text: string): string {
  return text.includes('\0') ? text.replaceAll('\0', '\ufffd') : text;
}
