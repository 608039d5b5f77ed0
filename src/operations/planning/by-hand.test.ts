import { expect, test } from 'vitest';
import { checklistHtml } from '../../output/html/plan-page.js';
import { checklistDocument } from '../../output/plan/checklist-document.js';
import { documentText } from '../../output/text/document-text.js';
import { plainPalette } from '../../output/text/palette.js';
import { plan, type PlanOptions } from '../plan.js';

const request = {
  byHand: 'enterprise',
  dcos: '1.9.10',
  current: '10.0.0.1,10.0.0.2,10.0.0.3',
  leader: '10.0.0.2',
  replace: ['10.0.0.3=10.0.0.4'],
} as const;

async function checklistFor(more: PlanOptions) {
  const outcome = await plan({ ...request, ...more });
  if (outcome.kind !== 'planned' || outcome.checklist === undefined) throw new Error(JSON.stringify(outcome));
  const document = checklistDocument(outcome.plan, outcome.checklist);
  return { ...outcome, document, text: documentText(document, plainPalette, 400) };
}

test.each([
  ['1.9.10', 'dcos_node_upgrade.sh master\n', false],
  ['1.12.5', 'dcos_node_upgrade.sh --skip-checks master\n', true],
  // A word without a dash would make the script loop for ever.
  ['1.13.9', 'dcos_node_upgrade.sh --skip-checks\n', true],
])('the commands fit DC/OS %s', async (dcos, upgrade, hasCockroach) => {
  const { text, plan: planned } = await checklistFor({ dcos });
  expect(planned.shortcuts).toEqual([]);
  expect(text).toContain(upgrade);
  expect(text).toContain(`dcos_generate_config.ee.sh --generate-node-upgrade-script ${dcos}`);
  expect(text.includes('cockroach node decommission')).toBe(hasCockroach);
});

test('the times are those without a request to Exhibitor', async () => {
  const { text, plan: planned } = await checklistFor({ replace: [], add: ['10.0.0.4', '10.0.0.5'] });
  expect(text).toContain(
    `about ${(planned.expected.ifStartRefused?.unavailableMs ?? NaN) / 1000} s without writes`,
  );
});

test('a command stays text in HTML', async () => {
  const { plan: planned, document } = await checklistFor({});
  expect(checklistHtml(planned, document)).toContain('dcos_install.sh&quot; &amp;&amp; sudo bash');
});

test.each([
  [{ dcos: undefined }, /needs the version/],
  [{ dcos: undefined, platform: 'zookeeper' }, /only for DC\/OS/],
  [{ replace: [], restart: 'all' }, /no checklist for restarts/],
] as const)('%j is refused', async (more, message) => {
  expect(await plan({ ...request, ...more })).toMatchObject({
    kind: 'failed',
    message: expect.stringMatching(message) as string,
  });
});
