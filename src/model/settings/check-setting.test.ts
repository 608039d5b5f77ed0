import { expect, test } from 'vitest';
import { nearestKey, settingFault } from './check-setting.js';
import { knownSettings } from './known-settings.js';

const faultOf = (line: string, version = '3.8.0') => {
  const [key = '', value = ''] = line.split('=');
  return settingFault(key, value, version);
};

test.each([
  ['jute.maxbuffer=4194304', '-Djute.maxbuffer=4194304'],
  ['zookeeper.jute.maxbuffer=4194304', '-Djute.maxbuffer=4194304'],
  ['readonlymode.enabled=true', '-Dreadonlymode.enabled=true'],
  ['java.security.auth.login.config=/jaas', '-Djava.security.auth.login.config=/jaas'],
  ['zookeeper.log.dir=/logs', '-Dzookeeper.log.dir=/logs'],
  ['zookeeper.snapCount=5000', '--set snapCount=5000'],
])('%s has no effect, and belongs in %s', (line, place) => {
  expect(faultOf(line)?.rule).toBe('setting-without-effect');
  expect(faultOf(line)?.remedy).toContain(place);
});

test.each([
  ['quorum.auth.enableSasl=true', ['3.4.10', '3.4', '3.5.4', '3.9.5'], ['3.4.9', '3.5.3']],
  ['admin.forceHttps=true', ['3.6.3', '3.7.1', '3.8.0'], ['3.5.10', '3.6.2', '3.7.0']],
  ['fips-mode=false', ['3.8', '3.8.2', '3.10.0'], ['3.7', '3.8.1']],
  ['leader.maxConcurrentSnapshots=5', ['3.5.10', '3.5'], ['3.4.14', '3.6.0', '3.6']],
])('%s is read by %j, and not by %j', (line, reading, ignoring) => {
  expect([...reading, ...ignoring].filter((version) => faultOf(line, version) === null)).toEqual(reading);
});

test.each([
  'tickTime=2s',
  'tickTime=0',
  'tickTime=',
  'snapCount=010',
  'maxClientCnxns=2147483648',
  'autopurge.snapRetainCount=1',
  'sslQuorum=yes',
  'skipACL=true',
  'forceSync=No',
  'admin.enableServer=FALSE',
  'kerberos.removeHostFromPrincipal=True',
  'snapshot.compression.method=gzip',
  'ssl.quorum.clientAuth=optional',
])('%s has a wrong value', (line) => {
  expect(faultOf(line)?.rule).toBe('setting-value');
});

test.each([
  'minSessionTimeout=-1',
  'sslQuorum=TRUE',
  'admin.enableServer=TRUE',
  'kerberos.removeRealmFromPrincipal=FALSE',
  'snapshot.compression.method=GZ',
  'snapshot.compression.method=',
  'ssl.keyStore.type=pem',
  'snapSizeLimitInKb=4294967296',
  'metricsProvider.httpPort=7000',
  'my.plugin=1',
])('%s is accepted', (line) => {
  expect(faultOf(line)).toBeNull();
});

test.each([
  ['ticktime', 'tickTime'],
  ['maxClientConnections', 'maxClientCnxns'],
  ['purgeInterval', 'autopurge.purgeInterval'],
  ['my.plugin', null],
])('the nearest key to %s is %s', (key, nearest) => {
  expect(nearestKey(key)).toBe(nearest);
});

test('the table has each key once', () => {
  expect(new Set(knownSettings.map(({ key }) => key)).size).toBe(knownSettings.length);
});
