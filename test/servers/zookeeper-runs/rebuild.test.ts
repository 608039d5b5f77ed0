// A member that runs until it is rebuilt gets its data from a second server on its host.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { getPriority } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { orderServer } from '../../../src/lab/processes/lab.js';
import { allCases, cases, long, sweep } from '../../support/all-cases.js';
import { begin, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const kinds = [
  { version: null, reconfig: false },
  { version: null, reconfig: true },
  { version: '3.4.14', reconfig: false },
  { version: '3.5.9', reconfig: false },
  { version: '3.9', reconfig: false },
];

async function leaderOf({ home, lab }: TestLab): Promise<string> {
  const status = await run(home, 'status', '--cluster', lab.clusterFile, '-o', 'json');
  return (JSON.parse(status.out) as { leader: string }).leader;
}

async function followerOf(lab: TestLab): Promise<string> {
  const leader = await leaderOf(lab);
  return members.find((member) => member !== leader) ?? '';
}

/** Begins a rebuild, and kills it when the second server has started. Returns the name of the run. */
async function killAfterSeed({ home, plan }: TestLab, member: string): Promise<string> {
  const running = begin(home, [...(await plan('--rebuild', member)), '-o', 'json']);
  await running.says('"kind":"step-acted"');
  running.child.kill('SIGKILL');
  const { err } = await running.end;
  expect(err).toContain('started a second server');
  return /"run":"([^"]+)"/.exec(err)?.[1] ?? '';
}

/** The second server has inherited nothing from the scripts that started it. */
async function expectPlainSecondServer({ lab }: TestLab): Promise<void> {
  const pid = spawnSync('pgrep', ['-f', `seed=${lab.directory}`], { encoding: 'utf8' }).stdout.trim();
  const variables = (await readFile(`/proc/${pid}/environ`, 'utf8')).split('\0');
  for (const name of ['no_proxy', 'LC_ALL'])
    expect(variables.find((text) => text.startsWith(`${name}=`))?.slice(name.length + 1)).toBe(
      process.env[name],
    );
  // The last digit has SIGHUP, SIGINT and SIGQUIT.
  expect(await readFile(`/proc/${pid}/status`, 'utf8')).toMatch(/^SigIgn:\s+\w+0$/m);
  // With a lower priority, it would miss its time limits on a busy host.
  expect(getPriority(Number(pid))).toBe(getPriority());
  const session = `/proc/${pid}/autogroup`;
  if (existsSync(session)) expect(await readFile(session, 'utf8')).not.toMatch(/nice [1-9]/);
}

/** Resumes after {@link killAfterSeed}. No write must be lost. Returns what the second process has printed. */
async function rebuildWithKill(lab: TestLab, member: string): Promise<string> {
  await killAfterSeed(lab, member);
  await expectPlainSecondServer(lab);
  const end = await run(lab.home, 'resume', '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  return end.err;
}

test.each(cases(kinds.slice(0, allCases ? 2 : 1), kinds.slice(2)))(
  'a follower is rebuilt with the copied data, also if the run is killed while they are copied: %j',
  async ({ version, reconfig }) => {
    const lab = await testLab(members, [], version, 300, { reconfig });
    try {
      const follower = await followerOf(lab);
      const said = await rebuildWithKill(lab, follower);
      expect(said).toContain('took over the data');
      const host = join(lab.lab.directory, 'hosts', follower);
      const log = await readFile(join(host, 'logs', 'zookeeper.log'), 'utf8');
      expect([...log.matchAll(/Getting a (snapshot|diff) from/g)].at(-1)?.[1]).toBe('diff');
      expect(await readdir(join(host, 'data'))).not.toContain('succession.seed');
    } finally {
      await lab.end();
    }
  },
);

test.each(cases(kinds.slice(0, 1), kinds.slice(1, 3)))(
  'the leader tests its host first, and keeps no copy of its own data: %j',
  long,
  async ({ version, reconfig }) => {
    const lab = await testLab(members, [], version, 300, { reconfig });
    try {
      const leader = await leaderOf(lab);
      const said = await rebuildWithKill(lab, leader);
      expect(said).not.toContain('took over the data');
      const data = join(lab.lab.directory, 'hosts', leader, 'data');
      expect(await readdir(data)).not.toContain('succession.seed');
      expect(spawnSync('pgrep', ['-f', `seed=${data}`]).status).toBe(1);
    } finally {
      await lab.end();
    }
  },
);

test(
  'with reconfiguration, a dead member copies the data as an observer before it votes',
  sweep,
  async () => {
    const lab = await testLab(members, [], null, 300, { reconfig: true });
    try {
      const dead = '10.0.0.1';
      await orderServer(lab.lab.directory, 'kill', dead);
      const end = await run(lab.home, ...(await lab.plan('--down', dead, '--rebuild', dead)), '-o', 'json');
      expect(end.status, end.err).toBe(0);
      expect(end.err).toContain('"kind":"seed"');
      expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    } finally {
      await lab.end();
    }
  },
);

test.each(cases(['abandon'], ['rollback']))('%s removes the second server', sweep, async (way) => {
  const lab = await testLab(members, []);
  try {
    const follower = await followerOf(lab);
    const name = await killAfterSeed(lab, follower);
    const end = await run(lab.home, ...(way === 'abandon' ? ['runs', '--abandon', name] : [way]));
    expect(end.status, end.err).toBe(0);
    const data = join(lab.lab.directory, 'hosts', follower, 'data');
    expect(await readdir(data)).not.toContain('succession.seed');
    expect(spawnSync('pgrep', ['-f', `seed=${data}`]).status).toBe(1);
    expect(await run(lab.home, 'status', '--cluster', lab.lab.clusterFile)).toMatchObject({ status: 0 });
  } finally {
    await lab.end();
  }
});
