// The operations as a program calls them. test/servers/install/package.test.ts runs them on real servers.

import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import {
  apply,
  checkPlan,
  type Confirmation,
  type OperationEvent,
  type Operator,
  type Plan,
  plan,
  rehearse,
  verify,
} from '../index.js';
import { labCluster } from '../lab/processes/lab-cluster.js';
import { renderClusterFile } from '../platforms/zookeeper/cluster-file/cluster-file.js';

const unsafeFile = join(import.meta.dirname, '../../examples/runbook-expansion.json');
const replacement = { platform: 'zookeeper', ensemble: '1:zk1,2:zk2,3:zk3', replace: ['zk2=zk4'] };

function newHome() {
  const home = mkdtempSync(join(tmpdir(), 'succession-operations-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  return home;
}

test('verify refutes a plan that loses writes, although its form is correct', async () => {
  const unsafe = JSON.parse(readFileSync(unsafeFile, 'utf8')) as Plan;
  expect(checkPlan(unsafe)).toEqual([]);
  for (const given of [
    unsafeFile,
    unsafe,
    { ...unsafe, proof: { ...unsafe.proof, verdict: 'safe' as const } },
  ])
    expect(await verify({ plan: given })).toMatchObject({
      kind: 'unsafe',
      verification: { verdict: 'unsafe' },
    });
  expect(await rehearse({ home: newHome(), plan: unsafe, simulate: true })).toMatchObject({
    kind: 'failed',
    problem: { kind: 'unsafe-plan' },
  });
});

test.each([
  [{ dryrun: true }, 'dryrun'],
  [{ approve: 'stage' }, 'approve'],
  [{ whileStopped: 'a\nb' }, 'control character'],
  [{ notifyUrl: 'file:///secret' }, 'notifyUrl'],
  [{ faults: 8 }, 'faults'],
  [{ ignore: ['backup-of-nothing'] }, '--ignore'],
  [{ plan: { stages: [] } }, 'is not a plan'],
])('%j is bad input', async (fields, words) => {
  const home = newHome();
  const request = { home, cluster: join(home, 'none.yaml'), restart: 'all', ...fields };
  expect(await apply(request as Parameters<typeof apply>[0])).toMatchObject({
    kind: 'failed',
    problem: { kind: 'bad-input' },
    message: expect.stringContaining(words) as string,
  });
});

test.each([
  [{ onevent: () => undefined }, '`onEvent`'],
  [{ onConfirm: () => true }, '`confirm`'],
  [{ signal: new AbortController().signal }, 'belongs in the request'],
  [{ confirm: true }, 'must be a function'],
  [{ isPauseRequested: async () => false }, 'cannot be async'],
  [null, 'must be an object'],
])('the operator %j is bad input', async (operator, words) => {
  expect(await plan(replacement, operator as Operator)).toMatchObject({
    kind: 'failed',
    problem: { kind: 'bad-input' },
    message: expect.stringContaining(words) as string,
  });
});

test('an operator can have methods and its own state', async () => {
  const operator = new (class {
    #events = 0;
    onEvent() {
      this.#events += 1;
    }
    isPauseRequested() {
      return this.#events > 0;
    }
  })();
  expect(await rehearse({ ...replacement, home: newHome(), simulate: true }, operator)).toMatchObject({
    kind: 'paused',
  });
});

test('a simulation refuses to add an observer', async () => {
  const request = { current: 'zk1,zk2,zk3', addObserver: ['zk4'], home: newHome(), simulate: true };
  const outcome = await rehearse(request);
  expect(outcome).toMatchObject({ kind: 'failed', problem: { kind: 'bad-input' } });
  expect(JSON.stringify(outcome)).toContain("can't add an observer");
});

test('if an async onEvent throws, the run pauses, and the operation rejects with that error', async () => {
  const kinds: string[] = [];
  const onEvent = async (event: OperationEvent) => {
    if (event.kind !== 'record') return;
    kinds.push(event.record.kind);
    if (event.record.kind === 'step-done') throw new Error('the log is full');
  };
  const request = { ...replacement, home: newHome(), simulate: true };
  await expect(rehearse(request, { onEvent })).rejects.toThrow('the log is full');
  expect(kinds.at(-1)).toBe('run-paused');
});

test('of three rehearsals in one process, one pauses, one is aborted, and one finishes', async () => {
  const request = { ...replacement, home: newHome(), simulate: true };
  const stop = new AbortController();
  const listeners = process.listenerCount('SIGINT');
  const aborting: Operator = {
    onEvent: (event) => {
      expect(process.listenerCount('SIGINT')).toBe(listeners);
      if (event.kind === 'record' && event.record.kind === 'step-done') stop.abort();
    },
  };
  expect(
    await Promise.all([
      rehearse({ ...request, seed: 1 }, { isPauseRequested: () => true }),
      rehearse({ ...request, seed: 2, signal: stop.signal }, aborting),
      rehearse({ ...request, seed: 3 }),
    ]),
  ).toMatchObject([
    { kind: 'paused' },
    { kind: 'paused' },
    { kind: 'finished', report: { verifiedWrites: { lost: 0 } } },
  ]);
}, 60_000);

/** The request to restart three stand-ins that answer only `srvr`. A run on them is refused. */
async function restartRequest(faults: number) {
  const home = newHome();
  const addresses = ['127.88.1.1', '127.88.1.2', '127.88.1.3'];
  let clientPort = 0;
  for (const [index, address] of addresses.entries()) {
    const answer = `Zookeeper version: 3.8.0-x, built on 2022\nZxid: 0x700000001\nMode: ${index === 0 ? 'leader' : 'follower'}\n`;
    const server = createServer((socket) => {
      socket.on('error', () => undefined);
      socket.once('data', (word) => socket.end(word.toString() === 'srvr' ? answer : ''));
    });
    onTestFinished(() => void server.close());
    await once(server.listen(clientPort, address), 'listening');
    clientPort = (server.address() as AddressInfo).port;
  }
  const ensemble = addresses.map((address, index) => ({ id: index + 1, address }));
  const about = {
    name: 'west',
    version: '3.8.0',
    tickMs: 2000,
    idPolicy: 'explicit',
    credentials: null,
  } as const;
  const lab = labCluster({ ...about, directory: home, subnet: 1, addresses, ensemble });
  const hosts = addresses.map((address) => ({ address, directory: home }));
  const cluster = join(home, 'cluster.yaml');
  writeFileSync(cluster, renderClusterFile({ ...lab, hosts, zookeeper: { ...lab.zookeeper, clientPort } }));
  const planned = await plan({
    home,
    platform: 'zookeeper',
    current: addresses.join(),
    restart: 'all',
    faults,
  });
  if (planned.kind !== 'planned') throw new Error(planned.kind);
  return { home, cluster, plan: planned.plan };
}

describe('apply', { timeout: 60_000 }, () => {
  test('starts only with a consent, and a consent includes only the risks that it names', async () => {
    const [plain, risky] = [await restartRequest(1), await restartRequest(0)];
    const started = new Error('the run would begin');
    const starts = (request: typeof plain, answer: unknown) =>
      apply(request, {
        confirm: () => answer as Confirmation,
        beforeRun: () => Promise.reject(started),
      }).then(
        ({ kind }) => kind,
        (error: unknown) => (error === started ? 'started' : error),
      );
    expect(await apply(plain)).toMatchObject({ kind: 'declined', review: { cluster: 'west', risks: [] } });
    for (const answer of [false, undefined, null, 'no', 1, {}])
      expect(await starts(plain, answer)).toBe('declined');
    expect(await starts(plain, true)).toBe('started');

    expect(await apply(risky)).toMatchObject({ review: { risks: [{ kind: 'no-faults' }] } });
    for (const answer of [true, { acceptedRisks: [] }, { acceptedRisks: ['outage'] }])
      expect(await starts(risky, answer)).toBe('declined');
    expect(await starts(risky, { acceptedRisks: ['no-faults'] })).toBe('started');
    for (const { home } of [plain, risky]) expect(existsSync(join(home, 'runs'))).toBe(false);
  });

  test('an abort ends the wait for a consent', async () => {
    const request = await restartRequest(1);
    const stop = new AbortController();
    const confirm = () => new Promise<Confirmation>(() => stop.abort());
    expect(await apply({ ...request, signal: stop.signal }, { confirm })).toMatchObject({
      kind: 'failed',
      problem: { kind: 'aborted' },
    });
    expect(existsSync(join(request.home, 'runs'))).toBe(false);
  });
});
