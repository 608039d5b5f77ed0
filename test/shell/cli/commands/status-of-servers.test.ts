// `status` with a connection string, against stand-ins that answer four-letter words as ZooKeeper does.

import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { status } from '../../../../src/operations/status.js';
import { prometheusText } from '../../../../src/output/status/monitors.js';
import { type ClusterStatus, statusSchema } from '../../../../src/output/status/status-schema.js';
import { run } from '../../../support/commands/command.js';

interface StandIn {
  /** Null: it does not serve. */
  readonly mode: string | null;
  readonly id?: number;
  /** Absent: it is 3.4, and allows only `srvr`. */
  readonly lines?: () => readonly string[];
  readonly followers?: number;
  readonly znodes?: number;
  readonly load?: (received: number) => string;
}

const host = '127.88.1.1';

/** Each port of the result leads to the next of `turns`. Fails the test for anything but a four-letter word. */
async function listen(...turns: readonly ((word: string) => string)[]): Promise<string> {
  const words: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (word: Buffer) => {
      words.push(word.toString());
      socket.end(turns[words.length % turns.length]?.(word.toString()) ?? '');
    });
  });
  onTestFinished(() => {
    server.close();
    expect(words.filter((word) => !['srvr', 'mntr', 'conf'].includes(word))).toEqual([]);
  });
  await new Promise<void>((resolve) => {
    server.listen(0, host, resolve);
  });
  const bound = server.address();
  return `${host}:${typeof bound === 'object' ? bound?.port : 0}`;
}

function standIn({ mode, id, lines, followers, znodes = 9, load }: StandIn): (word: string) => string {
  let received = 0;
  return (word) => {
    received += 1;
    if (mode === null) return 'This ZooKeeper instance is not currently serving requests\n';
    const version = lines === undefined ? '3.4.14' : '3.9.7';
    if (word === 'srvr')
      return `Zookeeper version: ${version}-x\nReceived: ${received}\n${load?.(received) ?? ''}Zxid: 0x100000007\nMode: ${mode}\nNode count: ${znodes}\n`;
    if (lines === undefined) return `${word} is not executed because it is not in the whitelist.\n`;
    return word === 'conf'
      ? `clientPort=2181\nserverId=${id}\n${lines().join('\n')}\nversion=0\n`
      : `zk_version\t${version}\nzk_watch_count\t4\n${followers === undefined ? '' : `zk_synced_followers\t${followers}\n`}`;
  };
}

/** The third member leads. `line`: the address of a member in the list of the member `own`. */
async function ensemble(
  line: (id: number, place: string, own: number) => string = (id, place) =>
    `${host}:288${id}:388${id};${place}`,
  changed: (id: number) => Partial<StandIn> = () => ({}),
  further: readonly string[] = [],
) {
  const places: string[] = [];
  const answers = [1, 2, 3].map((own) =>
    standIn({
      id: own,
      ...(own === 3 ? { mode: 'leader', followers: 2 } : { mode: 'follower' }),
      lines: () => [...places.map((place, at) => `server.${at + 1}=${line(at + 1, place, own)}`), ...further],
      ...changed(own),
    }),
  );
  for (const answer of answers) places.push(await listen(answer));
  const [first = '', second = '', leader = ''] = places;
  return { places, answers, first, second, leader };
}

const innerNames = (id: number, _: string, own: number): string =>
  `${id === own ? '0.0.0.0' : `zoo${id}.invalid`}:2888:3888`;

async function statusOf(...places: readonly string[]): Promise<ClusterStatus> {
  const outcome = await status({ connectionString: places.join() });
  if (outcome.kind === 'failed') throw new Error(outcome.message);
  return statusSchema.parse(outcome.status);
}

const withSrvrOnly = (...modes: readonly (string | null)[]): Promise<string[]> =>
  Promise.all(modes.map((mode) => listen(standIn({ mode }))));

test('one member leads to the others', async () => {
  const { places, first, leader } = await ensemble();
  const found = await statusOf(first);
  expect(found).toMatchObject({ verdict: 'healthy', leader, failureTolerance: 1, writes: 'yes' });
  expect(found.members.map(({ address }) => address)).toEqual(places);
  expect(found.checks).toMatchObject({ dataCompared: 'node-counts', findings: [] });
  expect(prometheusText(found, 0)).toContain(
    `zookeeper_member_watches{cluster="${first}",host="${leader}"} 4\n`,
  );
});

test('names that only the servers know are matched by their ids', async () => {
  const { places, first, leader } = await ensemble(innerNames);
  expect(await statusOf(...places)).toMatchObject({ verdict: 'healthy', members: { length: 3 } });
  // The leader counts both followers, so neither is down.
  expect(await statusOf(leader)).toMatchObject({ verdict: 'unknown', writes: 'yes', failureTolerance: 0 });
  expect(await statusOf(first)).toMatchObject({ verdict: 'unknown', writes: 'unknown', leader: null });
});

test.each([
  [['follower', 'follower', 'leader'], 'unknown', 'yes', 0],
  [['follower', null, 'leader'], 'at-risk', 'yes', 0],
  [['follower'], 'unknown', 'unknown', -1],
  [['observer'], 'unknown', 'unknown', -1],
  [[null, null, null], 'failing', 'no', -1],
  [['standalone'], 'at-risk', 'yes', 0],
])('without a server list, %j is %s', async (modes, verdict, writes, failureTolerance) => {
  const found = await statusOf(...(await withSrvrOnly(...modes)));
  expect(found).toMatchObject({ verdict, writes, failureTolerance, conflicts: [] });
  expect(found.members.map(({ id, mode }) => [id, mode])).toEqual(modes.map((mode) => [null, mode]));
});

test('a list with groups gives no failure tolerance', async () => {
  const { first } = await ensemble(undefined, undefined, ['group.1=1:2:3']);
  expect(await statusOf(first)).toMatchObject({ verdict: 'unknown', writes: 'yes', failureTolerance: 0 });
});

test('a leader with two names is one leader', async () => {
  const leader = standIn({ mode: 'leader' });
  const found = await statusOf(await listen(leader), await listen(leader));
  expect(found).toMatchObject({ conflicts: [], members: { length: 1 } });
});

async function textFor(servers: string): Promise<string> {
  const { out, err } = await run(tmpdir(), 'status', servers);
  return (out + err).replaceAll(/\s+/g, ' ');
}

test('a typing error in the string is named', async () => {
  const { first } = await ensemble();
  expect(await textFor(`${first},${host}:1`)).toContain(`${host}:1 of the connection string is none of them`);
  expect(await textFor(`${host}:1`)).toContain('each with its client port');
  expect(await textFor(`${first},${host}:218l`)).toContain('218l, which is no number');
});

test('a load balancer is no member', async () => {
  const { answers } = await ensemble();
  const found = await statusOf(await listen(...answers));
  expect(found.conflicts).toEqual([]);
  expect(found.members.filter(({ mode }) => mode !== null)).toHaveLength(3);
});

test('followers of two ensembles are a conflict', async () => {
  const [one, other] = [await ensemble(), await ensemble()];
  const found = await statusOf(one.first, other.second);
  expect(found.verdict).toBe('failing');
  expect(found.conflicts[0]).toMatchObject({ kind: 'two-leaders', about: [one.leader, other.leader] });
});

test('a member with fewer znodes has other data', async () => {
  const { first, second } = await ensemble(undefined, (id) => (id === 2 ? { znodes: 5 } : {}));
  expect(await statusOf(first)).toMatchObject({
    verdict: 'failing',
    checks: { findings: [{ code: 'data-differ', host: second }] },
  });
});

const slow = (received: number): string =>
  `Latency min/avg/max: 0/${600 + received}/9000\nOutstanding: 300\n`;

test('the text names only the load that is alarming, and claims no tolerance without a list', async () => {
  const busy = await listen(standIn({ mode: 'leader', load: slow }));
  const calm = await listen(
    standIn({ mode: 'follower', load: () => 'Latency min/avg/max: 0/700/9000\nOutstanding: 2\n' }),
  );
  const end = await run(tmpdir(), 'status', `zookeeper.connect="${busy},`, `${calm}/kafka"`);
  expect(end).toMatchObject({ status: 0, err: '' });
  const text = end.out.replaceAll(/\s+/g, ' ');
  expect(text.match(/High load on \S+/g)).toEqual([`High load on ${busy}:`]);
  expect(text).toMatch(/300 requests waited.*Not read: .*the server list.* init 127\.88\.1\.1/);
  expect(text).not.toMatch(/tolerates|Healthy|--deep/);
});

test('the answer of another service stays text', async () => {
  const end = await run(tmpdir(), 'status', await listen(() => 'SSH-2.0\u001B[2J\r\n'));
  expect(end.status).toBe(5);
  expect(end.out).toContain(String.raw`SSH-2.0\u001b[2J`);
});

test.each([[''], ['zk1.invalid:99999'], ['zk1.invalid', '--deep'], ['zk1.invalid', '--cluster', 'a.yaml']])(
  'status %j is refused',
  async (...words) => {
    expect(await run(tmpdir(), 'status', ...words)).toMatchObject({ status: 2, out: '' });
  },
);
