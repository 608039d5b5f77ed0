// The move of a stopped server's files, in a real shell on real folders. test/shell/ has the whole step.

import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakePlatform, put } from '../../../../test/support/zookeeper/fake-host.js';
import { contentOf, keptIn, putFiles } from '../../../../test/support/zookeeper/folder-content.js';
import { lost, without } from '../../../../test/support/zookeeper/recorded-histories.js';
import { localTransport } from '../../../remote/local.js';
import { shellFile } from '../../../remote/shell-file.js';
import { movableLibrary } from '../actions/new-folders.js';
import { runScript } from '../actions/run-script.js';
import { viewOf } from '../managers/host-view.js';

const moveFiles = shellFile(new URL('./move-files.sh', import.meta.url))({});
const logName = 'log.100000001';
const [snapshots, logs] = [without(lost, logName), { [logName]: lost[logName] ?? '' }];

/** A server with the files `lost` in the folder `data`. All names are those of folders in its home. */
function stoppedServer() {
  const { cluster, home } = fakePlatform();
  const at = (...names: string[]): string => join(home('10.0.0.1'), ...names);
  const zooCfg = (data: string, log: string): string => `dataDir=${at(data)}\ndataLogDir=${at(log)}\n`;
  putFiles(at('data/version-2'), lost);
  putFiles(at(), { 'data/myid': '1\n', 'conf/zoo.cfg': zooCfg('data', 'data') });
  const hosts = { cluster, transport: localTransport(), signal: new AbortController().signal };
  // A real `sync` waits for all other tests that write.
  const run = async (...lines: string[]) => {
    const script = [movableLibrary(new Map([['preAllocSize', '1']])), moveFiles, 'sync() { :; }', ...lines];
    return (await runScript({ hosts, host: viewOf(cluster, '10.0.0.1') }, script)).kind;
  };
  const prepare = (data: string, log: string): string => `zoo_cfg=${btoa(zooCfg(data, log))}; prepare_move`;
  return {
    at,
    run,
    prepare,
    name: (data: string, log: string) => put(at('conf/zoo.cfg'), zooCfg(data, log)),
    names: (data: string, log: string) => readFileSync(at('conf/zoo.cfg'), 'utf8') === zooCfg(data, log),
    filesIn: (...folders: string[]) => folders.map((folder) => contentOf(at(folder, 'version-2'))),
  };
}

test('the files and myid move, and the former files are kept', async () => {
  const { at, run, prepare, names, filesIn } = stoppedServer();
  expect(await run(prepare('new', 'new-log'), 'move_files')).toBe('done');
  expect([names('new', 'new-log'), filesIn('data', 'new', 'new-log')]).toEqual([true, [{}, snapshots, logs]]);
  expect(keptIn(at('data'))).toEqual([lost]);
  expect(['data', 'new'].filter((folder) => existsSync(at(folder, 'myid')))).toEqual(['new']);
});

test('if only the logs move, the kept disk is whole all the same', async () => {
  const { at, run, prepare, filesIn } = stoppedServer();
  expect(await run(prepare('data', 'new-log'), 'move_files')).toBe('done');
  expect([filesIn('data', 'new-log'), keptIn(at('data'))]).toEqual([[snapshots, logs], [lost]]);
  expect(existsSync(at('data/succession.former'))).toBe(true);
});

/** Runs `fault` after the copy of the log, which is `$duplicate`. */
const afterCopy = (fault: string): string =>
  `cp() { command cp "$@" || return; case "$*" in *new-log*) ${fault} ;; esac; }`;

test.each([
  ['a copy is reported as failed', afterCopy('return 1')],
  ['a copy differs', afterCopy('echo >>"$duplicate"')],
  ['the server has written meanwhile', afterCopy('touch -d @1000 "$original"')],
  ['the server runs again', 'alive() { :; }; stop_server() { :; }'],
])('zoo.cfg and the files stay if %s', async (_, fault) => {
  const { run, prepare, names, filesIn } = stoppedServer();
  expect(await run(prepare('data', 'new-log'), fault, 'move_files')).toBe('failed');
  expect([names('data', 'data'), filesIn('data', 'new-log')]).toEqual([true, [lost, {}]]);
});

test.each([
  ['a log', `new/version-2/${logName}`],
  ['another myid', 'new/myid'],
])('a new folder with %s is refused after the stop, and also before it', async (_, path) => {
  const { at, run, prepare } = stoppedServer();
  const appears = `printf theirs >"\${data%/*}/${path}"`;
  expect(await run(prepare('new', 'new'), appears, 'move_files')).toBe('failed');
  expect(await run(prepare('new', 'new'))).toBe('failed');
  expect(readFileSync(at(path), 'utf8')).toBe('theirs');
});

test('no files move from other folders than those that zoo.cfg names', async () => {
  const { run, prepare, name } = stoppedServer();
  name('data', 'elsewhere');
  expect(await run(prepare('new', 'new'))).toBe('failed');
});

/** A move from `data` to `new` and `new-log`, which was killed after its copies. Its kept disk was deleted since. */
function killedMove() {
  const server = stoppedServer();
  const { at } = server;
  const record = [at('data'), at('data'), at('new'), at('new-log'), 'disk-1', ...Object.keys(lost), ''];
  putFiles(at('new/version-2'), snapshots);
  putFiles(at('new-log/version-2'), logs);
  for (const folder of ['data', 'new'])
    putFiles(at(folder), { myid: '1\n', 'succession.former': '', 'succession.moving': record.join('\n') });
  return server;
}

test.each([
  ['the former folders', 'data', 'data', [lost, {}, {}], []],
  ['the new folders', 'new', 'new-log', [{}, snapshots, logs], [lost]],
  ['the new dataDir and a third folder', 'new', 'other', [lost, snapshots, logs], []],
  ['the former dataDir and a third folder', 'data', 'other', [lost, snapshots, logs], []],
])('the files after a killed move, if zoo.cfg names %s', async (_, data, log, files, kept) => {
  const { at, run, name, filesIn } = killedMove();
  name(data, log);
  expect(await run('settle_move')).toBe('done');
  expect([filesIn('data', 'new', 'new-log'), keptIn(at('data'))]).toEqual([files, kept]);
  expect(['myid', 'succession.former'].map((own) => existsSync(at(data, own)))).toEqual([true, true]);
});

test('the former myid stays if the new one is a link to it', async () => {
  const { at, run, name } = killedMove();
  rmSync(at('new/myid'));
  symlinkSync(at('data/myid'), at('new/myid'));
  name('new', 'new-log');
  expect([await run('settle_move'), existsSync(at('new/myid'))]).toEqual(['done', true]);
});
