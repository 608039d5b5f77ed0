// Commands that Succession offers are typed as printed, in the state in which it offers them. Other files have the
// commands after a loss: advice, broken-members, lost-disks and recover-losing-states.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { cases, sweep } from '../../support/all-cases.js';
import { begin, beginKilled, run } from '../../support/commands/command.js';
import { offeredIn, typeOffered } from '../../support/commands/offered.js';
import { standInProgram } from '../../support/stand-in-program.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

test('a finished run offers the opposite change, the former settings, and its backup', sweep, async () => {
  const lab = await losingLab(members, ['zk4']);
  await lab.write('zk1', '/before', 10);
  const change = finishedReport(await lab.command('apply', '--replace', 'zk1=zk4', '--yes', '-o', 'json'));
  const afterChange = (await run(lab.home, 'rollback', change.run)).err;
  expect(afterChange).toContain('before a former member returns');
  await lab.order('wipe', 'zk1');
  await typeOffered(lab.home, afterChange, 'apply --replace zk4=zk1', '--yes', '--no-backup');
  await lab.expectNodes(members, '/before', 10);

  const setting = ['--restart', '--set', 'maxClientCnxns=70', '--yes', '-o', 'json'];
  const restart = finishedReport(await lab.command('apply', ...setting));
  const afterRestart = (await run(lab.home, 'rollback', restart.run)).err.replace('FORMER_VALUE', '60');
  await typeOffered(
    lab.home,
    afterRestart,
    'apply --restart --set maxClientCnxns=60',
    '--yes',
    '--no-backup',
  );

  await lab.write('zk1', '/later', 1);
  const report = (await run(lab.home, 'show', restart.run, '--details')).out;
  expect(offeredIn(report, 'recover')).toEqual(offeredIn(afterRestart, 'recover'));
  await typeOffered(lab.home, afterRestart, 'recover --from-backup', '--confirm', 'test');
  await lab.expectNodes(members, '/before', 10);
  expect(await lab.namesOn('zk1', '/')).not.toContain('later');
});

test('a stopped member is started, and the run is watched and approved', sweep, async () => {
  const lab = await losingLab(members);
  await lab.order('kill', 'zk1');
  await lab.serving('zk2', 'zk3');
  const start = offeredIn((await lab.command('status')).out, 'apply --restart zk1');
  const apply = begin(lab.home, [...start, '--yes', '--no-backup', '--soak', '10m']);
  onTestFinished(() => void apply.child.kill('SIGKILL'));
  const state = async () =>
    statusSchema.parse(JSON.parse((await lab.command('status', '-o', 'json')).out)).openRun?.state;
  await expect.poll(state, { timeout: 120_000, interval: 1000 }).toBe('soak');

  const locked = await lab.command('apply', '--restart', 'zk2', '--yes');
  expect(locked.status, locked.err).toBe(6);
  const watch = begin(lab.home, offeredIn(locked.err, 'watch'));
  onTestFinished(() => void watch.child.kill());
  const address = await new Promise<Buffer>((resolve) => watch.child.stdout?.once('data', resolve));
  expect(String(address)).toMatch(/^http:\/\/127\.0\.0\.1:/);

  await typeOffered(lab.home, locked.err, 'approve');
  expect(await apply.end).toMatchObject({ status: 0 });
  await lab.serving(...members);
});

test('without a quorum, the start that status names first brings all data back', async () => {
  const lab = await losingLab(members);
  await lab.write('zk3', '/before', 10);
  await lab.emptyDisks('zk1');
  await lab.order('kill', 'zk2');
  const first = async () =>
    statusSchema.parse(JSON.parse((await lab.command('status', '-o', 'json')).out)).next?.[0]?.purpose;
  await expect.poll(first, { timeout: 30_000 }).toBe('first start the service on zk2 by hand, and check');
  const [, line = ''] = /by hand, and check:\n(.*)\n/.exec((await lab.command('status')).out) ?? [];
  execFileSync('sh', ['-c', line], { stdio: 'ignore' });
  await lab.serving('zk2', 'zk3');
  await lab.expectNodes(['zk2', 'zk3'], '/before', 10);
});

test('a run whose lock was released elsewhere offers status, and goes on by force', sweep, async () => {
  const lab = await losingLab(members);
  const change = ['apply', '--cluster', lab.lab.clusterFile, '--restart', '--yes', '--no-backup'];
  await beginKilled(lab.home, { begins: 'step-done restart' }, change).end;
  const elsewhere = join(lab.home, 'other');
  await typeOffered(elsewhere, (await run(elsewhere, ...change)).err, 'runs --abandon', '--force');

  const refused = await run(lab.home, 'resume');
  expect(refused.err).toContain("no longer has the cluster's lock");
  await typeOffered(lab.home, refused.err, 'status');
  finishedReport(await typeOffered(lab.home, refused.err, 'resume', '-o', 'json'));
});

test.each(
  cases([['resume --down', ['resume', '--down', 'zk1', '--yes']]], [['its end', ['runs', '--abandon']]]),
)('a rebuild that is left as a seed by %s is repeated with the printed command', async (_, words) => {
  const lab = await losingLab(members);
  await lab.write('zk2', '/before', 10);
  await lab.emptyDisks('zk1');
  await lab.serving('zk2', 'zk3');
  const change = ['apply', '--cluster', lab.lab.clusterFile, '--rebuild', 'zk1', '--yes', '--no-backup'];
  await beginKilled(lab.home, { begins: 'step-done seed' }, change).end;
  if (words[0] === 'resume') {
    await lab.order('kill', 'zk1');
    const { err } = await run(lab.home, 'rollback');
    expect(err).toMatch(/resume \S+ --down zk1/);
    expect(err).not.toMatch(/rollback \S+ --down/);
  }
  const ended = await run(lab.home, ...words, (await listRuns(lab.home)).at(-1) ?? '');
  expect(ended.status, ended.err).toBe(0);

  await typeOffered(
    lab.home,
    (await lab.command('status')).out,
    'apply --rebuild zk1',
    '--yes',
    '--no-backup',
  );
  await lab.expectNodes(members, '/before', 10);
  expect((await lab.command('status')).out).toContain('The ensemble tolerates 1 failure');
});

test('a member that a rollback has given up comes back with its data, and starts at boot again', async () => {
  const lab = await losingLab(members);
  await lab.write('zk2', '/before', 10);
  const stopped = await lab.command(
    'apply',
    '--restart',
    '--while-stopped',
    'exit 1',
    '--yes',
    '--no-backup',
  );
  const [, name, , host = ''] = offeredIn(stopped.err.replace(/resume.*/g, ''), 'rollback');
  const { out } = await typeOffered(lab.home, stopped.err, `rollback ${name} --down`, '--yes');
  const status = (await typeOffered(lab.home, out, 'status')).out;
  expect(out + status).not.toContain('--rebuild');
  await typeOffered(lab.home, status, `apply --restart ${host}`, '--yes', '--no-backup');
  await lab.expectNodes(members, '/before', 10);
  expect(await lab.hostOf(host)).toMatchObject({ enabled: true });
});

test('a member whose checks hang is replaced', async () => {
  const lab = await losingLab(members, ['zk4']);
  await lab.write('zk2', '/before', 10);
  const hanging = (await lab.leaderOf(members)) === 'zk1' ? 'zk2' : 'zk1';
  standInProgram(
    'stat',
    `case "$*" in -f*${lab.dataOf(hanging)}*) exec sleep 100 ;; esac; PATH=\${PATH#*:} exec stat "$@"`,
  );
  expect((await lab.command('status')).out).toContain(`${hanging} was not read`);
  finishedReport(await lab.command('apply', '--replace', `${hanging}=zk4`, '--yes', '-o', 'json'));
  await lab.expectNodes(['zk4'], '/before', 10);
  expect(await lab.hostOf(hanging)).toMatchObject({ running: false, enabled: false, hasData: true });
});

test('status names a recovery that has ended its process after the start of the servers, before it took the lock', async () => {
  const lab = await losingLab(members);
  await lab.write('zk3', '/before', 10);
  await lab.emptyDisks('zk1', 'zk2');
  const recover = ['recover', '--cluster', lab.lab.clusterFile, '--confirm', 'test'];
  await expect.poll(() => lab.leaderOf(members), { timeout: 30_000 }).toBe('none');
  const killed = await beginKilled(lab.home, { begins: 'task-done start-all' }, recover).end;
  expect(killed.signal, killed.err).toBe('SIGKILL');
  await lab.serving(...members);
  const { out } = await lab.command('status');
  expect(out).not.toContain('lock');
  expect(out).toMatch(/The recovery \S+ was interrupted/);
  finishedReport(await typeOffered(lab.home, out, 'resume', '-o', 'json'));
  expect((await lab.command('status')).out).not.toContain('recovery');
});
