// Finds the sections of the manual that some words ask for.

import { nodeText } from './markdown-tree.js';
import { anchorOf, type PageSection, type Topic } from './pages.js';

/** The sections with this heading, or else with these words in their heading. Each comes with its subsections. */
export function sectionsNamed(
  sections: readonly PageSection[],
  words: readonly string[],
): readonly PageSection[] {
  const wanted = anchorOf(words.join(' '));
  const exact = sections.filter(({ anchor }) => anchor === wanted);
  const named =
    exact.length > 0 ? exact : sections.filter(({ anchor, level }) => level > 1 && anchor.includes(wanted));
  const withSubsections = named.flatMap((first) => {
    const rest = sections.slice(sections.indexOf(first));
    const end = rest.findIndex((one) => one !== first && one.level <= first.level);
    return end === -1 ? rest : rest.slice(0, end);
  });
  return [...new Set(withSubsections)];
}

export interface TopicSection {
  readonly topic: Topic;
  readonly section: PageSection;
}

/**
 * The sections that contain all words, also as the beginning of longer ones. Those with more of the words in their heading
 * come first, then those with the words in a row. Equal ones keep their order.
 */
export function searchSections(all: readonly TopicSection[], query: string): readonly TopicSection[] {
  const phrase = searchable(query).trimEnd();
  const words = phrase.match(/ \S+/g) ?? [];
  return all
    .flatMap((place) => {
      const { topic, section } = place;
      const heading = searchable(section.level === 1 ? `${section.title} ${topic.summary}` : section.title);
      const text = searchable([heading, topic.name, ...section.blocks.map(nodeText)].join(' '));
      if (words.length === 0 || !words.every((word) => text.includes(word))) return [];
      const rank = 2 * words.filter((word) => heading.includes(word)).length + Number(text.includes(phrase));
      return [{ place, rank }];
    })
    .toSorted((a, b) => b.rank - a.rank)
    .map(({ place }) => place);
}

/** In lower case, with one blank before each word: "Point-in-time" and "point in time" are the same. */
function searchable(text: string): string {
  return ` ${text}`.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, ' ');
}
