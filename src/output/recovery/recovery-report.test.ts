import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { planSchema } from '../../planner/plan.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import type { RunReport } from '../report/report.js';
import { recoveredDataWords, recoverySections } from './recovery-report.js';

const journal = new URL('../../../test/fixtures/archive-recovery/journal.jsonl', import.meta.url);

test('a report says that its count of the given-up transactions is from the time of the plan', () => {
  const [started = ''] = readFileSync(journal, 'utf8').split('\n');
  const { plan } = z.object({ plan: planSchema }).parse(JSON.parse(started));
  const recovery = recoveryOf(plan) ?? expect.fail('no recovery');
  const tasks = [{ kind: 'replace-data', result: 'done', outputs: {} }];
  const report = { ...plan, recovery, tasks } as unknown as RunReport;
  for (const text of [recoveredDataWords(report, recovery), JSON.stringify(recoverySections(report))])
    expect(text).toMatch(/205 later transactions.*time of the plan/);
});
