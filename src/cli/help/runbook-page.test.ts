import { readdir, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { linkedTests } from '../../../test/support/linked-tests.js';
import { taskKinds } from '../../engine/contract/task-kinds.js';
import { stepKinds } from '../../model/stage.js';

const file = fileURLToPath(new URL('../../../docs/explanation/runbook-coverage.md', import.meta.url));

test('docs/explanation/runbook-coverage.md names only steps, tasks, commands and tests that exist', async () => {
  const page = await readFile(file, 'utf8');
  const commands = (await readdir(new URL('../commands', import.meta.url))).map((name) => name.split('.')[0]);
  const known = new Set<string | undefined>([...stepKinds, ...taskKinds, ...commands]);
  const tests = await linkedTests(file);
  const rows = page.split('\n').flatMap((line) => {
    const [, , work, shown] = line.split('|').map((cell) => cell.trim());
    return work === undefined || shown === undefined || /^(?:-|test$)/.test(shown) ? [] : [{ work, shown }];
  });
  expect([...new Set(rows.map(({ shown }) => shown))]).toEqual([...tests.keys()].map((name) => `[${name}]`));
  for (const { work } of rows) {
    const named = [...work.matchAll(/`([a-z]+)`/g)].map(([, name]) => name);
    expect(named.filter((name) => !known.has(name))).toEqual([]);
  }
  expect([...tests].filter(([, exists]) => !exists)).toEqual([]);
});
