import { expect, test } from 'vitest';
import { acceptsConnections, conditionOf, hasNoPath } from './member-condition.js';

const reports = {
  leads: { port: 'open', mode: 'leader' },
  observes: { port: 'open', mode: 'observer' },
  'has no leader': { port: 'open', mode: null },
  'requires TLS': { port: 'open', mode: null, isStatusUnknown: true },
  refuses: { port: 'refused', mode: null },
  'times out': { port: 'silent', mode: null, isStatusUnknown: false },
  'has no tunnel': { port: 'silent', mode: null, isStatusUnknown: true },
  'was not asked': undefined,
} as const;
const ports = Object.keys(reports) as (keyof typeof reports)[];

test.each([
  ['leads', 'unknown', { kind: 'serves', mode: 'leader' }],
  ['observes', 'runs', { kind: 'serves', mode: 'observer' }],
  ['has no leader', 'unknown', { kind: 'runs-without-serving' }],
  ['has no leader', 'runs', { kind: 'runs-without-serving' }],
  ['requires TLS', 'unknown', { kind: 'unreachable', obstacle: 'unusable-answer', process: 'unknown' }],
  ['requires TLS', 'runs', { kind: 'unreachable', obstacle: 'unusable-answer', process: 'runs' }],
  ['refuses', 'unknown', { kind: 'stopped', evidence: 'port-refuses' }],
  ['refuses', 'runs', { kind: 'unreachable', obstacle: 'port-refuses', process: 'runs' }],
  ['times out', 'unknown', { kind: 'unreachable', obstacle: 'silent', process: 'unknown' }],
  ['times out', 'runs', { kind: 'unreachable', obstacle: 'silent', process: 'runs' }],
  ['has no tunnel', 'unknown', { kind: 'unreachable', obstacle: 'no-path', process: 'unknown' }],
  ['has no tunnel', 'runs', { kind: 'unreachable', obstacle: 'no-path', process: 'runs' }],
  ['was not asked', 'unknown', { kind: 'unreachable', obstacle: 'not-asked', process: 'unknown' }],
  ['was not asked', 'runs', { kind: 'unreachable', obstacle: 'not-asked', process: 'runs' }],
] as const)('the server %s, and its process is "%s"', (port, process, condition) => {
  expect(conditionOf({ report: reports[port], process })).toEqual(condition);
});

test.each(ports)('the operator counts before the host, and the host before a server that %s', (port) => {
  const report = reports[port];
  expect(conditionOf({ report, process: 'none' })).toEqual({ kind: 'stopped', evidence: 'no-process' });
  for (const process of ['runs', 'none', 'unknown'] as const)
    expect(conditionOf({ report, process, isGone: true })).toEqual({ kind: 'gone' });
});

const where = (predicate: typeof hasNoPath) =>
  ports.filter((port) => predicate(conditionOf({ report: reports[port] })));

test('only an open port proves that a server runs, and only a missing tunnel excuses silence', () => {
  expect(where(acceptsConnections)).toEqual(['leads', 'observes', 'has no leader', 'requires TLS']);
  expect(where(hasNoPath)).toEqual(['has no tunnel']);
});
