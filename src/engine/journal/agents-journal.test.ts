import { expect, test } from 'vitest';
import type { AgentResult } from '../ports/task-data.js';
import { foldAgentsJournal, journalledRound } from './agents-journal.js';
import type { JournalRecord } from './events.js';

type Results = Readonly<Record<string, AgentResult['result']>>;

function resultsOf(results: Results): readonly AgentResult[] {
  const rest = { seen: '', remedy: '', isReached: true, tasks: 0, lostTasks: 0 };
  return Object.entries(results).map(([agent, result]) => ({ agent, result, ...rest }));
}

/** One call until its first update. `begins`: the results that its round begins with. */
async function call(records: JournalRecord[], name: string, looks: Results) {
  const history = foldAgentsJournal(records);
  const header = { seq: 0, at: '2026-11-23T06:31:44.000Z', previous: '' };
  const round = journalledRound(history, { package: name, remembered: [...history.unfinished] }, (event) =>
    Promise.resolve(records.push({ ...header, ...event })),
  );
  round.looked(resultsOf(looks));
  await round.log.listed(Object.keys(looks), []);
  const begins = Object.fromEntries(round.log.results().map(({ agent, result }) => [agent, result]));
  return { ...round, begins };
}

async function interruptedRound() {
  const records: JournalRecord[] = [];
  const round = await call(records, 'one', {
    old: 'done',
    a: 'failed',
    b: 'failed',
    c: 'failed',
    d: 'failed',
  });
  for (const result of resultsOf({ a: 'done', b: 'done', c: 'failed' })) await round.log.ended(result);
  return { records, round };
}

const later = { old: 'done', a: 'done', b: 'failed', c: 'done', d: 'done' } as const;

test('a continued round keeps failures, and repeats agents that were at work or are no longer done', async () => {
  const { records, round } = await interruptedRound();
  for (let kills = 0; kills < 2; kills += 1) {
    const next = await call(records, 'one', later);
    expect(next).toMatchObject({ id: round.id, isContinued: true });
    expect(next.begins).toEqual({ old: 'done', a: 'done', c: 'failed' });
  }
});

test.each(['a report', 'a new configuration'])('after %s, only the look counts', async (cause) => {
  const { records, round } = await interruptedRound();
  if (cause === 'a report') await round.close('failed');
  expect([...foldAgentsJournal(records).unfinished]).toEqual(['c', 'd']);
  const next = await call(records, cause === 'a report' ? 'one' : 'two', later);
  expect(next.id).not.toBe(round.id);
  expect(next.begins).toEqual({ old: 'done', a: 'done', c: 'done', d: 'done' });
  const { unfinished, doneAt } = foldAgentsJournal(records);
  expect([...unfinished]).toEqual(['b']);
  expect(doneAt.has('old')).toBe(false);
});
