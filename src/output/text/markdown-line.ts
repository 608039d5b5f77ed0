// One line of Markdown that every renderer shows as the text that it was made from.
// The rules are those of CommonMark 0.31, with the tables, strikethrough and formulas of GitHub.
/* oxlint-disable no-restricted-properties -- escapes any text */

import { oneLine, visible } from '../../model/visible.js';
import { type Inline, type Span, spansOf } from './document.js';
import { withCodeSpans } from './exact-text.js';

/** A part of a line in one style. */
interface Piece {
  readonly style: 'plain' | 'bold' | 'code';
  readonly text: string;
}

/** The text of a paragraph or of an item of a list. It begins no heading, list or other block. */
export function lineMarkdown(text: Inline): string {
  return inlineMarkdown(text)
    .replace(/^(?=#{1,6}(?:\s|$)|[>[|]|[-+*](?:\s|$)|[-:|\s]+$|[*~]{2,}\s)/, '\\')
    .replace(/^(\d{1,9})(?=[.)](?:\s|$))/, '$1\\');
}

/** The text of a heading. A title names what the operator has typed, so its backquotes are not code. */
export function headingMarkdown(title: Inline): string {
  const parts = spansOf(title).map((part): Span =>
    typeof part !== 'string' && part.style === 'code'
      ? part
      : { style: 'dim', text: typeof part === 'string' ? part : part.text },
  );
  // A renderer drops `#` at the end of a heading.
  return inlineMarkdown(parts).replace(/(?<=^|\s)#+$/, '\\$&');
}

/** The text of a cell. A renderer removes the backslash before `|` also in a code span. */
export function cellMarkdown(text: Inline): string {
  return inlineMarkdown(text).replaceAll('|', '\\|');
}

/** A run of at least `least` backquotes that is longer than each run in the text. */
export function fenceFor(text: string, least: number): string {
  const runs = text.match(/`+/g) ?? [];
  return '`'.repeat(runs.reduce((length, run) => Math.max(length, run.length + 1), least));
}

function inlineMarkdown(text: Inline): string {
  const pieces = joined(withoutFalseBold(joined(spansOf(text).flatMap(piecesOf))));
  return pieces.map(pieceMarkdown).join('').trim();
}

function piecesOf(part: string | Span): readonly Piece[] {
  const parts = typeof part === 'string' ? withCodeSpans(part) : [part];
  return parts.map((piece) => ({
    style: styleOf(piece),
    text: oneLine(visible(typeof piece === 'string' ? piece : piece.text)),
  }));
}

function styleOf(part: string | Span): Piece['style'] {
  if (typeof part === 'string' || part.style === 'dim') return 'plain';
  return part.style === 'code' ? 'code' : 'bold';
}

/** Joins neighbours of one style: their marks would run together, and markup could begin in one and end in the other. */
function joined(pieces: readonly Piece[]): readonly Piece[] {
  const all: Piece[] = [];
  for (const piece of pieces) {
    const last = all.at(-1);
    if (last?.style === piece.style) all[all.length - 1] = { ...last, text: last.text + piece.text };
    else if (piece.text !== '') all.push(piece);
  }
  return all;
}

/** `**` is markup only at the edges of words. Elsewhere a reader would see the asterisks, so such a piece is not bold. */
function withoutFalseBold(pieces: readonly Piece[]): readonly Piece[] {
  return pieces.map((piece, index) => {
    if (piece.style !== 'bold') return piece;
    const [before, after] = [pieces[index - 1]?.text ?? ' ', pieces[index + 1]?.text ?? ' '];
    const isApart = piece.text === piece.text.trim() && /[ (]$/.test(before) && /^[ .,:;)]/.test(after);
    return isApart ? piece : { ...piece, style: 'plain' };
  });
}

function pieceMarkdown({ style, text }: Piece): string {
  switch (style) {
    case 'plain':
      return escaped(text);
    case 'bold':
      return `**${escaped(text)}**`;
    case 'code': {
      // A renderer removes one space from each end, if both ends have one.
      const isPadded =
        text.startsWith('`') || text.endsWith('`') || (/^ .* $/.test(text) && /[^ ]/.test(text));
      const [fence, space] = [fenceFor(text, 1), isPadded ? ' ' : ''];
      return `${fence}${space}${text}${space}${fence}`;
    }
  }
}

/** Each character that is markup at its place. `master_list`, `2 * 3`, `[::1]:2181` and `a && b` need no backslash. */
const markup = new RegExp(
  [
    /[`$]/,
    /\\(?![\p{L}\p{N}])/u,
    /(?<! )[*~]|[*~](?! )/,
    /(?<![\p{L}\p{N}])_|_(?![\p{L}\p{N}])/u,
    /<(?! )/,
    /\](?=\()/,
    /&(?=#?\w{1,32};)/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gu',
);

function escaped(text: string): string {
  return text.replaceAll(markup, '\\$&');
}
