// A document in Markdown, for a ticket or a change request.

import { joinLines, visible } from '../../model/visible.js';
import {
  type Block,
  type Document,
  type Inline,
  remedyLine,
  type Section,
  span,
  verbatim,
} from './document.js';
import { cellMarkdown, fenceFor, headingMarkdown, lineMarkdown } from './markdown-line.js';

/** The document, ending in a line break. */
export function documentMarkdown({ title, blocks, sections = [] }: Document): string {
  const parts = [
    ...(title === undefined ? blocks.map(blockMarkdown) : sectionMarkdown('#', { title, blocks })),
    ...sections.flatMap((part) => sectionMarkdown('##', part)),
  ];
  return `${parts.join('\n\n')}\n`;
}

function sectionMarkdown(level: string, { title, blocks }: Section): readonly string[] {
  return [`${level} ${headingMarkdown(title)}`, ...blocks.map(blockMarkdown)];
}

function blockMarkdown(block: Block): string {
  switch (block.kind) {
    case 'paragraph':
      return lineMarkdown(block.text);
    case 'list':
      return joinLines(
        block.items.flatMap(({ text, more }) => [
          `- ${lineMarkdown(text)}`,
          // A dash alone would make the line above it a heading.
          ...more.map(lineMarkdown).flatMap((line) => (line === '' ? [] : `  - ${line}`)),
        ]),
      );
    case 'numbered':
      return joinLines(block.items.map(({ text }, index) => `${index + 1}. ${lineMarkdown(text)}`));
    case 'code': {
      const text = visible(joinLines(block.lines));
      const fence = fenceFor(text, 3);
      return `${fence}\n${text}\n${fence}`;
    }
    case 'remedy':
      return blockMarkdown(verbatim([remedyLine(block)]));
    case 'details':
      return [lineMarkdown(span('strong', block.title)), ...block.blocks.map(blockMarkdown)].join('\n\n');
    case 'facts':
      return joinLines(
        block.facts.flatMap(({ label, text, more, points = [] }) => [
          `- ${lineMarkdown([`${label}: `, span('strong', `${text}.`), ` ${more}`])}`,
          ...points.map((point) => `  - ${lineMarkdown(point)}`),
        ]),
      );
    case 'table':
      return joinLines(markdownTable([block.head, ...block.rows]));
  }
}

/** The lines of a table. The first row is its head. */
export function markdownTable(rows: readonly (readonly Inline[])[]): readonly string[] {
  const [head = [], ...body] = rows;
  return [head, head.map(() => '---'), ...body].map((row) => `| ${row.map(cellMarkdown).join(' | ')} |`);
}
