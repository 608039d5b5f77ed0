import { expect, test } from 'vitest';
import { unanswered } from './held-lock.js';

test('the next step follows the cause: no quorum, or a refused login', () => {
  const silent = unanswered({ reason: 'zk1: timeout' }, 'west.yaml');
  expect(silent).toMatchObject({ code: 'lock-unknown', responsible: 'cluster' });
  expect(silent.next.join()).toContain('start the members');
  expect(silent.commands?.[0]?.command).toBe('succession status --cluster west.yaml');
  const refused = unanswered({ reason: 'zk1: AUTHFAILED', isRefused: true }, 'west.yaml');
  expect(refused).toMatchObject({ code: 'lock-unknown', responsible: 'operator' });
  expect(refused.next.join()).toContain('login');
});
