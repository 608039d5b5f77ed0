import { expect, test } from 'vitest';
import { withoutOwn } from './own-connections.js';

const end = (address: string, port: number) => ({ address, port });

test.each([
  [
    'a client with our port stays',
    [end('10.0.9.1', 40_000)],
    [end('10.0.1.7', 40_000), end('10.0.9.1', 40_000)],
    [end('10.0.1.7', 40_000)],
  ],
  [
    'a client with the port of our connection that the server does not list stays',
    [end('10.0.9.1', 40_000), end('10.0.9.1', 40_002)],
    [end('10.0.9.1', 40_000), end('10.0.1.7', 40_002)],
    [end('10.0.1.7', 40_002)],
  ],
  [
    'behind a translation of addresses, the port decides',
    [end('192.168.1.5', 40_000)],
    [end('10.0.9.1', 40_000), end('10.0.9.1', 40_002)],
    [end('10.0.9.1', 40_002)],
  ],
  [
    'Java spells an IPv6 address in full',
    [end('fd00::1', 40_000)],
    [end('fd00:0:0:0:0:0:0:1', 40_000), end('fd00:0:0:0:0:0:0:7', 40_000)],
    [end('fd00:0:0:0:0:0:0:7', 40_000)],
  ],
])('%s', (_name, own, listed, clients) => {
  expect(withoutOwn(own, listed)).toEqual(clients);
});
