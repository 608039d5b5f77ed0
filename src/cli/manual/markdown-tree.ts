// Markdown as a tree. markdown-it returns a flat list, with a token that opens each element and one that closes it.

import MarkdownIt from 'markdown-it';

// With `html`, a comment is a token of its own, and not text.
const parser = new MarkdownIt({ html: true });

type MarkdownToken = ReturnType<typeof parser.parse>[number];

export interface MarkdownNode {
  /** Of an element, the token that opens it, such as `paragraph_open`. */
  readonly token: MarkdownToken;
  readonly children: readonly MarkdownNode[];
}

export function markdownTree(source: string): readonly MarkdownNode[] {
  return nodesUntilClose(parser.parse(source, {}).values());
}

function nodesUntilClose(tokens: IterableIterator<MarkdownToken>): readonly MarkdownNode[] {
  const nodes: MarkdownNode[] = [];
  for (const token of tokens) {
    if (token.nesting === -1) break;
    const children = nodesUntilClose(token.nesting === 1 ? tokens : (token.children ?? []).values());
    nodes.push({ token, children });
  }
  return nodes;
}

/** All nodes of a type, at any depth. */
export function nodesOfType(nodes: readonly MarkdownNode[], type: string): readonly MarkdownNode[] {
  return nodes.flatMap((node) => (node.token.type === type ? [node] : nodesOfType(node.children, type)));
}

/** The words of a node, without markup. */
export function nodeText({ token, children }: MarkdownNode): string {
  if (token.type === 'softbreak') return ' ';
  if (children.length === 0) return token.content;
  return children.map(nodeText).join(token.block && token.type !== 'inline' ? ' ' : '');
}

export function hrefOf({ token }: MarkdownNode): string {
  return String(token.attrGet('href') ?? '');
}
