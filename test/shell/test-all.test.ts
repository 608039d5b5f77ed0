// `npm run test:all` in parts, with a real Vitest and real kills.

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { readResults } from '../../scripts/test-results.mjs';
import { long } from '../support/all-cases.js';
import { type Call, sampleProject, sampleTest } from '../support/sample-project.js';

type Project = ReturnType<typeof sampleProject>;

const slow = { ...long, timeout: 180_000 };
const until = (condition: () => unknown) => vi.waitUntil(condition, 50_000);
const containing = (text: string): unknown => expect.stringContaining(text);
const samples = (bodies: Readonly<Record<string, string>>) =>
  Object.fromEntries(
    Object.entries(bodies).map(([name, body]) => [`${name}.test.ts`, sampleTest(name, body)]),
  );
const waitsFor = (flag: string) => `test('waits', () => until(() => has('${flag}')));`;
const outlasts = (ms: number) => `test('outlasts the time', () =>
    until(() => Date.now() > (JSON.parse(process.env.SUCCESSION_TEST_LIMITS).lastBeginMs ?? 0) + ${ms}));`;
const failsUnless = (flag: string) =>
  `test('is planted', () => { if (!has('${flag}')) throw new Error('a write is lost'); });`;

function recorded({ logs }: Project) {
  const names = existsSync(logs) ? readdirSync(logs).filter((name) => name.endsWith('.jsonl')) : [];
  return names.flatMap((name) => readResults(join(logs, name)));
}

function hasEnded(project: Project, ...names: readonly string[]): boolean {
  return names.every((name) => recorded(project).some((file) => file.name === name && file.hasEnded));
}

function signalGroup({ child }: Call, signal: NodeJS.Signals): void {
  if (child.pid !== undefined) process.kill(-child.pid, signal);
}

test('it is killed twice, continues each time, and ends what the killed calls have left', slow, async () => {
  const leavesServer = `spawn('tail', ['-f', process.env.TRACE + '/begun'], { stdio: 'ignore' });`;
  const project = sampleProject(samples({ a: '', b: waitsFor('b'), c: leavesServer + waitsFor('c') }));
  const servers = (): readonly string[] =>
    spawnSync('pgrep', ['-f', `${project.trace}/begun`], { encoding: 'utf8' }).stdout.match(/\d+/g) ?? [];

  const first = project.startAll();
  await until(
    () => hasEnded(project, 'a.test.ts', 'lint') && project.begun().length === 5 && servers().length > 0,
  );
  expect(await project.testAll()).toMatchObject({
    status: 2,
    output: containing(`kill ${first.child.pid}`),
  });
  signalGroup(first, 'SIGKILL');
  await first.end;

  project.setFlag('b');
  const second = project.startAll();
  await until(() => hasEnded(project, 'b.test.ts') && project.begun().length === 7 && servers().length > 0);
  const left = servers();
  second.child.kill('SIGKILL');
  expect((await project.release()).status).toBe(1);

  const third = project.startAll();
  await until(() => project.begun().length === 8);
  expect(servers()).not.toEqual(expect.arrayContaining([...left]));
  project.setFlag('c');
  expect((await third.end).status).toBe(0);
  expect(servers()).toEqual([]);
  expect((await project.testAll()).status).toBe(0);
  expect(project.begun()).toEqual(['a', 'b', 'b', 'c', 'c', 'c', 'lint', 'types']);
  expect((await project.release()).status).toBe(0);
});

test.each([
  ['SIGINT', 130],
  ['SIGTERM', 143],
] as const)('a server that %s ends is no failure of its test', slow, async (signal, status) => {
  const needsServer = `
    process.on('${signal}', () => {});
    test('needs its server', () => has('go') || new Promise((_, reject) => {
      spawn('sh', ['-c', 'touch $TRACE/serves; exec sleep 50']).on('exit', () => reject(new Error('it is gone')));
    }));`;
  const project = sampleProject(samples({ a: needsServer, b: waitsFor('go') }));
  const call = project.startAll();
  await until(() => existsSync(join(project.trace, 'serves')) && project.begun().includes('b'));
  signalGroup(call, signal);
  expect((await call.end).status).toBe(status);
  project.setFlag('go');
  expect((await project.testAll()).status).toBe(0);
});

test(
  'two shards have each file once, and only their merged results are a pass',
  { timeout: 180_000 },
  async () => {
    const files = samples({ a: '', b: '', c: '' });
    const [one, two] = [sampleProject(files), sampleProject(files)];
    expect((await one.testAll('--shard', '1/2')).status).toBe(4);
    expect((await two.testAll('--shard', '2/2')).status).toBe(4);
    expect([one.begun(), two.begun()]).toEqual([['a', 'c', 'lint', 'types'], ['b']]);
    expect((await one.testAll('--shard', '1/2')).status).toBe(4);
    expect((await one.release()).status).toBe(1);

    expect((await one.testAll('--merge', two.logs)).status).toBe(0);
    expect((await one.release()).status).toBe(0);
    expect(one.begun()).toHaveLength(4);
    one.commit({ 'product.ts': '' });
    expect((await one.testAll('--merge', two.logs)).status).toBe(2);
    expect((await one.release()).status).toBe(1);
  },
);

test('a failure stays after a kill, a continuation and a merge with a pass', slow, async () => {
  const blocks = `test('never yields', () => { while (!has('luck')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50); });`;
  const files = samples({ a: failsUnless('luck') + blocks, b: waitsFor('luck') });
  const [unlucky, lucky] = [sampleProject(files), sampleProject(files)];
  const call = unlucky.startAll();
  await until(() => recorded(unlucky).some(({ tests }) => tests.some(({ status }) => status === 'failed')));
  signalGroup(call, 'SIGKILL');
  await call.end;

  const failure = { status: 1, output: containing('a.test.ts > is planted: a write is lost') };
  for (const project of [unlucky, lucky]) project.setFlag('luck');
  expect(await unlucky.testAll()).toMatchObject(failure);
  expect(unlucky.begun().filter((name) => name === 'a')).toHaveLength(1);
  expect(hasEnded(unlucky, 'b.test.ts')).toBe(true);
  expect((await lucky.testAll()).status).toBe(0);
  expect(await unlucky.testAll('--merge', lucky.logs)).toMatchObject(failure);
  expect(await lucky.testAll('--merge', unlucky.logs)).toMatchObject(failure);
  expect(await lucky.release()).toMatchObject({
    status: 1,
    output: containing('a.test.ts has failed'),
  });

  unlucky.commit({ 'README.md': 'Another page.' });
  expect(await unlucky.testAll()).toMatchObject(failure);
  const before = unlucky.begun();
  unlucky.commit(samples({ a: '' }));
  expect((await unlucky.testAll()).status).toBe(0);
  expect(unlucky.begun()).toEqual([...before, 'a', 'lint', 'types'].sort());
});

test.each([
  [
    'a dead worker',
    `test('dies', () => process.kill(process.pid, 'SIGKILL'));`,
    'its process has ended with SIGKILL',
  ],
  ['an uncaught error', `test('leaks', () => void Promise.reject(new Error('lost')));`, 'lost'],
  ['an uncaught string', `test('leaks', () => void Promise.reject('lost'));`, 'lost'],
])('%s is a failure of its file, and stays one', slow, async (_, body, error) => {
  const project = sampleProject(samples({ a: body }));
  const failure = {
    status: 1,
    output: containing(`a.test.ts > (outside of its tests): ${error}`),
  };
  expect(await project.testAll()).toMatchObject(failure);
  expect(await project.testAll()).toMatchObject(failure);
  expect(project.begun()).toEqual(['a', 'lint', 'types']);
});

test('a dead worker fails no other file', slow, async () => {
  const dies = `test('dies', async () => { await until(() => has('die')); process.kill(process.pid, 'SIGKILL'); });`;
  const project = sampleProject(samples({ a: dies, b: waitsFor('go') }));
  const failed = () =>
    recorded(project).filter(({ tests }) => tests.some(({ status }) => status === 'failed'));
  const call = project.startAll('.test');
  await until(() => project.begun().length === 2);
  project.setFlag('die');
  await until(() => failed().length > 0);
  project.setFlag('go');
  await call.end;
  expect(failed().map(({ name }) => name)).toEqual(['a.test.ts']);
});

test('a failed check stays, and a skipped test leaves its file open', slow, async () => {
  const project = sampleProject(
    samples({ a: `test('needs Java', ({ skip }) => has('java') || skip('no Java'));` }),
  );
  expect(await project.testAll('a.test')).toMatchObject({
    status: 3,
    output: containing('no Java'),
  });
  project.setFlag('java');
  expect((await project.testAll('a.test')).status).toBe(4);
  project.setFlag('fail-lint');
  expect((await project.testAll()).status).toBe(1);
  expect((await project.testAll()).status).toBe(1);
  expect(project.begun()).toEqual(['a', 'a', 'lint', 'types']);
});

test('after --minutes no file begins, and the running ones end', slow, async () => {
  // Vitest begins with the largest file. While that one still runs, two workers are free for the fourth file.
  const project = sampleProject(
    samples({ a: outlasts(5000), b: outlasts(0), c: outlasts(0), d: outlasts(0) }),
  );
  expect(await project.testAll('--minutes', '0.1', '.test')).toMatchObject({
    status: 3,
    output: containing('To continue: npm run test:all -- --minutes 0.1 .test\n'),
  });
  // Vitest has three workers.
  expect(project.begun().length).toBeLessThanOrEqual(3);
  expect(hasEnded(project, ...project.begun().map((name) => `${name}.test.ts`))).toBe(true);
  expect((await project.testAll()).status).toBe(0);
  expect(project.begun()).toEqual(['a', 'b', 'c', 'd', 'lint', 'types']);
});

test('no result counts after an edit, even if the edit is taken back', slow, async () => {
  const project = sampleProject({ ...samples({ a: waitsFor('go') }), 'product.ts': '1' });
  const call = project.startAll();
  await until(() => project.begun().includes('a'));
  writeFileSync(join(project.folder, 'product.ts'), '2');
  expect(await project.testAll()).toMatchObject({
    status: 2,
    output: containing('product.ts is not committed'),
  });
  writeFileSync(join(project.folder, 'product.ts'), '1');
  project.setFlag('go');
  expect((await call.end).status).toBe(3);
  expect(hasEnded(project, 'a.test.ts')).toBe(false);
});

test(
  'wrong options and damaged logs are refused, and an earlier copy of a log hides no failure',
  slow,
  async () => {
    const project = sampleProject({});
    const copy = join(project.trace, 'copy');
    for (const options of [
      '--shard 3/2',
      '--shard 0/2',
      '--minutes soon',
      'nowhere',
      '--merge',
      `--merge ${project.trace}`,
      '--merge nowhere',
    ])
      expect((await project.testAll(...options.split(' '))).status, options).toBe(2);
    const asNpmDoes = '--import=data:text/javascript,process.env.npm_config_shard="2/2"';
    expect((await project.start(asNpmDoes, 'scripts/test.mjs', 'all').end).status).toBe(2);
    project.setFlag('fail-lint');
    expect((await project.testAll()).status).toBe(1);

    cpSync(project.logs, copy, { recursive: true });
    expect(await sampleProject({ 'product.ts': '2' }).testAll('--merge', copy)).toMatchObject({
      status: 2,
      output: containing('counts for this commit'),
    });
    const log = join(copy, readdirSync(copy).join(''));
    writeFileSync(log, readFileSync(log, 'utf8').slice(0, -10));
    expect((await project.testAll('--merge', copy)).status).toBe(1);
    appendFileSync(log, '\n{}');
    expect(await project.testAll('--merge', copy)).toMatchObject({
      status: 2,
      output: containing('damaged'),
    });
  },
);

test('`test:withstand` goes on where its last call has ended', slow, async () => {
  const names = ['a', 'b', 'c'];
  const project = sampleProject(
    Object.fromEntries(names.map((name) => [`test/withstand/${name}.test.ts`, sampleTest(name)])),
  );
  const turns = () =>
    readFileSync(join(project.folder, '.test-results/withstand-turns.txt'), 'utf8').split('\n').slice(0, -1);
  for (const starts of [2, 5]) {
    const call = project.start('scripts/withstand.mjs');
    await until(() => project.begun().length >= starts);
    signalGroup(call, 'SIGINT');
    expect((await call.end).status).toBe(130);
  }
  expect(turns().slice(0, 3).sort()).toEqual(names.map((name) => `ended test/withstand/${name}.test.ts`));
});
