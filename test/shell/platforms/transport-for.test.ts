import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { sshdMissing, testSshd } from '../../support/zookeeper/ssh-server.js';
import type { CommandResult } from '../../../src/remote/transport.js';
import type { HostAccess } from '../../../src/cluster-file/cluster-keys.js';
import { withConnections } from '../../../src/servers/host/connections/connections.js';
import { transportFor } from '../../../src/servers/host/connections/transport-for.js';

const limits = { timeoutMs: 20_000, signal: new AbortController().signal };

function runOnce(access: HostAccess, command: string): Promise<CommandResult> {
  return withConnections(() => transportFor(access).run('127.0.0.1', command, limits));
}

const sudo = `#!/bin/sh
# A stand-in for sudo: takes one password.
shift 5
read -r line && [ "$line" = 'open sesame' ] && exec "$@"
`;

if (sshdMissing !== null) test.skip(`hosts over SSH (${sshdMissing})`, () => undefined);

describe('transportFor', () => {
  test('this machine, if it is a Mac', async ({ onTestFinished }) => {
    const platform = vi.spyOn(process, 'platform', 'get').mockReturnValue('darwin');
    onTestFinished(() => platform.mockRestore());
    expect(await runOnce({ transport: 'local' }, 'true')).toMatchObject({ kind: 'unknown' });
  });

  test('this machine', async () => {
    expect(await runOnce({ transport: 'local' }, 'echo here')).toMatchObject({ stdout: 'here\n' });
  });

  test.skipIf(sshdMissing !== null)(
    'the end of an operation leaves the connections of another one open',
    async ({ onTestFinished }) => {
      const sshd = await testSshd();
      onTestFinished(() => sshd.end());
      const access = { transport: 'ssh', ssh: { configFile: sshd.configFile, sudo: 'none' } } as const;
      // It has the client's port, so it is the same only for commands over one connection.
      const command = 'echo "$SSH_CONNECTION"';
      const connection = () => transportFor(access).run('127.0.0.1', command, limits);
      await withConnections(async () => {
        const first = await connection();
        expect(first).toMatchObject({ stdout: expect.stringContaining('127.0.0.1') as string });
        const stdout = 'stdout' in first ? first.stdout : '';
        expect(await runOnce(access, command)).not.toMatchObject({ stdout });
        expect(await connection()).toMatchObject({ stdout });
      });
    },
  );

  test.skipIf(sshdMissing !== null)(
    "a host over SSH, as root with the password of a file that is its owner's alone",
    async () => {
      const sshd = await testSshd();
      try {
        const sudoPasswordFile = join(sshd.folder, 'password');
        writeFileSync(join(sshd.folder, 'bin', 'sudo'), sudo, { mode: 0o755 });
        writeFileSync(sudoPasswordFile, 'open sesame\n', { mode: 0o600 });
        const ssh = { configFile: sshd.configFile, sudo: 'password', sudoPasswordFile } as const;
        expect(await runOnce({ transport: 'ssh', ssh }, 'echo there')).toMatchObject({ stdout: 'there\n' });
        chmodSync(sudoPasswordFile, 0o640);
        expect(await runOnce({ transport: 'ssh', ssh }, 'echo there')).toEqual({
          kind: 'unknown',
          cause: 'sudo',
          reason: expect.stringContaining(`chmod 600 ${sudoPasswordFile}`) as string,
        });
      } finally {
        await sshd.end();
      }
    },
  );
});
