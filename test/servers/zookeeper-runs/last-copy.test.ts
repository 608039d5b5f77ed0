// The last copy of the data is on a host that is no member: in a seed, or in the backup of a replaced member.
// @module-tag long

import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { beginKilled } from '../../support/commands/command.js';
import { typeOffered } from '../../support/commands/offered.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

test('an abandoned run deletes its seed only while the ensemble has the data', async () => {
  const lab = await losingLab(members, ['zk4']);
  await lab.write('zk1', '/precious', 20);
  const kept = join(lab.dataOf('zk4'), 'succession-backup');
  const abandonAfter = async (event: () => Promise<void>): Promise<string> => {
    const apply = ['apply', '--cluster', lab.lab.clusterFile, '--replace', 'zk1=zk4', '--yes', '--no-backup'];
    await beginKilled(lab.home, { begins: 'step-done seed' }, apply).end;
    await event();
    const { status, out, err } = await lab.command(
      'runs',
      '--abandon',
      (await listRuns(lab.home)).at(-1) ?? '',
      '--force',
    );
    expect(status, err).toBe(0);
    expect(await lab.hostOf('zk4')).toMatchObject({ running: false, hasData: false });
    return out + err;
  };

  const usual = await abandonAfter(() => lab.write('zk1', '/later', 1));
  expect(existsSync(kept), usual).toBe(false);

  const said = await abandonAfter(async () => {
    await lab.order('kill', 'zk4');
    await lab.emptyDisks(...members);
    await lab.start(...members);
  });
  await typeOffered(lab.home, said, 'recover --from-backup', '--confirm', 'test');
  await lab.expectNodes(members, '/precious', 20);
  await typeOffered(lab.home, said, 'backups delete', '--confirm', 'test');
  expect(readdirSync(kept)).toEqual([]);
});

test('a backup that is not read is named, and the one on a replaced member restores the ensemble', async () => {
  const lab = await losingLab(members, ['zk4']);
  await lab.write('zk1', '/precious', 20);
  const { run } = finishedReport(await lab.command('apply', '--replace', 'zk1=zk4', '--yes', '-o', 'json'));
  const now = ['zk4', 'zk2', 'zk3'];
  await lab.order('kill', ...now);
  const broken = join(lab.dataOf('zk2'), 'succession-backup/20200101-000000-0000/version-2');
  mkdirSync(broken, { recursive: true });
  // Not even root can list a link to itself.
  symlinkSync('log.100000001', join(broken, 'log.100000001'));
  expect((await lab.command('recover', '--dry-run')).out).toMatch(
    /Not\s+recovered:\s+the\s+backup\s+20200101-000000-0000/,
  );

  await lab.emptyDisks(...now);
  for (const host of now)
    rmSync(join(lab.dataOf(host), 'succession-backup'), { recursive: true, force: true });
  await lab.recover('--from-backup', run, '--from-disk', 'zk1');
  await lab.expectNodes(now, '/precious', 20);
});
