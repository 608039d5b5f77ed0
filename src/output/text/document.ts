// A document as data, rendered as terminal text, Markdown or HTML.

import type { Palette } from './palette.js';

/** A part of a line with its meaning: a colour on a terminal, bold in Markdown. `code` is a command or a name. */
export interface Span {
  readonly text: string;
  readonly style: keyof Palette | 'code';
}

/** A line of text. */
export type Inline = string | number | Span | readonly (string | Span)[];

/** An item of a list, with the lines that belong to it. */
export interface Item {
  readonly text: Inline;
  readonly more: readonly Inline[];
}

/** A table. The columns from `wideFrom` on hold sentences. */
export interface TableBlock {
  readonly kind: 'table';
  readonly head: readonly string[];
  readonly rows: readonly (readonly Inline[])[];
  readonly wideFrom: number;
}

/** An answer to a question of the reader. Only an answer that needs attention has a tone. */
export interface Fact {
  readonly label: string;
  /** The answer in some words, without a full stop. */
  readonly text: string;
  /** Whole sentences, or nothing. */
  readonly more: string;
  /** They follow `more`, each on a line of its own. */
  readonly points?: readonly string[];
  readonly tone?: 'warn' | 'bad';
}

export type Answer = Omit<Fact, 'label'>;

/** A part of a section. `details` are closed in HTML until the reader opens them. */
export type Block =
  | { readonly kind: 'facts'; readonly facts: readonly Fact[] }
  | { readonly kind: 'paragraph'; readonly text: Inline }
  | { readonly kind: 'list' | 'numbered'; readonly items: readonly Item[] }
  /** `isIndented`: on a terminal, the lines stand out from the sentences between them. */
  | { readonly kind: 'code'; readonly lines: readonly string[]; readonly isIndented?: true }
  /** What to do about the finding above it. On a terminal the words wrap, and commands do not. */
  | { readonly kind: 'remedy'; readonly text: string; readonly command?: string }
  | { readonly kind: 'details'; readonly title: string; readonly blocks: readonly Block[] }
  | TableBlock;

/** Blocks under a heading. */
export interface Section {
  readonly title: Inline;
  readonly blocks: readonly Block[];
  /** Closed in HTML until the reader opens it, and only in the full text. */
  readonly isReference?: boolean;
  /** What HTML draws with the blocks; for a failure, instead of them. */
  readonly picture?: 'ensemble' | 'failure' | 'tolerance' | 'writes';
}

/** Sections under a title. */
export interface Document {
  readonly title?: Inline;
  readonly blocks: readonly Block[];
  readonly sections?: readonly Section[];
}

/** Text with a meaning. */
export function span(style: Span['style'], text: string): Span {
  return { text, style };
}

/** One or more sentences. */
export function paragraph(text: Inline): Block {
  return { kind: 'paragraph', text };
}

/** Lines of equal rank. */
export function list(lines: readonly Inline[]): Block {
  return { kind: 'list', items: lines.map((text) => ({ text, more: [] })) };
}

/** Events or steps in their order. */
export function numbered(lines: readonly Inline[]): Block {
  return { kind: 'numbered', items: lines.map((text) => ({ text, more: [] })) };
}

/** Lines that are never wrapped: people copy commands and paths from them. */
export function verbatim(lines: readonly string[]): Block {
  return { kind: 'code', lines };
}

/** A remedy on one line. */
export function remedyLine({ text, command }: Extract<Block, { kind: 'remedy' }>): string {
  return `next: ${text}${command === undefined ? '' : `: ${command}`}`;
}

/** Rows under their head. By default only the last column holds sentences. */
export function table(
  head: readonly string[],
  rows: readonly (readonly Inline[])[],
  wideFrom: number = head.length - 1,
): Block {
  return { kind: 'table', head, rows, wideFrom };
}

/** A section; none when its blocks are empty. */
export function section(title: Inline, ...blocks: readonly Block[]): readonly Section[] {
  const filled = blocks.filter(isFilled);
  return filled.length === 0 ? [] : [{ title, blocks: filled }];
}

/** The sections as reference, which few readers need. */
export function reference(...sections: readonly Section[]): readonly Section[] {
  return sections.map((part) => ({ ...part, isReference: true }));
}

/** The sections with what HTML draws for them. */
export function pictured(
  picture: NonNullable<Section['picture']>,
  sections: readonly Section[],
): readonly Section[] {
  return sections.map((part) => ({ ...part, picture }));
}

function isFilled(block: Block): boolean {
  if (block.kind === 'facts') return block.facts.length > 0;
  if (block.kind === 'table') return block.rows.length > 0;
  if (block.kind === 'details') return block.blocks.some(isFilled);
  return !('items' in block) || block.items.length > 0;
}

/** The parts of a line. */
export function spansOf(text: Inline): readonly (string | Span)[] {
  if (typeof text === 'number') return [String(text)];
  return typeof text === 'string' || 'style' in text ? [text] : text;
}

export function plainText(text: Inline): string {
  if (typeof text === 'string') return text;
  return spansOf(text)
    .map((part) => (typeof part === 'string' ? part : part.text))
    .join('');
}

/** Whether a column holds numbers: it is aligned to the right. */
export function isNumeric({ rows }: TableBlock, column: number): boolean {
  return rows.some((row) => typeof row[column] === 'number');
}
