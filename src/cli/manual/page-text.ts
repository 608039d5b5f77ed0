// A page of the manual on a terminal.

import type { Palette } from '../../output/text/palette.js';
import { textWidth, wrapped } from '../../output/text/wrapped.js';
import { hrefOf, type MarkdownNode, nodesOfType } from './markdown-tree.js';
import type { PageSection } from './pages.js';

export interface PageLayout {
  readonly palette: Palette;
  readonly columns: number;
  /** What to print after the text of a link. */
  readonly targetOf: (href: string) => string;
}

/** Stands for a blank at which no line breaks, because people copy commands. It is from Unicode's private use area. */
const fixedBlank = '\uE000';

/** Only code, and single commands and paths, can be wider than `columns`. */
export function pageText(sections: readonly PageSection[], layout: PageLayout): string {
  const parts = sections.flatMap((section) => [
    headingLines(section, layout),
    ...section.blocks.map((block) => blockLines(block, layout)),
  ]);
  return `${separated(parts).join('\n').replaceAll(fixedBlank, ' ')}\n`;
}

function separated(parts: readonly (readonly string[])[]): readonly string[] {
  return parts.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])).slice(1);
}

function headingLines({ title, level }: PageSection, { palette, columns }: PageLayout): readonly string[] {
  const rule = (['=', '-'][level - 1] ?? '.').repeat(Math.min(textWidth(title), columns));
  return [...wrapped(title, '', '', columns).map(palette.strong), palette.dim(rule)];
}

function blockLines(node: MarkdownNode, layout: PageLayout): readonly string[] {
  const { token, children } = node;
  switch (token.type) {
    case 'html_block':
      return [];
    case 'fence':
    case 'code_block':
      return token.content
        .trimEnd()
        .split('\n')
        .map((line) => `    ${line}`.trimEnd());
    case 'bullet_list_open':
      return children.flatMap((item) => itemLines('- ', item, layout));
    case 'ordered_list_open': {
      const first = Number(token.attrGet('start') ?? 1);
      return children.flatMap((item, index) => itemLines(`${first + index}. `, item, layout));
    }
    case 'blockquote_open':
      return itemLines('> ', node, layout);
    case 'table_open':
      return tableLines(node, layout);
    default:
      return wrapped(inlineText(node, layout), '', '', layout.columns).filter((line) => line !== '');
  }
}

function itemLines(mark: string, { children }: MarkdownNode, layout: PageLayout): readonly string[] {
  const inner = { ...layout, columns: layout.columns - mark.length };
  return children
    .flatMap((child) => blockLines(child, inner))
    .map((line, index) => `${index === 0 ? mark : ' '.repeat(mark.length)}${line}`.trimEnd());
}

/** A table that is too wide becomes a list: each row is its first cell, with the other cells below it. */
function tableLines(table: MarkdownNode, layout: PageLayout): readonly string[] {
  const { palette, columns } = layout;
  const [head = [], ...rows] = nodesOfType([table], 'tr_open').map(({ children }) =>
    children.map((cell) => inlineText(cell, layout)),
  );
  const widths = head.map((_, at) => Math.max(...[head, ...rows].map((row) => textWidth(row[at] ?? ''))));
  const aligned = [head.map(palette.dim), ...rows].map((row) =>
    row
      .map((cell, at) => cell + ' '.repeat((widths[at] ?? 0) - textWidth(cell)))
      .join('  ')
      .trimEnd(),
  );
  if (aligned.every((line) => textWidth(line) <= columns)) return aligned;
  return separated(
    rows.map((row) =>
      row.flatMap((cell, at) => {
        const label = head[at] ? `${palette.dim(`${head[at]}:`)} ` : '';
        return cell === '' ? [] : wrapped(label + cell, '    ', at === 0 ? '' : '  ', columns);
      }),
    ),
  );
}

function inlineText(node: MarkdownNode, layout: PageLayout): string {
  const { token, children } = node;
  const inner = children.map((child) => inlineText(child, layout)).join('');
  switch (token.type) {
    case 'text':
    case 'html_inline':
      return token.content;
    case 'softbreak':
    case 'hardbreak':
      return ' ';
    case 'image':
      return '';
    case 'code_inline':
      return `\`${token.content.replaceAll(' ', fixedBlank)}\``;
    case 'strong_open':
      return layout.palette.strong(inner);
    case 'link_open':
      return `${inner} ${layout.palette.dim(`(${layout.targetOf(hrefOf(node)).replaceAll(' ', fixedBlank)})`)}`;
    default:
      return inner;
  }
}
