import type { Command } from 'commander';
import { visible } from '../../model/visible.js';
import { explainPasted } from '../../operations/explain-log.js';
import { badInput } from '../../operations/problem.js';
import { didYouMean } from '../../operations/suggestions.js';
import { logDocument } from '../../output/status/log-explanation.js';
import { documentText } from '../../output/text/document-text.js';
import { textColumns, wrapped } from '../../output/text/wrapped.js';
import { explainedSection } from '../manual/explained-section.js';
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

const explainHint = "For a log:   succession explain 'A LINE OF THE LOG'";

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
    .action(async (_topic: unknown, _words: unknown, _options: object, command: Command) => {
      const root = command.parent ?? command;
      const { terminal, resultPalette: palette } = program.context(command);
      // Also for a pipe, which mostly leads to a pager in this window.
      const window = { palette, columns: Math.min(textColumns, terminal.size().columns) };
      const words = command.args.filter((word) => word !== '--details');
      const asked = commandNamed(root, words);
      if (asked === undefined) return terminal.out(await manualText(words, root, window), 'person');
      if (command.args.includes('--details')) asked.setOptionValue('details', true);
      asked.outputHelp();
      return terminal.out(
        asked === root ? topicsText(readTopics(), window) : `\n${resultsText(search(words), 3)}`,
        'person',
      );
    });
}

/** The command that these words name, such as `lab up`. An option may follow it, but no other word. */
function commandNamed(parent: Command, [word, ...rest]: readonly string[]): Command | undefined {
  if (word === undefined || (word.startsWith('-') && parent.parent !== null)) return parent;
  const child = parent.commands.find((one) => one.name() === word);
  return child && commandNamed(child, rest);
}

async function manualText(words: readonly string[], root: Command, window: Window): Promise<string> {
  const topics = readTopics();
  const [first = '', ...rest] = words;
  // The files of earlier releases name a page by its path, such as docs/how-to/kubernetes.md#remove-weights.
  const [name = '', ...anchor] = first
    .toLowerCase()
    .replace(/^(?:.*\/)?([\w-]+)\.md\b/, '$1')
    .split('#');
  const heading = [...anchor, ...rest];
  const topic = topics.find((one) => one.name === name);
  const sections = topic === undefined ? [] : sectionsToShow(topic, heading);
  if (topic !== undefined && sections.length > 0)
    return pageText(sections, { ...window, targetOf: (href) => linkTarget(topics, topic, href) });
  const text = words.join(' ');
  // Any other text was pasted from a log, and can contain a secret.
  const isTyped = /^[\p{L}\d ?'.#/_-]{0,80}$/u.test(text);
  // The words of a log line with its time would match many pages by chance.
  const found = text.length > 1000 || /\d\d:\d\d:\d\d/.test(text) ? [] : search([name, ...heading]);
  const log = await explainPasted(text);
  const pages = log.causes
    .flatMap(({ commands }) => commands.map(({ command }) => command))
    .filter((command) => command.startsWith('succession help '));
  const lacksPage = pages.length === 0 && log.causes.some(({ severity }) => severity !== 'harmless');
  if (log.causes.length > 0)
    return [
      ...((isTyped || lacksPage) && found.length > 0
        ? [resultsText([...new Set([...pages, ...found])], 3)]
        : []),
      documentText(logDocument(log), window.palette, window.columns),
    ].join('\n');
  if (found.length > 0)
    return `${resultsText(found, 12)}${explainHint}\nIn trouble:  succession help something-is-broken\n`;
  const names = [...root.commands.map((one) => one.name()), ...topics.map((one) => one.name)];
  throw badInput(
    isTyped
      ? `The manual has nothing about '${visible(text)}'.${didYouMean(name, names)}`
      : 'The manual has nothing about this text, and it is no known message of a log.',
    '  For a whole log: succession explain - < zookeeper.log',
    '  `succession help` lists commands and pages. In trouble, read `succession help something-is-broken`.',
  );
}

/** Without a heading, the whole page. */
function sectionsToShow(topic: Topic, heading: readonly string[]): readonly PageSection[] {
  const page = readSections(topic.file);
  if (heading.length === 0) return page;
  return sectionsNamed(page, heading).map((section) => explainedSection(topic, section));
}

/** The commands that show the places with these words, the best first. */
function search(words: readonly string[]): readonly string[] {
  const all = readTopics().flatMap((topic) =>
    readSections(topic.file).map((section) => ({ topic, section: explainedSection(topic, section) })),
  );
  const found = searchSections(all, words.join(' '));
  return [
    ...new Set(
      found.map(({ topic, section }) => topicCommand(topic, section.level === 1 ? '' : section.anchor)),
    ),
  ];
}

function resultsText(commands: readonly string[], most: number): string {
  return ['The best matches in the manual:', ...commands.slice(0, most).map((line) => `  ${line}`), ''].join(
    '\n',
  );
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
    explainHint,
    'In trouble:  succession help something-is-broken',
    '',
  ].join('\n');
}
