import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Outcome } from '../../../../src/engine/contract/platform.js';
import { listening } from '../../../support/network/local-servers.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakePlatform, runningMember } from '../../../support/zookeeper/fake-host.js';

const asLeader = 'Zookeeper version: 3.8.0-1, built on today\nZxid: 0x200000000\nMode: leader\n';

/** Restarts the leader 10.0.0.1, and returns while it is stopped and its successor 10.0.0.2 still elects. */
async function duringElection() {
  const successor = { answer: 'This ZooKeeper instance is not currently serving requests\n', asked: 0 };
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', (word) => {
      if (String(word).startsWith('srvr')) successor.asked += 1;
      socket.end(successor.answer);
    });
  });
  onTestFinished(() => void server.close());
  const fake = fakePlatform({ clientPort: await listening(server, '127.0.0.2') });
  const address = '10.0.0.1';
  runningMember(fake, address);
  const runs = (): boolean => existsSync(join(fake.home(address), 'run'));
  const outcome = fake.platform.perform(
    {
      kind: 'switch-list',
      address,
      ensemble: fake.cluster.ensemble,
      observers: 'unchanged',
      replicas: 'keep',
      isInUse: true,
      successors: ['10.0.0.2'],
    },
    actionContext(new AbortController().signal),
  );
  await vi.waitFor(() => expect(runs()).toBe(false), 20_000);
  successor.asked = 0;
  await vi.waitFor(() => expect(successor.asked).toBeGreaterThan(5), 10_000);
  expect(runs()).toBe(false);
  return { successor, server, runs, outcome };
}

/** The script on the host waits for 15 s. */
const soonMs = 10_000;

test('a former leader starts when another member leads', async () => {
  const { successor, runs, outcome } = await duringElection();
  successor.answer = asLeader;
  await vi.waitFor(() => expect(runs()).toBe(true), soonMs);
  expect(await outcome).toMatchObject({ kind: 'done' });
});

test('a former leader starts at once when a member fails during the election', async () => {
  const { server, runs, outcome } = await duringElection();
  server.close();
  await vi.waitFor(() => expect(runs()).toBe(true), soonMs);
  expect(await outcome).toMatchObject({ kind: 'done' });
});

test('the other members are still watched while the clients look for the new leader', async () => {
  const { successor, outcome } = await duringElection();
  await vi.waitFor(() => expect(successor.asked).toBeGreaterThan(20), soonMs);
  Object.assign(successor, { answer: asLeader, asked: 0 });
  expect(await outcome).toMatchObject({ kind: 'done' });
  expect(successor.asked).toBeGreaterThan(2);
});

/** Restarts the leader 10.0.0.1 on a release whose election can stall. Returns what the host had when the engine was asked. */
async function restartHeld(
  kind: 'restart' | 'switch-list',
  obstacle: Exclude<Outcome, { kind: 'done' }> | null,
) {
  const fake = fakePlatform();
  const address = '10.0.0.1';
  runningMember(fake, address);
  const ran = join(fake.home(address), 'command-ran');
  const look = () => ({ runs: existsSync(join(fake.home(address), 'run')), hasCommandRun: existsSync(ran) });
  const asked: ReturnType<typeof look>[] = [];
  const leader = { address, ensemble: fake.cluster.ensemble, isInUse: true, successors: ['10.0.0.2'] };
  const outcome = await fake.platform.perform(
    kind === 'restart'
      ? { kind, ...leader, stamp: 'run/1', change: { kind: 'none' }, whileStopped: `touch "${ran}"` }
      : { kind, ...leader, observers: 'unchanged', replicas: 'keep' },
    {
      ...actionContext(new AbortController().signal),
      awaitSuccessor: async () => {
        asked.push(look());
        return obstacle;
      },
    },
  );
  return { asked, outcome: outcome.kind, ...look() };
}

describe.each(['restart', 'switch-list'] as const)('%s of a leader whose election can stall', (kind) => {
  const asked = [{ runs: false, hasCommandRun: false }];

  test('neither the server nor the command runs before another member leads', async () => {
    const hasCommandRun = kind === 'restart';
    expect(await restartHeld(kind, null)).toEqual({ asked, outcome: 'done', runs: true, hasCommandRun });
  });

  test('without a leader, the script has ended and the server stays stopped', async () => {
    const end = await restartHeld(kind, { kind: 'unknown', reason: '', remedy: '', evidence: [] });
    expect(end).toEqual({ asked, outcome: 'unknown', runs: false, hasCommandRun: false });
  });
});
