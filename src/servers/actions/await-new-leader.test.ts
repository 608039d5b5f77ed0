import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { socketServer } from '../../../test/support/network/local-servers.js';
import { awaitNewLeader } from './await-new-leader.js';

test('the wait for the four other members of five prints no warning of Node', async () => {
  const warn = vi.fn<(warning: Error) => void>();
  process.on('warning', warn);
  onTestFinished(() => void process.off('warning', warn));
  const closedPort = { dial: () => '127.0.0.1', clientPort: () => 1, access: undefined };

  await awaitNewLeader(closedPort, ['zk1', 'zk2', 'zk3', 'zk4'], 'held', new AbortController().signal);

  await setImmediate();
  expect(warn).not.toHaveBeenCalled();
});

const small = { nodes: 1000, bytes: 50_000 };
/** The limit of `await_successor` in service.sh. */
const limitMs = 15_000;

test('a former leader starts when the election of a small tree is overdue', async () => {
  expect(await waitWithoutLeader('held', small)).toBe(3000);
});

test.each([
  ['a large tree', 'held', { nodes: 1_000_000, bytes: 410_000_000 }],
  ['a tree of unknown size', 'held', { ...small, bytes: null }],
  ['a former leader that starts by itself', 'restarting', small],
] as const)('with %s, the wait lasts until its limit', async (_, formerLeader, size) => {
  expect(await waitWithoutLeader(formerLeader, size)).toBe(limitMs);
});

/**
 * For how long the wait lasts if a follower reports this size, and never serves again. The clock is constructed: each look
 * takes 1.5 s. `bytes: null`: the follower does not answer `mntr`.
 */
async function waitWithoutLeader(
  formerLeader: 'held' | 'restarting',
  { nodes, bytes }: { readonly nodes: number; readonly bytes: number | null },
): Promise<number> {
  const limit = new AbortController();
  const answers: Readonly<Record<string, string>> = {
    srvr: `Zookeeper version: 3.8.0-1, built on today\nZxid: 0x100000005\nMode: follower\nNode count: ${nodes}\n`,
    ...(bytes !== null && { mntr: `zk_version\t3.8.0\nzk_approximate_data_size\t${bytes}\n` }),
  };
  let looks = 0;
  const nowMs = (): number => Math.max(0, looks - 1) * 1500;
  const asked = new Set<string>();
  const { port, close } = await socketServer((socket) =>
    socket.once('data', (data) => {
      const word = String(data).trim();
      const answer = asked.has(word) ? undefined : answers[word];
      asked.add(word);
      if (word === 'srvr') looks += 1;
      if (nowMs() >= limitMs) limit.abort();
      socket.end(answer ?? 'This ZooKeeper instance is not currently serving requests\n');
    }),
  );
  const clock = vi.spyOn(performance, 'now').mockImplementation(nowMs);
  onTestFinished(() => {
    clock.mockRestore();
    close();
  });
  const reach = { dial: () => '127.0.0.1', clientPort: () => port, access: undefined };
  await awaitNewLeader(reach, ['zk2'], formerLeader, limit.signal);
  return nowMs();
}
