import { expect, test } from 'vitest';
import { parseSessions } from './session-timeouts.js';

test('the answer to cons gives the sessions of IPv4 and IPv6 clients, and no other connections', () => {
  const session = '[1](queued=0,recved=5,sent=5,sid=0x100,lop=PING,est=1,to=6000,lcxid=0x1,lzxid=0x2,llat=0)';
  const text = ` /10.0.1.7:40312${session}\n /[fd00:0:0:0:0:0:0:7]:41${session}\n /0:0:0:0:0:0:0:1:42${session}\n /127.0.0.1:5[0](queued=0,recved=1,sent=0)\n\n`;
  expect(parseSessions(text)).toEqual([
    { id: '0x100', address: '10.0.1.7', port: 40312, timeoutMs: 6000 },
    { id: '0x100', address: 'fd00:0:0:0:0:0:0:7', port: 41, timeoutMs: 6000 },
    { id: '0x100', address: '0:0:0:0:0:0:0:1', port: 42, timeoutMs: 6000 },
  ]);
});
