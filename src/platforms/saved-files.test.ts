// Cluster files and password files as people write and save them.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Checked } from '../model/fault.js';
import { valueOf } from '../operations/problem.js';
import { editDocument, readDocument } from '../cluster-file/cluster-document.js';
import { parseDcosClusterFile, withMasters } from './dcos/cluster-file.js';
import { readPasswordFile } from '../cluster-file/secret-file.js';
import { parseGivenFile, withEnsemble } from './zookeeper/cluster-file/given-file.js';

function saved(content: string | Buffer): string {
  const folder = mkdtempSync(join(tmpdir(), 'succession-saved-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'file'), content, { mode: 0o600 });
  return join(folder, 'file');
}

const utf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le');
const plain = (rest: string): string =>
  `schema: succession.cluster/1\nname: c\nplatform: zookeeper\n${rest}\n`;
const dcos = (rest: string): string =>
  `schema: succession.cluster/1\nname: c\nplatform: dcos\ndcos: { version: "1.13.9", variant: open }\nbootstrap: { address: 10.0.0.9, directory: /d, generator: g.sh }\n${rest}\n`;
const faultsOf = (parsed: Checked<unknown>): readonly string[] =>
  parsed.ok ? [] : parsed.faults.map(({ place, message }) => `${place} ${message}`);

test.each([
  'ensemble: [zk1:2181, zk2:2181, zk3:2181]',
  'ensemble: zk1:2181,zk2:2181,zk3:2181/kafka',
  'ensemble: zk1 zk2 zk3',
  'ensemble:\n  - address: zk1:2181\n  - zk2, zk3,',
  'ensemble: [{"code":3,"hostname":"zk1"},{"hostname":"zk2"},{"hostname":"zk3"}]',
])('%j is the plain list', (text) => {
  expect(valueOf(parseGivenFile(plain(text), 'f'))).toEqual(
    valueOf(parseGivenFile(plain('ensemble: [zk1, zk2, zk3]'), 'f')),
  );
});

test('server lines give the ids, and a run can write the new members', () => {
  const text = plain(
    'ensemble: |\n  server.4=zk1:2888:3888\n  server.5=zk2:2888:3888\n  server.6=o:2888:3888:observer\ntransport: ssh',
  );
  expect(valueOf(parseGivenFile(text, 'f')).ensemble).toEqual([
    { id: 4, address: 'zk1' },
    { id: 5, address: 'zk2' },
  ]);
  const members = [{ id: 4, address: 'zk9' }];
  expect(valueOf(parseGivenFile(valueOf(withEnsemble(text, members, 'f')), 'f')).ensemble).toEqual(members);
});

test('the user in front of a host is the SSH user, also after a run has written new members', () => {
  const members = [{ id: 1, address: '10.0.0.4' }];
  const edited = valueOf(withEnsemble(plain('ensemble: admin@zk1'), members, 'f'));
  expect(valueOf(parseGivenFile(edited, 'f'))).toMatchObject({
    ensemble: [{ address: '10.0.0.4' }],
    ssh: { user: 'admin' },
  });
  const masters = valueOf(withMasters(dcos('masters: [core@10.0.0.1]'), members, 'f'));
  expect(valueOf(parseDcosClusterFile(masters, 'f'))).toMatchObject({
    masters: ['10.0.0.4'],
    ssh: { user: 'core' },
  });
});

test('a DC/OS file takes the line of Exhibitor, and durations with units', () => {
  const text = dcos(
    'masters: EXHIBITOR_STATICENSEMBLE=1:10.0.0.1,2:10.0.0.2,3:10.0.0.3\nagents: { private: 10.0.1.1:5051 10.0.1.2 }\nsoakMs: 15m\nsettleMs: 500ms',
  );
  expect(valueOf(parseDcosClusterFile(text, 'f'))).toMatchObject({
    masters: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
    agents: { private: ['10.0.1.1', '10.0.1.2'] },
    soakMs: 900_000,
    settleMs: 500,
  });
  expect(faultsOf(parseDcosClusterFile(text.replace('15m', 'long'), 'f'))).toEqual([
    expect.stringMatching(/^f:8 'soakMs' must be .* 15m/),
  ]);
});

test.each([
  ['ensemble: [ann@zk1, bob@zk2]', /^f:4 'ensemble\.1' has the user bob.* ann/],
  ['ensemble: [ann@zk1]\nssh: { user: bob }', /^f:4 'ensemble\.0' has the user ann.* bob/],
  ['ensemble: [zk1:2182]\nzookeeper: { clientPort: 2181 }', /^f:4 'ensemble\.0' has the port 2182.* 2181/],
  ['ensemble:\n  - zk1\n  - zk!', /^f:6 'ensemble\.1' is not valid: 'zk!'/],
  ['ensemble: [zk1]\nhosts: [{ address: zk1 zk2 }]', /^f:5 'hosts\.0\.address' must be one host/],
  ['ensemble: [zk1]\n\nTransport: ssh', /^f:6 .*'Transport' \(did you mean 'transport'\?\)/],
  ['', /^f:1 'ensemble' is missing/],
])('%j is refused with its line and its cause', (text, fault) => {
  expect(faultsOf(parseGivenFile(plain(text), 'f'))).toEqual([expect.stringMatching(fault)]);
});

const example = readFileSync(join(import.meta.dirname, '../../examples/succession.yaml'), 'utf8');

test.each([
  ['a byte order mark', `\ufeff${example}`],
  ['CRLF', example.replaceAll('\n', '\r\n')],
  ['UTF-16', utf16(example)],
  ['UTF-16 with the high byte first', utf16(example).swap16()],
  ['no-break spaces', example.replaceAll(' ', '\u00a0')],
])('a cluster file with %s is read and updated like a clean one', async (_, content) => {
  const file = saved(content);
  const read = async () => valueOf(parseGivenFile(valueOf(await readDocument(file)), file));
  const clean = valueOf(parseGivenFile(example, file));
  expect(await read()).toEqual(clean);
  const ensemble = [{ id: 1, address: '10.0.0.14' }];
  valueOf(await editDocument(file, (text) => withEnsemble(text, ensemble, file)));
  expect(await read()).toEqual({ ...clean, ensemble });
});

test('a no-break space in quotes, or within a path, stays', async () => {
  const file = saved(
    plain('ensemble: [zk1]\npaths:\n  configuration: /a\u00a0b\n  dataDirectory: "/c,\u00a0"'),
  );
  expect(valueOf(parseGivenFile(valueOf(await readDocument(file)), file)).paths).toEqual({
    configuration: '/a\u00a0b',
    dataDirectory: '/c,\u00a0',
  });
});

test.each([
  ' Se cret ',
  ' Se cret \n\n\n',
  '\ufeff Se cret \r\n \r\n',
  '\n Se cret \n',
  utf16(' Se cret \r\n'),
])('the password in %j keeps only its own blanks', async (content) =>
  expect(await readPasswordFile(saved(content))).toBe(' Se cret '),
);

test('a password file with two lines of text is refused without its text', async () => {
  const file = saved('first\nsecond\n');
  await expect(readPasswordFile(file)).rejects.toThrow(
    new Error(`${file} has 2 lines of text: keep only the line with the password`),
  );
});
