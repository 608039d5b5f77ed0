import { expect, test } from 'vitest';
import type { ProcessRecord } from '../../engine/journal/process-records.js';
import { effectTopics, effectsIn } from './process-effects.js';
import type { ReportBody } from './report.js';

test('the heap of a member that was stopped is told, but not called a change in force', () => {
  const process = {
    options: { heap: '48 MB' },
    values: {},
    hasNewFiles: false,
    pending: [],
    unread: [],
    obstacles: [],
  };
  const records = [
    { host: 'zk1', when: 'before', process: null },
    { host: 'zk1', when: 'after', process },
  ] as unknown as readonly ProcessRecord[];
  const report = effectsIn(records);
  expect(report.effects).toEqual({
    values: [],
    notCompared: [{ host: 'zk1', seen: expect.stringContaining('48 MB') as unknown }],
  });
  expect(effectTopics(report as ReportBody)).toMatchObject([{ text: 'Not confirmed' }]);
});

test.each([
  [true, 'Not in force'],
  [false, 'Not confirmed'],
])('an option stays, and its removal was certain: %s', (isCertain, text) => {
  const process = { options: { '-Da': '1' }, values: {}, pending: [], unread: [] };
  const removal = { subject: 'option', name: '-Da', running: '1', asked: null, source: '/zk.sh', isCertain };
  const records = [
    { host: 'zk1', when: 'before', process: { ...process, pending: [removal] } },
    { host: 'zk1', when: 'after', process },
  ] as unknown as readonly ProcessRecord[];
  expect(effectTopics(effectsIn(records) as ReportBody)).toMatchObject([{ text }]);
});
