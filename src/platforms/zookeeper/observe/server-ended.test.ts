import { expect, onTestFinished, test, vi } from 'vitest';
import { actionContext } from '../../../../test/support/zookeeper/action-context.js';
import { fakePlatform, runningMember } from '../../../../test/support/zookeeper/fake-host.js';

const address = '10.0.0.1';
const { signal } = new AbortController();

test.each([
  ['takes long to load its data', [[], [], [], []], [false, false, false, false]],
  ['has ended, and is started again', [['stop'], ['start'], []], [true, false, false]],
  ['ends at each start', [[], ['stop', 'start'], ['stop', 'start'], []], [false, false, true, true]],
] as const)('the alarms for a server that %s', async (_, events, expected) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  // Each start takes the next of three processes that run.
  const next = `echo >>{directory}/starts; echo 1 ${process.ppid} ${process.pid} | cut -d ' ' -f "$(wc -l <{directory}/starts)"`;
  const fake = fakePlatform({ commands: { start: `${next} >{directory}/run` } });
  runningMember(fake, address);
  const act = (kind: 'start' | 'stop') =>
    fake.platform.perform(
      kind === 'stop' ? { kind, address, isInUse: false } : { kind, address, replicas: 'keep' },
      actionContext(signal),
    );
  const lists = new Map([[address, [{ id: 1, address }]]]);
  const expectation = {
    serving: [address],
    running: [address],
    stopped: [],
    lists,
    distrusted: [],
    host: address,
  };
  const look = () => fake.platform.furtherConditions({ expectation, services: new Map() }, signal);
  await act('start');
  expect(await look()).toEqual([]);
  const alarms: boolean[] = [];
  for (const kinds of events) {
    for (const kind of kinds) await act(kind);
    vi.advanceTimersByTime(2000);
    alarms.push((await look()).some(({ failureCode }) => failureCode === 'member-down'));
  }
  expect(alarms).toEqual(expected);
});
