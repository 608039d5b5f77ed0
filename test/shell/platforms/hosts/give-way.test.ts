import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { localTransport } from '../../../../src/remote/local.js';
import { quote } from '../../../../src/remote/quote.js';
import { shellScript } from '../../../../src/remote/shell-file.js';
import { atLowPriority } from '../../../../src/servers/host/low-priority.js';

const heavy = shellScript('set -u', atLowPriority(400e6));

// Only a kernel with CONFIG_SCHED_AUTOGROUP has priorities for sessions.
describe.runIf(existsSync('/proc/self/autogroup'))('the priority of the session', () => {
  test.for([
    ['falls for much data', heavy, 10],
    ['falls beside a server in another session', `pid=${process.pid}; ${heavy}`, 10],
    ['stays for few data', shellScript(atLowPriority(1e6)), 0],
    ['stays if the server is in it', `pid=$$; ${heavy}`, 0],
    ['stays if it is older than the script', `sleep 2.1; sh -c ${quote(heavy)}`, 0],
  ] as const)('%s', async ([, script, nice], { signal }) => {
    const command = shellScript(script, 'cut -d " " -f 3 /proc/self/autogroup');
    expect(await localTransport().run('zk1', command, { timeoutMs: 20_000, signal })).toMatchObject({
      status: 0,
      stdout: `${nice}\n`,
      stderr: '',
    });
  });
});
