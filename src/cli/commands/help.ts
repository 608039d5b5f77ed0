import type { Command } from 'commander';
import { visible } from '../../model/visible.js';
import { badInput } from '../../operations/problem.js';
import { didYouMean } from '../../operations/suggestions.js';
import { textColumns, wrapped } from '../../output/text/wrapped.js';
import { searchSections, sectionsNamed } from '../manual/find-sections.js';
import { type PageLayout, pageText } from '../manual/page-text.js';
import {
  linkTarget,
  type PageSection,
  readSections,
  readTopics,
  type Topic,
  topicCommand,
} from '../manual/pages.js';
import { EnvironmentCommand } from '../options/environment-command.js';
import type { Program } from '../terminal/terminal.js';

type Window = Omit<PageLayout, 'targetOf'>;

export function helpCommand(program: Program): Command {
  return new EnvironmentCommand('help')
    .description('Show a page of the manual or the options of a command, or search the manual.')
    .argument('[topic]', 'page, command, or word to search for')
    .argument('[words...]', 'heading on that page, or further words')
    .allowUnknownOption()
    .example('List commands and pages', 'succession help')
    .example('Read a page', 'succession help something-is-broken | less')
    .example('Read one section', 'succession help install update')
    .example('Search', 'succession help split brain')
    .action((first: string | undefined, words: readonly string[], _options: object, command: Command) => {
      const root = command.parent ?? command;
      const asked = root.commands.find((one) => one.name() === first);
      if (words.includes('--details')) asked?.setOptionValue('details', true);
      if (asked !== undefined) return asked.outputHelp();
      const { terminal, resultPalette: palette } = program.context(command);
      // Also for a pipe, which mostly leads to a pager in this window.
      const window = { palette, columns: Math.min(textColumns, terminal.size().columns) };
      if (first !== undefined && first !== '--details')
        return terminal.out(manualText(first, words, root, window), 'person');
      root.outputHelp();
      return terminal.out(topicsText(readTopics(), window), 'person');
    });
}

function manualText(first: string, words: readonly string[], root: Command, window: Window): string {
  const topics = readTopics();
  // The files of earlier releases name a page by its path, such as docs/how-to/kubernetes.md#remove-weights.
  const [name, ...anchor] = first
    .toLowerCase()
    .replace(/^(?:.*\/)?([\w-]+)\.md\b/, '$1')
    .split('#');
  const topic = topics.find((one) => one.name === name);
  if (topic === undefined) return searchText(topics, [first, ...words].join(' '), root);
  const targetOf = (href: string): string => linkTarget(topics, topic, href);
  return pageText(askedSections(topic, [...anchor, ...words]), { ...window, targetOf });
}

function askedSections(topic: Topic, words: readonly string[]): readonly PageSection[] {
  const all = readSections(topic.file);
  const asked = words.length === 0 ? all : sectionsNamed(all, words);
  if (asked.length > 0) return asked;
  throw badInput(
    `The page ${topic.name} has no section '${visible(words.join(' '))}'. Choose one of these:`,
    ...all.map((section) => `  ${sectionCommand(topic, section)}`),
  );
}

function sectionCommand(topic: Topic, { level, anchor }: PageSection): string {
  return topicCommand(topic, level === 1 ? '' : anchor);
}

/** They fit a screen. */
const maxResults = 20;

function searchText(topics: readonly Topic[], query: string, root: Command): string {
  const all = topics.flatMap((topic) => readSections(topic.file).map((section) => ({ topic, section })));
  const found = searchSections(all, query);
  const names = [...root.commands.map((one) => one.name()), ...topics.map(({ name }) => name)];
  if (found.length === 0)
    throw badInput(
      `'${visible(query)}' is no command and no page, and the manual does not contain it.${didYouMean(query, names)}`,
      '  `succession help` lists commands and pages.',
    );
  return [
    `The manual has '${visible(query)}' in these places:`,
    ...found.slice(0, maxResults).map(({ topic, section }) => `  ${sectionCommand(topic, section)}`),
    ...(found.length > maxResults
      ? [`  … and ${found.length - maxResults} more. Add a word to find fewer.`]
      : []),
    '',
  ].join('\n');
}

function topicsText(topics: readonly Topic[], { palette, columns }: Window): string {
  const width = Math.max(...topics.map(({ name }) => name.length)) + 4;
  return [
    '',
    'Pages of the manual',
    ...topics.flatMap(({ group, name, summary }, at) => [
      ...(topics[at - 1]?.group === group ? [] : ['', palette.strong(`${group}:`)]),
      ...wrapped(summary, ' '.repeat(width), `  ${name}`.padEnd(width), columns),
    ]),
    '',
    'Read a page: succession help TOPIC | less',
    'Search:      succession help WORDS',
    'In trouble:  succession help something-is-broken',
    '',
  ].join('\n');
}
