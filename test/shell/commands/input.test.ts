// Bad input: each fault has its exit status, its place and a remedy.

import { spawnSync } from 'node:child_process';
import { cp, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { run } from '../../support/commands/command.js';

const three = ['--current', '10.0.0.1,10.0.0.2,10.0.0.3'];
let home: string;

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-input-'));
});

afterAll(async () => {
  await rm(home, { recursive: true });
});

describe('bad input', () => {
  const cases: readonly [string, readonly string[], number, readonly RegExp[]][] = [
    [
      'an unknown address to replace, with the member that was meant',
      [...three, '--replace', '10.0.0.22=10.0.0.25'],
      2,
      [/--replace|replace, item 1/, /10\.0\.0\.22/, /did you mean 10\.0\.0\.2\b/],
    ],
    [
      'the same address twice',
      ['--current', '10.0.0.1,10.0.0.2,10.0.0.1', '--target', '10.0.0.1'],
      2,
      [/--current/, /item 3/, /10\.0\.0\.1/],
    ],
    [
      'an id twice',
      ['--platform', 'zookeeper', '--ensemble', '1:a,2:b,2:c', '--remove', 'c'],
      2,
      [/--ensemble/, /item 3/, /id 2/],
    ],
    [
      '300 in an octet',
      ['--current', '10.0.0.1,10.0.300.2,10.0.0.3', '--target', '10.0.0.1'],
      2,
      [/item 2/, /300/],
    ],
    [
      'a leading zero',
      ['--current', '10.0.0.1,10.0.0.02,10.0.0.3', '--target', '10.0.0.1'],
      2,
      [/item 2/, /zero/],
    ],
    ['an empty list', ['--current', '', '--target', '10.0.0.1'], 2, [/--current/, /empty/]],
    ['an empty target', [...three, '--target', ''], 2, [/target/, /empty/]],
    ['no change at all', three, 2, [/No change/, /--target/]],
    ['no members', ['--add', '10.0.0.4'], 2, [/--current/]],
    ['a count that DC/OS refuses', [...three, '--add', '10.0.0.4'], 2, [/4/, /1, 3, 5, 7/]],
    [
      'an unknown version of DC/OS, with the known ones',
      [...three, '--replace', '10.0.0.2=10.0.0.25', '--dcos', '1.8.9'],
      2,
      [/--dcos/, /1\.8\.9/, /1\.9\.0 to 2\.2/],
    ],
    [
      'a DC/OS without its patch',
      [...three, '--replace', '10.0.0.2=10.0.0.25', '--dcos', '1.13'],
      2,
      [/--dcos/, /patch/],
    ],
    [
      'a DC/OS for a plain ensemble',
      ['--platform', 'zookeeper', '--ensemble', '1:a,2:b,3:c', '--replace', 'c=d', '--dcos', '1.9.10'],
      2,
      [/--dcos/, /--zookeeper/],
    ],
    [
      'a version without known rules',
      [...three, '--replace', '10.0.0.2=10.0.0.25', '--zookeeper', '2.9'],
      2,
      [/2\.9/, /3\.4\.5/],
    ],
    [
      'an upgrade without a command',
      [...three, '--upgrade-to', '3.9.x'],
      2,
      [/--while-stopped/, /\{version\}/],
    ],
    ['an unknown option, with the one that was meant', [...three, '--replaces', 'x'], 2, [/--replace/]],
  ];
  test.each(cases)('%s', async (_name, args, status, patterns) => {
    const end = await run(home, 'plan', ...args);
    expect(end.status, end.err).toBe(status);
    expect(end.out).toBe('');
    for (const pattern of patterns) expect(end.err).toMatch(pattern);
  });

  test('`help` refuses an unknown command, and `runs` names a state folder that is a file', async () => {
    const help = await run(home, 'help', 'pln');
    expect(help).toMatchObject({ status: 2, out: '' });
    expect(help.err).toMatch(/'pln'.*\bplan\b/);
    const runs = await run(import.meta.filename, 'runs');
    expect(runs).toMatchObject({ status: 2, out: '' });
    expect(runs.err).toMatch(/ENOTDIR.*\n.*--home/);
  });

  test('a target that equals the present ensemble needs no change', async () => {
    const end = await run(home, 'plan', ...three, '--target', '10.0.0.3,10.0.0.2,10.0.0.1', '-o', 'json');
    expect(end.status).toBe(0);
    expect(JSON.parse(end.out)).toMatchObject({ stages: [] });
  });

  test('a target that changes ids is refused with alternatives', async () => {
    const end = await run(home, 'plan', ...three, '--replace', '10.0.0.3=10.0.0.15', '-o', 'json');
    expect(end.status).toBe(3);
    expect(JSON.parse(end.out)).toMatchObject({
      stages: [],
      alternatives: [
        { needs: ['allow-rebuild'] },
        { needs: ['allow-renumber'] },
        { needs: ['allow-outage'] },
      ],
    });
  });

  test('a truncated plan file is refused with the place', async () => {
    const plan = await run(home, 'plan', ...three, '--replace', '10.0.0.2=10.0.0.25', '-o', 'json');
    const file = join(home, 'cut.json');
    for (const part of [0, 0.3, 0.9]) {
      await writeFile(file, plan.out.slice(0, Math.floor(plan.out.length * part)));
      const end = await run(home, 'apply', file, '--cluster', '/nonexistent', '--yes');
      expect(end.status).toBe(2);
      expect(end.err).toContain(file);
      expect(end.err).toContain('succession plan');
    }
  });

  test('a plan that was edited to change the id of a member that stays is refused', async () => {
    const plan = await run(home, 'plan', ...three, '--replace', '10.0.0.2=10.0.0.25', '-o', 'json');
    const file = join(home, 'edited.json');
    await writeFile(file, plan.out.replaceAll('10.0.0.25', '10.0.0.05').replaceAll('10.0.0.05', '10.0.0.9'));
    const end = await run(home, 'apply', file, '--cluster', '/nonexistent', '--yes');
    expect(end.status).toBe(2);
    expect(end.err).toMatch(/stage 1 .*ids.*sorted/i);
  });

  test('a missing plan file and a missing cluster file are named', async () => {
    expect(await run(home, 'apply', join(home, 'none.json'), '--cluster', 'x')).toMatchObject({
      status: 2,
      err: expect.stringContaining('none.json') as string,
    });
    const plan = await run(home, 'plan', ...three, '--replace', '10.0.0.2=10.0.0.25', '-o', 'json');
    const file = join(home, 'plan.json');
    await writeFile(file, plan.out);
    expect(await run(home, 'apply', file, '--cluster', join(home, 'none.yaml'), '--yes')).toMatchObject({
      status: 2,
      err: expect.stringContaining('none.yaml') as string,
    });
  });

  test('a file of another kind, and several wrong names, print one remedy', async () => {
    const file = join(home, 'other.json');
    await writeFile(file, '{"name": "other"}');
    const verify = await run(home, 'verify', file);
    expect(verify.status).toBe(2);
    expect(verify.err.trimEnd().split('\n')).toEqual([
      expect.stringContaining('succession.plan/1'),
      expect.stringContaining('succession plan --output json'),
    ]);
    const status = await run(home, 'status', '--cluster', file);
    expect(status.status).toBe(2);
    expect(status.err.trimEnd().split('\n')).toEqual([
      expect.stringContaining('succession.cluster/1'),
      expect.stringContaining('Correct it'),
    ]);
    const plan = await run(home, 'plan', '--current', 'zk1,zk2,10.0.0.3', '--add', 'zk4');
    expect(plan.status).toBe(2);
    expect(plan.err.match(/--platform zookeeper/g)).toHaveLength(1);
  });

  test('the first command in a fresh clone builds it', async () => {
    const folder = join(home, 'clone');
    const root = fileURLToPath(new URL('../../..', import.meta.url));
    for (const part of [
      'bin',
      'dashboard',
      'scripts',
      'src',
      'package.json',
      'package-lock.json',
      'tsconfig.base.json',
    ])
      await cp(join(root, part), join(folder, part), { recursive: true });
    await symlink(join(root, 'node_modules'), join(folder, 'node_modules'));
    const end = spawnSync(process.execPath, [join(folder, 'bin/succession'), '--version'], {
      encoding: 'utf8',
    });
    expect(end).toMatchObject({ status: 0, stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) as string });
  });

  test('a run that does not exist', async () => {
    expect(await run(home, 'resume', 'absent')).toMatchObject({
      status: 2,
      err: expect.stringContaining('absent') as string,
    });
    expect(await run(home, 'show')).toMatchObject({
      status: 2,
      err: expect.stringContaining('no runs') as string,
    });
  });

  test('--help --details lists every option', async () => {
    const [few, all] = await Promise.all(
      [[], ['--details']].map((details) => run(home, 'apply', '--help', ...details)),
    );
    expect(few?.out).not.toContain('--faults');
    expect(all?.out).toContain('--faults');
  });

  test('--help of every command prints its options and exits with 0', async () => {
    for (const command of [
      'plan',
      'verify',
      'rehearse',
      'apply',
      'resume',
      'rollback',
      'status',
      'runs',
      'show',
      'lab',
    ]) {
      const end = await run(home, command, '--help');
      expect(end.status).toBe(0);
      expect(end.out).toContain(`Usage: succession ${command}`);
      // One screen.
      expect(end.out.split('\n').length, command).toBeLessThan(42);
    }
  });
});
