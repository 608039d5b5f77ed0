import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  dcosRequest,
  edits,
  zookeeperRequest,
  upgradeRequest,
} from '../../../test/support/run-model/plan-request.js';
import { shortcutsOfUnknownCluster } from '../../platforms/dcos/actions/shortcuts/allowed.js';
import { ensembleOf, sortedEnsemble } from '../../model/ensemble.js';
import { lastingConnectionString } from '../../planner/client-impact.js';
import { makePlan } from '../../planner/plan-change.js';
import type { Plan } from '../../planner/plan.js';
import type { PlanRequest } from '../../planner/request.js';
import { planMarkdown } from './change-request.js';
import { planText } from './plan-document.js';
import { stepMeanings } from './step-wording.js';
import { summaryLines, summaryLimit } from './summary.js';
import { plainPalette } from '../text/palette.js';
import { textColumns } from '../text/wrapped.js';

const workedExample = ['10.10.0.236', '100.10.0.66', '10.10.0.158', '100.10.0.158', '10.10.0.149'];
const seed = sortedEnsemble([
  '172.31.16.60',
  '172.31.18.152',
  '172.31.29.145',
  '172.31.29.82',
  '172.31.31.63',
]);

/** As `plan` makes it without a cluster file. */
const usualRequest = { ...dcosRequest, shortcuts: shortcutsOfUnknownCluster };

const requests: Readonly<Record<string, PlanRequest>> = {
  'worked-example': {
    ...usualRequest,
    current: sortedEnsemble(workedExample),
    listed: workedExample,
    leader: '10.10.0.149',
    change: {
      kind: 'target',
      addresses: ['100.10.0.85', '100.10.0.147', '10.10.0.230', '10.10.0.184', '10.10.0.233'],
    },
  },
  'renumbering-replacement': {
    ...usualRequest,
    current: seed,
    leader: '172.31.16.60',
    change: edits({ replace: [{ old: '172.31.31.63', new: '172.31.22.240' }] }),
    candidates: ['172.31.22.0/24', '172.31.30.0/24'],
  },
  'expansion-with-rebuild': {
    ...usualRequest,
    cluster: 'west',
    current: sortedEnsemble(['172.31.27.182', '172.31.27.57', '172.31.31.133']),
    leader: '172.31.31.133',
    change: edits({ add: ['172.31.30.129', '172.31.30.220'] }),
    consents: { allowRebuild: true, allowRenumber: false, allowOutage: false },
  },
  'renumbering-with-outage': {
    ...usualRequest,
    zookeeper: '3.8.0',
    current: seed,
    change: edits({ replace: [{ old: '172.31.31.63', new: '172.31.22.240' }] }),
    consents: { allowRebuild: false, allowRenumber: false, allowOutage: true },
  },
  'lost-member-of-three': {
    ...usualRequest,
    current: sortedEnsemble(['172.31.27.182', '172.31.27.57', '172.31.31.133']),
    leader: '172.31.31.133',
    down: ['172.31.27.182'],
    change: edits({ rebuild: ['172.31.27.182'], replace: [{ old: '172.31.31.133', new: '172.31.30.129' }] }),
  },
  'two-of-five-gone': {
    ...usualRequest,
    current: seed,
    leader: '172.31.16.60',
    down: ['172.31.29.82', '172.31.31.63'],
    gone: ['172.31.29.82', '172.31.31.63'],
    change: edits({
      replace: [
        { old: '172.31.31.63', new: '172.31.31.70' },
        { old: '172.31.29.82', new: '172.31.29.90' },
      ],
    }),
  },
  'plain-names': {
    ...zookeeperRequest,
    current: ensembleOf(['zk-1', 'zk-2', 'zk-3'].map((address, index) => ({ id: index + 1, address }))),
    leader: 'zk-3',
    change: edits({ replace: [{ old: 'zk-3', new: 'zk-4' }], remove: ['zk-1'] }),
  },
  'with-an-observer': {
    ...zookeeperRequest,
    current: ensembleOf(['zk-1', 'zk-2', 'zk-3'].map((address, index) => ({ id: index + 1, address }))),
    leader: 'zk-3',
    observers: [{ id: 4, address: 'zk-8' }],
    change: edits({
      replace: [
        { old: 'zk-2', new: 'zk-4' },
        { old: 'zk-8', new: 'zk-9' },
      ],
    }),
  },
  reconfiguration: {
    ...zookeeperRequest,
    current: ensembleOf(['zk-1', 'zk-2', 'zk-3'].map((address, index) => ({ id: index + 1, address }))),
    leader: 'zk-3',
    change: edits({ replace: [{ old: 'zk-3', new: 'zk-4' }], add: ['zk-5', 'zk-6'], rebuild: ['zk-1'] }),
    reconfigure: true,
  },
  'refuted-under-two-faults': {
    ...zookeeperRequest,
    current: ensembleOf(['zk-1', 'zk-2', 'zk-3'].map((address, index) => ({ id: index + 1, address }))),
    leader: 'zk-3',
    change: edits({ rebuild: ['zk-1'] }),
    faults: 2,
  },
  'nothing-to-do': {
    ...dcosRequest,
    current: seed,
    change: { kind: 'target', addresses: seed.map((member) => member.address) },
  },
};

function planFor(request: PlanRequest): Plan {
  const result = makePlan(request);
  if (result.kind === 'invalid') throw new Error(result.findings.map((finding) => finding.message).join());
  return result.plan;
}

test('a plan that was proved without faults promises nothing about a failure', () => {
  const request: PlanRequest = {
    ...dcosRequest,
    current: seed,
    change: { kind: 'edits', replace: [], add: [], remove: [], rebuild: [seed[0]?.address ?? ''] },
  };
  const text = (faults: number): string =>
    summaryLines(planFor({ ...request, faults }), plainPalette, { columns: 80 }).join('\n');
  expect(text(0)).toMatch(/^Safe only if nothing fails.*\n[^]*The proof allows no fault: .* lost writes/);
  expect(text(1)).toMatch(/^Safe: .*\n[^]*In a crash, a bug of ZooKeeper 3.4.8 can lose/);
});

test.each([
  ['3.4.6', '3.4.6', /(?:In a crash,|A crash still can, by) a bug of ZooKeeper 3.4.6/],
  ['3.4.10', '3.4.10', /all servers stop, because ZooKeeper 3.4.10/],
  ['3.8.6', '3.9.4', /(?:In a crash,|A crash still can, by) a bug of ZooKeeper 3.8.6/],
  ['3.9.3', '3.9.3', /but ZooKeeper 3.9.3 can lose writes/],
  ['3.9.4', '3.9.4', /no acknowledged write is lost/i],
])('a plan from %s to %s claims only what holds there', (from, to, claim) => {
  const restart = { kind: 'restart', members: [], work: {} } as const;
  const plan = planFor({ ...upgradeRequest(from, to), ...(from === to && { change: restart }) });
  const about = { columns: 200 };
  for (const text of [
    summaryLines(plan, plainPalette, about).join('\n'),
    planText(plan, plainPalette, about),
  ]) {
    expect(text).toMatch(claim);
    expect(/no acknowledged write is lost/i.test(text)).toBe(from === '3.9.4');
  }
});

test('a plan for members that do not respond is not called safe', () => {
  const plan = planFor({
    ...dcosRequest,
    current: seed,
    change: { kind: 'edits', replace: [], add: [], remove: [], rebuild: [seed[0]?.address ?? ''] },
  });
  expect(summaryLines(plan, plainPalette, { assumesHealth: true })[0]).toMatch(
    /^Safe only if all members are/,
  );
});

/** `npx vitest run src/output --update` writes the golden files. Read the difference before you commit it. */
describe.each(Object.entries(requests))('the plan %s', (name, request) => {
  const plan = planFor(request);
  // People copy the connection string, so it stays whole, on a line of its own.
  const widerThan = (columns: number) => (line: string) =>
    line.length > columns && line.trim() !== lastingConnectionString(plan);

  test('has a summary that fits a window', async () => {
    const lines = summaryLines(plan, plainPalette, { columns: 80 });
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot(`../../../test/golden/plan/${name}.txt`);
    expect(lines.length).toBeLessThanOrEqual(summaryLimit);
    expect(lines.filter(widerThan(80))).toEqual([]);
  });

  test('fits the terminal, without colour codes or trailing spaces', () => {
    const lines = planText(plan).split('\n');
    expect(lines.filter(widerThan(textColumns))).toEqual([]);
    // eslint-disable-next-line no-control-regex -- control characters are what must not be there
    expect(lines.filter((line) => /[\u0000-\u001f]|\s$/.test(line))).toEqual([]);
  });

  test('has Markdown tables with as many cells in each row as in the head', () => {
    const tables = planMarkdown(plan)
      .split('\n\n')
      .filter((block) => block.startsWith('|'))
      .map(
        (block) =>
          new Set(
            block
              .trim()
              .split('\n')
              .map((row) => row.split('|').length),
          ).size,
      );
    expect(tables.length).toBeGreaterThan(0);
    expect(new Set(tables)).toEqual(new Set([1]));
  });
});

const squeezed = (text: string): string => text.replaceAll(/\s/g, '');

test('any refusal for nine members fits, and a plan grows only by its warnings, none of which is left out', async () => {
  const planned = planFor(requests['plain-names'] ?? raise('no request'));
  const refused = planFor(requests['refuted-under-two-faults'] ?? raise('no request'));
  const sentence = fc.string({
    unit: fc.constantFrom('a', 'bc ', ' 10.10.100.230 '),
    minLength: 1,
    maxLength: 60,
  });
  const ensemble = fc
    .uniqueArray(fc.integer({ min: 1, max: 255 }), { minLength: 1, maxLength: 9 })
    .map((ids) => ensembleOf(ids.map((id) => ({ id, address: `host-${id}.example.test` }))));
  const finding = fc.record({
    rule: fc.constant('any'),
    severity: fc.constantFrom('error' as const, 'warning' as const),
    subject: fc.constant(''),
    message: sentence,
    remedy: sentence,
  });
  const sentences = fc.array(sentence, { maxLength: 20 });
  await fc.assert(
    fc.property(
      fc.constantFrom(planned, refused),
      fc.record({ from: ensemble, to: ensemble, findings: fc.array(finding, { maxLength: 9 }) }),
      sentences,
      sentences,
      (plan, changes, notes, events) => {
        const counterexample = plan.proof.counterexample && { stage: 1, events };
        const any = { ...plan, ...changes, proof: { ...plan.proof, counterexample } };
        const next = { purpose: 'Run it', command: 'succession apply' };
        const lines = summaryLines(any, plainPalette, { columns: 80, notes, next });
        const bare = summaryLines({ ...any, findings: [] }, plainPalette, { columns: 80, next });
        expect((plan === planned ? bare : lines).length).toBeLessThanOrEqual(summaryLimit);
        const warnings = any.findings.filter(({ severity }) => severity === 'warning');
        const shown = plan === planned ? [...notes, ...warnings.map(({ message }) => message)] : [];
        expect(shown.filter((one) => !squeezed(lines.join('')).includes(squeezed(one)))).toEqual([]);
        expect(lines.at(-1)).toContain('succession apply');
      },
    ),
  );
});

test('the summary names unpublished facts about DC/OS Enterprise, and how to check them', () => {
  const request = requests['worked-example'] ?? raise('there is no example');
  const fact = { severity: 'info', subject: 'dcos-ca', message: 'm', remedy: 'r' } as const;
  const plan = planFor(request);
  const findings = [...plan.findings, { ...fact, rule: 'enterprise-inferred' } as const];
  const lines = summaryLines({ ...plan, findings }, plainPalette, { columns: 200 });
  expect(lines.join('\n')).toMatch(/1 unpublished fact .*--details/);
});

function raise(message: string): never {
  throw new Error(message);
}

test.each(['worked-example', 'refuted-under-two-faults'])(
  '%s matches its golden files in Markdown and with --details',
  async (name) => {
    const request = requests[name];
    if (request === undefined) throw new Error(`there is no request ${name}`);
    const plan = planFor(request);
    await expect(planMarkdown(plan)).toMatchFileSnapshot(`../../../test/golden/plan/${name}.md`);
    await expect(planText(plan)).toMatchFileSnapshot(`../../../test/golden/plan/${name}.details.txt`);
  },
);

test.each([
  [{}, 'starts a stopped member again'],
  [{ settings: { tickTime: '3000' } }, 'restores the former `zoo.cfg`'],
])('the way back of restarts with %j', (work, words) => {
  const current = ['zk1', 'zk2', 'zk3'].map((address, index) => ({ id: index + 1, address }));
  const plan = planFor({ ...zookeeperRequest, current, change: { kind: 'restart', members: [], work } });
  expect(planMarkdown(plan)).toContain(words);
});

function summaryOf(request: PlanRequest): string {
  return summaryLines(planFor(request), plainPalette, { columns: 200 }).join('\n');
}

const threeMasters = { ...dcosRequest, current: sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']) };

test('the summary and the change request name the outgoing members in the order of the stages', () => {
  const request = requests['worked-example'] ?? raise('there is no example');
  for (const text of [summaryOf(request), planMarkdown(planFor(request))])
    expect([...text.matchAll(/replace (\S+) by/g)].slice(0, 5).map(([, host]) => host)).toEqual([
      '10.10.0.158',
      '10.10.0.149',
      '10.10.0.236',
      '100.10.0.158',
      '100.10.0.66',
    ]);
});

test('restarts are listed in the order of their steps', () => {
  const change = { kind: 'restart', members: [], work: {} } as const;
  expect(summaryOf({ ...threeMasters, leader: '10.0.0.1', change })).toMatch(
    /^Order: \S+, \S+, 10\.0\.0\.1$/m,
  );
});

test('--details has the reason of every step, and explains each kind of step', () => {
  const plan = planFor(requests['plain-names'] ?? raise('no request'));
  const text = planText(plan).replaceAll(/\s+/g, ' ');
  for (const { id, kind, host, reason } of plan.stages.flatMap(({ steps }) => steps)) {
    expect(text).toContain(`${id} ${kind} ${host}: ${reason}`);
    expect(text).toContain(`${kind}: ${stepMeanings[kind]}`);
  }
});

const replacing = (first: string, second: string): string => {
  const replace = [
    { old: '10.0.0.1', new: first },
    { old: '10.0.0.2', new: second },
  ];
  return summaryOf({ ...threeMasters, change: edits({ replace }) });
};

test('a plan says if the sort order pairs the hosts in another way than --replace', () => {
  expect(replacing('10.0.0.25', '10.0.0.15')).toMatch(/Warning: .*10.0.0.25 replaces 10.0.0.2, not 10.0.0.1/);
  expect(replacing('10.0.0.15', '10.0.0.25')).not.toContain('Warning');
});

test('the wipe of a host that stays is in the headline and in a warning', () => {
  const text = summaryOf(requests['expansion-with-rebuild'] ?? raise('no request'));
  expect(text).toMatch(/^Safe: .*wipe 1 staying master/);
  expect(text).toContain('Warning: The run wipes 172.31.31.133');
});

test('only a leader that nobody has named is called an assumption', () => {
  const change = edits({ rebuild: ['10.0.0.1'] });
  expect(summaryOf({ ...threeMasters, change, leader: null })).toContain('Leader: assumed to be 10.0.0.3');
  expect(summaryOf({ ...threeMasters, change, leader: '10.0.0.3' })).not.toContain('Leader:');
});

test('the only obstacle stands once, with its correction below it, and each command is whole', () => {
  const note = 'zk-4 is not ready: it has no Java. Before apply, install one.';
  const about = {
    notes: ['zk-1 has little room.', note],
    notReady: ['zk-4: it has no Java'],
    correction: { note, instruction: 'Before apply, install one.' },
    variants: [{ purpose: 'If nothing has changed', command: 'succession apply --restart --keep-pods' }],
    next: { purpose: 'Run it', command: 'succession apply --restart' },
  };
  const plan = planFor(requests['plain-names'] ?? raise('no request'));
  for (const text of [
    summaryLines(plan, plainPalette, about).join('\n'),
    planText(plan, plainPalette, about),
  ]) {
    expect(text).toMatch(/^Not ready: zk-4: it has no Java\nBefore apply, install one\.\n/);
    expect(text.match(/no Java/g)).toHaveLength(1);
    expect(text).toMatch(/little room[^]*If nothing has changed:?\n.* --keep-pods\n[^]*--restart\n?$/);
  }
});

test('what is true of each run is only in --details', () => {
  const plain = planFor(requests['with-an-observer'] ?? raise('no request'));
  const dcos = planFor(requests['two-of-five-gone'] ?? raise('no request'));
  for (const [plan, words] of [
    [
      plain,
      ['Curator', '1 to 3 times', '1 election', '6 steps in 2', '10,000 znodes', 'stay, with', '--move'],
    ],
    [dcos, ['--no-shortcuts', '10 min to register']],
  ] as const) {
    const about = { columns: 1000 };
    const [short, full] = [
      summaryLines(plan, plainPalette, about).join('\n'),
      planText(plan, plainPalette, about),
    ];
    expect(words.filter((word) => short.includes(word) || !full.includes(word))).toEqual([]);
  }
});
