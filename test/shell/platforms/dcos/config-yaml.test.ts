import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readConfig } from '../../../../src/platforms/dcos/tasks/configuration/config-yaml.js';
import { userConfigOf } from '../../../../src/platforms/dcos/tasks/configuration/master-configuration.js';
import { jsonIn } from '../../../../src/model/json-text.js';
import { loadConfig } from '../../../../tools/dcos-lab/stand-ins/installer/load-config.js';

const hasYaml = spawnSync('/usr/bin/python3', ['-c', 'import yaml']).status === 0;
const folder = mkdtempSync(join(tmpdir(), 'succession-yaml-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Values of YAML 1.1 as people write them, and those that libraries read in different ways. */
const values = [
  'yes',
  'Off',
  'y',
  'N',
  'TRUE',
  'yEs',
  '"no"',
  'null x',
  '~x',
  '1.2.3.4',
  '1e5',
  '1.5e5',
  '-.5',
  '1_000',
  '0',
  '010',
  '0o10',
  '08',
  '0x1F',
  '0b11',
  '+5',
  '1:30',
  '01:30',
  '0:30',
  '12:75',
  '2001-1-1',
  '2001-13',
  'a b # c',
  'a#b',
  '"a"#b',
  "'it''s'",
  '"a\\tb"',
  '"a\nb"',
  "'a\n  b\n\nc'",
  'a\n  b',
  'http://a:80/x?y',
  '[a, b]',
  '[\na,\nb]',
  '[\na, # x\nb\n]#x',
  '[a,\nb,]',
  '["a:1"]',
  '[[1, 2],\n[yes, "x\ny"]]',
  '[]',
  '{}',
  '{a: 1, b: [2]}',
  '{\na: 1\n}',
  '{a:\nb}',
  '{a: 1, a: 2}',
  '[a: b]',
  '{"a":1}',
  '{a, b: c}',
  '&x [1]',
  '*x',
  '|\n  a\n   b\n',
  '>\n  a\n  b\n\n  c\n',
  '|-\n  a',
  '>-\n  a: [\n  b',
  '\n- a\n- b: 1\n  c: 2',
  '\n  a: b\n  c:\n  - d',
  '!!str 5',
  '!!int "5"',
  '{<<: {a: 1}, b: 2}',
  '{<<: {a: 1}, a: 2}',
  '{1: a, 0x10: b}',
];

const plain = (value: string | undefined): unknown => jsonIn(value ?? '') ?? value;

test.runIf(hasYaml)('config.yaml has the values that PyYAML reads', () => {
  const text = `%YAML 1.2\n---\n${values.map((value, index) => `k${index}: ${value}\n`).join('')}...\n`;
  const path = join(folder, 'config.yaml');
  writeFileSync(path, text);
  const generator = loadConfig(path, '1.11.12');
  const ours = readConfig(text, 'config.yaml');
  if (generator.kind !== 'loaded' || !ours.ok) throw new Error(JSON.stringify([generator, ours]));
  const content = userConfigOf(ours.value);
  const pairs = values.map((value, index) => [value, `k${index}`] as const);
  expect(pairs.map(([value, key]) => [value, plain(content[key])])).toEqual(
    pairs.map(([value, key]) => [value, plain(generator.given.get(key))]),
  );
});
