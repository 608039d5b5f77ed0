// Streams through real processes: with the local transport, and through a real sshd.

import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { sshdMissing, testSshd } from '../../../../support/zookeeper/ssh-server.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { sshTransport } from '../../../../../src/remote/ssh.js';
import type { Transport } from '../../../../../src/remote/transport.js';
import { failed } from '../../../../../src/engine/contract/outcome.js';
import { PosixChecksum } from '../../../../../src/servers/host/posix-checksum.js';
import { streamFile } from '../../../../../src/servers/recovery/copy/stream-file.js';

/** Runs `send` on one side, and each of `receivers` on the other. */
async function pass(
  transport: Transport,
  send: string,
  receivers: Readonly<Record<string, string>>,
  silenceMs = 50_000,
) {
  const printed: string[] = [];
  let bytes = 0;
  const limits = { timeoutMs: 55_000 };
  const result = await streamFile(
    {
      from: 'the-source',
      send: async (output, signal) => {
        const end = await transport.run('127.0.0.1', send, { ...limits, output, signal });
        if (end.kind === 'exited' && end.status === 0) return { kind: 'sent', checksum: end.stderr.trim() };
        return { kind: 'failed', reason: 'the source has failed', evidence: [], remedy: '' };
      },
      to: Object.keys(receivers),
      receive: async (address, input, signal) => {
        const end = await transport.run('127.0.0.1', receivers[address] ?? '', { ...limits, input, signal });
        if (end.kind !== 'exited' || end.status !== 0) return failed(`${address} has failed`, '');
        printed.push(end.stdout.trim());
        return { kind: 'done', evidence: [] };
      },
      onBytes: (count) => void (bytes += count),
      silenceMs,
    },
    new AbortController().signal,
  );
  return { result, printed, bytes };
}

/** More than the limit of a command's usual output, with every value of a byte. */
const size = 20_000_000;
const sending = `f=$(mktemp); head -c ${size} /dev/urandom >"$f"; cksum <"$f" >&2; cat "$f"; rm "$f"`;

async function expectSameBytes(transport: Transport): Promise<void> {
  const { result, printed, bytes } = await pass(transport, sending, { a: 'cksum', b: 'cksum' });
  expect(result).toEqual({ kind: 'sent', checksum: printed[0] });
  expect(printed).toEqual([expect.stringMatching(` ${size}$`), printed[0]]);
  expect(bytes).toBe(size);
}

describe('with the local transport', () => {
  test('each host gets the bytes of the source', () => expectSameBytes(localTransport()));

  test('a host that fails ends the transfer, and is named', async () => {
    const { result } = await pass(localTransport(), 'cat /dev/zero', {
      a: 'cat >/dev/null',
      b: 'head -c 100; exit 1',
    });
    expect(result).toMatchObject({ kind: 'failed', reason: 'b has failed' });
  });

  test('a host that takes nothing holds the source back, and is named after the limit', async () => {
    const { result, bytes } = await pass(
      localTransport(),
      'cat /dev/zero',
      { a: 'cat >/dev/null', b: 'sleep 50' },
      3000,
    );
    expect(result).toMatchObject({ kind: 'unknown', remedy: 'check the connection to b, and its disk' });
    expect(bytes).toBeLessThan(8 * 1024 ** 2);
  });

  test('a source that fails does not look like the end of the file', async () => {
    const { result, printed } = await pass(localTransport(), 'echo half; exit 1', { a: 'cksum' });
    expect([result.kind, printed]).toEqual(['failed', []]);
  });
});

test.skipIf(sshdMissing !== null)(
  'over SSH, neither the password of sudo nor its greeting gets into the data',
  async () => {
    const sshd = await testSshd();
    onTestFinished(() => sshd.end());
    const sudo = join(sshd.folder, 'bin/sudo');
    const standIn =
      'read -r given; [ "$given" = secret ] || exit 1; echo welcome; while [ "$1" != -- ]; do shift; done; shift; exec "$@"';
    writeFileSync(sudo, `#!/bin/sh\n${standIn}\n`);
    chmodSync(sudo, 0o755);
    const transport = sshTransport({
      configFile: sshd.configFile,
      sudo: 'password',
      sudoPassword: async () => 'secret',
    });
    onTestFinished(() => transport.close());
    await expectSameBytes(transport);
  },
);

test.each([0, 1, 255, 256, 70_000])('the checksum of %i bytes is that of cksum', (count) => {
  const input = randomBytes(count);
  const checksum = new PosixChecksum();
  checksum.add(input.subarray(0, 100));
  checksum.add(input.subarray(100));
  expect(checksum.text()).toBe(execFileSync('cksum', { input, encoding: 'utf8' }).trim());
});
