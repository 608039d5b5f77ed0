// The scripts that delete and shorten backups, in a real shell on real folders.

import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeHostView } from '../../../../../../test/support/zookeeper/fake-host.js';
import { contentOf, putFiles } from '../../../../../../test/support/zookeeper/folder-content.js';
import { early, lost, without } from '../../../../../../test/support/zookeeper/recorded-histories.js';
import { shellFile, type ShellPart } from '../../../../../remote/shell-file.js';
import { fileLibraries } from '../../../../../servers/actions/change-scripts.js';
import { backupsLibrary } from '../../../../../servers/storage/copies/backup-folder.js';
import { hostScript } from '../../../../../servers/member/host-script.js';

const copyFiles = shellFile(
  new URL('../../../../../servers/backup/before-run/shell/copy-data-files.sh', import.meta.url),
  ['obsolete', 'outdated', 'run', 'stays'],
);
const endBackup = shellFile(new URL('./end-backup.sh', import.meta.url), ['run']);

/** A member with the files `lost`, a backup `old`, and a kept disk. */
function member() {
  const host = fakeHostView();
  const backups = join(host.dataDirectory, 'succession-backup');
  putFiles(join(host.dataDirectory, 'version-2'), lost);
  putFiles(join(backups, 'old/version-2'), without(early, 'currentEpoch'));
  putFiles(join(backups, 'disk-1'), { 'kept-by-recovery': '' });
  const run = (script: ShellPart, input = 'snapshot.0\nlog.100000001\n') =>
    spawnSync('sh', ['-c', hostScript(host, fileLibraries(), backupsLibrary, script)], { input }).status;
  return { backups, run };
}

test.each(['obsolete', 'outdated'])('a kept disk stays even if it is named as %s', (list) => {
  const { backups, run } = member();
  expect(
    run(copyFiles({ obsolete: [], outdated: [], [list]: ['disk-1', 'old'], run: 'new', stays: false })),
  ).toBe(0);
  expect(readdirSync(backups)).toEqual(['disk-1', 'new']);
  expect(contentOf(backups, 'new/version-2')).toEqual(without(lost, 'currentEpoch', 'acceptedEpoch'));
});

test('the backup from before a point of no return stays even if it is named as outdated', () => {
  const { backups, run } = member();
  run(copyFiles({ obsolete: [], outdated: [], run: 'last', stays: true }), 'snapshot.0\n');
  run(copyFiles({ obsolete: [], outdated: ['last', 'old'], run: 'new', stays: false }), 'snapshot.0\n');
  expect(readdirSync(backups)).toEqual(['disk-1', 'last', 'new']);
});

test('after a move, a former folder loses only backups, and none if another server has it now', () => {
  const { backups, run } = member();
  const data = dirname(backups);
  const [ours, theirs] = [`${data}-former`, `${data}-given-away`];
  putFiles(data, { myid: '1', 'succession.former': `${ours}\n${theirs}\n` });
  putFiles(theirs, { myid: '2', 'succession-backup/c/version-2/snapshot.0': '' });
  putFiles(join(ours, 'succession-backup'), { 'a/version-2/snapshot.0': '', 'b/version-2/currentEpoch': '' });
  run(copyFiles({ obsolete: [], outdated: ['a', 'b', 'c'], run: 'new', stays: false }), 'snapshot.0\n');
  expect([ours, theirs].map((one) => readdirSync(join(one, 'succession-backup')))).toEqual([['b'], ['c']]);
});

test('after a failed copy, the outdated backup stays, and no half backup does', () => {
  const { backups, run } = member();
  expect(
    run(copyFiles({ obsolete: [], outdated: ['old'], run: 'new', stays: false }), 'snapshot.0\nlog.5\n'),
  ).toBe(20);
  expect(readdirSync(backups)).toEqual(['disk-1', 'old']);
});

test('the copy of a log ends before the first byte that the server has written meanwhile', () => {
  const { backups, run } = member();
  const [copied, written] = [
    Buffer.from(early['log.100000001'] ?? ''),
    Buffer.from(lost['log.100000001'] ?? ''),
  ];
  const lateWrite = `cp "$data/$backups/old/version-2/log.100000001" "$log/copied"
nice() { if [ "$1" = cp ]; then cp "$log/copied" "$4"; else command -p "$@"; fi; }`;
  expect(
    run([lateWrite, copyFiles({ obsolete: [], outdated: [], run: 'new', stays: false })], 'log.100000001\n'),
  ).toBe(0);
  const shared = copied.subarray(
    0,
    copied.findIndex((byte, at) => byte !== written[at]),
  );
  expect(contentOf(backups, 'new/version-2')).toEqual({ 'log.100000001': shared });
});

test('a repeated end of a carried backup leaves that backup', () => {
  const { backups, run } = member();
  putFiles(join(backups, 'new.partial/version-2'), early);
  expect([run(endBackup({ run: 'new' })), run(endBackup({ run: 'new' }))]).toEqual([0, 0]);
  expect(contentOf(backups, 'new/version-2')).toEqual(early);
});
