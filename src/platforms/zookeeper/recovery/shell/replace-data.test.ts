// The scripts with which a recovery keeps and replaces a disk, in a real shell on real folders.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakeHostView } from '../../../../../test/support/zookeeper/fake-host.js';
import { contentOf, keptIn, putFiles } from '../../../../../test/support/zookeeper/folder-content.js';
import type { Files } from '../../../../../test/support/zookeeper/history-files.js';
import { lost, served, without } from '../../../../../test/support/zookeeper/recorded-histories.js';
import { shellFile, type ShellPart } from '../../../../remote/shell-file.js';
import { type RecoveryHosts, recoveryScript } from '../../../../servers/recovery/run-on-hosts.js';
import { PosixChecksum } from '../../../../servers/host/posix-checksum.js';

function script(name: string, values: Record<string, string | number | string[]> = {}): ShellPart {
  return shellFile(
    new URL(`../../../../servers/recovery/shell/${name}`, import.meta.url),
    Object.keys(values),
  )(values);
}

const replace = [
  script('new-data.sh', { epoch: 1003, added_log: '' }),
  shellFile(new URL('./replace-data.sh', import.meta.url))({}),
];
const source = without(served, 'currentEpoch', 'acceptedEpoch');
const recovered = { ...source, currentEpoch: Buffer.from('1003'), acceptedEpoch: Buffer.from('1003') };
const arrived = { 'succession-recovery/run/complete': '' };
const running = { '../run': `${process.pid}\n` };
const ofOther = { 'succession.recovery': 'other\n' };

/** A survivor with the files `lost`, which the recovery `run` has claimed, and to which it has copied `source`. */
function survivor(further: Files = {}) {
  const host = fakeHostView();
  const data = host.dataDirectory;
  putFiles(join(data, 'version-2'), lost);
  putFiles(join(data, 'succession-recovery/run'), source);
  putFiles(data, { 'succession.recovery': 'run\n', ...further });
  const input = ['tickTime=2000\n', '', '1\n', 'run/1'].map((text) => `${btoa(text)}\n`).join('');
  return {
    data,
    run: (...parts: ShellPart[]) =>
      spawnSync('sh', ['-c', recoveryScript({ run: 'run' } as RecoveryHosts, host, parts)], { input }).status,
    files: () => ({ present: contentOf(data, 'version-2'), kept: keptIn(data) }),
  };
}

test('a disk is kept, and replaced only once', () => {
  const { data, run, files } = survivor(arrived);
  expect([run(script('keep-disk.sh')), files()]).toEqual([0, { present: lost, kept: [lost] }]);
  for (const turn of ['first', 'repeated'])
    expect([run(replace), files()], turn).toEqual([0, { present: recovered, kept: [lost] }]);
  expect(contentOf(data, 'succession-backup/run/version-2')).toEqual(lost);
});

test('files that the run has not kept are kept now, but not as its backup', () => {
  const { data, run, files } = survivor(arrived);
  expect([run(replace), files()]).toEqual([0, { present: recovered, kept: [lost] }]);
  expect(existsSync(join(data, 'succession-backup/run'))).toBe(false);
});

test('a killed replacement marks the disk, and the next one keeps the files that have moved', () => {
  const { data, run, files } = survivor(arrived);
  const dying = `find() { case "$*" in *'log.* -exec mv'*) kill -9 $$; exit 1 ;; esac; command find "$@"; }`;
  expect(run(dying, replace)).not.toBe(0);
  expect(readFileSync(join(data, 'succession.replacing'), 'utf8')).toBe('run\n');
  expect([run(script('keep-disk.sh')), files().kept]).toEqual([0, [lost]]);
  expect([run(replace), files()]).toEqual([0, { present: recovered, kept: [lost] }]);
});

test.each<[string, Files, ShellPart]>([
  ['replaced before the copy is complete', {}, replace],
  ['replaced while its server runs', { ...arrived, ...running }, replace],
  ['replaced after another recovery has taken over', { ...arrived, ...ofOther }, replace],
  ['kept while its server runs', running, script('keep-disk.sh')],
  ['kept after another recovery has taken over', ofOther, script('keep-disk.sh')],
])('a disk is not %s', (_, further, step) => {
  const { run, files } = survivor(further);
  expect([run(step), files()]).toEqual([20, { present: lost, kept: [] }]);
});

test.each([
  ['claim-host.sh', { takes_over: 'earlier' }, 20],
  ['begin-copy.sh', {}, 20],
  ['release-host.sh', {}, 0],
])('%s leaves the mark and the copy of another recovery', (name, values, status) => {
  const { data, run } = survivor(ofOther);
  expect(run(script(name, values))).toBe(status);
  expect(readFileSync(join(data, 'succession.recovery'), 'utf8')).toBe('other\n');
  expect(contentOf(data, 'succession-recovery/run')).toEqual(source);
});

test.each([
  ['its source', served, true],
  ['another file of that size', lost, false],
])('a copy with the checksum of %s is complete', (_, files, isComplete) => {
  const { data, run } = survivor();
  const checksum = new PosixChecksum();
  checksum.add(Buffer.from(files['log.100000001'] ?? ''));
  run(script('end-copy.sh', { checksums: [`log.100000001 ${checksum.text()}`] }));
  expect(existsSync(join(data, 'succession-recovery/run/complete'))).toBe(isComplete);
});

test.each([16, 100])('a log that is sent from byte %i ends at the cut', (from) => {
  const { data, run } = survivor();
  const part = script('file-part.sh', {
    file: join(data, 'version-2/log.100000001'),
    from,
    to: 300,
    arrived: 0,
  });
  run(part, 'file_rest >"$data/sent"');
  const log = Buffer.from(lost['log.100000001'] ?? '');
  expect(readFileSync(join(data, 'sent'))).toEqual(
    Buffer.concat([log.subarray(0, 16), log.subarray(from, 300)]),
  );
});
