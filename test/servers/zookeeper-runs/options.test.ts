// The options of `apply` and `rehearse` still hold after `kill -9` and `resume`, on real servers.
// @module-tag long

import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join, relative } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { listRuns, runFolder } from '../../../src/engine/journal/run-folder.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { hostView } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { sweep } from '../../support/all-cases.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { listening } from '../../support/network/local-servers.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(members, []);
});

afterAll(() => lab.end());

/** Kills the command right after its first record, and returns the folder of its run. */
async function killedAtStart(...args: readonly string[]) {
  const end = await beginKilled(lab.home, { begins: 'run-started' }, args).end;
  expect(end.signal, end.err).toBe('SIGKILL');
  return runFolder(lab.home, (await listRuns(lab.home)).at(-1) ?? '');
}

async function resumedRecord(journal: string) {
  const reading = await readJournal(journal);
  return reading.kind === 'read' ? reading.records.find(({ kind }) => kind === 'run-resumed') : undefined;
}

test('a resumed run makes no backup, and notifies the same recipients', async () => {
  const paths: (string | undefined)[] = [];
  const server = createServer((request, response) => response.end(void paths.push(request.url)));
  const port = await listening(server);
  onTestFinished(() => void server.close());
  const notified = join(lab.home, 'notified');
  const change = ['--cluster', lab.lab.clusterFile, '--restart', '10.0.0.1', '--yes'];
  const command = ['--notify-command', `cat >>${relative('.', notified)}`];
  const url = ['--notify-url', `http://127.0.0.1:${port}/secret`];
  const folder = await killedAtStart(
    'apply',
    ...change,
    '--no-backup',
    '--ignore',
    'dns',
    ...command,
    ...url,
  );

  // The relative path of the command leads elsewhere from this folder.
  const here = process.cwd();
  process.chdir(lab.lab.directory);
  const resuming = run(lab.home, 'resume', '-o', 'json');
  process.chdir(here);
  const end = await resuming;
  expect(end.status, end.err).toBe(0);

  for (const member of members)
    expect(
      existsSync(join(hostView(lab.lab.cluster, member)?.dataDirectory ?? '', 'succession-backup')),
    ).toBe(false);
  expect(readFileSync(notified, 'utf8')).toContain('"event":"finished"');
  expect(paths).toContain('/secret');
  expect(readFileSync(folder.journal, 'utf8') + end.out + end.err).not.toContain('/secret');
  const { commit, program } = reportSchema.parse(JSON.parse(end.out));
  expect(commit).toMatch(/^([0-9a-f]{12}|unknown)/);
  expect(await resumedRecord(folder.journal)).toMatchObject({
    commit,
    options: { backup: false, ignore: [], notify: ['command', 'url'] },
  });
  for (const output of ['text', 'markdown', 'html']) {
    const shown = await run(lab.home, 'show', '--details', '-o', output);
    expect(shown.out.replaceAll(/\s+/g, ' ')).toContain(`succession ${program} (commit ${commit})`);
  }
});

test('a resumed rehearsal has the same clients', sweep, async () => {
  const change = ['--platform', 'zookeeper', '--ensemble', '1:a,2:b,3:c', '--restart', 'a'];
  const folder = await killedAtStart(
    'rehearse',
    ...change,
    '--tick',
    '300',
    '--clients',
    '2',
    '--pause',
    '70',
  );
  const end = await run(lab.home, 'resume');
  expect(end.status, end.err).toBe(0);
  expect(await resumedRecord(folder.journal)).toMatchObject({
    options: { load: { clients: 2, pauseMs: 70 } },
  });
});

test('a plan file that lists a backup does not claim one with --no-backup', async () => {
  const apply = await lab.plan('--restart', '10.0.0.2');
  const withoutConsent = apply.filter((word) => word !== '--yes');
  expect((await run(lab.home, ...withoutConsent)).err).not.toContain('other tasks');
  const end = await run(lab.home, ...withoutConsent, '--no-backup', '--details');
  expect(end.err).toContain('Not in this run: backup before the run.');
  expect(end.err).not.toContain('copy the present snapshots');
});
