import { expect, test } from 'vitest';
import type { AgentResult } from '../../../../engine/contract/task-data-dcos.js';
import { foldAgentsJournal, journalledRound, type RoundStart } from './agents-journal.js';
import type { JournalRecord } from '../../../../engine/journal/events.js';

type Results = Readonly<Record<string, AgentResult['result']>>;

const header = { seq: 0, at: '2026-11-23T06:31:44.000Z', previous: '' };
const now = Date.parse(header.at);

function resultsOf(results: Results): readonly AgentResult[] {
  const rest = { seen: '', remedy: '', isReached: true, tasks: 0, lostTasks: 0 };
  return Object.entries(results).map(([agent, result]) => ({ agent, result, ...rest }));
}

function leftIn(records: readonly JournalRecord[]): readonly string[] {
  return [...foldAgentsJournal(records).agents].flatMap(([agent, { isDone }]) => (isDone ? [] : [agent]));
}

/** One call until its first update. `begins`: the results that its round begins with. */
async function call(records: JournalRecord[], looks: Results, other: Partial<RoundStart> = {}) {
  const start = { package: 'one', version: '1', now, remembered: leftIn(records), untouched: [], ...other };
  const round = journalledRound(foldAgentsJournal(records), start, (event) =>
    Promise.resolve(records.push({ ...header, ...event })),
  );
  round.inspected(resultsOf(looks));
  await round.log.listed(Object.keys(looks), []);
  const begins = Object.fromEntries(round.log.results().map(({ agent, result }) => [agent, result]));
  return { ...round, begins };
}

async function killedRound() {
  const records: JournalRecord[] = [];
  const round = await call(records, { old: 'done', a: 'failed', b: 'failed', c: 'failed', d: 'failed' });
  for (const result of resultsOf({ a: 'done', b: 'done', c: 'failed' })) await round.log.ended(result);
  return { records, round };
}

const later = { old: 'done', a: 'done', b: 'failed', c: 'done', d: 'done' } as const;

test('a continued round keeps failures, and repeats agents that were at work or are no longer done', async () => {
  const { records, round } = await killedRound();
  const stops: boolean[] = [];
  for (const end of ['unknown', 'failed', 'done'] as const) {
    const next = await call(records, later);
    expect(next).toMatchObject({ id: round.id, isContinued: true });
    expect(next.begins).toEqual({ old: 'done', a: 'done', b: 'unknown', c: 'failed' });
    expect(leftIn(records)).toEqual(['b', 'c', 'd']);
    stops.push(next.log.hasStopped());
    await next.reported(end);
  }
  expect(stops).toEqual([false, false, true]);
});

test.each([
  ['a success', null],
  ['a new configuration', { package: 'two' }],
  ['a day', { now: now + 86_400_000 }],
])('after %s, only the look counts', async (_, other) => {
  const { records, round } = await killedRound();
  if (other === null) await round.reported('done');
  expect(leftIn(records)).toEqual(['c', 'd']);
  const next = await call(records, later, { ...other, untouched: [{ agent: 'x', seen: '' }] });
  expect(next.id).not.toBe(round.id);
  expect(next.begins).toEqual({ old: 'done', a: 'done', c: 'done', d: 'done' });
  expect(leftIn(records)).toEqual(['b', 'x']);
  expect(foldAgentsJournal(records).agents.has('old')).toBe(false);
});

test('a round that lists no agent leaves the round before it as it is', async () => {
  const { records } = await killedRound();
  records.push({ ...header, kind: 'task-acted', id: 'another', result: 'failed', evidence: [] });
  expect(foldAgentsJournal(records).open).toMatchObject({ hasStopped: false });
});
