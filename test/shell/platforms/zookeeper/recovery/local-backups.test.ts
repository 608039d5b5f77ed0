// Backups in the forms in which people keep them, made by the real tar. `recover` reads them as `verify` does.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { verifyBackup } from '../../../../../src/operations/verify-backup.js';
import { logFile } from '../../../../support/zookeeper/data-files.js';
import { dataFolderWith } from '../../../../support/zookeeper/history-files.js';
import { change, snapshotWith } from '../../../../support/zookeeper/tree-files.js';
import { run } from '../../../../support/commands/command.js';

const files = {
  'snapshot.1': snapshotWith({ '/a': {} }, 2),
  'log.1': logFile(change(1, 'create /a'), change(2, 'set /a')),
  'log.3': logFile(change(3, 'set /a')),
};
const manifest = JSON.stringify({
  schema: 'succession.backup/1',
  createdBy: 'succession 0.4.0',
  createdAt: 3000,
  cluster: 'west',
  platform: 'zookeeper',
  zookeeper: '3.8.0',
  members: [],
  member: 'zk1',
  last: { zxid: '0x3', foundIn: 'log', at: 3000 },
  files: Object.entries(files).map(([name, bytes]) => ({
    path: `version-2/${name}`,
    bytes: bytes.length,
    sha256: createHash('sha256').update(bytes).digest('hex'),
  })),
});

/** Runs `script` beside a version-2. It makes `b`. */
function madeBy(script: string): string {
  const folder = dataFolderWith(files);
  writeFileSync(join(folder, 'succession-backup.json'), manifest);
  writeFileSync(join(folder, 'old.snap'), snapshotWith({ '/a': {} }));
  execFileSync('sh', ['-ec', script], { cwd: folder, stdio: 'pipe' });
  return join(folder, 'b');
}

const split =
  'mkdir -p s/data s/datalog/version-2; mv version-2/log.* s/datalog/version-2; mv version-2 s/data';
const ours = 'tar czf b version-2 succession-backup.json';

test.each([
  ours,
  'tar czf b version-2',
  'tar cf b --format=pax -C version-2 .',
  `${split}; mv s b`,
  `${split}; ln -s .. s/loop; tar czf b s`,
  'mkdir -p b/log/version-2; mv version-2/log.* b/log/version-2; mv version-2 b; ln -s . b/loop',
  'mkdir -p succession-backup/r; cp -al version-2 succession-backup/r; tar czf b succession-backup version-2',
  'cp -r version-2 version-2.old; echo >version-2/._log.9; tar czf b version-2*',
])('whole: %s', async (script) => {
  expect(await verifyBackup({ file: madeBy(script) })).toMatchObject({
    kind: 'whole',
    verification: { last: { zxid: '0x3' } },
  });
});

test.each([
  ['mkdir b; cp version-2/snapshot.1 b/zk-backup.snap', 'damaged', /no transaction log.*"0x2"/],
  ['mkdir b; gzip <version-2/snapshot.1 >b/zk.gz', 'damaged', /no transaction log.*"0x2"/],
  ['gzip <version-2/snapshot.1 >b', 'damaged', /no transaction log.*"0x2"/],
  ['rm version-2/log.1; tar czf b version-2', 'damaged', /missing/],
  ['cp old.snap b', 'unusable', /does not tell its zxid/],
  ['mv version-2 b; mv b/snapshot.1 b/zk.snap', 'unusable', /only its former name/],
  [': >b', 'unusable', /is empty/],
  ['tar cz version-2 | head -c -4 >b', 'unusable', /is cut off/],
  ['tar c version-2 | head -c 9000 | gzip >b', 'unusable', /is cut off/],
  ['tar c version-2/snapshot.1 version-2/log.1 | head -c 1024 >b', 'unusable', /is cut off/],
  ['tar czf b -P --transform s,^,../, version-2', 'unusable', /leaves its folder/],
  ['tar czf b -P "$PWD/version-2"', 'unusable', /leaves its folder/],
  ['ln -s ../old.snap version-2/log.4; tar czf b version-2', 'unusable', /only a link/],
  ['tar cf b version-2; tar rf b version-2', 'unusable', /twice/],
  [`rm version-2/log.3; ${ours}`, 'unusable', /lacks version-2.log.3/],
  [`truncate -s 16 version-2/log.3; ${ours}`, 'unusable', /another checksum/],
  [`cp old.snap version-2/snapshot.3; ${ours}`, 'unusable', /does not name/],
  [
    'mkdir zk1 zk2; cp -r version-2 zk1; cp -r version-2 zk2; tar czf b zk?',
    'failed',
    /zk1.version-2 and zk2.version-2/,
  ],
  ['truncate -s 9M version-2/log.3; tar czSf b version-2', 'failed', /sparse/],
  ['truncate -s 9M version-2/log.3; tar czSf b --format=pax version-2', 'failed', /sparse/],
  ['truncate -s 15T version-2/log.3; tar c version-2/log.3 | head -c 9000 >b', 'failed', /free space/],
  ['mkfifo b', 'failed', /no file/],
  [':', 'failed', /ENOENT/],
])('%s: %s', async (script, kind, words) => {
  const outcome = await verifyBackup({ file: madeBy(script) });
  expect([outcome.kind, JSON.stringify(outcome)]).toEqual([kind, expect.stringMatching(words)]);
});

test('a stream is verified, and no file stays open', async () => {
  const file = madeBy(ours);
  const open = readdirSync('/dev/fd').length;
  expect(await verifyBackup({ file: { name: 'a pipe', chunks: createReadStream(file) } })).toMatchObject({
    verification: { verdict: 'whole', manifest: { cluster: 'west' } },
  });
  await expect.poll(() => readdirSync('/dev/fd').length).toBeLessThanOrEqual(open);
});

test('the command tells a backup from a plan, and `restore` leads to `recover`', async () => {
  const home = dataFolderWith({});
  expect(await run(home, 'verify', madeBy(ours))).toMatchObject({ status: 0 });
  expect(await run(home, 'verify', madeBy(`${ours}; truncate -s 99 b`))).toMatchObject({ status: 3 });
  expect((await run(home, 'restore', 'zk.tar.gz')).err).toContain('succession recover --from-file zk.tar.gz');
});
