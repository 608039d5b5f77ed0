import { expect, test } from 'vitest';
import { sourceAfterStop } from './compare-disks.js';

const last = (counter: number) => ({ zxid: `0x10000000${counter}`, foundIn: 'log', at: 0 }) as const;
const history = { transactions: [], oldest: null, firstOfAll: null, hasSnapshot: true };
const whole = { kind: 'whole', digest: null } as const;
const disk = (host: string, counter: number) =>
  ({
    disk: { kind: 'data', host, epoch: 1, last: last(counter), bytes: 1 },
    history,
    facts: { last: last(counter), bytes: 1, integrity: whole },
  }) as const;
const agreed = { host: 'zk3', last: last(5), bytes: 1 };

test.each(['best-disk', 'disk'] as const)('the source %s may gain transactions, but not lose one', (kind) => {
  expect(sourceAfterStop({ kind, ...agreed }, [disk('zk3', 6)])).toMatchObject({ source: { last: last(6) } });
  expect(sourceAfterStop({ kind, ...agreed }, [disk('zk3', 4)]).kind).toBe('changed');
  expect(
    sourceAfterStop({ kind, ...agreed }, [{ disk: { kind: 'empty', host: 'zk3' }, history, facts: null }])
      .kind,
  ).toBe('changed');
});

test('a newer disk stops the run, unless the operator has named the source', () => {
  const disks = [disk('zk2', 6), disk('zk3', 5)];
  expect(sourceAfterStop({ kind: 'best-disk', ...agreed }, disks).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed }, disks).kind).toBe('as-agreed');
});

test('a source that is damaged after the stop needs the consent to that', () => {
  const integrity = {
    kind: 'damaged',
    digest: null,
    damage: { kind: 'gap', reason: '', newest: null },
  } as const;
  const disks = [{ ...disk('zk3', 5), facts: { last: last(5), bytes: 1, integrity } }];
  expect(sourceAfterStop({ kind: 'disk', ...agreed, integrity: whole }, disks).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed }, disks).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed, integrity }, disks).kind).toBe('as-agreed');
});
