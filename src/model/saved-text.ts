// No-break spaces and line ends in files that people have saved or copied together.

/** Text in quotes within one line, or a run of blanks. The limit keeps the search linear. */
const quotedOrBlanks = /"(?:[^"\\\n]|\\.){0,4000}"|'[^'\n]{0,4000}'|[ \u00a0\u2007\u202f]+/g;

/**
 * The text with plain blanks for the no-break spaces that a copy from a web page or a chat brings along. Those in
 * quotes stay. With `layout`, one between two words stays too, because it can be part of a value.
 */
export function withPlainBlanks(text: string, where: 'layout' | 'unquoted'): string {
  if (!/[\u00a0\u2007\u202f]/.test(text)) return text;
  return text.replaceAll(quotedOrBlanks, (found, at: number) => {
    const [before = '\n', after = '\n'] = [text[at - 1], text[at + found.length]];
    const isBetweenWords = !/[\r\n\ufeff:,[{-]/.test(before) && !/[\r\n#,\]}]/.test(after);
    return /^["']/.test(found) || (where === 'layout' && isBetweenWords) ? found : ' '.repeat(found.length);
  });
}

/** The text with LF for each CR that ends a line alone. Its length stays, and so does each offset in it. */
export function withLineFeeds(text: string): string {
  return text.replaceAll(/\r(?!\n)/g, '\n');
}
