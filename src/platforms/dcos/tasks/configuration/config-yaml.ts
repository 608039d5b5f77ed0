// Reads `genconf/config.yaml` as the generator does.

import {
  type Document,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  type LineCounter,
  type Pair,
  type Scalar,
  visit,
} from 'yaml';
import * as z from 'zod';
import { byCodeUnit } from '../../../../model/ensemble.js';
import { type Checked, type Fault, refuse } from '../../../../model/fault.js';
import { lineWithTab, readYaml } from '../../../../cluster-file/yaml-text.js';
import { withLineFeeds } from '../../../../model/saved-text.js';
import { compact } from '../../../../model/compact.js';

export interface ConfigDocument {
  readonly text: string;
  readonly fileName: string;
  readonly document: Document;
  readonly lines: LineCounter;
  readonly content: Readonly<Record<string, unknown>>;
}

const contentSchema = z.record(z.string(), z.unknown());
/** The remedy when the masters are not in a static list. */
export const discoveryRemedy: string =
  "Succession changes only clusters with a static master list. Follow the manual of this cluster's discovery method.";

/** Parses the text as YAML 1.1, as the generator does. The last of several equal keys counts. */
export function readConfig(text: string, fileName: string): Checked<ConfigDocument> {
  const unreadable = (line: number, reason: string): Fault => ({
    rule: 'config-yaml',
    place: `${fileName}:${line}`,
    message: `The generator can't read this line: ${reason}.`,
    remedy: 'Correct the line.',
  });
  const yaml = readYaml(text, '1.1');
  if (yaml.kind === 'faulty')
    return { ok: false, faults: yaml.faults.map(({ line, reason }) => unreadable(line, reason)) };
  const content = contentSchema.safeParse(yaml.content);
  if (!content.success) return refuse(unreadable(1, 'the file has no `key: value` lines at its top level'));
  const { document, lines } = yaml;
  return { ok: true, value: { text, fileName, document, lines, content: content.data } };
}

/** Whether both lists have the same addresses, in any order. */
export function sameAddresses(left: readonly string[], right: readonly string[]): boolean {
  return listInWords(left) === listInWords(right);
}

/** The sorted list as text: `A, B`. */
export function listInWords(addresses: readonly string[]): string {
  return [...addresses].sort(byCodeUnit).join(', ');
}

/** Faults of clusters that find their masters in another way than by a static list. */
export function discoveryFaults(config: ConfigDocument): readonly Fault[] {
  const keys = [
    { rule: 'master-discovery', key: 'master_discovery' },
    { rule: 'exhibitor-storage-backend', key: 'exhibitor_storage_backend' },
  ];
  return keys.flatMap(({ rule, key }) => {
    const value = config.content[key];
    if (value === undefined || value === 'static') return [];
    const message = `'${key}' is '${inText(value)}', not 'static'.`;
    return [{ rule, place: placeOfKey(config, key), message, remedy: discoveryRemedy }];
  });
}

/** What the generator would refuse, or what would prevent an upgrade of the hosts. */
export function generatorFaults(config: ConfigDocument): readonly Fault[] {
  const { num_masters: count, bootstrap_url: url } = config.content;
  const urlFault =
    url === undefined
      ? "There is no 'bootstrap_url'."
      : typeof url !== 'string' || !/^https?:\/\/[^\s/]/.test(url)
        ? `'bootstrap_url' is '${inText(url)}'. Hosts can't download an upgrade script from there.`
        : url.endsWith('/')
          ? "'bootstrap_url' ends with '/'. The generator refuses that."
          : null;
  return compact([
    ...characterFaults(config),
    ...colonFaults(config),
    ...pairsOf(config).flatMap((pair) => valueFaults(config, pair)),
    // "num_masters must be calculated, but was explicitly set" (gen/calc.py in dcos/dcos 1.9.10)
    count !== undefined && {
      rule: 'num-masters',
      place: placeOfKey(config, 'num_masters'),
      message: "The generator refuses 'num_masters'.",
      remedy: 'Remove the line.',
    },
    urlFault !== null && {
      rule: 'bootstrap-url',
      place: placeOfKey(config, 'bootstrap_url'),
      message: urlFault,
      remedy: "Write 'bootstrap_url: http://ADDRESS:PORT'.",
    },
  ]);
}

/**
 * The first character that the generator can't read. Its container has no locale, so Python opens the file as
 * ASCII (`installer_internal_wrapper.in` and `pkgpanda/util.py` in dcos/dcos, 1.9.10 to 2.1.2).
 */
function characterFaults({ text: saved, fileName }: ConfigDocument): readonly Fault[] {
  const text = withLineFeeds(saved);
  const found = /[^\t\n\r -~]/u.exec(text);
  const tab = found === null ? lineWithTab(text) : null;
  if (found === null && tab === null) return [];
  const line = tab ?? text.slice(0, found?.index).split('\n').length;
  const code = found?.[0].codePointAt(0) ?? 9;
  const [what, remedy] =
    code === 9
      ? ['a tab between words', 'Write spaces.']
      : code === 0xfeff
        ? ['the byte order mark at its beginning', 'Save the file as UTF-8 without a byte order mark.']
        : [
            `the character U+${code.toString(16).toUpperCase().padStart(4, '0')}`,
            'Write it in ASCII, also in comments.',
          ];
  return [
    {
      rule: 'config-yaml',
      place: `${fileName}:${line}`,
      message: `The generator can't read ${what}.`,
      remedy,
    },
  ];
}

/**
 * PyYAML 3.12 of the generator refuses `[8.8.8.8:53]` and accepts `["8.8.8.8:53"]` (`scan_plain` in
 * `scanner.py`).
 */
function colonFaults(config: ConfigDocument): readonly Fault[] {
  const refused: Scalar[] = [];
  visit(config.document, {
    Scalar: (_, node, path) => {
      const isInBrackets = path.some((above) => isCollection(above) && above.flow === true);
      if (isInBrackets && node.type === 'PLAIN' && /:[^\s:?]/.test(node.source ?? '')) refused.push(node);
    },
  });
  return refused.map((node) => ({
    rule: 'config-yaml',
    place: lineOf(config, node),
    message: `The generator can't read ${node.source} between brackets because of the colon.`,
    remedy: 'Write it in quotes.',
  }));
}

/**
 * The generator accepts lists, mappings, booleans, integers and texts (`stringify_configuration` in
 * `gen/__init__.py`).
 */
function valueFaults(config: ConfigDocument, pair: Pair): readonly Fault[] {
  const { value } = pair;
  const content = isScalar(value) ? value.value : value;
  const isDecimal = typeof content === 'number' && isScalar(value) && value.source?.includes('.') === true;
  if (content !== null && !isDecimal && !(content instanceof Date)) return [];
  return [
    {
      rule: 'config-yaml',
      place: lineOf(config, pair),
      message: `The generator refuses the value of '${keyOf(pair)}': it is ${content === null ? 'empty' : 'a decimal number or a date'}.`,
      remedy: content === null ? 'Remove the key, or write its value.' : 'Write the value in quotes.',
    },
  ];
}

/** `file:line` of a key; line 1 without one. */
export function placeOfKey(config: ConfigDocument, key: string): string {
  return lineOf(
    config,
    pairsOf(config).findLast((pair) => keyOf(pair) === key),
  );
}

/** `file:line` of a node or pair; line 1 without one. */
export function lineOf({ fileName, lines }: ConfigDocument, node: unknown): string {
  const inner = isPair(node) ? node.key : node;
  const start = isNode(inner) ? inner.range?.[0] : undefined;
  return `${fileName}:${start === undefined ? 1 : lines.linePos(start).line}`;
}

/** The keys of the top level with their values. */
export function pairsOf({ document }: ConfigDocument): readonly Pair[] {
  return isMap(document.contents) ? document.contents.items : [];
}

export function keyOf({ key }: Pair): string {
  return isScalar(key) ? String(key.value) : '';
}

function inText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
