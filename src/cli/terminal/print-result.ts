// Prints a result in the format that `--output` names.

import type { Palette } from '../../output/text/palette.js';
import { documentMarkdown } from '../../output/text/document-markdown.js';
import { documentText } from '../../output/text/document-text.js';
import type { Document } from '../../output/text/document.js';
import type { CommandContext } from './terminal.js';

/** How a value reads. Text stands for HTML where there is none. */
export interface Views<T> {
  /** A long text comes in pieces of whole lines. */
  readonly text: (value: T, palette: Palette, columns: number) => string | Iterable<string>;
  readonly markdown: (value: T) => string;
  readonly html?: (value: T) => string;
}

export function printResult<T extends object>(
  { terminal, output, resultPalette, resultColumns }: CommandContext,
  value: T,
  { text, markdown, html }: Views<T>,
): void {
  if (output === 'json') terminal.out(`${JSON.stringify(value, null, 2)}\n`);
  else if (output === 'markdown') terminal.out(markdown(value));
  else if (output === 'html' && html !== undefined) terminal.out(html(value));
  else {
    const pieces = text(value, resultPalette, resultColumns);
    for (const piece of typeof pieces === 'string' ? [pieces] : pieces) terminal.out(piece, 'person');
  }
}

/** The views of a document that stands for the value. */
export function viewsOf(document: Document): Views<object> {
  return {
    text: (_, palette, columns) => documentText(document, palette, columns),
    markdown: () => documentMarkdown(document),
  };
}
