// Faults during a run: the run stops where it must, reports what it observed, and can be resumed.
// @module-tag long

import { execFile } from 'node:child_process';
import { appendFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { labStatus, orderServer } from '../../../src/lab/processes/lab.js';
import { describeEnsemble, sortedEnsemble } from '../../../src/model/ensemble.js';
import { sweep } from '../../support/all-cases.js';
import { begin, type CommandEnd, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

const execute = promisify(execFile);
const here = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'];
const there = ['10.0.0.1', '10.0.0.25', '10.0.0.3', '10.0.0.4', '10.0.0.5'];

let lab: TestLab;
let current: readonly string[] = here;

beforeAll(async () => {
  lab = await testLab(here, ['10.0.0.25'], null, 300);
});

afterAll(async () => {
  await lab.end();
});

/** Writes a plan for the change to the other list. The host that joins is clean. */
async function planChange(): Promise<{
  /** Arguments that apply the plan. */
  readonly apply: readonly string[];
  readonly target: readonly string[];
}> {
  const target = current === here ? there : here;
  await orderServer(lab.lab.directory, 'wipe', target.find((address) => !current.includes(address)) ?? '');
  return { apply: await lab.plan('--target', target.join(',')), target };
}

async function finish(target: readonly string[], args: readonly string[] = ['resume']): Promise<CommandEnd> {
  const end = await run(lab.home, ...args, '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({
    status: 'finished',
    to: sortedEnsemble(target),
    verifiedWrites: { lost: 0 },
  });
  current = target;
  return end;
}

async function newestJournal(home = lab.home): Promise<string> {
  const names = (await readdir(join(home, 'runs'))).sort();
  return join(home, 'runs', names.at(-1) ?? '', 'journal.jsonl');
}

async function downServers(): Promise<readonly string[]> {
  const status = await labStatus(lab.lab.directory, new AbortController().signal);
  return status.kind === 'up' ? status.hosts.filter((host) => !host.running).map((host) => host.address) : [];
}

describe('during a run', () => {
  test(
    'a member that dies stops the run at its gate; no second member is stopped; resume continues once it is back',
    sweep,
    async () => {
      const { apply, target } = await planChange();
      const running = begin(lab.home, apply);
      await running.says('install 10.0.0.25');
      await orderServer(lab.lab.directory, 'kill', '10.0.0.1');
      const end = await running.end;
      expect(end.status, end.err).toBe(4);
      expect(end.err).toMatch(/Stopped \(member-down\).*10\.0\.0\.1/);
      expect(end.err).toMatch(/succession resume /);
      expect(await downServers()).toEqual(['10.0.0.1', '10.0.0.2']);

      const stillDown = await run(lab.home, 'resume');
      expect(stillDown.status, stillDown.err).toBe(4);
      expect(stillDown.err).toMatch(/Stopped \(member-down\).*10\.0\.0\.1/);
      expect(await downServers()).toEqual(['10.0.0.1', '10.0.0.2']);

      await orderServer(lab.lab.directory, 'start', '10.0.0.1');
      await finish(target);
    },
  );

  test('Ctrl-C pauses between two steps; a journal with an incomplete last line can be resumed', async () => {
    const { apply, target } = await planChange();
    const running = begin(lab.home, apply);
    await running.says('stop 10.0.0.');
    running.child.kill('SIGINT');
    const end = await running.end;
    expect(end.status, end.err).toBe(4);
    expect(end.err).toMatch(/Paused.*\n.*succession resume/);
    await appendFile(await newestJournal(), '{"seq":99,"at":"2026-');
    await finish(target);
  });

  test('a damaged journal is refused with the line number', async () => {
    const file = await newestJournal();
    const text = await readFile(file, 'utf8');
    const name = file.split('/').at(-2) ?? '';
    await writeFile(file, text.replace('"kind":"step-acted"', '"kind":"step-axted"'));
    const end = await run(lab.home, 'show', name);
    await writeFile(file, text);
    expect(end.status).toBe(2);
    expect(end.err).toMatch(/journal\.jsonl, line \d+/);
  });

  test('rollback returns a half-done stage to its start, with every write', async () => {
    const { apply } = await planChange();
    const before = current;
    const running = begin(lab.home, apply);
    await running.says('update 10.0.0.3');
    // The second process stops in the middle of the step, without harm.
    running.child.kill('SIGINT');
    await running.says('Pausing');
    running.child.kill('SIGINT');
    await running.says('Stopping');
    const end = await running.end;
    expect(end.status, end.err).toBe(4);
    expect(end.err).toMatch(/Paused.*: stopped .*\n.*succession resume/);
    await finish(before, ['rollback']);
    const status = await run(lab.home, 'status', '--cluster', lab.lab.clusterFile, '-o', 'json');
    expect(status.status, status.err).toBe(0);
    expect(JSON.parse(status.out)).toMatchObject({ failureTolerance: 2, run: null });
  });

  test('a plan for another cluster, or for members that have left, is refused before the first change', async () => {
    const file = join(lab.home, 'strange.json');
    const applyPlan = async (...change: readonly string[]): Promise<CommandEnd> => {
      await writeFile(file, (await run(lab.home, 'plan', ...change, '-o', 'json')).out);
      return run(lab.home, 'apply', file, '--cluster', lab.lab.clusterFile, '--yes');
    };
    const end = await applyPlan('--current', '10.9.0.1,10.9.0.2,10.9.0.3', '--replace', '10.9.0.2=10.9.0.25');
    expect(end.status).toBe(5);
    expect(end.err).toContain('10.9.0.1');

    const target = current === here ? there : here;
    expect(await applyPlan('--current', target.join(','), '--target', current.join(','))).toMatchObject({
      status: 5,
    });
    const cluster = await readFile(lab.lab.clusterFile, 'utf8');
    expect(cluster).toContain(current[1]);
    expect(describeEnsemble(sortedEnsemble(current))).toContain('1:10.0.0.1');
  });

  // Only root can mount a small disk that is full.
  test.skipIf(process.getuid?.() !== 0)(
    'a full disk stops the run before it does anything that it could not journal',
    async () => {
      const home = join(lab.home, 'small');
      await mkdir(home);
      const { apply } = await planChange();
      await execute('mount', ['-t', 'tmpfs', '-o', 'size=24k', 'tmpfs', home]);
      try {
        const end = await begin(home, apply).end;
        expect(end.status, end.err).toBe(4);
        expect(end.err).toMatch(/journal .*ENOSPC/);
        // No other folder has the run, so `--home` is no remedy.
        const again = await run(home, 'resume');
        expect(again.status, again.err).toBe(4);
        expect(again.err).toContain('Make room on that disk');
        expect((await downServers()).length).toBeLessThanOrEqual(2);
      } finally {
        await execute('umount', [home]);
      }
    },
  );
});
