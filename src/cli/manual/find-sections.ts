// Finds the sections of the manual that some words ask for.

import { editDistance } from '../../model/edit-distance.js';
import { nodeText } from './markdown-tree.js';
import { anchorOf, type PageSection, type Topic } from './pages.js';
import { askedTerms, searchTerms, termWeight, withPairs } from './search-words.js';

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

/** The pages of a platform, and the terms that ask for them. */
const platforms = [
  { pages: /dcos|agents|runbook/, terms: searchTerms('DC/OS master Mesos Marathon agent catastrophic') },
  {
    pages: /kubernetes|statefulsets/,
    terms: searchTerms('Kubernetes chart pod PVC operator replicas Strimzi CrashLoopBackOff probe'),
  },
];

/** Someone who searches mostly wants a procedure, and that of a platform only if the question names it. */
function weightOf({ name, file }: Topic, words: readonly string[]): number {
  const platform = platforms.find(({ pages }) => pages.test(name));
  const forPlatform =
    platform === undefined ? 1 : platform.terms.some((term) => words.includes(term)) ? 1.4 : 0.6;
  // A question mostly names its application only as the setting of a job.
  const isProcedure = file.includes('/how-to/') && name !== 'applications';
  return (isProcedure ? 1.3 : 1) * forPlatform;
}

/** How often a section has each term. A term counts more the more its place says about the subject. */
function termCounts({
  topic,
  section: { level, title, anchor, blocks },
}: TopicSection): ReadonlyMap<string, number> {
  const ofPage = level === 1 ? 1 : 0.6;
  const text = searchTerms(blocks.map(nodeText).join(' '));
  const places: readonly (readonly [terms: Iterable<string>, weight: number])[] = [
    [askedTerms(topic.name), 4 * ofPage],
    [new Set(searchTerms(`${topic.name} ${topic.summary}`)), 2.5 * ofPage],
    [askedTerms(`${topic.name} ${anchor}`), 4],
    // The number of a step is no subject: `3 to 5` does not ask for each third step.
    [searchTerms(title.replace(/^\d+\. /, '')), 1.2],
    [text, 30 / (75 + text.length)],
  ];
  const counts = new Map<string, number>();
  for (const [terms, weight] of places)
    for (const term of terms) counts.set(term, (counts.get(term) ?? 0) + weight);
  return counts;
}

/** A longer word that the manual lacks is taken as a typing error. */
function corrected(word: string, known: ReadonlySet<string>): string {
  if (word.length < 6 || known.has(word)) return word;
  return (
    known
      .values()
      .find((other) => Math.abs(other.length - word.length) < 2 && editDistance(word, other) === 1) ?? word
  );
}

/**
 * The sections with some of the words, the best first. The score is that of BM25F: a further word of the question adds more
 * than the same word again, and a word that is the subject of few pages adds most.
 */
export function searchSections(all: readonly TopicSection[], query: string): readonly TopicSection[] {
  const entries = all.map((one) => ({ one, counts: termCounts(one), score: 0 }));
  const pages = [...Map.groupBy(entries, ({ one }) => one.topic).values()];
  const known = new Set(entries.flatMap(({ counts }) => [...counts.keys()]));
  const words = searchTerms(query).map((word) => corrected(word, known));
  for (const term of withPairs(words).intersection(known)) {
    const fitOf = ({ counts }: (typeof entries)[number]): number => 1 - 2 / (2 + (counts.get(term) ?? 0));
    const spread = pages.reduce((sum, page) => sum + Math.max(...page.map(fitOf)), 0);
    const weight = termWeight(term) * Math.log(pages.length / (1 + spread));
    for (const entry of entries) entry.score += weight * fitOf(entry) * weightOf(entry.one.topic, words);
  }
  return entries
    .filter(({ score }) => score > 0)
    .toSorted((a, b) => b.score - a.score)
    .map(({ one }) => one)
    .filter(
      // A page that is listed has shown its sections.
      ({ topic }, at, found) =>
        !found.slice(0, at).some((one) => one.topic === topic && one.section.level === 1),
    );
}
