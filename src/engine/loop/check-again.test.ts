// A defect that appears during a run stops it before the next stage.

import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { memberFinding } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';
import { startRun } from '../lifecycle/lifecycle.js';

const trials = trialsFolder();

test('no step of the next stage is taken, and the run resumes after the repair', async () => {
  const trial = await exampleTrial(trials, 'the worked example', '3.8.0');
  const [first = expect.fail('no stage')] = trial.plan.stages;
  const [added = ''] = first.fresh;
  const depths: string[] = [];
  const checkMembers: Platform['checkMembers'] = async ({ depth, members }) => {
    depths.push(depth);
    const findings = members.includes(added)
      ? [memberFinding('disk-full', added, 'no room', 'free space')]
      : [];
    return { isDeep: depth === 'deep', dataCompared: 'nothing', findings };
  };
  const [ports, request] = trial.session();
  const end = await startRun({ ...ports, platform: { ...ports.platform, checkMembers } }, request);
  expect(end).toMatchObject({
    kind: 'stopped',
    failure: { code: 'preflight', next: [`${added}: free space`] },
  });
  expect(depths).toEqual(['deep', 'quick', 'quick']);
  expect(done(trial)).toHaveLength(first.steps.length);
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expectEnd(trial);
});
