// The plan of a real recovery: pods 1 and 2 have lost their claims and serve new data, while pod 0 has the former data.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { currentPlan } from '../../migrations/plan.js';
import { planSchema } from '../../planner/plan.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { documentText } from '../text/document-text.js';
import { plainPalette } from '../text/palette.js';
import { recoveryDocument } from './recovery-document.js';

test('the plan names the members whose writes are lost, and the quorum that serves them', () => {
  const file = new URL('../../../test/fixtures/kubernetes-recovery/plan.json', import.meta.url);
  const plan = planSchema.parse(currentPlan(JSON.parse(readFileSync(file, 'utf8'))));
  const recovery = recoveryOf(plan);
  if (recovery === null) throw new Error('the stored plan is no recovery');
  const text = documentText(
    recoveryDocument(plan, recovery, { notes: [], next: null }),
    plainPalette,
  ).replaceAll(/\s+/g, ' ');
  expect(text).toContain('only kafka-zookeeper-1 and kafka-zookeeper-2 have');
  expect(text).toContain('kafka-zookeeper-2 leads');
});
