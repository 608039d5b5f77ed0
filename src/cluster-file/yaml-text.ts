// YAML texts of unknown origin: parsed within limits.

import { CST, type Document, Lexer, LineCounter, parse, parseDocument, type Tags, visit } from 'yaml';
import { withLineFeeds, withPlainBlanks } from '../model/saved-text.js';
import { indentContinuedLines } from './yaml-indentation.js';

/** A parsed text, or what is wrong with it. Lines count from 1. */
export type YamlReading =
  | {
      readonly kind: 'read';
      readonly document: Document;
      readonly lines: LineCounter;
      readonly content: unknown;
    }
  | { readonly kind: 'faulty'; readonly faults: readonly YamlFault[] };

interface YamlFault {
  readonly line: number;
  readonly reason: string;
}

/** Further errors mostly follow from the first ones. */
const maxErrors = 10;

/**
 * Texts of YAML 1.1 that PyYAML 3.12 leaves as they are, and the library does not: `n`, `08`, `12e3`,
 * `1.2e3`, `-.5`, `00:30`, `2001-1-1` (`resolver.py`).
 */
const pythonTexts =
  /^(?:[ynYN]|[-+]?0[0-7_]*[89][\d_]*|[-+]?[\d_]+[eE][-+]?\d+|[-+]?[\d_]*\.[\d_]*[eE]\d+|[-+]\.[\d_]+|[-+]?0[\d_]*(?::\d\d?)+|\d{4}-(?:\d-\d\d?|\d\d-\d))$/;

function asInPython(tag: Tags[number]): Tags[number] {
  if (typeof tag === 'string' || tag.test === undefined) return tag;
  const changed = pythonTags.get(tag) ?? {
    ...tag,
    test: new RegExp(`(?!${pythonTexts.source})(?:${tag.test.source})`),
  };
  pythonTags.set(tag, changed);
  return changed;
}

/** The library builds its tags again for each document. */
const pythonTags = new WeakMap<object, Tags[number]>();

/** `1.1` reads like PyYAML, which also accepts equal keys. Pretty errors would quote the text. */
const options = {
  '1.1': {
    version: '1.1',
    uniqueKeys: false,
    prettyErrors: false,
    // A warning would print the text of a host on the terminal, with its control characters.
    logLevel: 'error',
    customTags: (tags: Tags): Tags => tags.map(asInPython),
  },
  '1.2': { version: '1.2', prettyErrors: false, logLevel: 'error' },
} as const;

/** PyYAML reads YAML 1.1 also where a text announces 1.2. */
function asPythonReads(text: string): string {
  return indentContinuedLines(text).text.replace(/^%YAML 1\.\d/m, '%YAML 1.1');
}

/**
 * The last reading. A cluster file is read for its platform, and then again by the parser of this platform.
 */
let last: { readonly text: string; readonly version: '1.1' | '1.2'; readonly reading: YamlReading } | null =
  null;

/** Parses the text with the place of each node. Never throws. Do not change the document. */
export function readYaml(text: string, version: '1.1' | '1.2' = '1.2'): YamlReading {
  if (last?.text !== text || last.version !== version)
    last = { text, version, reading: parseYaml(withLineFeeds(text), version) };
  return last.reading;
}

function parseYaml(text: string, version: '1.1' | '1.2'): YamlReading {
  const excess = excessIn(text);
  if (excess !== null) return { kind: 'faulty', faults: [excess] };
  const lines = new LineCounter();
  const source = version === '1.1' ? asPythonReads(text) : text;
  const document = parseDocument(source, { ...options[version], lineCounter: lines });
  // PyYAML accepts a comment directly behind quotes or brackets.
  const errors = document.errors.filter(({ code, pos }) => code !== 'MISSING_CHAR' || source[pos[0]] !== '#');
  if (errors.length > 0) {
    const faults = errors.map(({ message, pos }) => ({
      line: lines.linePos(pos[0]).line,
      reason: message.replace(/\.$/, ''),
    }));
    return { kind: 'faulty', faults: causesOf(faults, text) };
  }
  try {
    const content: unknown = document.toJS();
    JSON.stringify(content);
    return { kind: 'read', document, lines, content };
  } catch (error) {
    // An alias without its anchor, within its own anchor, or too many aliases.
    const [reason = ''] = (error instanceof Error ? error.message : String(error)).split('\n');
    return { kind: 'faulty', faults: [{ line: firstAlias(document, lines), reason }] };
  }
}

/**
 * The library reports what follows from a mistake, often several times. So a Markdown fence or a no-break space is named
 * instead. A no-break space counts only on a reported line or the line above it, and not in quotes or a comment.
 */
function causesOf(faults: readonly YamlFault[], text: string): readonly YamlFault[] {
  const lines = text.split('\n');
  const fence = lines.findIndex((line) => /^\ufeff?```/.test(line)) + 1;
  if (fence > 0)
    return [{ line: fence, reason: 'it is a fence of Markdown. Remove the lines that begin with ```' }];
  const reported = new Set(faults.flatMap(({ line }) => [line - 1, line]));
  const blank =
    lines
      .map((line) => line.replace(/#.*/, ''))
      .findIndex((line, index) => reported.has(index + 1) && withPlainBlanks(line, 'unquoted') !== line) + 1;
  if (blank > 0) return [{ line: blank, reason: 'it has a no-break space. Write a plain space' }];
  return [...new Map(faults.map((fault) => [`${fault.line} ${fault.reason}`, fault])).values()].slice(
    0,
    maxErrors,
  );
}

/** The line of the first alias without an anchor; without one, of the first alias. */
function firstAlias(document: Document, lines: LineCounter): number {
  const places: { readonly line: number; readonly resolved: boolean }[] = [];
  visit(document, {
    Alias: (_, alias) => {
      const line = lines.linePos(alias.range?.[0] ?? 0).line;
      places.push({ line, resolved: alias.resolve(document) !== undefined });
    },
  });
  return (places.find((place) => !place.resolved) ?? places[0])?.line ?? 1;
}

/** The value as PyYAML reads it; undefined when the text is not YAML or exceeds a limit. Never throws. */
export function yamlIn(text: string): unknown {
  const plain = withLineFeeds(text);
  if (excessIn(plain) !== null) return undefined;
  try {
    return parse(asPythonReads(plain), options['1.1']);
  } catch {
    return undefined;
  }
}

/**
 * The first line with a tab between words; null: there is none. PyYAML accepts tabs only in quotes, comments
 * and text blocks. The lexer announces a text without quotes by a control character.
 */
export function lineWithTab(text: string): number | null {
  let [line, isBlock, isContent] = [1, false, false];
  for (const lexeme of new Lexer().lex(text)) {
    const kind = CST.tokenType(lexeme);
    const isAllowed = isContent
      ? isBlock
      : kind === 'comment' || kind === 'single-quoted-scalar' || kind === 'double-quoted-scalar';
    if (!isAllowed && lexeme.includes('\t'))
      return line + lexeme.slice(0, lexeme.indexOf('\t')).split('\n').length - 1;
    if (isContent) isBlock = false;
    if (kind === 'block-scalar-header') isBlock = true;
    isContent = !isContent && kind === 'scalar';
    line += lexeme.split('\n').length - 1;
  }
  return null;
}

/** Cluster files have 5 levels, no alias, and a few keys for each host. */
const maxLevels = 100;
const maxAliases = 1000;
const maxKeys = 5000;

/**
 * The first line at which a text exceeds a limit, and why; null when it exceeds none. The library parses
 * levels by recursion: 20,000 of them end the whole process of Node 20 ("RegExpCompiler Allocation failed"),
 * and no handler is called. It compares each key with all keys before it, and searches the whole text for
 * each alias: 20,000 aliases took 70 s. Its lexer does neither.
 */
function excessIn(text: string): { readonly line: number; readonly reason: string } | null {
  let [line, brackets, items, aliases, keys] = [1, 0, 0, 0, 0];
  for (const lexeme of new Lexer().lex(text)) {
    const kind = CST.tokenType(lexeme);
    if (kind === 'flow-seq-start' || kind === 'flow-map-start') brackets += 1;
    if (kind === 'flow-seq-end' || kind === 'flow-map-end') brackets -= 1;
    if (kind === 'seq-item-ind' || kind === 'explicit-key-ind') items += 1;
    if (kind === 'newline') items = 0;
    if (kind === 'alias') aliases += 1;
    if (kind === 'map-value-ind' || kind === 'explicit-key-ind') keys += 1;
    if (brackets > maxLevels || items > maxLevels)
      return { line, reason: `more than ${maxLevels} levels are nested` };
    if (aliases > maxAliases) return { line, reason: `it has more than ${maxAliases} aliases` };
    if (keys > maxKeys) return { line, reason: `it has more than ${maxKeys} keys` };
    line += lexeme.split('\n').length - 1;
  }
  return null;
}
