// Which files `npm run test:all` and `npm run test:withstand` take.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { inputDigests } from '../../scripts/test-inputs.mjs';
import { partOf } from '../../scripts/test-part.mjs';
import { longestWaiting, readTurns, recordTurn } from '../../scripts/withstand-turns.mjs';
import { git } from '../support/checkout-copy.js';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'succession-choice-'));
afterAll(() => rmSync(folder, { recursive: true }));

describe('what a commit opens again', () => {
  const files = {
    'README.md': '',
    'docs/how-to/role.md': '',
    'docs/examples/report.md': '',
    'scripts/build.mjs': '',
    'src/product.ts': `const page = 'docs/README.md';`,
    'test/golden/plan.md': '',
    'test/support/lab.ts': `read('../../docs/how-to/role.md');`,
    'test/support/manual.ts': `run(['help', topic]);`,
    'test/plain.test.ts': `// See README.md.\nimport '../src/product.js'; run('--help');`,
    'test/lab.test.ts': `import './support/lab.js';`,
    'test/borrows.test.ts': `import './lab.test.js';`,
    'test/manual.test.ts': `import './support/manual.js';`,
    'test/joins.test.ts': `read(join(root, 'docs', name));`,
    'test/searches.test.ts': `readdirSync(import.meta.dirname, { recursive: true });`,
    'test/packs.test.ts': `run('npm', ['pack']);`,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const digests = (changed: string) =>
    inputDigests(new Map(Object.keys(files).map((path) => [path, path === changed ? 'new' : 'old'])), folder);
  const readers = ['borrows', 'manual', 'joins', 'searches', 'packs'];
  const all = ['plain', 'lab', ...readers];

  test.each([
    ['README.md', readers],
    ['docs/how-to/role.md', ['lab', ...readers]],
    ['test/plain.test.ts', ['plain', ...readers]],
    ['test/lab.test.ts', ['lab', ...readers]],
    ['src/product.ts', all],
    ['scripts/build.mjs', all],
    ['test/support/lab.ts', all],
    ['test/golden/plan.md', all],
    ['docs/examples/report.md', all],
  ])('%s', (changed, expected) => {
    const [before, after] = [digests(''), digests(changed)];
    const open = [...after.ofTestFiles].filter(([name, digest]) => before.ofTestFiles.get(name) !== digest);
    expect(open.map(([name]) => name)).toEqual(expected.map((name) => `test/${name}.test.ts`));
    expect(after.ofAllFiles).not.toBe(before.ofAllFiles);
  });

  test('the product reads pages only for help and completion, as scripts/test-inputs.mjs assumes', () => {
    const reading = String.raw`manual/pages\.js|(['"/]docs['"/]|\.md['"])`;
    const found = git(root, 'grep', '-lE', reading, '--', 'src/*.ts', ':!*.test.ts').split('\n');
    const isCode = (line: string) => !/^\s*(?:\/\/|\/?\*)/.test(line) && new RegExp(reading).test(line);
    expect(found.filter((file) => readFileSync(join(root, file), 'utf8').split('\n').some(isCode))).toEqual([
      'src/cli/commands/help.ts',
      'src/cli/completion/offers.ts',
      'src/cli/manual/pages.ts',
    ]);
  });
});

test('shards have each item once, and equal numbers of the long files of each folder', () => {
  const files = ['test/hosts', 'test/model'].flatMap((tier) =>
    Array.from({ length: 18 }, (_, n) => ({ name: `${tier}/${n}`, tag: n % 3 === 0 ? 'long' : '' })),
  );
  const items = [
    { kind: 'check' as const, name: 'lint', tag: '', digest: '' },
    ...files.map((file) => ({ kind: 'file' as const, digest: '', ...file })),
  ];
  const shards = [1, 2, 3].map((index) => partOf(items, [], { index, count: 3 }));
  expect(
    shards
      .flat()
      .map(({ name }) => name)
      .sort(),
  ).toEqual(items.map(({ name }) => name).sort());
  const slowest = shards.map((shard) =>
    shard.filter(({ name, tag }) => tag === 'long' && name.includes('hosts')),
  );
  expect(slowest.map(({ length }) => length)).toEqual([2, 2, 2]);
});

test('repeated calls of `test:withstand` end each file that fits into one, and name the others', () => {
  const path = join(folder, 'turns');
  const minutes = new Map(Object.entries({ a: 40, b: 50, c: 90, d: 5, e: 59 }));
  const files = [...minutes.keys()];
  const ended: string[] = [];
  for (let call = 0; call < 10; call++)
    for (let left = 60; left > 0;) {
      const file = longestWaiting(files, readTurns(path));
      const wasFirst = left === 60;
      left -= minutes.get(file) ?? 0;
      recordTurn(path, { file, hasEnded: left >= 0, wasFirst });
      if (left >= 0) ended.push(file);
    }
  expect(ended.slice(0, 4).sort()).toEqual(['a', 'b', 'd', 'e']);
  expect(ended.slice(4, 8)).toEqual(ended.slice(0, 4));
  expect(readTurns(path).get('c')).toEqual({ hasEnded: false });
  expect(longestWaiting([...files, 'new'], readTurns(path))).toBe('new');
});
