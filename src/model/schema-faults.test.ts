import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { faultSummary } from './schema-faults.js';

const schema = z
  .strictObject({
    name: z.string().min(1),
    clientPort: z.int().max(65_535),
    sudo: z.enum(['none', 'password']),
    ssh: z.strictObject({
      user: z.string().regex(/^\w+$/),
      file: z.string().regex(/^\//, 'must be absolute'),
    }),
    restart: z.union([z.literal('all'), z.array(z.string())]),
    step: z.discriminatedUnion('kind', [
      z.object({ kind: z.literal('a') }),
      z.object({ kind: z.literal('b') }),
    ]),
  })
  .partial();

test.each([
  [[], 'It must be a group of keys with values, but is a list'],
  [{ name: '' }, "'name' must not be empty"],
  [{ name: null }, "'name' is empty, and must be a text"],
  [{ name: 7 }, "'name' must be a text, but is a number. Write it in quotes"],
  [{ clientPort: '2181' }, "'clientPort' must be a number, but is a text. Leave out the quotes"],
  [{ clientPort: 1.5 }, "'clientPort' must be a whole number"],
  [{ clientPort: 70_000 }, "'clientPort' must be at most 65535"],
  [{ client_port: 1 }, "It has the unknown key 'client_port' (did you mean 'clientPort'?)"],
  [{ sudo: 'secret' }, "'sudo' must be one of: none, password"],
  [{ ssh: { file: 'a' } }, "'ssh.user' is missing; 'ssh.file' must be absolute"],
  [{ ssh: { user: 'a secret', file: '/' } }, "'ssh.user' has a wrong form"],
  [{ restart: 'zk1' }, "'restart' must be all, or a list, but is a text"],
  [{ restart: [[]] }, "'restart.0' must be a text, but is a list"],
  [{ step: { kind: 'c' } }, "'step.kind' must be one of: a, b"],
])('%j: %s', (value, words) => {
  expect(faultSummary(schema, value, 'It')).toBe(words);
});

test('no other file of the product reads the messages of the schema library', () => {
  const src = join(import.meta.dirname, '..');
  const readers = readdirSync(src, { recursive: true, encoding: 'utf8' }).filter(
    (file) =>
      /(?<!\.test)\.tsx?$/.test(file) &&
      /(?:prettify|treeify|flatten|format)Error|\.issues\b|parsed\.error\b/.test(
        readFileSync(join(src, file), 'utf8'),
      ),
  );
  expect(readers).toEqual(['model/schema-faults.ts']);
});
