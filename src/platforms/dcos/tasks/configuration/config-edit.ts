import { isDeepStrictEqual } from 'node:util';
import type { Address } from '../../../../model/ensemble.js';
import { type Checked, type Fault, refuse } from '../../../../model/fault.js';
import { withLineFeeds } from '../../../../model/saved-text.js';
import { indentContinuedLines } from '../../../../cluster-file/yaml-indentation.js';
import { editList, type ListEdit } from '../../../../cluster-file/yaml-list.js';
import { type ConfigDocument, readConfig, sameAddresses } from './config-yaml.js';
import { editableList, masterListKey, mastersOnlyIn, unexpectedList } from './master-list.js';

/**
 * The text of config.yaml with the master list `target`. Every other byte stays. The file must list `present`,
 * `target`, or `last`: the masters after the last stage, which the operator may have written before the run.
 * A new address takes the line of the address that it replaces.
 */
export function withMasterList(
  text: string,
  fileName: string,
  present: readonly Address[],
  target: readonly Address[],
  last: readonly Address[] = target,
): Checked<string> {
  const config = readConfig(text, fileName);
  if (!config.ok) return config;
  const list = editableList(config.value);
  if (!list.ok) return list;
  const { addresses } = list.value;
  if (sameAddresses(addresses, target)) return { ok: true, value: text };
  if (!sameAddresses(addresses, present) && !sameAddresses(addresses, last))
    return { ok: false, faults: unexpectedList(list.value, present, last) };
  const indented = indentContinuedLines(withLineFeeds(text));
  let { text: edited } = indented;
  for (const edit of editsBetween(addresses, target)) {
    const next = editList(edited, masterListKey, edit);
    if (next === null) return refuse(notEditable(fileName, `its layout does not allow to ${inWords(edit)}`));
    edited = next;
  }
  edited = indented.restore(edited);
  if (text.includes('\r') && !text.includes('\n')) edited = edited.replaceAll('\n', '\r');
  const after = readConfig(edited, fileName);
  return after.ok && differsInMastersOnly(config.value, after.value, target)
    ? { ok: true, value: edited }
    : refuse(notEditable(fileName, 'the edit would change other keys'));
}

/**
 * `earlier` if it has the same master list and content as `text`, otherwise `text`. The generator makes the
 * same package again only from the same bytes.
 */
export function preferEarlier(text: string, earlier: string | null, fileName: string): string {
  const [before, now] = [readConfig(earlier ?? '', fileName), readConfig(text, fileName)];
  const list = now.ok ? editableList(now.value) : now;
  const isSame =
    before.ok && now.ok && list.ok && differsInMastersOnly(now.value, before.value, list.value.addresses);
  return earlier !== null && isSame ? earlier : text;
}

/** Whether `after` lists `target` and has the other keys and values of `before`. */
function differsInMastersOnly(
  before: ConfigDocument,
  after: ConfigDocument,
  target: readonly Address[],
): boolean {
  const list = editableList(after);
  return (
    list.ok &&
    sameAddresses(list.value.addresses, target) &&
    isDeepStrictEqual(otherKeys(before), otherKeys(after))
  );
}

function otherKeys({ content }: ConfigDocument): unknown {
  return Object.entries({ ...content, [masterListKey]: null });
}

function editsBetween(present: readonly Address[], target: readonly Address[]): readonly ListEdit[] {
  const outgoing = mastersOnlyIn(present, target);
  const added = target.filter((address) => !present.includes(address));
  return [
    ...outgoing.map((item, index): ListEdit => {
      const by = added[index];
      return by === undefined ? { kind: 'remove', item } : { kind: 'replace', item, by };
    }),
    ...added.slice(outgoing.length).map((item): ListEdit => ({ kind: 'append', item })),
  ];
}

function inWords(edit: ListEdit): string {
  return edit.kind === 'replace' ? `replace ${edit.item} by ${edit.by}` : `${edit.kind} ${edit.item}`;
}

function notEditable(fileName: string, reason: string): Fault {
  return {
    rule: 'config-edit',
    place: fileName,
    message: `'${masterListKey}' can't be changed: ${reason}.`,
    remedy: "Write one '- ADDRESS' in each line of the list, or change the list yourself.",
  };
}
