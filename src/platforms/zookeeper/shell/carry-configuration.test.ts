// No file of the operator is lost when a zoo.cfg goes to the next release. test/shell/ has whole upgrades.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakePlatform } from '../../../../test/support/zookeeper/fake-host.js';
import { contentOf, putFiles } from '../../../../test/support/zookeeper/folder-content.js';
import { localTransport } from '../../../remote/local.js';
import { shellFile } from '../../../remote/shell-file.js';
import { runScript } from '../actions/run-script.js';
import { viewOf } from '../managers/host-view.js';

const carry = shellFile(new URL('./carry-configuration.sh', import.meta.url), ['set_keys', 'default_keys']);

type Texts = Readonly<Record<string, string>>;

/** The files of `conf` after a script. `$home/former` is the folder of the former release. */
async function confAfter(conf: Texts, script: string): Promise<Texts> {
  const { cluster, home } = fakePlatform();
  const folder = home('10.0.0.1');
  putFiles(folder, { 'former/zoo.cfg': 'ours=1\n', 'former/java.env': 'ours', 'data/myid': '1\n' });
  putFiles(join(folder, 'conf'), conf);
  const hosts = { cluster, transport: localTransport(), signal: new AbortController().signal };
  const outcome = await runScript({ hosts, host: viewOf(cluster, '10.0.0.1') }, [
    carry({ set_keys: 'ours', default_keys: '' }),
    'sync() { :; }; home=${data%/*}; stamp=run',
    script,
  ]);
  expect(outcome.kind).toBe('done');
  const files = Object.entries(contentOf(folder, 'conf'));
  return Object.fromEntries(files.map(([name, bytes]) => [name, String(bytes)]));
}

const upgrade = `next=$configuration configuration=$home/former/zoo.cfg
record_configuration
configuration=$next
carry_configuration`;

test('the files of a release without a zoo.cfg stay under unused names', async () => {
  expect(await confAfter({ 'java.env': 'edited', 'java.env.orig': 'shipped' }, upgrade)).toEqual({
    'zoo.cfg': 'ours=1\n',
    'zoo.cfg.copied': '',
    'java.env': 'ours',
    'java.env.orig': 'shipped',
    'java.env.2.orig': 'edited',
  });
});

test('a prepared zoo.cfg only gets our lines', async () => {
  expect(await confAfter({ 'zoo.cfg': 'dataDir=/theirs\n' }, upgrade)).toEqual({
    'zoo.cfg': 'dataDir=/theirs\nours=1\n',
  });
});

const elsewhere = 'configuration=$home/former/zoo.cfg';

test.each([
  ['a copy that it leaves', { 'zoo.cfg.copied': '' }, elsewhere, 'zoo.cfg.undone'],
  ['a prepared file that it leaves', {}, elsewhere, 'zoo.cfg'],
  ['a copy that the server still reads', { 'zoo.cfg.copied': '' }, ':', 'zoo.cfg'],
])('after a rollback, the name of %s', async (_, mark, command, name) => {
  const script = `left=$(readlink -f "$configuration"); ${command}; set_copy_aside "$left"`;
  expect(await confAfter({ 'zoo.cfg': 'text', ...mark }, script)).toMatchObject({ [name]: 'text' });
});
