// What the restarts of a run have changed in the processes of the servers: the values before and after.

import {
  effectOf,
  type PendingChange,
  type ProcessComparison,
  titleOf,
  valueIn,
} from '../../engine/contract/process-changes.js';
import type { ProcessRecord } from '../../engine/journal/process-records.js';
import { compact } from '../../model/compact.js';
import { capital, formatList } from '../../model/wording.js';
import { list, type Section, section, span, table } from '../text/document.js';
import { hostText } from '../text/exact-text.js';
import type { ReportBody, ValueReport } from './report.js';
import { said, type ReportTopic } from './weights.js';

type Effects = NonNullable<ReportBody['effects']>;

/** Nothing if the run has read no process after a restart, or has found nothing to tell. */
export function effectsIn(records: readonly ProcessRecord[]): Pick<ReportBody, 'effects'> {
  const hosts = [...new Set(records.map(({ host }) => host))].toSorted().flatMap((host) => {
    const own = records.filter((record) => record.host === host);
    const end = own.findLastIndex(({ when }) => when === 'after');
    const expected = own.slice(0, end).findLast(({ when }) => when === 'before');
    if (end === -1) return [];
    const { values, notCompared } = effectsOn(
      host,
      own[0]?.process ?? null,
      expected?.process ?? null,
      own[end]?.process ?? null,
    );
    const doubts = (expected?.doubtful ?? []).map((one) => ({
      host,
      seen: doubtWords(one),
      lacks: one.name,
    }));
    return [{ values, notCompared: [...notCompared, ...doubts] }];
  });
  const effects = {
    values: hosts.flatMap(({ values }) => values),
    notCompared: hosts.flatMap(({ notCompared }) => notCompared),
  };
  return effects.values.length + effects.notCompared.length === 0 ? {} : { effects };
}

/** `first`: before the first restart. `expected`: before the last one. Null: it was stopped, or was not read. */
function effectsOn(
  host: string,
  first: ProcessComparison | null,
  expected: ProcessComparison | null,
  after: ProcessComparison | null,
): Effects {
  const pending = new Map(
    [...(expected?.pending ?? []), ...(after?.pending ?? [])].map((one) => [one.name, one]),
  );
  // Only a guess said that these go: no file that was read has them.
  const kept = [...pending.values()].filter(
    (change) => !change.isCertain && change.asked === null && effectOf(change, after) === 'unchanged',
  );
  const valueOf = (name: string, change?: PendingChange): ValueReport => {
    const effect = change === undefined ? 'applied' : effectOf(change, after);
    return {
      host,
      name,
      before: valueIn(first, name),
      after: valueIn(after, name),
      ...(change !== undefined && { asked: change.asked }),
      result: (
        { applied: 'in-force', unchanged: 'not-in-force', other: 'not-in-force', unread: 'not-read' } as const
      )[effect],
    };
  };
  const others = changedNames(first, after).filter((name) => !pending.has(name));
  const unread = after === null ? ['its process was not read after the restart'] : after.unread;
  const earlier = (expected?.unread ?? [])
    .filter((seen) => !unread.includes(seen))
    .map((seen) => `before the restart: ${seen}`);
  return {
    values: [
      ...[...pending].flatMap(([name, change]) => (kept.includes(change) ? [] : valueOf(name, change))),
      ...others.map((name) => valueOf(name)),
    ],
    notCompared: [
      ...(first === null ? [stoppedWords(after)] : []),
      ...earlier,
      ...unread,
      ...kept.map(keptWords),
    ].map((seen) => ({
      host,
      seen,
    })),
  };
}

/** A stopped server had no process to compare with its files, so its heap is a fact and no confirmed change. */
function stoppedWords(after: ProcessComparison | null): string {
  const heap = valueIn(after, 'heap');
  return `the server was down before its start, so the run can’t tell what has changed${heap === null ? '' : `. It now has a heap of ${heap}`}`;
}

function keptWords({ name }: PendingChange): string {
  return `the server still has ${titleOf(name)}, and the run has not found the file that sets it`;
}

function doubtWords({ name, asked, source }: PendingChange): string {
  const wish = asked === null ? `no longer had ${titleOf(name)}` : `set ${titleOf(name)} to ${asked}`;
  return `${source} ${wish}, but the running server has another value`;
}

function changedNames(first: ProcessComparison | null, after: ProcessComparison | null): readonly string[] {
  if (first === null || after === null) return [];
  const options = first.options && after.options ? Object.keys({ ...first.options, ...after.options }) : [];
  const others = Object.keys(first.values).filter((name) => name in after.values);
  return [...options, ...others].filter((name) => valueIn(first, name) !== valueIn(after, name));
}

/** The values that are equal on several hosts become one. */
function grouped<Item extends { readonly host: string }>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): readonly (readonly [Item, string])[] {
  return [...new Map(items.map((item) => [keyOf(item), item]))].map(([key, item]) => [
    item,
    formatList(items.flatMap((one) => (keyOf(one) === key ? one.host : []))),
  ]);
}

function namesWith({ values }: Effects, result: ValueReport['result']): string {
  const found = values.filter((value) => value.result === result);
  const byName = grouped(found, ({ name }) => name).map(([{ name }, hosts]) => ({
    host: titleOf(name),
    hosts,
  }));
  return grouped(byName, ({ hosts }) => hosts)
    .map(([{ hosts }, names]) => `${names} on ${hosts}`)
    .join('; ');
}

const hasDoubts = ({ notCompared }: Effects): boolean => notCompared.some(({ lacks }) => lacks !== undefined);

export function effectTopics({ effects }: ReportBody): readonly ReportTopic[] {
  if (effects === undefined) return [];
  const [applied, missing, unread] = (['in-force', 'not-in-force', 'not-read'] as const).map((result) =>
    namesWith(effects, result),
  );
  const statements = compact([
    missing !== '' &&
      said('warning', `The servers differ from the start files that the run has read: ${missing}.`),
    unread !== '' && said('not-observed', `Not read: ${unread}.`),
    applied !== '' && said('result', `Changed on the running servers: ${applied}.`),
    effects.notCompared.length > 0 &&
      said('not-observed', 'The run could not compare each server with its files: see below.'),
  ]);
  const topic = { label: 'Values', kind: 'result', statements } as const;
  if (missing !== '') return [{ ...topic, text: 'Not in force', tone: 'warn' }];
  if (hasDoubts(effects)) return [{ ...topic, text: 'Not confirmed', tone: 'warn' }];
  return [{ ...topic, text: unread === '' && applied !== '' ? 'In force' : 'Not confirmed' }];
}

/** `the heap on zk1`. Empty: each change that was read is in force. */
export function notInForceWords({ effects }: ReportBody): string {
  return effects === undefined ? '' : namesWith(effects, 'not-in-force');
}

export function effectsSection({ effects }: ReportBody): readonly Section[] {
  if (effects === undefined) return [];
  const rows = grouped(effects.values, (value) => JSON.stringify({ ...value, host: '' })).map(
    ([{ name, before, after, asked, result }, hosts]) => [
      hostText(name),
      hosts,
      hostText(before ?? '-'),
      {
        'in-force': hostText(after ?? 'removed'),
        'not-in-force': [
          hostText(after ?? '-'),
          span('warn', ' (asked: '),
          hostText(asked ?? 'none'),
          span('warn', ')'),
        ],
        'not-read': span('warn', 'not read'),
      }[result],
    ],
  );
  const notes = grouped(effects.notCompared, ({ seen }) => seen).map(([{ seen }, hosts]) =>
    hostText(capital(`on ${hosts}, ${seen}.`)),
  );
  const doubt = 'Unless you corrected the files before the resume, such a change is not in force.';
  return section(
    'Values of the running servers',
    table(['what', 'members', 'before', 'after'], rows),
    list([...notes, ...(hasDoubts(effects) ? [doubt] : [])]),
  );
}
