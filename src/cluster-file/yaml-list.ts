import { CST, isNode, Parser, parseDocument } from 'yaml';

/** One change of a list whose items are plain texts. */
export type ListEdit =
  | { readonly kind: 'replace'; readonly item: string; readonly by: string }
  | { readonly kind: 'remove'; readonly item: string }
  | { readonly kind: 'append'; readonly item: string };

interface CstItem extends CST.CollectionItem {
  value?: CST.Token;
}

/**
 * The text after the edit of the list under this key of the top level. The list can also be a text with JSON.
 * Comments and the other items stay. A new item gets the quotes and the layout of the item that it replaces,
 * or of the last one. Null when the list does not hold the item, or when a comment inside `[…]` would be
 * lost. The caller must parse the result and compare it with what was meant: this function ignores aliases.
 */
export function editList(text: string, key: string, edit: ListEdit): string | null {
  const lineBreak = /\r?\n/.exec(text)?.[0] ?? '\n';
  const isOpen = !text.endsWith('\n');
  const tokens = [...new Parser().parse(isOpen ? text + lineBreak : text)];
  const pair = tokens.flatMap(pairsOf).find((entry) => textOf(entry.key) === key);
  const list = pair?.value;
  if (CST.isScalar(list)) {
    const source = editJson(list.source, edit);
    if (source === null) return null;
    list.source = source;
    return textFrom(tokens, isOpen ? lineBreak : '');
  }
  if (list?.type !== 'block-seq' && list?.type !== 'flow-collection') return null;
  const isBlock = list.type === 'block-seq';
  // The parser gives the indentation of the first item to the key.
  if (isBlock && pair?.sep?.at(-1)?.type === 'space') list.items[0]?.start.unshift(...pair.sep.splice(-1));
  const items: CstItem[] = list.items;
  const at =
    edit.kind === 'append'
      ? items.findLastIndex(({ value }) => value !== undefined)
      : items.findIndex(({ value }) => textOf(value) === edit.item);
  const value = items[at]?.value;
  if (!isFlowScalar(value)) return null;
  if (edit.kind === 'replace') CST.setScalarValue(value, edit.by);
  else if (edit.kind === 'append') (isBlock ? appendLine : appendInBrackets)(items, at, value, edit.item);
  else if (isBlock) removeLine(items, at, value);
  else if (!removeInBrackets(items, at, value)) return null;
  return textFrom(tokens, isOpen ? lineBreak : '');
}

/** The text of the tokens without the line break that was added at its end. */
function textFrom(tokens: readonly CST.Token[], added: string): string {
  const text = tokens.map((token) => CST.stringify(token)).join('');
  return text.slice(0, text.length - added.length);
}

/** Edits a JSON list in a text, such as `'["a", "b"]'`. Within double quotes, YAML escapes those of JSON. */
function editJson(source: string, edit: ListEdit): string | null {
  const mark = source.startsWith('"') ? String.raw`\"` : '"';
  const quoted = (item: string): string => `${mark}${item}${mark}`;
  if (edit.kind === 'append') {
    const last = source.slice(0, source.lastIndexOf(']')).trimEnd();
    return last.endsWith(mark) ? `${last}, ${quoted(edit.item)}${source.slice(last.length)}` : null;
  }
  const at = source.indexOf(quoted(edit.item));
  if (at === -1) return null;
  const [before, after] = [source.slice(0, at), source.slice(at + quoted(edit.item).length)];
  if (edit.kind === 'replace') return before + quoted(edit.by) + after;
  // The comma behind the item, or the one before the last item.
  const next = after.trimStart();
  return next.startsWith(',')
    ? before + next.slice(1).trimStart()
    : before.trimEnd().replace(/,$/, '') + after;
}

/**
 * The text with a new list of these items, one a line, under the key. The list's own layout and comments are
 * lost. The library's writer would also indent other lists anew and move comments (measured with yaml 2.9.1).
 * Null when there is no such key.
 */
export function replaceList(text: string, key: string, items: readonly string[]): string | null {
  const node = parseDocument(text).get(key, true);
  const range = isNode(node) ? node.range : null;
  if (!range) return null;
  const start = text.slice(0, range[0]).trimEnd();
  return `${start}\n${items.map((item) => `  - ${item}`).join('\n')}\n${text.slice(range[2])}`;
}

function pairsOf(token: CST.Token): readonly CstItem[] {
  const value = token.type === 'document' ? token.value : undefined;
  return value?.type === 'block-map' || value?.type === 'flow-collection' ? value.items : [];
}

function textOf(token: CST.Token | null | undefined): string | undefined {
  return CST.resolveAsScalar(token, false, () => undefined)?.value;
}

function isFlowScalar(value: CST.Token | undefined): value is CST.FlowScalar {
  return CST.isScalar(value) && value.type !== 'block-scalar';
}

/** Removes an item with its line. Comments above and below it stay. */
function removeLine(items: CstItem[], at: number, value: CST.FlowScalar): void {
  const above = items[at]?.start.slice(0, lineStart(items[at])) ?? [];
  const { start = [], ...next } = items[at + 1] ?? {};
  items.splice(at, 2, { ...next, start: [...above, ...cutBelow(value), ...start] });
}

function appendLine(items: CstItem[], at: number, last: CST.FlowScalar, item: string): void {
  const below = cutBelow(last);
  const value = { ...last, end: [...(last.end?.slice(-1) ?? []), ...below] };
  CST.setScalarValue(value, item);
  items.splice(at + 1, 0, { start: items[at]?.start.slice(lineStart(items[at])) ?? [], value });
}

/** The index of the first token on the item's own line. */
function lineStart(item: CstItem | undefined): number {
  return (item?.start.findLastIndex(({ type }) => type === 'newline') ?? -1) + 1;
}

/** Cuts off the comments on the lines below the last item, which the parser gives to its value. */
function cutBelow({ end = [] }: CST.FlowScalar): readonly CST.SourceToken[] {
  return end.splice(end.findIndex(({ type }) => type === 'newline') + 1);
}

/**
 * Removes an item with the comma before it, or behind it when it is the first. False when a comment would be
 * lost.
 */
function removeInBrackets(items: CstItem[], at: number, value: CST.FlowScalar): boolean {
  const [previous, next] = [items[at - 1]?.value, items[at + 1]];
  const start = items[at]?.start ?? [];
  const end = value.end ?? [];
  const lost = isFlowScalar(previous)
    ? [...(previous.end ?? []), ...start]
    : [...end, ...(next?.start ?? [])];
  if (lost.some(({ type }) => type === 'comment')) return false;
  if (isFlowScalar(previous)) previous.end = end;
  else if (next?.value !== undefined) next.start = start;
  else return false;
  items.splice(at, 1);
  return true;
}

/** Appends an item with the separator of the two items before it, unless that holds a comment. */
function appendInBrackets(items: CstItem[], at: number, last: CST.FlowScalar, item: string): void {
  const previous = items[at - 1]?.value;
  const between = isFlowScalar(previous) ? [...(previous.end ?? []), ...(items[at]?.start ?? [])] : [];
  const hasComma = between.length > 0 && !between.some(({ type }) => type === 'comment');
  const comma: CST.SourceToken = { type: 'comma', source: ', ', offset: -1, indent: -1 };
  const value = { ...last };
  CST.setScalarValue(value, item);
  last.end = [];
  items.splice(at + 1, 0, { start: hasComma ? between : [comma], value });
}
