// The master list in `genconf/config.yaml`, and what prevents a change of it.

import { exchangeOptions } from '../../../../engine/contract/next-command.js';
import { isAlias, isNode, isScalar, isSeq, type Pair, visit } from 'yaml';
import * as z from 'zod';
import { nearMiss, parseAddress } from '../../../../model/address.js';
import { duplicateAddresses } from '../../../../model/address-sets/address-list.js';
import { type Address, byCodeUnit } from '../../../../model/ensemble.js';
import { allOf, type Checked, type Fault, refuse } from '../../../../model/fault.js';
import { jsonIn } from '../../../../model/json-text.js';
import {
  type ConfigDocument,
  discoveryFaults,
  discoveryRemedy,
  generatorFaults,
  keyOf,
  lineOf,
  listInWords,
  sameAddresses,
  pairsOf,
} from './config-yaml.js';
import { dcosTraits } from '../../traits.js';

/** The key of the masters, as the generator reads it. */
export const masterListKey = 'master_list';

/** A master list that can be changed, in the order of the file. Places are `file:line`. */
export interface EditableList {
  readonly place: string;
  readonly addresses: readonly Address[];
  /** The place of each address. */
  readonly places: readonly string[];
}

const listRemedy = "Below the key, write one '- ADDRESS' in each line.";

/** The list under `master_list` or a misspelled form of it. The addresses are not checked. */
export function listedMasters(
  config: ConfigDocument,
): Checked<{ readonly key: string; readonly addresses: readonly string[] }> {
  const pair = masterPair(config);
  if (pair === undefined) return refuse(missingList(config));
  const key = keyOf(pair);
  const addresses = textListIn(config.content[key]);
  return addresses === null ? refuse(noList(config, pair)) : { ok: true, value: { key, addresses } };
}

/** The master list, or everything that prevents a change of it. */
export function editableList(config: ConfigDocument): Checked<EditableList> {
  const list = checkedList(config);
  const others = [...discoveryFaults(config), ...generatorFaults(config)];
  return others.length === 0 ? list : { ok: false, faults: [...(list.ok ? [] : list.faults), ...others] };
}

/** The masters that `other` lacks, in the order of their server ids. */
export function mastersOnlyIn(one: readonly Address[], other: readonly Address[]): readonly Address[] {
  return [...new Set(one)].filter((address) => !other.includes(address)).sort(byCodeUnit);
}

/** The options that lead from `present` to `listed`, such as `--replace A=B`. Empty if both have the same masters. */
export function optionsOfEdit(present: readonly Address[], listed: readonly Address[]): string {
  return exchangeOptions(mastersOnlyIn(present, listed), mastersOnlyIn(listed, present)).join(' ');
}

/** The fault of a list that has neither the `present` masters nor the `target` of the change. */
export function otherMastersFault(
  place: string,
  addresses: readonly Address[],
  present: readonly Address[],
  target: readonly Address[],
): Fault {
  const after = sameAddresses(present, target) ? '' : `, and after the change ${listInWords(target)}`;
  const isPossible = dcosTraits.sizes.includes(addresses.length);
  return {
    rule: 'unexpected-list',
    place,
    message: `The file lists ${listInWords(addresses)}. The masters of the cluster are ${listInWords(present)}${after}.`,
    remedy: `Correct the list.${isPossible ? ` Or, if it has the masters that you want, name that change: ${optionsOfEdit(present, addresses)}` : ''}`,
  };
}

/** The differences between the file's list and the masters of the cluster, before and after the change to `target`. */
export function unexpectedList(
  { place, places, addresses }: EditableList,
  present: readonly Address[],
  target: readonly Address[] = present,
): readonly Fault[] {
  const known = [...new Set([...present, ...target])];
  const unknown = addresses.filter((address) => !known.includes(address));
  const missing = known.filter((address) => !addresses.includes(address));
  const remedy = 'Correct the list.';
  return [
    otherMastersFault(place, addresses, present, target),
    ...unknown.map((address): Fault => {
      const near = nearMiss(address, missing);
      return {
        rule: 'unknown-member',
        place: places[addresses.indexOf(address)] ?? place,
        message: `${address} is not a master of the cluster.${near === undefined ? '' : ` Did you mean ${near}?`}`,
        remedy: near === undefined ? remedy : `Write ${near}.`,
      };
    }),
    ...missing
      .filter((address) => present.includes(address) && target.includes(address))
      .map((address): Fault => ({
        rule: 'member-not-listed',
        place,
        message: `The file does not list the master ${address}. The generator would remove it.`,
        remedy,
      })),
  ];
}

/** Whether the key is `master_list` or a misspelled form of it. */
export function isMasterList(key: string): boolean {
  return key.replaceAll(/[^a-z]/gi, '').toLowerCase() === 'masterlist';
}

/** The first and the last line of the master list, from 1; null: there is none. */
export function masterListLines(config: ConfigDocument): readonly [first: number, last: number] | null {
  const pair = masterPair(config);
  const [key, value] = [pair?.key, pair?.value].map((node) => (isNode(node) ? node.range : null));
  const lineAt = (offset: number): number => config.lines.linePos(offset).line;
  return key && value ? [lineAt(key[0]), lineAt(value[1])] : null;
}

function checkedList(config: ConfigDocument): Checked<EditableList> {
  const pair = masterPair(config);
  if (pair === undefined) return refuse(missingList(config));
  const place = lineOf(config, pair);
  if (keyOf(pair) !== masterListKey)
    return refuse({
      rule: 'misspelt-key',
      place,
      message: `The generator ignores the key '${keyOf(pair)}'. It reads '${masterListKey}'.`,
      remedy: `Write '${masterListKey}:'.`,
    });
  if (pairsOf(config).filter((other) => keyOf(other) === masterListKey).length > 1)
    return refuse({
      rule: 'malformed-list',
      place,
      message: `The file has more than one '${masterListKey}'. The generator reads only this last one.`,
      remedy: 'Remove the others.',
    });
  const entries = entriesOf(config, pair);
  if (!entries.ok) return entries;
  if (entries.value.length === 0)
    return refuse({
      rule: 'empty-list',
      place,
      message: `'${masterListKey}' is empty.`,
      remedy: listRemedy,
    });
  const places = entries.value.map((entry) => entry.place);
  const parsed = allOf(entries.value.map((entry) => parseAddress(entry.text, 'ipv4', entry.place)));
  if (!parsed.ok) return parsed;
  const addresses = parsed.value;
  const repeated = places.filter((_, index) => addresses.indexOf(addresses[index] ?? '') < index);
  const duplicates = duplicateAddresses(addresses, masterListKey).map((fault, index) => ({
    ...fault,
    place: repeated[index] ?? place,
  }));
  return duplicates.length > 0
    ? { ok: false, faults: duplicates }
    : { ok: true, value: { place: lineOf(config, pair.value), addresses, places } };
}

interface Entry {
  readonly text: string;
  readonly place: string;
}

/** The generator also accepts a text with the list as JSON (`validate_json_list` in `gen/calc.py`). */
function entriesOf(config: ConfigDocument, pair: Pair): Checked<readonly Entry[]> {
  const { value } = pair;
  if (isShared(config, value)) return refuse(sharedList(config, pair));
  if (isScalar(value)) {
    const place = lineOf(config, pair);
    const texts = typeof value.value === 'string' ? textListIn(value.value) : null;
    return texts === null
      ? refuse(noList(config, pair))
      : { ok: true, value: texts.map((text) => ({ text, place })) };
  }
  if (!isSeq(value)) return refuse(noList(config, pair));
  return allOf(
    value.items.map((item): Checked<Entry> => {
      const place = lineOf(config, item);
      if (isShared(config, item)) return refuse(sharedList(config, item));
      if (isScalar(item) && typeof item.value === 'string' && item.type?.startsWith('BLOCK') === false)
        return { ok: true, value: { text: item.value, place } };
      return refuse({
        rule: 'malformed-address',
        place,
        message: `This entry of '${masterListKey}' is not an address in one line.`,
        remedy: 'Write the address as plain text, such as 10.0.0.1.',
      });
    }),
  );
}

const textsSchema = z.array(z.string());

/** The items of a list, or of a text with a JSON list; null: it is neither, or an item is not a text. */
export function textListIn(value: unknown): readonly string[] | null {
  return textsSchema.safeParse(typeof value === 'string' ? jsonIn(value) : value).data ?? null;
}

function missingList(config: ConfigDocument): Fault {
  return {
    rule: 'no-master-list',
    place: lineOf(config, undefined),
    message: `There is no '${masterListKey}'.`,
    remedy: discoveryRemedy,
  };
}

function noList(config: ConfigDocument, pair: Pair): Fault {
  const message = `'${keyOf(pair)}' is not a list of addresses.`;
  return { rule: 'malformed-list', place: lineOf(config, pair), message, remedy: listRemedy };
}

function sharedList(config: ConfigDocument, node: unknown): Fault {
  return {
    rule: 'shared-list',
    place: lineOf(config, node),
    message: `'${masterListKey}' shares text with another key by a YAML alias. A change of it would change both.`,
    remedy: 'Write the addresses without aliases.',
  };
}

/** Whether the node is an alias, or an alias elsewhere repeats it. */
function isShared({ document }: ConfigDocument, node: unknown): boolean {
  if (isAlias(node)) return true;
  const anchor = isScalar(node) || isSeq(node) ? node.anchor : undefined;
  if (anchor === undefined) return false;
  let isUsed = false;
  visit(document, {
    Alias: (_, { source }) => {
      isUsed ||= source === anchor;
    },
  });
  return isUsed;
}

function masterPair(config: ConfigDocument): Pair | undefined {
  const pairs = pairsOf(config).filter((pair) => isMasterList(keyOf(pair)));
  return pairs.findLast((pair) => keyOf(pair) === masterListKey) ?? pairs[0];
}
