import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { planSchema } from '../../planner/plan.js';
import type { Application } from '../../planner/recovery/applications.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { recoveryDocument } from './recovery-document.js';
import { clientSentences, stopFirstSentences } from './recovery-warnings.js';

const journal = new URL('../../../test/fixtures/archive-recovery/journal.jsonl', import.meta.url);
const [started = ''] = readFileSync(journal, 'utf8').split('\n');
const { plan } = z.object({ plan: planSchema }).parse(JSON.parse(started));
const stored = recoveryOf(plan) ?? expect.fail('no recovery');

function sectionsWith(applications: readonly Application[] | undefined): readonly string[] {
  const { sections = [] } = recoveryDocument(plan, { ...stored, applications }, { notes: [], next: null });
  return sections.map((section) => JSON.stringify(section));
}

test('a plan that goes back in time begins with the stop of the bookies, and names no other application', () => {
  const sections = sectionsWith(['bookkeeper']);
  expect(sections[0]).toMatch(/erases its own data.*stop all bookies/);
  expect(sections.join()).toContain('fenced');
  expect(sections.join()).not.toMatch(/Kafka|ClickHouse|Solr/);
});

test('only a plan that has not read the tree points to the page on applications', () => {
  expect(sectionsWith(undefined).join()).toContain('succession help applications');
  expect(sectionsWith([]).join()).not.toMatch(/help applications|Kafka/);
});

test('a recovery from a current survivor has no advice for applications', () => {
  const source = { kind: 'best-disk', host: 'zk1', last: stored.source.last, bytes: 1 } as const;
  const sessions = { kind: 'keep', because: 'current' } as const;
  const current = { ...stored, source, sessions, disks: [], leaders: [], applications: ['kafka'] } as const;
  expect(stopFirstSentences(current)).toEqual([]);
  expect(clientSentences(plan, current).join()).not.toContain('Kafka');
});
