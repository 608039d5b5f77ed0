// The pages `failures` and `checks` have only the meaning of each code. `help` shows and searches all that `explain` prints.

import { explainedCodes, explanationDocument } from '../../output/status/failure-pages.js';
import { documentMarkdown } from '../../output/text/document-markdown.js';
import { markdownTree } from './markdown-tree.js';
import type { PageSection, Topic } from './pages.js';

/** The section of a code with its cause, evidence and remedy. Any other section stays as it is. */
export function explainedSection(topic: Topic, section: PageSection): PageSection {
  const code = explainedCodes.find((one) => one === section.anchor);
  if (code === undefined || !['failures', 'checks'].includes(topic.name)) return section;
  return { ...section, blocks: markdownTree(documentMarkdown({ blocks: explanationDocument(code).blocks })) };
}
