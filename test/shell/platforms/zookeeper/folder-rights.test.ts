// Whether the account of the members could write into the data folder of a new member.

import { execFileSync } from 'node:child_process';
import { chmodSync, chownSync, mkdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readResources } from '../../../../src/platforms/zookeeper/examine/read-resources.js';
import { localTransport } from '../../../../src/remote/local.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { hasAttributeTools } from '../../../support/file-attributes.js';
import { fakeHostView } from '../../../support/zookeeper/fake-host.js';

/** The account `daemon` exists on every Linux. */
const daemon = 1;

/** A host on which our scripts can't act as another account. */
const withoutChroot: Transport = {
  ...localTransport(),
  run: (host, script, options) => localTransport().run(host, `chroot() { return 125; }\n${script}`, options),
};

async function isOpen(transport: Transport, owner: number, mode: number, entry: string): Promise<boolean> {
  const host = fakeHostView();
  mkdirSync(host.dataDirectory);
  chownSync(host.dataDirectory, owner, 0);
  chmodSync(host.dataDirectory, mode);
  if (entry !== '') execFileSync('setfacl', ['-m', entry, host.dataDirectory]);
  const reading = await readResources({ transport, signal: new AbortController().signal }, host, 'daemon');
  return reading.kind === 'known' ? reading.data.isOpen : expect.fail(reading.reason);
}

describe.skipIf(!hasAttributeTools || process.getuid?.() !== 0)('the data folder of a new member', () => {
  test.each([
    ['belongs to root', 0, 0o755, '', false],
    ['belongs to the account', daemon, 0o700, '', true],
    ['is read-only for its owner', daemon, 0o500, '', false],
    ['is opened by an access list', 0, 0o700, 'u:daemon:rwx', true],
    ['is closed by an access list', 0, 0o777, 'u:daemon:r-x', false],
  ])('is tried as the account: it %s', async (_, owner, mode, entry, expected) => {
    expect(await isOpen(localTransport(), owner, mode, entry)).toBe(expected);
  });

  test.each([
    ['belongs to root', 0, 0o755, '', false],
    ['belongs to the account', daemon, 0o700, '', true],
    ['is opened by an access list', 0, 0o700, 'u:daemon:rwx', true],
  ])('is judged by its mode where it can’t be tried: it %s', async (_, owner, mode, entry, expected) => {
    expect(await isOpen(withoutChroot, owner, mode, entry)).toBe(expected);
  });
});
