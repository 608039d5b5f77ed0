import { expect, test } from 'vitest';
import { dcosVersion } from '../../../../src/platforms/dcos/versions.js';
import { agentsFrom, dropUnheard, hear, removalGapMs } from './agents.js';
import { masterMetrics } from './master-metrics.js';

function keysOf(version: string): readonly string[] {
  const facts = dcosVersion(version) ?? expect.fail(version);
  const log = { recovered: true, replicas: 5 };
  const figures = {
    elected: true,
    hasRegistry: true,
    hasStored: true,
    uptimeSeconds: 1,
    activeAgents: 0,
    inactiveAgents: 0,
    activeFrameworks: 0,
    unreachableAgents: 0,
    tasks: 0,
  };
  const metrics = masterMetrics(facts, {
    ...figures,
    removals: { scheduled: 0, canceled: 0, completed: 0 },
    registrar: log,
    overlay: log,
  });
  return Object.keys(metrics).filter((key) => key.includes('/log/'));
}

test('the metrics of the logs depend on the version', () => {
  expect(keysOf('1.9.10')).toEqual(['registrar/log/recovered', 'overlay/log/recovered']);
  expect(keysOf('1.13.9')).toEqual([
    'registrar/log/recovered',
    'registrar/log/ensemble_size',
    'overlay/log/recovered',
    'overlay/log/ensemble_size',
  ]);
  expect(keysOf('2.1.0')).toEqual([
    'registrar/log/recovered',
    'registrar/log/ensemble_size',
    'overlay/master/log/recovered',
    'overlay/master/log/ensemble_size',
  ]);
});

test('an agent in the registry returns with its id, and is removed after a long silence', () => {
  const agents = agentsFrom([
    'admit A 10.0.0.1',
    'still M',
    'admit B 10.0.0.2',
    'remove B',
    'elect M 10.0.0.9',
  ]);
  expect([...agents.recovered.keys()]).toEqual(['A']);
  const word = { id: 'A', address: '10.0.0.1', role: 'slave', tasks: 2 };
  hear(agents, word, 0, 100);
  hear(agents, word, 15_000, 115);
  expect(agents.registered.get('A')).toMatchObject({
    registeredAt: 100,
    reregisteredAt: 100,
    heardMs: 15_000,
  });
  expect(dropUnheard(agents, 315_000, 300_000)).toEqual([]);
  expect(dropUnheard(agents, 315_001, 300_000)).toEqual(['A']);
  expect(agents.registered.size).toBe(0);
});

test('an agent that does not return after an election is unreachable until it registers', () => {
  const agents = agentsFrom(['admit A 10.0.0.1', 'admit B 10.0.0.2', 'remove B'], 600_000);
  expect(dropUnheard(agents, 600_000, 300_000)).toEqual([]);
  expect(dropUnheard(agents, 600_001, 300_000)).toEqual(['A']);
  expect([...agents.unreachable]).toEqual(['B', 'A']);
  hear(agents, { id: 'A', address: '10.0.0.1', role: 'slave', tasks: 2 }, 700_000, 800);
  expect([...agents.unreachable]).toEqual(['B']);
});

test.each([
  ['1/20mins', [], { scheduled: 3, canceled: 1 }],
  ['100/1mins', ['B', 'C'], { scheduled: 3, canceled: 0 }],
])(
  'with the limit %s, three silent agents are scheduled at once, and removed in turn',
  (rate, later, counts) => {
    const agents = agentsFrom([]);
    const word = { address: '10.0.0.1', role: 'slave', tasks: 2 };
    for (const id of ['A', 'B', 'C']) hear(agents, { ...word, id }, 0, 100);
    expect(dropUnheard(agents, 300_001, 300_000, removalGapMs(rate))).toEqual(['A']);
    expect(dropUnheard(agents, 302_000, 300_000, removalGapMs(rate))).toEqual(later);
    hear(agents, { ...word, id: 'C' }, 303_000, 403);
    expect(agents.removals).toMatchObject(counts);
  },
);
