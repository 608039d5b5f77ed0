// A document on a terminal.

import { joinLines } from '../../model/visible.js';
import {
  type Block,
  type Document,
  type Fact,
  type Inline,
  isNumeric,
  type Item,
  plainText,
  remedyLine,
  type Section,
  spansOf,
  type TableBlock,
} from './document.js';
import type { Palette } from './palette.js';
import { textColumns, textWidth, wrapped } from './wrapped.js';

/**
 * The document, ending in a line break. No line is longer than `columns`, except verbatim ones. The short form has no
 * reference and no details.
 */
export function documentText(...args: Parameters<typeof documentPieces>): string {
  return [...documentPieces(...args)].join('');
}

/** About 50 kB. */
const linesInPiece = 500;

/** {@link documentText} in pieces of whole lines. The text of a long run would take more memory than its journal. */
export function* documentPieces(
  { title, blocks, sections = [] }: Document,
  palette: Palette,
  columns: number = textColumns,
  extent: 'short' | 'full' = 'full',
): Generator<string> {
  let piece = title === undefined ? [] : [...headingText(title, palette, columns)];
  function* add(lines: Iterable<string>): Generator<string> {
    for (const line of lines) {
      if (piece.length >= linesInPiece) {
        yield `${joinLines(piece)}\n`;
        piece = [];
      }
      piece.push(line);
    }
  }
  yield* add(blocksLines(blocks, '', palette, columns));
  for (const part of extent === 'full' ? sections : sections.flatMap(withoutReference)) {
    piece.push('', ...headingText(part.title, palette, columns));
    yield* add(blocksLines(part.blocks, '  ', palette, columns));
  }
  yield `${joinLines(piece)}\n`;
}

function withoutReference(part: Section): readonly Section[] {
  const blocks = part.blocks.filter((block) => block.kind !== 'details');
  return part.isReference === true || blocks.length === 0 ? [] : [{ ...part, blocks }];
}

function headingText(title: Inline, palette: Palette, columns: number): readonly string[] {
  return wrapped(inlineText(title, palette), '  ', '', columns).map((line) => palette.strong(line));
}

/** Lines without a title. Tables have a free line before and after them. */
export function blocksText(
  blocks: readonly Block[],
  indent: string,
  palette: Palette,
  columns: number = textColumns,
): readonly string[] {
  return [...blocksLines(blocks, indent, palette, columns)];
}

function* blocksLines(
  blocks: readonly Block[],
  indent: string,
  palette: Palette,
  columns: number,
): Generator<string> {
  for (const [index, block] of blocks.entries()) {
    const before = blocks[index - 1];
    if (before !== undefined && (before.kind === 'table' || block.kind === 'table')) yield '';
    if (block.kind === 'details') yield `${indent}${block.title}`;
    yield* blockLines(block, indent, palette, columns);
  }
}

function blockLines(block: Block, indent: string, palette: Palette, columns: number): Iterable<string> {
  switch (block.kind) {
    case 'paragraph':
      return wrapped(inlineText(block.text, palette), indent, indent, columns);
    case 'list':
      return listLines(block.items, indent, palette, columns);
    case 'numbered':
      return block.items.flatMap(({ text }, index) => {
        const number = `${indent}${String(index + 1).padStart(3)}  `;
        return wrapped(inlineText(text, palette), ' '.repeat(number.length), palette.dim(number), columns);
      });
    case 'code':
      return block.lines.map((line) => `${indent}${block.isIndented === true ? '    ' : ''}${line}`);
    case 'remedy': {
      const [first, rest] = [`${indent}  `, `${indent}    `];
      const whole = wrapped(remedyLine(block), rest, first, columns);
      return block.command === undefined || whole.length === 1
        ? whole
        : [...wrapped(`next: ${block.text}:`, rest, first, columns), `${rest}${block.command}`];
    }
    case 'details':
      return blocksLines(block.blocks, `${indent}  `, palette, columns);
    case 'facts':
      return factsText(block.facts, indent, palette, columns);
    case 'table':
      return tableLines(block, indent, palette, columns);
  }
}

function* listLines(
  items: readonly Item[],
  indent: string,
  palette: Palette,
  columns: number,
): Generator<string> {
  for (const { text, more } of items) {
    yield* wrapped(inlineText(text, palette), `${indent}    `, indent, columns);
    for (const line of more)
      yield* wrapped(inlineText(line, palette), `${indent}      `, `${indent}    - `, columns);
  }
}

function factsText(
  facts: readonly Fact[],
  indent: string,
  palette: Palette,
  columns: number,
): readonly string[] {
  const width = Math.max(...facts.map(({ label }) => textWidth(label))) + 2;
  return facts.flatMap(({ label, text, more, points = [], tone }) => {
    const start = `${indent}${palette.dim(label)}${' '.repeat(width - textWidth(label))}`;
    const sentence = `${palette[tone ?? 'strong'](`${text}.`)}${more === '' ? '' : ` ${more}`}`;
    const margin = ' '.repeat(indent.length + width);
    return [
      ...wrapped(sentence, margin, start, columns),
      ...points.flatMap((point) => wrapped(point, `${margin}  `, `${margin}- `, columns)),
    ];
  });
}

/** A cell with a word a line is hard to read. If a window leaves less room, each row names its columns. */
const narrowestCell = 16;

function* tableLines(
  table: TableBlock,
  indent: string,
  palette: Palette,
  columns: number,
): Generator<string> {
  const { head, rows } = table;
  const widths = head.map((title, column) =>
    rows.reduce((width, row) => Math.max(width, textWidth(plainText(row[column] ?? ''))), textWidth(title)),
  );
  const fixed = widths.slice(0, -1).reduce((sum, width) => sum + width + 2, indent.length);
  // A file, and a wider window, have room beyond `textColumns`.
  if (columns < textColumns && fixed + Math.min(widths.at(-1) ?? 0, narrowestCell) > columns) {
    for (const row of rows) {
      const cells = row.map((cell, column) => `${head[column]}: ${inlineText(cell, palette)}`);
      yield* wrapped(cells.join('; '), `${indent}    `, indent, columns);
    }
    return;
  }
  const numeric = head.map((_, column) => isNumeric(table, column));
  for (const row of [head, ...rows]) {
    const cells = row.map((cell, column) => {
      const missing = ' '.repeat((widths[column] ?? 0) - textWidth(plainText(cell)));
      const text = inlineText(cell, palette);
      if (numeric[column] === true) return `${missing}${text}`;
      return column === head.length - 1 ? text : `${text}${missing}`;
    });
    const last = cells.pop() ?? '';
    const start = `${indent}${cells.map((cell) => `${cell}  `).join('')}`;
    const width = textWidth(start);
    yield* wrapped(last, ' '.repeat(width), start, Math.max(columns, width + narrowestCell));
  }
}

function inlineText(text: Inline, palette: Palette): string {
  if (typeof text === 'string') return text;
  return spansOf(text)
    .map((part) => {
      if (typeof part === 'string') return part;
      return part.style === 'code' ? part.text : palette[part.style](part.text);
    })
    .join('');
}
