import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { planSchema } from '../../planner/plan.js';
import { restoreDocument } from './restore-document.js';

const stored = new URL('../../../test/fixtures/killed-restore/plan.json', import.meta.url);
const plan = planSchema.parse(JSON.parse(readFileSync(stored, 'utf8')));
const [setting, item] = ['/app/settings', '/app/queue/item-0000000003'];

/** The sections that name this znode, each as text. */
function sectionsWith(path: string, lists: { differing: string[]; overwrites: string[] }): readonly string[] {
  const restore = { ...(plan.restore ?? expect.fail('no restore')), ...lists };
  const { sections = [] } = restoreDocument(plan, restore, {
    notes: [],
    next: null,
    extent: 'short',
    now: 0,
  });
  return sections.map((one) => JSON.stringify(one)).filter((text) => text.includes(path));
}

test('a sequential name with another value can be a new item, so the plan offers --to in place of --overwrite', () => {
  const lists = { differing: [setting, item], overwrites: [] };
  expect(sectionsWith(setting, lists)).toEqual([expect.stringContaining('which --overwrite sets')]);
  expect(sectionsWith(item, lists)).toEqual([expect.stringMatching(/new items.*--to PATH/)]);
});

test('the plan warns before --overwrite replaces such an item', () => {
  const lists = { differing: [], overwrites: [setting, item] };
  expect(sectionsWith(setting, lists)).toEqual([expect.not.stringContaining('new items')]);
  expect(sectionsWith(item, lists)).toEqual([expect.stringMatching(/To overwrite.*new items.*--to PATH/)]);
});
