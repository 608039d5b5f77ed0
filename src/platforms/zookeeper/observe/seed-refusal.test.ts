import { expect, test } from 'vitest';
import { refusalIn } from './observe-seed.js';

test.each([
  ['javax.net.ssl.SSLHandshakeException: Received fatal alert', 'its TLS handshake with zk1 fails'],
  [
    'Accepted TLS connection from /10.0.0.4:40000 - NONE - SSL_NULL_WITH_NULL_NULL',
    'its TLS handshake with zk1 fails',
  ],
  ['javax.security.sasl.SaslException: Authentication failed', 'its SASL login at zk1 fails'],
  ['java.net.ConnectException: Connection refused', undefined],
])('the log "%s" shows why a seed is refused: %s', (log, cause) => {
  expect(refusalIn(log, 'zk4', 'zk1')?.cause).toBe(cause);
});
