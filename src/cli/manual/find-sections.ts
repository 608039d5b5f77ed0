// Finds the sections of the manual that some words ask for.

import MiniSearch from 'minisearch';
import { nodeText } from './markdown-tree.js';
import { anchorOf, type PageSection, type Topic } from './pages.js';
import { askedAs, searchTerm, searchTokens, termWeight } from './search-words.js';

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

/** The pages of a platform, and the words that ask for them. */
const platforms = [
  { pages: /dcos|agents|runbook/, words: /dc\/?os|master|mesos|marathon|exhibitor|agent|catastroph/i },
  {
    pages: /kubernetes|statefulsets/,
    words: /kube|k8s|helm|chart|statefulset|\bpods?\b|pvc|operator|replicas/i,
  },
];

/** Someone who searches mostly wants a procedure, and that of a platform only if the question names it. */
function weightOf({ name, file }: Topic, query: string): number {
  const platform = platforms.find(({ pages }) => pages.test(name));
  const forPlatform = platform === undefined ? 1 : platform.words.test(query) ? 1.3 : 0.6;
  return (file.includes('/how-to/') ? 1.5 : 1) * forPlatform;
}

interface Entry {
  readonly heading: string;
  readonly text: string;
}

function entryOf({ topic, section: { level, title, anchor, blocks } }: TopicSection): Entry {
  // The number of a step is no subject: `3 to 5` does not ask for each third step.
  const heading =
    level === 1
      ? [title, topic.name, topic.summary, askedAs[topic.name]]
      : [title.replace(/^\d+\. /, ''), askedAs[`${topic.name} ${anchor}`]];
  return { heading: heading.join(' '), text: blocks.map(nodeText).join(' ') };
}

/** For each entry with some of the words, by its index, a score up to 1. */
function scoresOf(entries: readonly Entry[], query: string): ReadonlyMap<number, number> {
  const index = new MiniSearch({
    fields: ['heading', 'text'],
    tokenize: searchTokens,
    processTerm: searchTerm,
  });
  index.addAll(entries.map((entry, id) => ({ id, ...entry })));
  const found = index.search(query, {
    boost: { heading: 3 },
    boostTerm: termWeight,
    // A heading with many words of users must not count less for its length.
    bm25: { k: 1.2, b: 0.3, d: 0.5 },
    prefix: (term) => term.length > 4,
    fuzzy: (term) => (term.length > 5 ? 1 : false),
  });
  // MiniSearch multiplies a score by the number of matching words, so three vague ones would beat one that fits.
  const scores = found.map(
    ({ id, score, queryTerms }) => [Number(id), score / Math.sqrt(queryTerms.length)] as const,
  );
  const best = Math.max(...scores.map(([, score]) => score));
  return new Map(scores.map(([id, score]) => [id, score / best]));
}

/**
 * The sections with some of the words, the best first. A longer word also counts with a typing error. The subject of its
 * page counts too, so that a section does not win by words that it has by chance.
 */
export function searchSections(all: readonly TopicSection[], query: string): readonly TopicSection[] {
  const entries = all.map(entryOf);
  const ofSections = scoresOf(entries, query);
  const pages = [...Map.groupBy(entries, (_, id) => all[id]?.topic)];
  const ofPages = scoresOf(
    pages.map(([, parts]) => ({
      heading: parts[0]?.heading ?? '',
      text: parts.map(({ heading }) => heading).join(' '),
    })),
    query,
  );
  return all
    .flatMap((one, id) => {
      const score = ofSections.get(id);
      const ofPage = ofPages.get(pages.findIndex(([topic]) => topic === one.topic)) ?? 0;
      return score === undefined ? [] : [{ one, score: (score + ofPage / 2) * weightOf(one.topic, query) }];
    })
    .toSorted((a, b) => b.score - a.score)
    .map(({ one }) => one);
}
