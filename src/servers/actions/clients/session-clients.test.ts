import { expect, test } from 'vitest';
import { sessionAddressesIn } from './session-clients.js';

test('the lines of a server that have a session and an address', () => {
  const log = [
    'INFO Established session 0x1 with negotiated timeout 6000 for client /10.0.1.1:40312',
    'INFO Closed socket connection for client app.test/10.0.1.2:40312 which had sessionid 0x2',
    'EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /[0:0:0:0:0:0:0:1]:40312, session = 0x3',
    'INFO Session 0x4: auth success for scheme digest and address /0:0:0:0:0:0:0:1:40312',
    'INFO audit.Slf4jAuditLogger: session=0x5\tuser=app,10.0.1.9\tip=10.0.1.5\toperation=delete\tznode=/a',
    'INFO Expiring session 0x6, timeout of 6000ms exceeded',
  ];
  expect(Object.fromEntries(sessionAddressesIn(log.join('\n')))).toEqual({
    '0x1': '10.0.1.1',
    '0x2': '10.0.1.2',
    '0x3': '0:0:0:0:0:0:0:1',
    '0x4': '0:0:0:0:0:0:0:1',
    '0x5': '10.0.1.5',
  });
});
