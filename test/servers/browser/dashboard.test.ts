// The dashboard in a real browser, during a run on real servers.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { JournalRecord } from '../../../src/engine/journal/events.js';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { runFolder, type RunFolder } from '../../../src/engine/journal/run-folder.js';
import { foldJournal } from '../../../src/engine/journal/fold-journal.js';
import { recordLine } from '../../../src/cli/run/run-display.js';
import { long } from '../../support/all-cases.js';
import { accessibilityFaults } from '../../support/commands/accessibility.js';
import { begin, run, type RunningCommand } from '../../support/commands/command.js';
import { dcosRun } from '../../support/dcos/dcos-run.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

const here = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const patience = { timeout: 120_000 };

let lab: TestLab;
let browser: Browser;
let watching: readonly RunningCommand[] = [];

beforeAll(async () => {
  lab = await testLab(here, ['10.0.0.25'], null, 300);
  browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
});
afterAll(async () => {
  await browser?.close();
  await endWatching();
  await lab?.end();
});

/** Starts `succession watch` and returns the address that it prints. */
async function watch(...args: readonly string[]): Promise<string> {
  const command = begin(lab.home, ['watch', ...args]);
  watching = [...watching, command];
  let out = '';
  command.child.stdout?.on('data', (chunk: Buffer) => {
    out += chunk.toString('utf8');
  });
  await command.says('Dashboard of ');
  await expect.poll(() => out).toContain('\n');
  return out.trim();
}

async function endWatching(): Promise<void> {
  const commands = watching;
  watching = [];
  for (const { child } of commands) child.kill('SIGINT');
  await Promise.all(commands.map(({ end }) => end));
}

async function recordsOf(folder: RunFolder): Promise<readonly JournalRecord[]> {
  const reading = await readJournal(folder.journal);
  return reading.kind === 'read' ? reading.records : [];
}

/** The event ids that another page receives until the run has finished. */
async function readToEnd(url: string): Promise<readonly number[]> {
  const answer = await fetch(url.replace('/?', '/api/events?'));
  const seqs: number[] = [];
  let text = '';
  for await (const chunk of answer.body ?? []) {
    text += Buffer.from(chunk).toString('utf8');
    if (!text.includes('"kind":"run-finished"') || !text.endsWith('\n\n')) continue;
    for (const [, seq] of text.matchAll(/^id: (\d+)$/gm)) seqs.push(Number(seq));
    break;
  }
  return seqs;
}

/** A page that records its requests and errors. */
async function openedPage(
  url: string,
  prepare?: (page: Page) => Promise<unknown>,
): Promise<{
  readonly page: Page;
  readonly asked: ReadonlySet<string>;
  readonly troubles: readonly string[];
}> {
  const context = await browser.newContext({ viewport: { width: 1280, height: 900 } });
  const page = await context.newPage();
  // The clocks of browser and server never agree exactly.
  await page.addInitScript(
    '{ const exact = Date.now; let calls = 0; Date.now = () => exact() + (calls++ % 7); }',
  );
  const asked = new Set<string>();
  const troubles: string[] = [];
  page.on('request', (request) => asked.add(new URL(request.url()).origin));
  page.on('console', (message) => {
    if (message.type() === 'error' && !/ERR_|net::/.test(message.text())) troubles.push(message.text());
  });
  page.on('pageerror', (error) => troubles.push(error.message));
  await prepare?.(page);
  await page.goto(url);
  return { page, asked, troubles };
}

/** Whether all of the element is on the first screen of a phone. */
async function isOnFirstScreen(page: Page, element: Locator): Promise<boolean> {
  const size = page.viewportSize();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.evaluate('scrollTo(0, 0)');
  const box = await element.boundingBox();
  if (size !== null) await page.setViewportSize(size);
  return box !== null && box.y + box.height < 844;
}

function roleOf(page: Page, address: string) {
  return page.getByRole('region', { name: 'Servers' }).getByRole('row', { name: ` ${address} ` });
}

/** Visits the plan's steps and opens the evidence of a log line, with the keyboard only. */
async function walkByKeyboard(page: Page): Promise<void> {
  const title = page.locator('#step-title');
  expect(await title.count()).toBe(0);
  await page.getByRole('button', { name: /^update 10\.0\.0\.1\b/ }).press('Enter');
  const chosen = await title.textContent();
  await page.getByRole('button', { name: 'Previous step' }).press('Enter');
  expect(await title.textContent()).not.toBe(chosen);
  await page.getByRole('button', { name: 'Next step' }).press('Enter');
  expect(await title.textContent()).toBe(chosen);
  await page.getByRole('button', { name: 'Close' }).press('Enter');
  expect(await title.count()).toBe(0);
  const line = page.locator('.log li', { hasText: /done in .* leads/ }).last();
  const evidence = line.getByText('10.0.0.1: ');
  expect(await evidence.isVisible()).toBe(false);
  await line.locator('summary').press('Enter');
  expect(await evidence.isVisible()).toBe(true);
}

/** The id of a finished run. */
async function simulatedRun(): Promise<string> {
  const change = ['--current', here.join(','), '--replace', '10.0.0.2=10.0.0.25', '--zookeeper', '3.8.4'];
  const end = await run(lab.home, 'rehearse', '--simulate', ...change, '-o', 'json');
  expect(end.status, end.err).toBe(0);
  return (JSON.parse(end.out) as { readonly run: string }).run;
}

/** The page's first stream ends before its first event `live`, which a busy server also sends late. */
async function cutFirstStream(page: Page, url: string): Promise<void> {
  const answer = await fetch(url.replace('/?', '/api/events?'));
  let text = '';
  for await (const chunk of answer.body ?? []) {
    text += Buffer.from(chunk).toString('utf8');
    if (text.includes('event: live')) break;
  }
  const body = text.slice(0, text.indexOf('event: live'));
  await page.route('**/api/events?*', (route) => route.fulfill({ contentType: 'text/event-stream', body }), {
    times: 1,
  });
}

describe('succession watch', () => {
  test(
    'shows a run live, takes a refusal and an approval, and loses no event over reloads and restarts',
    long,
    async () => {
      const change = ['--current', here.join(','), '--replace', '10.0.0.2=10.0.0.25'];
      const version = ['--zookeeper', lab.lab.cluster.zookeeper.version];
      const planned = await run(lab.home, 'plan', ...change, ...version, '-o', 'json');
      expect(planned.status, planned.err).toBe(0);
      const plan = join(lab.home, 'plan.json');
      await writeFile(plan, planned.out);
      const apply = ['apply', plan, '--cluster', lab.lab.clusterFile, '--approve', 'stages', '--yes'];
      const asking = begin(lab.home, apply);
      await asking.says('succession approve');
      const listed = await run(lab.home, 'runs', '-o', 'json');
      const { runs } = JSON.parse(listed.out) as { readonly runs: readonly { readonly run: string }[] };
      const folder = runFolder(lab.home, runs[0]?.run ?? '');
      const url = await watch(folder.run);

      const { page, asked, troubles } = await openedPage(url);
      const approve = page.getByRole('button', { name: 'Approve' });
      await approve.waitFor(patience);
      expect(await accessibilityFaults(page)).toEqual([]);
      const requested = page.getByText(/^Requested \d+ s ago/);
      const age = await requested.textContent();
      await expect.poll(() => requested.textContent(), patience).not.toBe(age);
      expect(await isOnFirstScreen(page, approve)).toBe(true);

      // The approval shows the state of the ensemble.
      for (const address of here)
        await roleOf(page, address)
          .getByText(/follower|leader/)
          .waitFor(patience);

      // A viewer without the approval address has no button and gets no access.
      const shared = await watch(folder.run, '--read-only');
      const { page: reader } = await openedPage(shared);
      await reader.getByText('succession approve').waitFor(patience);
      expect(await reader.getByRole('button', { name: /Approve|Decline/ }).count()).toBe(0);
      const token = new URL(shared).searchParams.get('token') ?? '';
      const decide = (at: string) =>
        fetch(new URL('/api/approve', at), {
          method: 'POST',
          headers: { authorization: `Bearer ${token}` },
          body: JSON.stringify({ id: 'stage-1', by: 'Eve' }),
        });
      for (const at of [shared, url]) expect((await decide(at)).status).toBe(403);
      await reader.context().close();

      // A refusal pauses the run without a change. After a resume it requests the approval again.
      await page.getByLabel('Your name').fill('Bo');
      await page.getByRole('button', { name: 'Decline' }).click();
      expect((await asking.end).status).toBe(4);
      await page.getByRole('heading', { name: /Bo .*stage 1/ }).waitFor(patience);
      expect(await approve.count()).toBe(0);
      expect(await isOnFirstScreen(page, page.getByText(`succession resume ${folder.run}`))).toBe(true);
      expect(await page.getByText(`succession resume ${folder.run}`).count()).toBe(1);
      expect((await recordsOf(folder)).map(({ kind }) => kind)).not.toContain('step-intent');
      const running = begin(lab.home, ['resume', folder.run]);
      await approve.waitFor(patience);

      await page.getByLabel('Your name').fill('Ada');
      await page.keyboard.press('Enter');
      await approve.waitFor({ state: 'detached', ...patience });

      await roleOf(page, '10.0.0.2').getByText('stopped').waitFor(patience);
      await endWatching();
      const silent = page.getByText('The server of the dashboard does not answer');
      await silent.waitFor(patience);
      expect(await watch(folder.run)).toBe(url);
      const others = Array.from({ length: 10 }, () => readToEnd(url));
      await silent.waitFor({ state: 'detached', ...patience });
      await page.reload();
      // The run can have ended meanwhile. Then the new member has won the election.
      await roleOf(page, '10.0.0.25')
        .getByText(/follower|leader/)
        .waitFor(patience);
      await page
        .getByRole('heading', { name: 'Done: replace 10.0.0.2 by 10.0.0.25, id 2' })
        .waitFor(patience);
      expect((await running.end).status).toBe(0);
      expect(await isOnFirstScreen(page, page.getByRole('heading', { name: /^To do: / }))).toBe(true);
      const records = await recordsOf(folder);
      for (const seqs of await Promise.all(others)) expect(seqs).toEqual(records.map(({ seq }) => seq));
      const state = foldJournal(records);
      const lines = records.filter((record) => state !== null && recordLine(record, state) !== null);
      expect(await page.locator('.log > ol > li').count()).toBe(lines.length);
      const journal = await readFile(folder.journal, 'utf8');
      expect(journal).toContain(
        '"kind":"approval-given","id":"stage-1","by":"Ada","via":"dashboard","from":"127.0.0.1"',
      );
      await walkByKeyboard(page);
      expect(await readFile(folder.live, 'utf8').catch(() => 'gone')).toBe('gone');
      expect([...asked]).toEqual([new URL(url).origin]);
      expect(troubles).toEqual([]);

      for (const look of [
        { colorScheme: 'dark', viewport: { width: 1280, height: 900 } },
        { colorScheme: 'light', viewport: { width: 390, height: 844 } },
      ] as const) {
        await page.emulateMedia({ colorScheme: look.colorScheme });
        await page.setViewportSize(look.viewport);
        expect(await accessibilityFaults(page)).toEqual([]);
        expect(await page.evaluate('document.documentElement.scrollWidth <= innerWidth')).toBe(true);
      }
      await page.context().close();
    },
  );

  test('shows a plan before the run, its steps without failure tolerance, and the counterexample', async () => {
    const url = await watch(
      fileURLToPath(new URL('../../../examples/runbook-expansion.json', import.meta.url)),
    );
    const { page, asked, troubles } = await openedPage(url);
    await page.getByRole('heading', { name: /^Do not run this plan: .*two leaders/ }).waitFor(patience);
    expect(await page.getByText('The plan: Add 2 masters.').count()).toBe(1);
    const example = page.getByRole('region', { name: 'What goes wrong in stage 1' });
    expect(await example.getByRole('listitem').count()).toBeGreaterThan(2);
    // The ensemble is above the fold.
    const ring = await page.locator('.ring').boundingBox();
    expect((ring?.y ?? 900) + (ring?.height ?? 0)).toBeLessThan(720);
    const steps = page.getByRole('region', { name: 'Plan', exact: true }).getByRole('button');
    expect(await steps.filter({ hasText: 'tolerates 0' }).count()).toBe(2);
    const title = page.locator('#step-title');
    const first = await title.textContent();
    await page.getByRole('button', { name: 'Next step' }).press('Enter');
    expect(await title.textContent()).not.toBe(first);
    expect(await accessibilityFaults(page)).toEqual([]);
    expect([...asked]).toEqual([new URL(url).origin]);
    expect(troubles).toEqual([]);
    await page.context().close();
  });

  test('shows the agents of a DC/OS run as a grid, with the names of active and failed agents', async () => {
    const dcos = await dcosRun(lab.home);
    const { page, troubles } = await openedPage(await watch(dcos.folder.run));
    const grid = page.getByRole('region', { name: 'Agents' });
    await grid.getByText(/2 of 5 .*172\.31\.20\.13, 172\.31\.20\.14/).waitFor(patience);
    const squares = async (kind: string): Promise<number> => grid.locator(`.cell.${kind}`).count();
    expect(await Promise.all(['done', 'work', 'failed', 'ahead'].map(squares))).toEqual([2, 2, 0, 1]);
    expect(await accessibilityFaults(page)).toEqual([]);
    await dcos.fail();
    await grid.getByText(/4 of 5 .*1 failed/).waitFor(patience);
    expect(await grid.getByText('172.31.20.13: docker ps ends with 1', { exact: true }).count()).toBe(1);
    expect(await Promise.all(['done', 'work', 'failed', 'ahead'].map(squares))).toEqual([4, 0, 1, 0]);
    expect(troubles).toEqual([]);
    await page.context().close();
  });

  test.each<[string, (page: Page, url: string) => Promise<unknown>]>([
    [
      'in a hidden tab',
      (page) => page.addInitScript('Object.defineProperty(document, "hidden", { value: true })'),
    ],
    ['whose stream breaks after the records', cutFirstStream],
  ])('a page %s shows a run that has steps already', async (_, prepare) => {
    const url = await watch(await simulatedRun());
    const { page, troubles } = await openedPage(url, (one) => prepare(one, url));
    await page
      .locator('.log li', { hasText: /done in .* leads/ })
      .first()
      .waitFor({ timeout: 30_000 });
    expect(troubles).toEqual([]);
    await page.context().close();
  });

  test('is less than 100 KB, compressed', async () => {
    const files = ['index.html', 'page.js', 'page.css', 'icon.svg'];
    const sizes = files.map(
      async (name) => gzipSync(await readFile(new URL(`../../../dist/web/${name}`, import.meta.url))).length,
    );
    expect((await Promise.all(sizes)).reduce((sum, size) => sum + size, 0)).toBeLessThan(100_000);
  });
});
