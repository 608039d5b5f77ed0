// `succession help` with the real manual, and `succession explain` without a code.

import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { main, processTerminal } from '../../../src/cli/main.js';
import { readSections, readTopics } from '../../../src/cli/manual/pages.js';
import { askedAs } from '../../../src/cli/manual/search-words.js';
import { buildProgram } from '../../../src/cli/program.js';
import { explainedCodes, explanationsSchema } from '../../../src/output/status/failure-pages.js';

const docs = join(import.meta.dirname, '../../../docs');
const topics = readTopics();

async function typed(line: string, columns = 80) {
  const end = { out: '', err: '' };
  const status = await main(line.split(' '), {
    ...processTerminal(),
    env: { NO_COLOR: '1' },
    size: () => ({ columns, rows: 24 }),
    out: (text) => void (end.out += text),
    err: (text) => void (end.err += text),
  });
  return { status, ...end };
}

test('lists each command and each page for users, and no two have one name', async () => {
  const pages = readdirSync(docs, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /^(?!internals|examples|README).*\.md$/.test(file),
  );
  expect(topics.map(({ file }) => relative(docs, file))).toEqual(expect.arrayContaining(pages));
  const program = await buildProgram(processTerminal(), () => undefined, []);
  const names = [...program.commands.map((one) => one.name()), ...topics.map(({ name }) => name)];
  expect(new Set(names).size).toBe(names.length);
  const { status, out } = await typed('help');
  expect(status).toBe(0);
  expect(names.filter((name) => !out.includes(`\n  ${name} `))).toEqual([]);
});

test('--help has each command in the group of its job', async () => {
  const { out } = await typed('--help');
  expect(out).toMatch(
    /\nSave and recover data:\n {2}backup .*\n {2}backups .*\n {2}restore .*\n {2}recover /,
  );
  expect(out).not.toContain('\nCommands:');
});

test.for(topics)(
  '$name has all words and code of its file, and its links are commands that work',
  async ({ name, file }) => {
    const { status, out } = await typed(`help ${name}`);
    expect(status).toBe(0);
    const source = readFileSync(file, 'utf8');
    const shown = source.replaceAll(
      /<!--.*?-->|^!\[.*|^\[.*\]:\s.*(?:\n .*)?|\]\(.*?\)|\]\[.*?\]|```\w+/gm,
      ' ',
    );
    expect(shown.match(/[a-z]+/gi)?.filter((word) => !out.includes(word))).toEqual([]);
    const code = [...source.matchAll(/^ *```\w*\n(.*?)^ *```$/gms)].flatMap(([, lines = '']) =>
      lines.split('\n'),
    );
    expect(code.filter((line) => !out.includes(line.trim()))).toEqual([]);
    for (const line of new Set(out.match(/(?<=\(succession )help [^)]*/g)))
      expect((await typed(line)).out, line).toMatch(/^(?:.+\n){1,2}[=.-]+\n/);
  },
);

test('a section comes with its subsections, and is found by a word or by the path of an old message', async () => {
  const section = await typed('help install with-npm');
  expect(section.out).toMatch(/^With npm\n[^]*\nOther ways\n/);
  expect(section.out).not.toContain('Kerberos');
  for (const line of ['help Install With npm', 'help install npm', 'help docs/how-to/install.md#with-npm'])
    expect(await typed(line)).toEqual(section);
});

test.each([
  ['checks', 'newer-data'],
  ['failures', 'gate-limit'],
])('help %s %s has all words of explain, and the whole page is an index', async (topic, code) => {
  const wordsOf = async (line: string) => (await typed(line)).out.match(/[a-z]+/gi);
  expect(await wordsOf(`help ${topic} ${code}`)).toEqual(await wordsOf(`explain ${code}`));
  expect((await typed(`help ${topic}`)).out).not.toContain('Evidence:');
});

test('sentences and tables fit the window, and no command is broken', async () => {
  const { out } = await typed('help install if-npm-complains', 60);
  expect(out.split('\n').filter((line) => line.length > 60 || line.split('`').length % 2 === 0)).toEqual([]);
  expect(out).toContain('you see: `EALLOWGIT`\n  do this: npm 12');
});

test.each([
  ['disaster recovery', 'recover-a-lost-quorum'],
  ['point in time', 'back-up-and-restore'],
  ['deleted subtree', 'undo-a-deletion'],
  ['split brain', 'something-is-broken'],
  ['data loss', 'something-is-broken'],
  ['zookeeper is down', 'something-is-broken'],
  ['no leader', 'something-is-broken'],
  ['how do I restore a backup?', 'back-up-and-restore'],
  ['accidentally deleted znode', 'undo-a-deletion'],
  ['Unable to load database on disk', 'recover-a-dead-member'],
  ['recover quorom', 'recover-a-lost-quorum'],
  ['upgrade kubernetes', 'kubernetes change-a-setting-or-upgrade-zookeeper'],
  ['docs/how-to/kubernetes.md#remove-weights', 'statefulsets remove-weights'],
  // Only the cause or the remedy of the code has these words.
  ['garbage collectors', 'checks options-fail'],
  ['ZOOKEEPER-3320', 'checks election-port-closed'],
  ['catastrophic', 'recover-a-dcos-master'],
  ['Node Replacement from a Catastrophic Failure', 'recover-a-dcos-master'],
  ['expand', 'replace-a-dcos-master add-or-remove-masters'],
  ['3 to 5', 'replace-a-dcos-master add-or-remove-masters'],
  ['Expanding a 3-node Master Cluster to 5-nodes', 'replace-a-dcos-master add-or-remove-masters'],
])('a search for %s has %s among its first three results', async (words, topic) => {
  expect((await typed(`help ${words}`)).out.split('\n').slice(1, 4).join('\n')).toContain(
    `succession help ${topic}`,
  );
});

test.each([
  ['who deleted', 'look-into-the-data who-deleted-this-znode'],
  ['ClickHouse', 'applications'],
  ['tutroial', 'tutorial'],
  ['move data directory', 'rolling-restart move-the-data-to-another-disk'],
  ['3 to 5', 'replace-a-dcos-master add-or-remove-masters'],
  ['from 3 to 5 servers', 'change-members'],
  ['pods are not starting', 'kubernetes'],
  ['swapping a ZooKeeper node', 'change-members'],
  ['swapping a master node', 'replace-a-dcos-master'],
  ['rotating the SSL certs', 'renew-certificates'],
  ['add an alert', 'check-an-ensemble'],
  // Two words count together, also with others between them.
  ['add one more server', 'change-members'],
  ['get a removed znode back', 'undo-a-deletion'],
  ["a follower won't come up", 'recover-a-dead-member'],
  ['is it backed up?', 'back-up-and-restore'],
  ['3.6.3 to 3.8.4', 'upgrade'],
  // The job counts, and not a label, an application, or a word that a heading has by chance.
  ['Bug: old snapshots are not purged', 'checks no-autopurge'],
  ['upgrade the ensemble of Kafka', 'upgrade'],
  ['give the servers more RAM', 'rolling-restart raise-the-heap-or-change-a-java-option'],
  // The log's message has no page of its own.
  ['down, connection refused', 'something-is-broken'],
])('a search for %s has %s first', async (words, place) => {
  expect((await typed(`help ${words}`)).out.split('\n')[1]).toBe(`  succession help ${place}`);
});

test('a search lists no section below its own page', async () => {
  const { out } = await typed('help rolling restart');
  expect(out.match(/help rolling-restart.*/g)).toEqual(['help rolling-restart']);
});

test('each place with further search words is in the manual', () => {
  const places = topics.flatMap(({ name, file }) => [
    name,
    ...readSections(file).map(({ anchor }) => `${name} ${anchor}`),
  ]);
  expect(Object.keys(askedAs).filter((place) => !places.includes(place))).toEqual([]);
});

test.each([
  ['help aplpy', 'Did you mean apply?'],
  ['help ???', '`succession help` lists'],
])('%s is refused', async (line, hint) => {
  const { status, out, err } = await typed(line);
  expect({ status, out }).toEqual({ status: 2, out: '' });
  expect(err).toContain(hint);
});

test.each(['apply', 'apply --details', 'lab', 'lab up'])(
  'help %s has the help of that command',
  async (words) => {
    const { status, out } = await typed(`help ${words}`);
    expect(status).toBe(0);
    expect(out).toContain((await typed(`${words} --help`)).out);
  },
);

test('explain without a code lists all codes', async () => {
  const { status, out } = await typed('explain');
  expect(status).toBe(0);
  expect(explainedCodes.filter((code) => !out.includes(`\n  ${code} `))).toEqual([]);
  const { explanations } = explanationsSchema.parse(JSON.parse((await typed('explain -o json')).out));
  expect(explanations.map(({ code }) => code)).toEqual(explainedCodes);
});

test('help ignores the output format of a monitor', async () => {
  expect(await typed('-o nagios help status')).toEqual(await typed('help status'));
});
