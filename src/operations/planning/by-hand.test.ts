import { expect, test } from 'vitest';
import { checklistHtml } from '../../output/html/plan-page.js';
import { checklistDocument, withTimesByHand } from '../../output/plan/checklist-document.js';
import { gapTime } from '../../output/plan/time-wording.js';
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
  return {
    ...outcome,
    checklist: outcome.checklist,
    document,
    text: documentText(document, plainPalette, 400),
  };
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

const titlesOf = async (more: PlanOptions) =>
  (await checklistFor(more)).checklist.items.map(({ title }) => title);
const five = '10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.4,10.0.0.5';

test('with two lost masters, databases and agents wait until Mesos runs again', async () => {
  const titles = await titlesOf({
    dcos: '1.13.9',
    current: five,
    gone: ['10.0.0.4', '10.0.0.5'],
    replace: ['10.0.0.4=10.0.0.40', '10.0.0.5=10.0.0.50'],
  });
  expect(titles.filter((title) => title.startsWith('After'))).toEqual([
    'After stage 2: remove 10.0.0.4 from CockroachDB',
    'After stage 2: remove 10.0.0.5 from CockroachDB',
    'After stage 2: update the agents',
  ]);
});

test('new and wiped hosts are empty before a stage stops a master', async () => {
  const { checklist } = await checklistFor({
    leader: '10.0.0.3',
    replace: [],
    add: ['10.0.0.25', '10.0.0.26'],
    allowRebuild: true,
  });
  const prepared = checklist.items.filter(({ title }) => /Prepare|empty/.test(title));
  expect(prepared.map(({ title, checks }) => [title, checks.map(({ on }) => on)])).toEqual([
    ['Prepare stage 1', ['10.0.0.25', '10.0.0.26']],
    ['Prepare stage 2', ['10.0.0.3']],
  ]);
});

test('clients learn the new masters before the last old one stops', async () => {
  const { checklist, text } = await checklistFor({ replace: [], target: '10.0.0.15,10.0.0.25,10.0.0.35' });
  const titles = checklist.items.map(({ title }) => title);
  const handover = checklist.items.findIndex(({ notes }) => JSON.stringify(notes).includes('10.0.0.35:2181'));
  expect(handover).toBeGreaterThan(titles.indexOf('After stage 1: update the agents'));
  expect(handover).toBeLessThan(titles.indexOf('Before stage 3'));
  expect(text).not.toContain('the run waits');
});

test('a master whose ZooKeeper is down is stopped before its id goes to another one', async () => {
  const { checklist } = await checklistFor({ down: ['10.0.0.3'] });
  const [first] = checklist.items.filter(({ title }) => /^\d/.test(title));
  expect(first?.commands).toMatchObject([
    {
      on: '10.0.0.3',
      lines: [expect.stringContaining('systemctl stop'), expect.stringContaining('disable')],
    },
  ]);
});

test('a refusal names the times that the checklist of each way has', async () => {
  const change = { replace: [], add: ['10.0.0.25', '10.0.0.26'] };
  const refused = await plan({ ...request, ...change });
  if (refused.kind !== 'unreachable') throw new Error(refused.kind);
  const way = withTimesByHand(refused.plan).alternatives.find(({ needs }) => needs.join() === 'allow-outage');
  const { text } = await checklistFor({ ...change, allowOutage: true });
  expect(text).toContain(`about ${gapTime(way?.expected.unavailableMs ?? NaN)} without writes`);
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
