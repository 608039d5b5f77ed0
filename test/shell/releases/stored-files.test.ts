// What an earlier release stored opens, whole: plans, cluster files and run folders.
// test/servers/zookeeper-runs/earlier-releases.test.ts continues the killed runs on real servers.

import { execFile, spawn, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import * as z from 'zod';
import { parsePlanFile } from '../../../src/operations/planning/plan-file.js';
import { checkPlan, readJournal } from '../../../src/index.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { loadClusterFile } from '../../../src/platforms/read-cluster.js';
import { allCases } from '../../support/all-cases.js';
import { follow } from '../../support/commands/command.js';
import {
  checkout,
  firstRelease,
  jsonOf,
  laterReleases,
  missing,
  publishedSchema,
  runIn,
  samplePath,
  samplesIn,
  sampleText,
  scratchFolder,
  succession,
  unpack,
  valuesOf,
} from './samples.js';

/** What the first release's plans call by another name. */
function withPresentNames(text: string): unknown {
  const names = {
    margin: 'failureTolerance',
    allowCascade: 'allowRebuild',
    'allow-cascade': 'allow-rebuild',
    around: 'plannedTasks',
    upgrade: 'update',
  };
  return jsonOf(
    Object.entries(names).reduce((json, [was, is]) => json.replaceAll(`"${was}"`, `"${is}"`), text),
  );
}

describe('plans', () => {
  test.each(samplesIn('plans'))('%s %s is read with all its values', async (release, name) => {
    const text = sampleText(release, 'plans', name);
    const stored = release === firstRelease ? withPresentNames(text) : jsonOf(text);
    expect(await parsePlanFile(samplePath(release, 'plans', name))).toMatchObject(
      z.looseObject({}).parse(stored),
    );
  });

  const withStages = samplesIn('plans').filter(
    ([, name]) => !['nothing-to-do.json', 'unreachable.json', 'hold-back-too-early.json'].includes(name),
  );

  test.each(withStages)('%s %s can be run, and is proved', async (release, name) => {
    const plan = samplePath(release, 'plans', name);
    expect(checkPlan(await parsePlanFile(plan))).toEqual([]);
    const verified = await succession(scratchFolder(), 'verify', plan);
    expect(verified.status, verified.out + verified.err).toBe(0);
  });

  // Simulated servers have no observers.
  const simulated = withStages.filter(([, name]) =>
    allCases ? name !== 'observer.json' : name === 'plain-lab.json',
  );

  test.each(simulated)('the simulation of %s %s finishes', async (release, name) => {
    const plan = samplePath(release, 'plans', name);
    const down = (await parsePlanFile(plan)).down.flatMap((address) => ['--down', address]);
    const options = ['--simulate', '--seed', '1', '--pause', '200', ...down];
    const { status, err } = await succession(scratchFolder(), 'rehearse', plan, ...options);
    expect(status, err).toBe(0);
  });

  test('values that count as secret since 0.3.0 give a warning, and no output has them', async () => {
    const home = scratchFolder();
    const plan = samplePath('ba62f26e', 'plans/later-rules.json');
    const verified = await succession(home, 'verify', plan, '-o', 'json');
    const warning = { rule: 'secret-setting', severity: 'warning' };
    expect(jsonOf(verified.out)).toMatchObject({
      verdict: 'safe',
      findings: ['groupingKey', 'url'].map((key) => ({ ...warning, subject: `metricsProvider.${key}` })),
    });
    for (const args of [
      ['verify', plan],
      ['rehearse', plan, '--simulate', '--seed', '1', '--pause', '200'],
      ['show', '--details'],
      ...['json', 'markdown', 'html'].map((format) => ['show', '-o', format]),
    ]) {
      const { status, out, err } = await succession(home, ...args);
      expect(status, err).toBe(0);
      expect(out + err).toContain('metricsProvider.url');
      expect(out + err).not.toContain('sample-word');
    }
  });

  test('a fault in a plan of the first release is reported with its place', async () => {
    const home = scratchFolder();
    const text = sampleText(firstRelease, 'plans/replace.json').replace('"kind":"fence"', '"kind":"fance"');
    writeFileSync(join(home, 'plan.json'), text);
    const { status, err } = await succession(home, 'verify', join(home, 'plan.json'));
    expect(err).toContain('stages.0.steps.1.kind');
    expect(status).toBe(2);
  });
});

test.each(samplesIn('clusters'))('the cluster file of %s is accepted: %s', async (release, name) => {
  expect(await loadClusterFile(samplePath(release, 'clusters', name))).toMatchObject({ ok: true });
});

const storedJson = (home: string, name: string) => jsonOf(readFileSync(join(home, name), 'utf8'));

/** The report of the first release, as far as it is compared. */
const firstReportSchema = z.object({
  run: z.string(),
  status: z.string(),
  by: z.string(),
  resumes: z.int(),
  startedAt: z.string(),
  endedAt: z.string(),
  from: z.unknown(),
  to: z.unknown(),
  reached: z.unknown(),
  total: z.object({ acknowledged: z.int(), longestGapMs: z.number(), unavailableMs: z.number() }),
  stages: z.array(
    z.object({
      stage: z.int(),
      steps: z.array(
        z.object({
          id: z.string(),
          host: z.string(),
          margin: z.int(),
          evidence: z.array(z.string()),
          gate: z.object({ seen: z.array(z.string()) }).nullable(),
        }),
      ),
    }),
  ),
  duties: z.array(z.object({ id: z.string(), kind: z.string(), evidence: z.array(z.string()) })),
  approvals: z.array(z.object({ id: z.string(), question: z.string() })),
  audit: z.object({ acknowledged: z.int(), members: z.unknown() }).nullable(),
  deviations: z.array(z.unknown()),
  failure: z
    .object({ code: z.string(), blame: z.string(), message: z.string(), seen: z.unknown() })
    .nullable(),
  simulation: z.object({ seed: z.int(), injected: z.array(z.string()) }).nullable(),
});

describe('run folders', () => {
  test.each(samplesIn('runs'))(
    '%s %s is listed and shown in each format, and stays unchanged',
    async (release, name) => {
      const home = unpack(samplePath(release, 'runs', name));
      const run = runIn(home);
      const before = readFileSync(run.journal, 'utf8');
      const reading = await readJournal(run.journal);
      expect(reading).toMatchObject({ kind: 'read' });
      expect(reading.kind === 'read' && reading.records.length).toBe(before.split('\n').length - 1);
      for (const args of [
        ['runs'],
        ['show', '--details'],
        ['show', '-o', 'markdown'],
        ['show', '-o', 'html'],
      ]) {
        const { status, out, err } = await succession(home, ...args);
        expect(status, err).toBe(0);
        expect(out).toContain(run.name);
        expect(out).not.toMatch(/\bundefined\b|\bNaN\b/);
      }
      expect(readFileSync(run.journal, 'utf8')).toBe(before);
    },
  );

  test.each(samplesIn('runs', laterReleases))(
    '%s %s has every value that it had in its release',
    async (release, name) => {
      const home = unpack(samplePath(release, 'runs', name));
      const shown = await succession(home, 'show', '-o', 'json');
      expect(missing(valuesOf(storedJson(home, 'show.json')), valuesOf(jsonOf(shown.out)))).toEqual([]);
      const listOf = (list: unknown) =>
        z
          .object({ runs: z.array(z.looseObject({ run: z.string() })) })
          .parse(list)
          .runs.filter(({ run }) => run === runIn(home).name);
      const [before, now] = [
        storedJson(home, 'runs.json'),
        jsonOf((await succession(home, 'runs', '-o', 'json')).out),
      ];
      expect(listOf(before)).toHaveLength(1);
      expect(missing(valuesOf(listOf(before)), valuesOf(listOf(now)))).toEqual([]);
    },
  );

  test.each(samplesIn('runs', [firstRelease]))(
    '%s %s has the facts of its own report',
    async (release, name) => {
      const home = unpack(samplePath(release, 'runs', name));
      const stored = firstReportSchema.parse(storedJson(home, 'show.json'));
      const { stages, duties, audit, failure, deviations, status, ...same } = stored;
      const report = reportSchema.parse(jsonOf((await succession(home, 'show', '-o', 'json')).out));
      expect(report).toMatchObject({
        ...same,
        status: status === 'running' ? 'interrupted' : status,
        tasks: duties,
        verifiedWrites: audit,
        failure: failure && {
          code: failure.code,
          responsible: failure.blame,
          message: failure.message,
          seen: failure.seen,
        },
      });
      expect(report.deviations).toHaveLength(deviations.length);
      const steps = report.stages.map(({ stage, steps: taken }) => ({
        stage,
        steps: taken.map(({ id, host, failureTolerance, evidence, gate }) => ({
          id,
          host,
          margin: failureTolerance,
          evidence,
          gate: gate && { seen: gate.servers.map((server) => `${server.address}: ${server.evidence}`) },
        })),
      }));
      expect(steps).toEqual(stages);
    },
  );

  const watched = samplesIn('runs').filter(([, name]) => allCases || name === 'dcos-finished.tar.gz');
  // `watch` asks the members of a run that has not finished, and those of DC/OS had the addresses of a lab.
  const inOwnNetwork = ['--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
  const isolated = test.runIf(spawnSync('unshare', [...inOwnNetwork, 'true']).status === 0);

  isolated.each(watched)('`watch` serves all records and writes of %s %s', async (release, name) => {
    const home = unpack(samplePath(release, 'runs', name));
    const command = [process.execPath, join(checkout, 'bin/succession'), 'watch', '--read-only'];
    const env = { ...process.env, SUCCESSION_HOME: home, NO_COLOR: '1' };
    const watch = follow(spawn('unshare', [...inOwnNetwork, ...command], { env }));
    onTestFinished(async () => {
      watch.child.kill();
      await watch.end;
    });
    const address = await new Promise<URL>((resolve) => {
      for (const stream of [watch.child.stdout, watch.child.stderr])
        stream?.on('data', (piece: Buffer) => {
          const url = /http:\S+/.exec(piece.toString())?.[0];
          if (url !== undefined) resolve(new URL(url));
        });
    });
    const token = /token=([\w-]+)/.exec(address.href)?.[1] ?? '';
    const print = 'fetch(process.argv[1]).then((answer) => answer.text()).then(console.log)';
    const client = [`--target=${watch.child.pid}`, '--net', process.execPath, '-e', print];
    const get = async (kind: string) => {
      const url = `${address.origin}/api/${kind}?token=${token}`;
      const { stdout } = await promisify(execFile)('nsenter', [...client, url], { maxBuffer: Infinity });
      return publishedSchema(kind).parse(jsonOf(stdout));
    };
    const lines = readFileSync(runIn(home).journal, 'utf8').split('\n').length - 1;
    expect(await get('run')).toMatchObject({ damage: null, state: { records: lines } });
    const { total } = z
      .object({ total: z.object({ acknowledged: z.int() }) })
      .parse(storedJson(home, 'show.json'));
    await expect.poll(() => get('availability'), { timeout: 20_000 }).toMatchObject({ total });
  });

  test('a changed line in a journal of the first release is still noticed', async () => {
    const { journal } = runIn(unpack(samplePath(firstRelease, 'runs/plain-finished.tar.gz')));
    writeFileSync(
      journal,
      readFileSync(journal, 'utf8').replace('"evidence":["stopped"]', '"evidence":["edited"]'),
    );
    expect(await readJournal(journal)).toMatchObject({ kind: 'damaged', fault: { line: 5 } });
  });

  test.runIf(process.platform === 'linux')(
    'a run that a process of the first release drives counts as running',
    async () => {
      const home = unpack(samplePath(firstRelease, 'runs/plain-killed.tar.gz'));
      const folder = realpathSync(dirname(runIn(home).journal));
      // A stand-in for that process: only its lock.
      const name = createHash('sha256').update(folder).digest('hex').slice(0, 24);
      const lock = createServer().listen(`\0succession-run-${name}`);
      onTestFinished(() => void lock.close());
      expect(jsonOf((await succession(home, 'show', '-o', 'json')).out)).toMatchObject({ status: 'running' });
    },
  );
});
