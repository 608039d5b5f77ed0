import { expect, test } from 'vitest';
import { hasSecret, isSecretSetting } from './secrets.js';

test.each([
  'ssl.keyStore.password=x7',
  'db.password.primary=123456',
  'zookeeper.DigestAuthenticationProvider.superDigest=super:x7',
  'metricsProvider.token=x7',
  'metricsProvider.apiKey=/x7',
  'metricsProvider.routingKey=x7',
  'metricsProvider.url=https://u:x7@repo.example/x',
  'metricsProvider.url=https://repo.example/x?token=x7',
  'storepass=x7',
  'tls.privateKey=x7',
  'AWS_CREDENTIALS=x7',
])('%s is secret', (line) => {
  const at = line.indexOf('=');
  expect(isSecretSetting(line.slice(0, at), line.slice(at + 1))).toBe(true);
  expect(hasSecret(`JVMFLAGS=-Xmx1g -D${line} -Da=b`)).toBe(true);
});

test.each([
  'ssl.keyStore.passwordPath=/etc/password',
  'digest.enabled=true',
  'DigestAuthenticationProvider.digestAlg=SHA-256',
  'authProvider.1=org.apache.zookeeper.server.auth.DigestAuthenticationProvider',
  'connection_throttle_tokens=100',
  'tls.privateKey=/etc/zk.key',
  'metricsProvider.url=https://repo.example:8443/x',
  'password=',
])('%s is not secret', (line) => {
  const at = line.indexOf('=');
  expect(isSecretSetting(line.slice(0, at), line.slice(at + 1))).toBe(false);
  expect(hasSecret(`JVMFLAGS=-Xmx1g -D${line} -Da=b`)).toBe(false);
});
