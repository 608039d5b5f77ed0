// The limits fire, and an input can be made again.

import { afterAll, expect, test } from 'vitest';
import { limitedThread } from './limited.js';
import { mutatedInput } from './mutate.js';

const thread = await limitedThread('faulty-thread.ts');
afterAll(() => thread.end());

test.for([
  ['throws', /SyntaxError/],
  ['backtracks', /more than \d+ ms/],
  ['fills the heap', /memory limit/],
  ['fills buffers', /bytes of buffers/],
] as const)('a parser that %s fails', { timeout: 600_000 }, async ([name, error]) => {
  expect((await thread.run({ name, inputs: 1000 })).faults[0]?.error).toMatch(error);
});

test('inputs differ from each other, and depend only on their number', () => {
  const parser = { name: 'a', files: [], seeds: ['{"name":"zk1","ports":[2181,2888]}\n'], parse: Boolean };
  const inputs = (): readonly string[] =>
    Array.from({ length: 5000 }, (_, number) => mutatedInput(parser, number));
  expect(inputs()).toEqual(inputs());
  expect(new Set(inputs()).size).toBeGreaterThan(3000);
  expect(inputs().at(-1)?.length).toBeGreaterThan(100_000);
});
