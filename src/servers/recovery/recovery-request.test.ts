import { expect, test } from 'vitest';
import { type RecoveryRequest, withSource } from './recovery-request.js';

test('the consent to the damage of one source does not pass to another one, but the moment does', () => {
  const before = { kind: 'zxid', zxid: '0x5' } as const;
  const request = {
    source: { kind: 'best-disk', before },
    overrides: ['--allow-damaged-source', '--ignore-logs'],
  };
  expect(withSource(request as unknown as RecoveryRequest, { kind: 'disk', host: 'zk2' })).toEqual({
    source: { kind: 'disk', host: 'zk2', before },
    overrides: ['--ignore-logs'],
  });
});
