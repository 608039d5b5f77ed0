import { expect, test } from 'vitest';
import { sourceAfterStop } from './compare-disks.js';

const last = (counter: number) => ({ zxid: `0x10000000${counter}`, foundIn: 'log', at: 0 }) as const;
const disk = (host: string, counter: number) =>
  ({ kind: 'data', host, epoch: 1, last: last(counter), bytes: 1 }) as const;
const agreed = { host: 'zk3', last: last(5), bytes: 1 };

test.each(['best-disk', 'disk'] as const)('the source %s may gain transactions, but not lose one', (kind) => {
  expect(sourceAfterStop({ kind, ...agreed }, [disk('zk3', 6)])).toMatchObject({ source: { last: last(6) } });
  expect(sourceAfterStop({ kind, ...agreed }, [disk('zk3', 4)]).kind).toBe('changed');
  expect(sourceAfterStop({ kind, ...agreed }, [{ kind: 'empty', host: 'zk3' }]).kind).toBe('changed');
});

test('a newer disk stops the run, unless the operator has named the source', () => {
  const disks = [disk('zk2', 6), disk('zk3', 5)];
  expect(sourceAfterStop({ kind: 'best-disk', ...agreed }, disks).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed }, disks).kind).toBe('as-agreed');
});
