// Keeps the texts of operators and hosts exact in Markdown and HTML, where backquotes in our own sentences mark code.
/* oxlint-disable no-restricted-properties -- finds code in any text */

import { type Block, type Document, type Inline, type Span, span, spansOf } from './document.js';

/** Backquotes around whole words. Others are text, as in the message of a shell: unexpected token `}'. */
const codeMarks = /(?<=^|[ (])`([^`\s](?:[^`]*[^`\s])?)`(?=$|[ .,:;)?!'’])/;

/** The parts of one of our sentences: what it has between backquotes is code. */
export function withCodeSpans(sentence: string): readonly (string | Span)[] {
  return sentence.includes('`') ? codeBetween(sentence.split(codeMarks)) : [sentence];
}

/** What a host has printed. If it has backquotes, it is code as a whole, so that they stay visible. */
export function hostText(text: string): string | Span {
  return text.includes('`') ? span('code', text) : text;
}

/** The document with these commands and settings as code, wherever its sentences have them as whole words. */
export function withValuesAsCode(document: Document, values: readonly string[]): Document {
  if (values.length === 0) return document;
  const mark = valueMarker(values);
  const markBlock = (block: Block): Block => {
    switch (block.kind) {
      case 'paragraph':
        return { ...block, text: mark(block.text) };
      case 'list':
      case 'numbered':
        return {
          ...block,
          items: block.items.map(({ text, more }) => ({ text: mark(text), more: more.map(mark) })),
        };
      case 'table':
        return { ...block, rows: block.rows.map((row) => row.map(mark)) };
      case 'details':
        return { ...block, blocks: block.blocks.map(markBlock) };
      case 'facts':
      case 'code':
      case 'remedy':
        return block;
    }
  };
  const { title, blocks, sections = [] } = document;
  return {
    ...(title === undefined ? {} : { title: mark(title) }),
    blocks: blocks.map(markBlock),
    sections: sections.map((part) => ({
      ...part,
      title: mark(part.title),
      blocks: part.blocks.map(markBlock),
    })),
  };
}

/** A function that makes these values code in a line. */
export function valueMarker(values: readonly string[]): (text: Inline) => Inline {
  if (values.length === 0) return (text) => text;
  // The longest first: one value can be the beginning of another.
  const choices = values
    .toSorted((a, b) => b.length - a.length)
    .map((value) => value.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  const pattern = new RegExp(`(?<=^| )(${choices.join('|')})(?=$|[ .,:;?])`);
  return (text) =>
    typeof text === 'number'
      ? text
      : spansOf(text).flatMap((part) => (typeof part === 'string' ? codeBetween(part.split(pattern)) : part));
}

/** `parts`: the result of `split` by a pattern with one group. */
function codeBetween(parts: readonly string[]): readonly (string | Span)[] {
  return parts.map((part, index) => (index % 2 === 1 ? span('code', part) : part));
}
