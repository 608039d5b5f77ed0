// Reads the manual from docs/ of the package or the checkout. The lists in docs/README.md say which pages are topics.

import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { badInput } from '../../operations/problem.js';
import { hrefOf, type MarkdownNode, markdownTree, nodesOfType, nodeText } from './markdown-tree.js';

/** This code runs from dist/, from a folder in dist/builds/, or in tests from src/. */
const root = fileURLToPath(import.meta.url).replace(
  /\/(?:dist(?:\/builds\/\w+)?|src\/cli\/manual)\/[^/]+$/,
  '',
);

export interface Topic {
  /** The name of its file, in lower case and without `.md`. */
  readonly name: string;
  readonly file: string;
  /** Its heading and its line in the index. */
  readonly group: string;
  readonly summary: string;
}

/** A heading, and what follows it up to the next heading of any level. */
export interface PageSection {
  readonly title: string;
  /** As GitHub makes it from the title. */
  readonly anchor: string;
  /** 1 for the title of the page. */
  readonly level: number;
  readonly blocks: readonly MarkdownNode[];
}

export function readTopics(): readonly Topic[] {
  return readSections(join(root, 'docs', 'README.md')).flatMap(({ title: group, blocks }) =>
    nodesOfType(nodesOfType(blocks, 'list_item_open'), 'link_open').map((link) => {
      const file = join(root, 'docs', hrefOf(link));
      return { name: basename(file, '.md').toLowerCase(), file, group, summary: nodeText(link) };
    }),
  );
}

export function readSections(file: string): readonly PageSection[] {
  if (!existsSync(file))
    throw badInput(`This installation lacks the page ${file}.`, '  Install Succession again.');
  const sections: (PageSection & { blocks: MarkdownNode[] })[] = [];
  for (const node of markdownTree(readFileSync(file, 'utf8')))
    if (node.token.type === 'heading_open') {
      const title = nodeText(node);
      sections.push({ title, anchor: anchorOf(title), level: Number(node.token.tag.slice(1)), blocks: [] });
    } else sections.at(-1)?.blocks.push(node);
  return sections;
}

export function anchorOf(title: string): string {
  return title
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

/** `anchor` is empty for the full page. */
export function topicCommand({ name }: Topic, anchor: string): string {
  return `succession help ${name} ${anchor}`.trimEnd();
}

/** How the reader of a terminal follows a link of `page`: by a command, a path or a URL. */
export function linkTarget(topics: readonly Topic[], page: Topic, href: string): string {
  if (URL.canParse(href)) return href;
  const [path = '', anchor = ''] = href.split('#');
  const file = path === '' ? page.file : join(dirname(page.file), path);
  const topic = topics.find((one) => one.file === file);
  if (topic !== undefined) return topicCommand(topic, anchor);
  return existsSync(file) ? file : `${relative(root, file)} in the source code`;
}
