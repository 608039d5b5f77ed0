// The dashboard and the report in a real browser, with stored and simulated runs: they show what happened, and what to do first.

import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { watchRun } from '../../../src/cli/watch/run-source.js';
import { servePage } from '../../../src/cli/watch/serve-page.js';
import type { ObserveMembers } from '../../../src/cli/watch/watch-members.js';
import type { LiveReading } from '../../../src/engine/journal/live-state.js';
import { type RunFolder, runFolder } from '../../../src/engine/journal/run-folder.js';
import { observeServices } from '../../../src/engine/observe/cluster-snapshot.js';
import { addressesIn } from '../../../src/model/ensemble.js';
import { serverReports } from '../../../src/model/server-report.js';
import { readRun, reportOfRun } from '../../../src/operations/history/run-report.js';
import { pageApp } from '../../../src/output/dashboard/page-app.js';
import { reportHtml } from '../../../src/output/html/report-page.js';
import { long } from '../../support/all-cases.js';
import { accessibilityFaults } from '../../support/commands/accessibility.js';
import { begin } from '../../support/commands/command.js';
import { dcosRun } from '../../support/dcos/dcos-run.js';
import { exampleTrial } from '../../support/run-model/model-plans.js';
import { Crash } from '../../support/run-model/model-platform.js';
import { trialsFolder } from '../../support/run-model/model-run.js';
import { live } from '../../support/run-model/watched-run.js';
import { checkout, runIn, samplePath, scratchFolder, succession, unpack } from '../releases/samples.js';

const desktop = { width: 1400, height: 800 };
const phone = { width: 390, height: 720 };
const trials = trialsFolder();
const none = () => [];

let browser: Browser;
beforeAll(async () => {
  browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
});
afterAll(() => browser?.close());

async function newPage(): Promise<Page> {
  const context = await browser.newContext({ viewport: desktop });
  const page = await context.newPage();
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  onTestFinished(async () => {
    await context.close();
    expect(errors).toEqual([]);
  });
  return page;
}

async function opened(url: string): Promise<Page> {
  const page = await newPage();
  await page.goto(url);
  await page.locator('h1').waitFor();
  return page;
}

async function reportPage(folder: RunFolder): Promise<Page> {
  const page = await newPage();
  await page.setContent(reportHtml(await reportOfRun(folder, await readRun(folder))));
  return page;
}

/** Served by this process, so that it asks no host of a stored run. */
async function dashboard(folder: RunFolder, observe: ObserveMembers = async () => null): Promise<Page> {
  const source = await watchRun(folder, observe);
  const types = { 'index.html': 'text/html', 'page.js': 'text/javascript', 'page.css': 'text/css' };
  const files = Object.entries(types).map(
    ([name, type]) => [name, { type, body: readFileSync(join(checkout, 'dist/web', name), 'utf8') }] as const,
  );
  let host = '';
  const app = pageApp({
    source,
    guard: { token: 'token', hosts: () => [host] },
    files: new Map(files),
    readOnly: false,
    version: 'test',
    restart: () => 'succession watch',
    now: Date.now,
    cameFrom: () => '127.0.0.1',
  });
  const served = await servePage(app, '127.0.0.1', 0);
  onTestFinished(async () => {
    source.close();
    await served?.close();
  });
  host = `127.0.0.1:${served?.port}`;
  return opened(`http://${host}/?token=token`);
}

/** The real command. `home` is the state folder of its environment. */
async function watch(home: string, ...args: readonly string[]) {
  const command = begin(home, args);
  const end = async (): Promise<void> => {
    command.child.kill('SIGKILL');
    await command.end;
  };
  onTestFinished(end);
  let out = '';
  command.child.stdout?.on('data', (chunk: Buffer) => (out += chunk.toString('utf8')));
  await command.says('Dashboard of ');
  await expect.poll(() => out).toContain('\n');
  return { url: out.trim(), child: command.child, end };
}

function homeOf({ path }: RunFolder): string {
  return dirname(dirname(path));
}

function sample(name: string): RunFolder {
  const home = unpack(samplePath('7922184a', 'runs', `${name}.tar.gz`));
  return runFolder(home, runIn(home).name);
}

function kubernetesRun(): RunFolder {
  const folder = runFolder(scratchFolder(), 'run');
  mkdirSync(folder.path, { recursive: true });
  copyFileSync(join(checkout, 'test/fixtures/kubernetes-forced/journal.jsonl'), folder.journal);
  return folder;
}

/** The run as it was right after its first record of this kind. */
function cutAfter(kind: string, folder: RunFolder): RunFolder {
  const lines = readFileSync(folder.journal, 'utf8').split('\n');
  const last = lines.findIndex((line) => line.includes(`"kind":"${kind}"`));
  expect(last).toBeGreaterThan(0);
  writeFileSync(folder.journal, `${lines.slice(0, last + 1).join('\n')}\n`);
  return folder;
}

/** As the process of a run does. It counts as alive for half a minute. */
function showLive(folder: RunFolder, reading: LiveReading): void {
  writeFileSync(
    folder.live,
    JSON.stringify({ ...reading, pid: process.pid, at: Date.now(), servicesAt: Date.now() }),
  );
}

/** A simulated run that waits for the approval of its first stage. */
async function waitingRun(): Promise<RunFolder> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  trial.approvals = 'stages';
  trial.approvalChannel = {
    forget: async () => undefined,
    open: () => undefined,
    poll: async () => ({ approved: false, by: 'Bo', via: 'command', from: '' }),
    close: () => undefined,
  };
  await trial.start();
  showLive(cutAfter('approval-requested', trial.folder), live);
  return trial.folder;
}

async function expectOnFirstScreen(page: Page, element: Locator): Promise<void> {
  for (const size of [phone, desktop]) {
    await page.setViewportSize(size);
    const box = await element.boundingBox();
    expect((box?.y ?? Infinity) + (box?.height ?? 0), `at ${size.width} pixels`).toBeLessThan(size.height);
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBe(size.width);
  }
}

const headline = (page: Page): Locator => page.locator('h1');
const textOf = (page: Page): Promise<string> => page.locator('body').innerText();
const staleNotice = (page: Page): Locator => page.getByRole('alert').filter({ hasText: 'does not answer' });

describe('the first screen', () => {
  test.each<[string, () => RunFolder]>([
    ['a plain ensemble', () => sample('plain-stopped')],
    ['DC/OS', () => sample('dcos-stopped')],
    ['Kubernetes', () => cutAfter('run-stopped', kubernetesRun())],
  ])('has the cause of a stop and the next command, on %s', async (_, stored) => {
    const folder = stored();
    const { failure } = await readRun(folder);
    for (const page of [await reportPage(folder), await dashboard(folder)]) {
      expect(await headline(page).textContent()).toBe(`Stopped: ${failure?.message}`);
      await expectOnFirstScreen(page, page.locator('.to-do .commands code').first());
      expect(await page.getByText(/^running/).count()).toBe(0);
    }
  });

  test('has the "To do" of the terminal after a replacement', async () => {
    const folder = sample('plain-finished');
    const { out } = await succession(homeOf(folder), 'show', folder.run);
    expect(out).toMatch(/To do:? +Update connection strings/);
    for (const page of [await reportPage(folder), await dashboard(folder)]) {
      await expectOnFirstScreen(
        page,
        page.getByRole('heading', { name: 'To do: Update connection strings' }),
      );
      expect(await accessibilityFaults(page)).toEqual([]);
    }
  });

  test('has what a step on Kubernetes asks of the operator', async () => {
    const folder = cutAfter('step-intent', kubernetesRun());
    showLive(folder, { ...live, services: [], request: 'Set replicas: 2 in the chart.' });
    const page = await dashboard(folder);
    await expectOnFirstScreen(page, page.getByText('Set replicas: 2 in the chart.'));
    expect(await textOf(page)).not.toContain('Nothing to do');
  });

  test('of an unsafe plan says that it loses a write, and at which step', async () => {
    const { url } = await watch(
      scratchFolder(),
      'watch',
      join(checkout, 'examples/hold-back-too-early.json'),
    );
    const page = await opened(url);
    expect(await headline(page).textContent()).toBe(
      'Do not run this plan: it can lose an acknowledged write',
    );
    const marked = page.getByRole('button', { name: 'can lose a write' });
    expect(await marked.allInnerTexts()).toEqual([expect.stringMatching(/update\s+zk3/)]);
    expect(await marked.getAttribute('aria-pressed')).toBe('true');
    expect(await textOf(page)).toMatch(/stops to restart\.\s+Earlier, zk2 and zk3 acknowledged write W/);
  });
});

describe('a page shows only what happened', () => {
  test('when the leader dies in the soak, comes back, and the run is resumed', async () => {
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    const { servers, platform } = trial.cluster;
    trial.runTasks = {
      beforeRun: none,
      beforeStage: none,
      afterStage: none,
      afterRun: none,
      soakMs: 120_000,
    };
    let killed = '';
    trial.onRecord = (record) => {
      if (record.kind !== 'task-intent' || killed !== '') return;
      killed = servers.leader ?? '';
      servers.halt(killed);
    };
    expect(await trial.start()).toMatchObject({ failure: { code: 'soak' } });
    const page = await dashboard(trial.folder, async () =>
      serverReports(await observeServices(platform, addressesIn(trial.plan.to), trial.signal)),
    );
    expect(await headline(page).textContent()).toMatch(/^The soak has failed: /);
    expect(await page.getByRole('row', { name: /watch the ensemble/i }).innerText()).toMatch(/failed$/m);

    servers.boot(killed);
    servers.advance(60_000);
    await page.getByRole('heading', { name: `${killed} is back: resume the run` }).waitFor();
    expect(await page.locator('.to-do code').first().textContent()).toBe(
      `succession resume ${trial.folder.run}`,
    );

    expect(await trial.resume()).toEqual({ kind: 'finished' });
    await page.getByRole('heading', { name: /^Done/ }).waitFor();
    expect(servers.leader).not.toBe(killed);
    for (const one of [page, await reportPage(trial.folder)]) {
      expect(await one.locator('.server.leader .address').textContent()).toBe(servers.leader);
      expect(await one.locator('.facts').innerText()).toContain('soak has failed');
    }
    const { total, stages } = await reportOfRun(trial.folder, await trial.state());
    expect(total.elections).toBe((stages[0]?.elections ?? 0) + 1);
  });

  test('after the death of the process, and in a rollback that is not complete', async () => {
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    trial.onRecord = ({ kind }) => {
      if (kind === 'step-acted') throw new Crash();
    };
    await trial.start();
    const page = await dashboard(trial.folder);
    expect(await headline(page).textContent()).toBe('No process works on this run');
    expect(await page.locator('.running, .busy').count()).toBe(0);
    const stage = page.locator('.stage h3 small').first();
    expect(await stage.textContent()).toBe('interrupted');
    expect(await trial.rollback()).toEqual({ kind: 'crashed' });
    await stage.getByText('not rolled back yet').waitFor();
    trial.onRecord = () => undefined;
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    await stage.getByText('rolled back', { exact: true }).waitFor();
  });

  test('for the time in which no process has worked on the run', async () => {
    const folder = sample('dcos-finished');
    for (const page of [await reportPage(folder), await dashboard(folder)]) {
      const chart = page.locator('figure .chart');
      await chart.waitFor();
      const widths = await chart
        .locator('.unmeasured-ground')
        .evaluateAll((all) => all.map((one) => Number(one.getAttribute('width'))));
      // Twice no process has worked for over 5 s, which are 30 units. Two elections have stopped the writes.
      expect(widths.filter((width) => width > 25)).toHaveLength(2);
      expect(await chart.locator('.gap-ground').count()).toBe(2);
      expect(await textOf(page)).not.toContain('per second');
    }
  });
});

describe('a page without its server', () => {
  test('offers the command that brings it back, with --host, --read-only and --home', async () => {
    const folder = await waitingRun();
    const options = ['--read-only', '--host', '127.0.0.2'];
    const first = await watch(scratchFolder(), '--home', homeOf(folder), 'watch', folder.run, ...options);
    expect(new URL(first.url).hostname).toBe('127.0.0.2');
    const page = await opened(first.url);
    expect(await page.locator('.tiles').innerText()).toMatch(/Waiting\s+for an operator/);
    expect(await textOf(page)).not.toMatch(/decline/i);
    await first.end();
    const offered = (await staleNotice(page).locator('code').textContent()) ?? '';
    expect(await textOf(page)).not.toContain('continues');
    expect((await watch(scratchFolder(), ...offered.split(' ').slice(1))).url).toBe(first.url);
    await staleNotice(page).waitFor({ state: 'detached' });
  });

  test('says that it is out of date when its tunnel hangs, and recovers', long, async () => {
    const folder = await waitingRun();
    const { url, child } = await watch(homeOf(folder), 'watch', folder.run);
    const page = await opened(url);
    expect(await textOf(page)).toMatch(/Up\s+clients can write/);
    child.kill('SIGSTOP');
    await staleNotice(page).waitFor();
    await expectOnFirstScreen(page, staleNotice(page));
    const stale = await textOf(page);
    expect(stale).not.toMatch(/Up\s+clients can write|as seen now|left after/);
    const age = page.getByText(/^Requested .* ago/);
    const before = await age.textContent();
    await page.route('**/api/approve', (route) => route.abort());
    await page.getByLabel('Your name').fill('Ada');
    await page.getByRole('button', { name: 'Approve' }).click();
    const unanswered = page.getByText('No answer from the server');
    await unanswered.waitFor();
    expect(await age.textContent()).toBe(before);
    showLive(folder, live);
    child.kill('SIGCONT');
    await staleNotice(page).waitFor({ state: 'detached' });
    await unanswered.waitFor({ state: 'detached' });
    expect(await headline(page).textContent()).toBe('Waiting for an approval');
  });
});

describe('the panels of DC/OS', () => {
  test('have the state of Mesos, and all of the check that a gate waits for', async () => {
    const folder = cutAfter('step-acted', sample('dcos-stopped'));
    const seen =
      'master-1.eu-west-1.invalid, master-2.eu-west-1.invalid and master-3.eu-west-1.invalid name no leader';
    const check = {
      code: 'mesos-leader',
      label: 'Mesos leader',
      state: 'wait',
      seen,
      since: 0,
      failureCode: null,
    } as const;
    showLive(folder, {
      ...live,
      services: [],
      gate: { conditions: [check], waitedMs: 1000, limitMs: 120_000, heldMs: 0, holdMs: 3000 },
      mesos: { state: 'leaderless', leader: null, forMs: 4000, leaderlessMs: 4000 },
    });
    const page = await dashboard(folder);
    await page.getByText('Mesos: no leader for 4.0 s').waitFor();
    for (const size of [phone, desktop]) {
      await page.setViewportSize(size);
      const cell = page.getByText(seen, { exact: true });
      expect(await cell.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
    }
  });

  test('keep the agents when the process has ended, with none at work', async () => {
    const { folder, fail } = await dcosRun(scratchFolder());
    const page = await dashboard(folder);
    const agents = page.getByRole('region', { name: 'Agents' });
    await agents.getByText('2 at work').waitFor();
    await fail();
    rmSync(folder.live);
    await page.getByRole('heading', { name: 'No process works on this run' }).waitFor();
    expect(await agents.innerText()).toMatch(
      /4 of 5 agents done, 0 at work, 1 failed.*172\.31\.20\.13: docker ps/s,
    );
    expect(await page.getByRole('row', { name: /agent.* failed$/ }).count()).toBe(1);
    expect(await accessibilityFaults(page)).toEqual([]);
  });
});
