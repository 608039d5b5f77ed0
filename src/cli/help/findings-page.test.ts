import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** Every rule that the sources give a finding or a fault. */
async function rulesInSources(): Promise<ReadonlySet<string>> {
  const files = (await readdir(join(root, 'src'), { recursive: true })).filter(
    (file) => file.endsWith('.ts') && !file.endsWith('.test.ts'),
  );
  const texts = await Promise.all(files.map((file) => readFile(join(root, 'src', file), 'utf8')));
  const named = texts.flatMap((text) => [...text.matchAll(/(?:\brule:|const \w+Rule =) '([a-z-]+)'/g)]);
  return new Set(named.map(([, rule = '']) => rule));
}

test('docs/reference/findings.md explains every rule and no other', async () => {
  const page = await readFile(join(root, 'docs/reference/findings.md'), 'utf8');
  const entries = page.split('\n').flatMap((line) => /^- (`[^:(]*)/.exec(line)?.[1] ?? []);
  const explained = new Set(
    entries.flatMap((names) => [...names.matchAll(/`([^`]+)`/g)].map(([, rule = '']) => rule)),
  );
  const there = await rulesInSources();
  expect([...there].filter((rule) => !explained.has(rule))).toEqual([]);
  expect([...explained].filter((rule) => !there.has(rule))).toEqual([]);
});
