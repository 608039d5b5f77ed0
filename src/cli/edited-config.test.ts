// config.yaml after step 2a of the runbook, which writes the new master into it.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { plan, type PlanOptions } from '../index.js';

const home = mkdtempSync(join(tmpdir(), 'succession-list-'));
afterAll(() => rmSync(home, { recursive: true }));

const current = '10.0.0.1,10.0.0.2,10.0.0.3';
const replace = ['10.0.0.3=10.0.0.44'];
const listOf = (...ends: readonly number[]): string =>
  `master_list:\n${ends.map((end) => `- 10.0.0.${end}\n`).join('')}`;

/** The remedies of a refusal, each after its rule. */
async function refusal(text: string, options: PlanOptions): Promise<readonly string[]> {
  const configuration = join(home, 'config.yaml');
  writeFileSync(configuration, text);
  const outcome = await plan({ home, configuration, faults: 0, ...options });
  if (outcome.kind !== 'failed')
    return outcome.plan.findings.map(({ rule }) => rule).filter((rule) => rule.startsWith('file-'));
  const { problem } = outcome;
  return 'findings' in problem
    ? problem.findings.map(({ rule, remedy }) => `${rule}: ${remedy}`)
    : [problem.kind];
}

test.each<[string, PlanOptions]>([
  [listOf(1, 2, 3), { replace }],
  [listOf(1, 2, 44), { replace }],
  [listOf(44, 1, 2).replaceAll('\n', '\r\n'), { replace }],
  [`${listOf(1, 2)}#- 10.0.0.3\n- "10.0.0.44"  # new\n`, { replace }],
  [listOf(1, 25, 44), { target: '10.0.0.1,10.0.0.25,10.0.0.44' }],
  [listOf(1, 2, 3, 4, 5), { add: ['10.0.0.4', '10.0.0.5'] }],
])('%j fits the change %j', async (text, change) => {
  expect(await refusal(text, { current, ...change })).toEqual([]);
});

test('a list that is neither the present one nor the target is refused', async () => {
  const options = { current, replace };
  expect(await refusal(listOf(1, 2, 3, 44), options)).toEqual(['unexpected-list: Correct the list.']);
  expect(await refusal(listOf(1, 2), options)).toEqual(['unexpected-list: Correct the list.']);
  expect(await refusal(listOf(1, 2, 45), options)).toContain('unknown-member: Write 10.0.0.44.');
  expect(await refusal(listOf(1, 2, 44, 44), options)).toEqual([expect.stringMatching(/^duplicate-address/)]);
  expect(await refusal(listOf(1, 2, 44).replace('_', ' '), options)).toEqual([
    expect.stringMatching(/^misspelt-key/),
  ]);
});

test('without a change, the refusal offers the one that the edit means, beside the typing error', async () => {
  expect((await refusal(listOf(1, 2, 44), { current })).join('\n')).toMatch(
    /Write 10.0.0.3\.[^]*--replace 10.0.0.3=10.0.0.44$/,
  );
  expect((await refusal(listOf(1, 2, 3, 5, 4), { current })).join('\n')).toMatch(
    /--add 10.0.0.4 --add 10.0.0.5$/,
  );
});

test('an edited file can’t name the present masters, so the refusal offers them', async () => {
  expect(await refusal(listOf(1, 2, 44), { replace })).toEqual([
    expect.stringContaining(`--current ${current}`),
  ]);
});
