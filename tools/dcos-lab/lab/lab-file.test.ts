import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { machinesOf, parseHostsFile } from './lab-file.js';

test.each([
  ['5-masters', 14],
  ['3-masters', 9],
])('examples/%s.yaml is a complete file', (name, machines) => {
  const text = readFileSync(new URL(`../examples/${name}.yaml`, import.meta.url), 'utf8');
  const read = parseHostsFile(text, name);
  expect(read).toMatchObject({ ok: true });
  expect(read.ok && machinesOf(read.value).length).toBe(machines);
});

test('parseHostsFile reports each fault with its place', () => {
  const text = `schema: succession.hosts-lab/1
name: small
dcos: { version: '1.9.10', variant: open, security: strict }
bootstrap: 10.0.0.1
masters: [10.0.0.300]
`;
  const read = parseHostsFile(text, 'lab.yaml');
  expect(read.ok ? [] : read.faults.map((fault) => fault.message)).toEqual([
    expect.stringMatching(/^'masters\.0': '10\.0\.0\.300' /),
  ]);
  const twice = parseHostsFile(
    text.replace('10.0.0.300', '10.0.0.1').replace('strict', 'disabled'),
    'lab.yaml',
  );
  expect(twice.ok ? [] : twice.faults.map((fault) => fault.message)).toEqual([
    expect.stringMatching(/10\.0\.0\.1 twice/),
  ]);
});

test('a lab has real Mesos only if its file asks for it, and never with strict security', () => {
  const file = {
    schema: 'succession.hosts-lab/1',
    name: 'small',
    bootstrap: '10.0.0.1',
    masters: ['10.0.0.2'],
  };
  const parse = (keys: object) =>
    parseHostsFile(JSON.stringify({ ...file, dcos: { version: '1.9.10', ...keys } }), 'lab.yaml');
  expect(parse({})).toMatchObject({ value: { dcos: { mesos: 'stand-in' } } });
  expect(parse({ mesos: 'real' })).toMatchObject({ value: { dcos: { mesos: 'real' } } });
  expect(parse({ mesos: 'real', security: 'strict' })).toMatchObject({ ok: false });
});
