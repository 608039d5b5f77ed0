import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sampleReplacement } from './sample-change.js';
import { labFileAt } from './up.js';

test.each([
  ['3-masters', '172.31.31.133=172.31.30.129'],
  ['5-masters', '172.31.31.63=172.31.30.9'],
  ['demo', '172.31.31.133=172.31.31.150'],
])('the replacement for the example %s keeps all server ids', async (name, pair) => {
  const file = await labFileAt(join(import.meta.dirname, `../examples/${name}.yaml`));
  expect(sampleReplacement(file)).toContain(pair);
});

test('the spare decides which master leaves', () => {
  const masters = ['10.0.0.4', '10.0.0.2', '10.0.0.3'];
  expect(sampleReplacement({ masters, spares: ['10.0.0.15'] })).toContain('10.0.0.2=10.0.0.15');
  expect(sampleReplacement({ masters, spares: [] })).toBeNull();
});
