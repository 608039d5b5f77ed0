// Pictures of the dashboard, from a plan and from real runs: light and dark, wide and phone. Without FOLDER, only the
// pictures in docs/images are replaced.
//
// npm run screenshots [-- FOLDER]

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { chromium } from 'playwright-core';
import { root } from './checkout.mjs';
import { setUp } from './setup.mjs';

const wide = { width: 1400, height: 800 };
const phone = { width: 390, height: 844 };
const looks = [
  { name: 'wide-light', size: wide, colorScheme: /** @type {const} */ ('light') },
  { name: 'wide-dark', size: wide, colorScheme: /** @type {const} */ ('dark') },
  { name: 'phone-light', size: phone, colorScheme: /** @type {const} */ ('light') },
  { name: 'phone-dark', size: phone, colorScheme: /** @type {const} */ ('dark') },
];

const members = ['10.0.0.11', '10.0.0.12', '10.0.0.13', '10.0.0.14', '10.0.0.15'];
const [folder] = process.argv.slice(2);
const images = folder ?? join(root, 'docs', 'images');
const bin = join(root, 'bin', 'succession');

await setUp('system');
const home = mkdtempSync(join(tmpdir(), 'succession-screenshots-'));
const env = { ...process.env, SUCCESSION_HOME: home, NO_COLOR: '1' };
/** @type {Set<import('node:child_process').ChildProcess>} */
const children = new Set();
const browser = await chromium.launch({
  executablePath: '/usr/bin/chromium',
  args: process.getuid?.() === 0 ? ['--no-sandbox'] : [],
});
try {
  mkdirSync(images, { recursive: true });
  const { page } = await watched(join('examples', 'runbook-expansion.json'));
  await shoot('plan', page);
  const spares = ['10.0.0.125', '10.0.0.135'].flatMap((address) => ['--spare', address]);
  succession('lab', 'up', '--current', members.join(','), ...spares, '--tick', '500');
  await finishedRun();
  if (folder !== undefined) await stoppedRun();
} finally {
  for (const child of children) child.kill('SIGINT');
  await browser.close();
  spawnSync(process.execPath, [bin, 'lab', 'down'], { env });
  rmSync(home, { recursive: true, force: true });
}

/** One of five members is replaced: an approval, a gate, the end. */
async function finishedRun() {
  const ended = replaceMember('10.0.0.12=10.0.0.125', '--approve', 'stages');
  await recorded('approval-requested');
  const { page } = await watched();
  await page.getByLabel('Your name').fill('Ada');
  await shoot('waiting', page);
  await page.getByRole('button', { name: 'Approve' }).click();
  await recorded('step-acted', '1.5');
  await page.locator('.conditions:not(.past) .wait').first().waitFor();
  await shoot('running', page);
  await ended;
  await page.getByRole('heading', { name: 'Result' }).waitFor();
  await shoot('finished', page);
}

/** A member crashes during a replacement. */
async function stoppedRun() {
  const ended = replaceMember('10.0.0.13=10.0.0.135');
  await recorded('run-started');
  const { page, server } = await watched();
  // Only a gate shows an alarm, so the member must crash while one waits.
  await recorded('step-acted', '1.4');
  await page.locator('.conditions:not(.past) .wait').first().waitFor();
  succession('lab', 'kill', '10.0.0.11');
  await page.locator('.conditions .alarm').waitFor();
  // The alarm lasts only some seconds, so the page gets no news while the pictures are taken.
  server.kill('SIGSTOP');
  await shoot('failing', page);
  server.kill('SIGCONT');
  await ended;
  await page.getByRole('heading', { name: 'What to do now' }).waitFor();
  await shoot('stopped', page);
}

/**
 * Starts a run on the lab. The result settles when it has ended, also before it is awaited: pictures take a while.
 *
 * @param {string} replacement @param {readonly string[]} options
 */
function replaceMember(replacement, ...options) {
  const plan = join(home, 'plan.json');
  const cluster = join(home, 'labs', 'default', 'cluster.yaml');
  writeFileSync(plan, succession('plan', '--cluster', cluster, '--replace', replacement, '-o', 'json'));
  return once(begin('apply', plan, '--cluster', cluster, '--yes', ...options), 'close');
}

/** @param {readonly string[]} args */
function succession(...args) {
  const { status, stdout, stderr } = spawnSync(process.execPath, [bin, ...args], { env, encoding: 'utf8' });
  if (status !== 0) throw new Error(`${args.join(' ')}: ${status}\n${stdout}${stderr}`);
  return stdout;
}

/** @param {readonly string[]} args */
function begin(...args) {
  const child = spawn(process.execPath, [bin, ...args], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  children.add(child);
  child.once('close', () => children.delete(child));
  child.stdout.resume();
  return child;
}

/** Waits until the present run has such a record. @param {string} kind @param {string} [id] */
async function recorded(kind, id) {
  const runs = join(home, 'runs');
  for (let tries = 0; tries < 1200; tries += 1) {
    const newest = existsSync(runs) ? readdirSync(runs).sort().at(-1) : undefined;
    const journal = join(runs, newest ?? '', 'journal.jsonl');
    const lines = existsSync(journal) ? readFileSync(journal, 'utf8').split('\n').slice(0, -1) : [];
    const records = lines.map((line) => JSON.parse(line));
    const isOver = records.at(-1)?.kind === 'run-finished';
    const found = records.some(
      (one) => one.kind === kind && (id === undefined || (one.step ?? one).id === id),
    );
    if (!isOver && found) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`the run has no record ${kind} ${id ?? ''}`);
}

/** Opens the dashboard of a plan, or of the newest run. @param {readonly string[]} plan */
async function watched(...plan) {
  const server = begin('watch', ...plan);
  const [url] = await once(server.stdout, 'data');
  const page = await browser.newPage();
  await page.goto(String(url).trim());
  await page.locator('.ring').first().waitFor();
  return { page, server };
}

/** @param {string} state @param {import('playwright-core').Page} page */
async function shoot(state, page) {
  for (const { name, size, colorScheme } of looks) {
    const path = join(images, `watch-${state}-${name}.png`);
    if (folder === undefined && !existsSync(path)) continue;
    await page.setViewportSize(size);
    await page.emulateMedia({ colorScheme });
    await page.evaluate('scrollTo(0, 0)');
    await page.screenshot({ path });
  }
}
