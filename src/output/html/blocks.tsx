// The blocks of a document in HTML.

import type { ComponentChildren, JSX } from 'preact';
import {
  type Block,
  type Fact,
  type Inline,
  isNumeric,
  plainText,
  remedyLine,
  type Section,
  type Span,
  spansOf,
  type TableBlock,
} from '../text/document.js';
import { withCodeSpans } from '../text/exact-text.js';

export function Blocks({ blocks }: { readonly blocks: readonly Block[] }): JSX.Element {
  return (
    <>
      {blocks.map((block, index) => (
        <BlockElement key={index} block={block} />
      ))}
    </>
  );
}

export function Sections({ sections }: { readonly sections: readonly Section[] }): JSX.Element {
  return (
    <>
      {sections.map(({ title, blocks }, index) => (
        <div key={index}>
          <h3>
            <Line text={title} />
          </h3>
          <Blocks blocks={blocks} />
        </div>
      ))}
    </>
  );
}

function BlockElement({ block }: { readonly block: Block }): JSX.Element {
  switch (block.kind) {
    case 'paragraph':
      return (
        <p>
          <Line text={block.text} />
        </p>
      );
    case 'list':
      return <ul>{itemElements(block.items)}</ul>;
    case 'numbered':
      return <ol>{itemElements(block.items)}</ol>;
    case 'code':
      return <pre>{block.lines.join('\n')}</pre>;
    case 'remedy':
      return <pre>{remedyLine(block)}</pre>;
    case 'facts':
      return <Facts facts={block.facts} />;
    case 'table':
      return <Table table={block} />;
    case 'details':
      return (
        <details>
          <summary>{block.title}</summary>
          <Blocks blocks={block.blocks} />
        </details>
      );
  }
}

/** A row for each answer. */
function Facts({ facts }: { readonly facts: readonly Fact[] }): JSX.Element {
  return (
    <dl class="facts">
      {facts.map(({ label, text, more, points = [], tone }) => (
        <div key={label} class={tone}>
          <dt>{label}</dt>
          <dd>
            <strong>{text}</strong>
            {more !== '' && (
              <p>
                <Line text={more} />
              </p>
            )}
            {points.map((point) => (
              <p key={point}>
                <Line text={point} />
              </p>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function itemElements(
  items: readonly { readonly text: Inline; readonly more: readonly Inline[] }[],
): JSX.Element[] {
  return items.map(({ text, more }, index) => (
    <li key={index}>
      <Line text={text} />
      {more.map((line, at) => (
        <p key={at} class="soft">
          <Line text={line} />
        </p>
      ))}
    </li>
  ));
}

/** On a phone, longer cells can break anywhere. In characters. */
const LONG_CELL = 16;

/** A table. With many columns, or several with sentences, each of its rows is a card on a phone. */
function Table({ table }: { readonly table: TableBlock }): JSX.Element {
  const { head, rows, wideFrom } = table;
  const numeric = head.map((_, column) => isNumeric(table, column));
  const classOf = (column: number, text = ''): string => {
    if (numeric[column] === true) return 'number';
    const length = text.length > LONG_CELL ? 'long' : 'short';
    return column < wideFrom ? `${length} nowrap` : length;
  };
  return (
    <table class={head.length > 5 || head.length - wideFrom > 1 ? 'cards' : undefined}>
      <thead>
        <tr>
          {head.map((title, column) => (
            <th key={column} scope="col" class={classOf(column)}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            {row.map((cell, column) => (
              <td key={column} class={classOf(column, plainText(cell))} data-label={head[column]}>
                <div>
                  <Line text={cell} />
                </div>
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Text with its styles. What is between backquotes is code. */
function Line({ text }: { readonly text: Inline }): JSX.Element {
  return (
    <>
      {spansOf(text).map((part) => (typeof part === 'string' ? withCode(part) : <SpanElement part={part} />))}
    </>
  );
}

function withCode(text: string): ComponentChildren {
  return withCodeSpans(text).map((part, index) =>
    typeof part === 'string' ? part : <code key={index}>{part.text}</code>,
  );
}

function SpanElement({ part: { style, text } }: { readonly part: Span }): JSX.Element {
  if (style === 'code') return <code>{text}</code>;
  if (style === 'dim') return <span class="soft">{text}</span>;
  return <b class={style === 'strong' ? undefined : style}>{text}</b>;
}
