import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hostScript, serverLogLibrary } from '../host-script.js';
import { fakeHostView, put } from '../../../../test/support/zookeeper/fake-host.js';

/** Logged by 3.8.0 when a server with the certificate of another authority connected. */
const refusal = `2026-12-24 11:01:25,939 [myid:3] - INFO  [ListenerHandler-/10.77.2.13:3888:QuorumCnxManager$Listener$ListenerHandler@1076] - Received connection request from /10.77.2.14:41298
2026-12-24 11:01:26,034 [myid:3] - INFO  [ListenerHandler-/10.77.2.13:3888:UnifiedServerSocket$UnifiedSocket@266] - Accepted TLS connection from /10.77.2.14:41298 - NONE - SSL_NULL_WITH_NULL_NULL
2026-12-24 11:01:26,036 [myid:3] - WARN  [ListenerHandler-/10.77.2.13:3888:QuorumCnxManager@630] - Exception reading or writing challenge
java.net.SocketException: Socket is closed
\tat java.base/sun.security.ssl.SSLSocketImpl.getOutputStream(SSLSocketImpl.java:1035)
`;
/** The checks of a gate cause this line many times a second. */
const check =
  '2026-12-24 11:01:27,742 [myid:3] - INFO  [NIOWorkerThread-4:NIOServerCnxn@517] - Processing srvr command from /10.77.2.14:56166\n';

test('the log of a member says why it refused a host, also before thousands of checks', () => {
  const host = fakeHostView({ commands: { start: 'systemctl start zookeeper' } });
  mkdirSync(host.dataDirectory);
  put(join(host.directory, 'logs/zookeeper.log'), refusal + check.repeat(3000));
  // The journal of such a unit has no line of the server.
  const journal = "journalctl() { echo 'Started zookeeper.service - ZooKeeper.'; }";
  const run = (command: string): string =>
    execFileSync('sh', ['-c', hostScript(host, serverLogLibrary(host), journal, command)], {
      encoding: 'utf8',
    });
  expect(run('refusals 10.77.2.14')).toMatch(
    /from \/10\.77\.2\.14:41298 - NONE - .*challenge; .*Socket is closed$/,
  );
  expect(run('refusals 10.77.2.1')).toBe('');
  expect(run('server_log')).toMatch(/challenge; java\.net\.SocketException: Socket is closed$/);
});

test('the end of a log has no Java options of the environment', () => {
  const log = 'Picked up JAVA_TOOL_OPTIONS: -Dzookeeper.ssl.keyStore.password=secret\nno space left\n';
  const host = fakeHostView();
  const script = hostScript(host, serverLogLibrary(host), 'log_end server.log');
  expect(execFileSync('sh', ['-c', script], { input: log, encoding: 'utf8' })).toBe(
    'server.log ends with: no space left',
  );
});
