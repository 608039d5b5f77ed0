import { expect, test } from 'vitest';
import { readYaml, yamlIn } from './yaml-text.js';

const clean = 'name: zk\n# three\u00a0members\nport: 2181\nmembers:\n- zk1\n- zk2\n';
const versions = ['1.1', '1.2'] as const;

function faultsOf(text: string, version: (typeof versions)[number]) {
  const reading = readYaml(text, version);
  return reading.kind === 'faulty' ? reading.faults.map(({ line, reason }) => `${line}: ${reason}`) : [];
}

test.each(versions)('YAML %s: lines can end with CR alone', (version) => {
  const content = { name: 'zk', port: 2181, members: ['zk1', 'zk2'] };
  const text = clean.replaceAll('\n', '\r');
  expect(readYaml(text, version)).toMatchObject({ content });
  expect(yamlIn(text)).toEqual(content);
});

test.each(versions)('YAML %s: a mistake of copying is named once, with its line', (version) => {
  expect(faultsOf(`\`\`\`yaml\n${clean}\`\`\`\n`, version)).toEqual([
    expect.stringMatching(/^1: .*fence of Markdown/),
  ]);
  expect(faultsOf(clean.replace('port: ', 'port:\u00a0'), version)).toEqual([
    expect.stringMatching(/^3: .*no-break space/),
  ]);
});

test('a no-break space in a comment is not blamed, and no fault is repeated', () => {
  expect(faultsOf(clean.replace('port: ', 'port: a: b: c: '), '1.2')).toEqual([
    expect.stringMatching(/^3: .*Nested mappings/),
  ]);
});
