// Reconfiguration on real servers by the command line: under load, killed at every journal record, and abandoned half-
// way.

import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { orderServer } from '../../../src/lab/processes/lab.js';
import { long, sweep } from '../../support/all-cases.js';
import { begin, type CommandEnd, run } from '../../support/commands/command.js';
import { runKilled } from '../../support/commands/run-killed.js';

let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-reconfigure-'));
});

afterAll(async () => {
  for (const lab of await readdir(join(home, 'labs')).catch(() => [])) {
    await run(home, 'lab', 'down', '--lab', join(home, 'labs', lab));
  }
  await rm(home, { recursive: true, force: true });
});

function reportOf(end: CommandEnd): ReturnType<typeof reportSchema.parse> {
  expect(end.status, end.err).toBe(0);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report.status).toBe('finished');
  expect(report.verifiedWrites?.lost).toBe(0);
  expect(report.verifiedWrites?.members.map((member) => member.address).sort()).toEqual(
    report.to.map((member) => member.address).sort(),
  );
  return report;
}

function standing(): string {
  return join(home, 'labs', 'default');
}

function cluster(): string {
  return join(standing(), 'cluster.yaml');
}

/** A plan from the running cluster recognises that the ensemble accepts reconfiguration. */
async function apply(...change: readonly string[]): Promise<readonly string[]> {
  const plan = await run(home, 'plan', '--cluster', cluster(), ...change, '-o', 'json');
  expect(plan.status, plan.err).toBe(0);
  expect(JSON.parse(plan.out)).toHaveProperty('syncTimeMs', expect.any(Number));
  const file = join(home, 'plan.json');
  await writeFile(file, plan.out);
  return ['apply', file, '--cluster', cluster(), '--yes', '-o', 'json'];
}

/** Members, the leader first. */
async function members(): Promise<readonly string[]> {
  const seen = await run(home, 'status', '--cluster', cluster(), '-o', 'json');
  const status = statusSchema.parse(JSON.parse(seen.out));
  const serving = status.members.filter((member) => member.mode !== null).map((member) => member.address);
  return serving.sort((a, b) => Number(b === status.leader) - Number(a === status.leader));
}

/** A host without an installation. */
async function cleanHost(): Promise<string> {
  const taken = await members();
  const host = ['zk1', 'zk2', 'zk3', 'zk4', 'zk5', 'zk6'].find((one) => !taken.includes(one)) ?? '';
  await orderServer(standing(), 'wipe', host);
  return host;
}

const three = '1:zk1,2:zk2,3:zk3';

test(
  'a rehearsal replaces a follower and the leader under load; no other member restarts, no write is lost',
  sweep,
  async () => {
    const change = ['--replace', 'zk1=zk4', '--replace', 'zk3=zk5'];
    const args = ['--platform', 'zookeeper', '--ensemble', three, ...change, '--reconfig', '--tick', '200'];
    const report = reportOf(await run(home, 'rehearse', ...args, '-o', 'json'));
    expect(report.to.map(({ id, address }) => `${id}:${address}`).join(',')).toBe('2:zk2,4:zk4,5:zk5');
    expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(200);
    const kinds = new Set(report.stages.flatMap((stage) => stage.steps.map((step) => step.kind)));
    expect([...kinds].sort()).toEqual(['add', 'fence', 'join', 'remove', 'stop']);
    // The leader continues to lead. It hands over only when it is removed, and zk2 is not.
    expect(report.total.elections).toBeLessThanOrEqual(1);
  },
);

describe('on a running lab', () => {
  beforeAll(async () => {
    const spares = ['--spare', 'zk4', '--spare', 'zk5', '--spare', 'zk6'];
    const args = ['--platform', 'zookeeper', '--ensemble', three, ...spares, '--tick', '200', '--reconfig'];
    const up = await run(home, 'lab', 'up', ...args);
    expect(up.status, up.err).toBe(0);
  });

  test('from three to five: stops without the super user’s credentials, and continues with them', async () => {
    const file = join(standing(), 'credentials');
    const credentials = await readFile(file, 'utf8');
    await writeFile(file, 'super:wrong');
    const stopped = await run(home, ...(await apply('--add', 'zk4', '--add', 'zk5')));
    expect(stopped.status, stopped.err).toBe(4);
    expect(stopped.err).toContain('(NOAUTH)');
    expect(stopped.err).not.toContain('super:wrong');
    await writeFile(file, credentials);
    expect(reportOf(await run(home, 'resume', '-o', 'json')).to).toHaveLength(5);
  });

  test('from five to three: the leader is one of the removed members', long, async () => {
    const [leader = '', other = ''] = await members();
    const report = reportOf(await run(home, ...(await apply('--remove', leader, '--remove', other))));
    expect(report.to).toHaveLength(3);
    expect(report.total.elections).toBeGreaterThanOrEqual(1);
  });

  test('the leader is replaced, with kills in its steps, and resume completes it', sweep, async () => {
    const [leader = ''] = await members();
    const { end, records } = await runKilled(home, await apply('--replace', `${leader}=zk6`), {
      chosen: ['step-acted add', 'step-intent remove', 'step-acted remove'],
      each: 'step-',
    });
    expect(end.status, end.err).toBe(0);
    const report = reportOf(await run(home, 'show', '-o', 'json'));
    expect(report.resumes).toBe(records.length);
    expect(report.to.map((member) => member.address)).not.toContain(leader);
  });

  test(
    'a half-done change is rolled back by reconfiguration: the old member returns with its data',
    long,
    async () => {
      const [, old = ''] = await members();
      const fresh = await cleanHost();
      const running = begin(home, [...(await apply('--replace', `${old}=${fresh}`)), '-o', 'text']);
      await running.says(`stop ${old}`);
      running.child.kill('SIGKILL');
      await running.end;
      const report = reportOf(await run(home, 'rollback', '-o', 'json'));
      expect(report.to.map((member) => member.address)).toContain(old);
      const undone = report.stages.at(-1)?.steps.map((step) => `${step.kind} ${step.host}`);
      expect(undone).toEqual(
        expect.arrayContaining([`add ${old}`, `remove ${fresh}`, `stop ${fresh}`, `fence ${fresh}`]),
      );
    },
  );

  test('a dead member is replaced', sweep, async () => {
    const [, dead = ''] = await members();
    const fresh = await cleanHost();
    await orderServer(standing(), 'kill', dead);
    const report = reportOf(await run(home, ...(await apply('--replace', `${dead}=${fresh}`))));
    expect(report.stages[0]?.steps.map((step) => `${step.kind} ${step.host}`)).toEqual([
      `join ${fresh}`,
      `remove ${dead}`,
      `fence ${dead}`,
      `add ${fresh}`,
    ]);
  });
});
