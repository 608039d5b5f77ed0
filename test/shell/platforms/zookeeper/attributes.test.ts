// A rewritten file keeps who can read it.

import { execFileSync, spawn } from 'node:child_process';
import { chmodSync, chownSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Action } from '../../../../src/engine/contract/action.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import { quote } from '../../../../src/remote/quote.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { addAttributes, attributesOf, hasAttributeTools } from '../../../support/file-attributes.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const address = '10.0.0.1';
const ensemble = [
  { id: 1, address },
  { id: 2, address: '10.0.0.2' },
];
const restart = { kind: 'restart', address, ensemble, isInUse: false, whileStopped: null } as const;
const setting: Action = {
  ...restart,
  stamp: 'run/1',
  change: { kind: 'set', settings: { tickTime: '3000' } },
};
const rollback: Action = { ...restart, stamp: 'run/2', change: { kind: 'restore', savedBy: 'run/1' } };
/** Accounts that exist on every Linux. */
const [daemon, bin] = [1, 2];

/** A member whose server is a process of `account`, if one is given. */
function member(account?: number) {
  const fake = fakePlatform();
  const text = runningMember(fake, address);
  const home = fake.home(address);
  chmodSync(dirname(home), 0o755);
  const zooCfg = join(home, 'conf/zoo.cfg');
  chmodSync(zooCfg, 0o640);
  if (account !== undefined) {
    const server = spawn('sleep', ['60'], { uid: account, gid: account });
    onTestFinished(() => void server.kill());
    put(join(home, 'run'), `${server.pid}\n`);
  }
  const perform = (action: Action, transport = localTransport()) =>
    zookeeperPlatform(fake.cluster, transport).perform(action, actionContext(new AbortController().signal));
  return { home, zooCfg, text, perform };
}

describe.skipIf(!hasAttributeTools)('a rewritten file', () => {
  test('keeps its access list and its extended attributes, also in a rollback', async () => {
    const { zooCfg, text, perform } = member();
    execFileSync('touch', ['-d', '2001-01-01', zooCfg]);
    const before = addAttributes(zooCfg);
    expect(await perform(setting)).toMatchObject({ kind: 'done' });
    expect([readFileSync(zooCfg, 'utf8'), attributesOf(zooCfg)]).toEqual([
      text.replace('2000', '3000'),
      before,
    ]);
    // A run compares this time with the start of the server.
    expect(statSync(zooCfg).mtime.getFullYear()).toBeGreaterThan(2001);
    expect(await perform(rollback)).toMatchObject({ kind: 'done' });
    expect([readFileSync(zooCfg, 'utf8'), attributesOf(zooCfg)]).toEqual([text, before]);
  });

  test('gets no reader from the default list of its folder', async () => {
    const { zooCfg, perform } = member();
    execFileSync('setfacl', ['-d', '-m', 'u:daemon:r', dirname(zooCfg)]);
    const before = attributesOf(zooCfg);
    expect(await perform(setting)).toMatchObject({ kind: 'done' });
    expect(attributesOf(zooCfg)).toBe(before);
  });
});

/** Runs the scripts as an account that is neither root nor that of the server. */
const asBin: Transport = {
  ...localTransport(),
  run: (host, script, options) =>
    localTransport().run(
      host,
      quote('chroot', `--userspec=+${bin}:+${bin}`, '/', 'sh', '-c', script),
      options,
    ),
};

describe.skipIf(!hasAttributeTools || process.getuid?.() !== 0)('a server with an account of its own', () => {
  const refusal = { kind: 'failed', reason: expect.stringMatching(/daemon .*read .*zoo\.cfg/) as string };

  test('restarts if only the access list lets it read zoo.cfg', async () => {
    const { zooCfg, perform } = member(daemon);
    addAttributes(zooCfg);
    expect(await perform(setting)).toMatchObject({ kind: 'done' });
    expect(execFileSync('cat', [zooCfg], { uid: daemon, gid: daemon, encoding: 'utf8' })).toContain('3000');
  });

  test('is not stopped if it could not read the new zoo.cfg', async () => {
    const { home, zooCfg, text, perform } = member(daemon);
    expect(await perform(setting)).toMatchObject(refusal);
    expect(existsSync(join(home, 'run'))).toBe(true);
    expect(readFileSync(zooCfg, 'utf8')).toBe(text);
    expect(readdirSync(dirname(zooCfg))).toEqual(['zoo.cfg']);
  });

  test.each([
    [0o660, refusal],
    [0o664, { kind: 'done' }],
  ])('another account takes its zoo.cfg only if that stays readable: mode %d', async (mode, outcome) => {
    const { home, zooCfg, perform } = member(daemon);
    execFileSync('chown', ['-R', `${bin}:${bin}`, home]);
    chownSync(zooCfg, daemon, bin);
    chmodSync(zooCfg, mode);
    expect(await perform(setting, asBin)).toMatchObject(outcome);
  });
});
