// For each kind of `NextCommand`, a state in which Succession offers it. The printed line goes through a shell, and runs.
// The operator uses --home and --cluster, so a line that has lost one of them finds neither the run nor the cluster.
// @module-tag long

import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { NextCommand } from '../../../src/engine/contract/next-command.js';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { begin, beginKilled, run } from '../../support/commands/command.js';
import { offeredIn, typeOffered } from '../../support/commands/offered.js';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];
const quickly = ['--yes', '--no-backup'];

async function operatorsDesk() {
  const lab = await losingLab(members, ['zk4']);
  await lab.write('zk3', '/before', 10);
  const [emptyHome, file] = [join(lab.home, 'empty'), join(lab.home, 'west 1.yaml')];
  symlinkSync(lab.lab.clusterFile, file);
  const say = async (...words: readonly string[]): Promise<string> => {
    const { out, err } = await run(emptyHome, '--home', lab.home, ...words);
    return `${out}\n${err}`;
  };
  const ask = (...words: readonly string[]): Promise<string> => say(...words, '--cluster', file);
  const newestRun = async (): Promise<string> => (await listRuns(lab.home)).at(-1) ?? '';
  return {
    ...lab,
    say,
    ask,
    newestRun,
    begin: (...words: readonly string[]) => {
      const running = begin(emptyHome, words);
      onTestFinished(() => void running.child.kill('SIGKILL'));
      return running;
    },
    type: (text: string, beginning: string, ...consent: readonly string[]) =>
      typeOffered(emptyHome, text, beginning, ...consent),
    killAfter: (begins: string, ...change: readonly string[]) =>
      beginKilled(lab.home, { begins }, ['apply', '--cluster', file, ...change, ...quickly]).end,
    /** What `status` prints once the ensemble has noticed the fault. */
    statusWith: async (command: string): Promise<string> => {
      let text = '';
      await expect.poll(async () => (text = await ask('status')), { timeout: 60_000 }).toContain(command);
      return text;
    },
    expectWhole: async (): Promise<void> => {
      await lab.serving(...members);
      await lab.expectNodes(members, '/before', 10);
    },
  };
}

type Desk = Awaited<ReturnType<typeof operatorsDesk>>;

async function stoppedMember(desk: Desk): Promise<void> {
  await desk.order('kill', 'zk1');
  await desk.serving('zk2', 'zk3');
  const status = await desk.statusWith('apply --restart zk1');
  expect(status).not.toContain('--rebuild');
  const deep = await desk.type(status, 'status --deep');
  await desk.type(deep.out, 'apply --restart zk1', ...quickly);
}

async function emptiedMember(desk: Desk): Promise<void> {
  await desk.emptyDisks('zk1');
  await desk.serving('zk2', 'zk3');
  const status = await desk.statusWith('apply --rebuild zk1');
  expect(status).not.toContain('--restart zk1');
  await desk.type(status, 'apply --rebuild zk1', ...quickly);
}

async function killedRuns(desk: Desk): Promise<void> {
  for (const way of ['resume', 'rollback', 'runs --abandon']) {
    await desk.killAfter('step-done restart', '--restart');
    await desk.type(await desk.ask('apply', '--restart', ...quickly), way);
    expect(await desk.ask('status')).not.toContain('lock');
  }
}

async function soakingRun(desk: Desk): Promise<void> {
  const change = ['apply', '--restart', 'zk1', '--cluster', desk.lab.clusterFile, ...quickly];
  const apply = desk.begin('--home', desk.home, ...change, '--soak', '10m');
  await desk.statusWith('approve');
  const locked = await desk.say(...change);
  const watch = desk.begin(...offeredIn(locked, 'watch'));
  const address = await new Promise<Buffer>((resolve) => watch.child.stdout?.once('data', resolve));
  expect(String(address)).toMatch(/^http:\/\/127\.0\.0\.1:/);
  await desk.type(locked, 'approve');
  const { status, out, err } = await apply.end;
  expect(status, err).toBe(0);
  await desk.type(out, 'show');
}

async function finishedReplacement(desk: Desk): Promise<void> {
  await desk.ask('apply', '--replace', 'zk1=zk4', ...quickly);
  const refusal = await desk.say('rollback', await desk.newestRun());
  await desk.type(refusal, 'explain');
  await desk.order('wipe', 'zk1');
  await desk.type(refusal, 'apply --replace zk4=zk1', ...quickly);
}

async function runWithBackup(desk: Desk): Promise<void> {
  await desk.ask('apply', '--restart', 'zk1', '--set', 'maxClientCnxns=70', '--yes');
  await desk.write('zk1', '/later', 1);
  await desk.type(
    await desk.say('rollback', await desk.newestRun()),
    'recover --from-backup',
    '--confirm',
    'test',
  );
  expect(await desk.namesOn('zk1', '/')).not.toContain('later');
}

async function keptDisks(desk: Desk): Promise<void> {
  const report = await desk.ask('recover', '--from-disk', 'zk3', '--confirm', 'test', '--details');
  const refusal = await desk.ask('backups', 'delete', 'unknown');
  expect((await desk.type(refusal, 'backups')).out).toContain(await desk.newestRun());
  await desk.type(report, 'backups delete', '--yes');
  expect((await desk.type(refusal, 'backups')).out).toContain('No backups or kept disks');
}

async function halfDoneChange(desk: Desk): Promise<void> {
  await desk.killAfter('step-done update', '--replace', 'zk1=zk4');
  await desk.say('runs', '--abandon', await desk.newestRun());
  await desk.type(await desk.statusWith('--target'), 'apply --target 1:zk1', ...quickly, '--confirm', 'test');
}

async function twoLostDisks(desk: Desk): Promise<void> {
  await desk.emptyDisks('zk1', 'zk2');
  const status = await desk.statusWith('--dry-run');
  const tried = await desk.type(status.replace(/recover(?!.*--dry-run)/g, ''), 'recover');
  expect(await listRuns(desk.home)).toEqual([]);
  expect(offeredIn(tried.out, 'recover')).toContain('--confirm');
  await desk.type(status, 'recover', '--confirm', 'test');
}

async function lastCopy(desk: Desk): Promise<void> {
  await desk.elect(2, ...members);
  await desk.order('kill', 'zk3');
  await desk.emptyDisks('zk1', 'zk2');
  await desk.start('zk1', 'zk2');
  // A dry run offers dry runs.
  expect(offeredIn(await desk.ask('recover', '--dry-run'), 'recover')).toContain('--dry-run');
  await desk.type(await desk.statusWith('--from-disk'), 'recover --from-disk zk3', '--confirm', 'test');
}

async function allDisksLost(desk: Desk): Promise<void> {
  const archive = join(desk.home, 'zk.tar.gz');
  await desk.ask('backup', archive);
  await desk.emptyDisks(...members);
  const status = (await desk.statusWith('--from-file FILE')).replace('FILE', archive);
  await desk.type(status, 'recover --from-file', '--confirm', 'test');
}

/** These need another platform, or several versions of ZooKeeper. `typed` is the place in `file` that takes the printed line. */
interface OtherTest {
  readonly file: string;
  readonly typed: string;
}

const offeredAfter: Readonly<Record<NextCommand['kind'], ((desk: Desk) => Promise<void>) | OtherTest>> = {
  status: stoppedMember,
  restart: stoppedMember,
  repair: emptiedMember,
  resume: killedRuns,
  rollback: killedRuns,
  abandon: killedRuns,
  approve: soakingRun,
  watch: soakingRun,
  show: soakingRun,
  explain: finishedReplacement,
  exchange: finishedReplacement,
  'restore-backup': runWithBackup,
  backups: keptDisks,
  'delete-backup': keptDisks,
  target: halfDoneChange,
  recover: twoLostDisks,
  'try-recovery': twoLostDisks,
  'recover-from-disk': lastCopy,
  'restore-archive': allDisksLost,
  upgrade: {
    file: 'servers/zookeeper-runs/upgrade.test.ts',
    typed: "offeredIn(stopped.err, 'apply --upgrade-to')",
  },
  agents: { file: 'hosts/dcos-runs/replace.test.ts', typed: "offeredIn(left.out, 'agents')" },
  replicas: { file: 'hosts/kubernetes/resize.test.ts', typed: '`succession apply --replicas ${end}`' },
};

for (const way of new Set(Object.values(offeredAfter))) {
  const kinds = Object.entries(offeredAfter).flatMap(([kind, other]) => (other === way ? [kind] : []));
  if (typeof way === 'function')
    test(`runs as printed: ${kinds.join(', ')}`, async () => {
      const desk = await operatorsDesk();
      await way(desk);
      await desk.expectWhole();
    });
  else
    test(`${way.file} types ${kinds.join()}`, () => {
      expect(readFileSync(new URL(`../../${way.file}`, import.meta.url), 'utf8')).toContain(way.typed);
    });
}

// test/shell/commands/after-plans.test.ts has the other kinds of plans, on simulated servers.
test.each(['--gone zk3 --replace zk3=zk4', '--down zk1 --rebuild zk1', '--add-observer zk4'])(
  'the rehearsal under a plan runs as printed: %s',
  async (change) => {
    const home = mkdtempSync(join(tmpdir(), 'succession-offered-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const { out } = await run(home, 'plan', '--current', members.join(), ...change.split(' '));
    await typeOffered(home, out, 'rehearse', '--tick', '300');
  },
);
