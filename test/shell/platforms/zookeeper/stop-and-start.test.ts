import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { listening } from '../../../support/network/local-servers.js';
import type { Action } from '../../../../src/engine/contract/action.js';
import { fakePlatform, observed, put, runningMember } from '../../../support/zookeeper/fake-host.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';

const never = new AbortController().signal;

describe('stop, start and fence', () => {
  test('start enables the server, stop ends it, fence prevents its return, and start undoes both', async () => {
    const fake = fakePlatform();
    runningMember(fake, '10.0.0.1');
    const expected = [
      ['start', { running: true, enabled: true }],
      ['stop', { running: false, enabled: true, process: null }],
      ['fence', { running: false, enabled: false }],
      ['start', { running: true, enabled: true }],
    ] as const;
    for (const [kind, state] of expected) {
      const common = { address: '10.0.0.1', isInUse: false, replicas: 'keep' } as const;
      const action =
        kind === 'stop' ? { kind, ...common } : kind === 'start' ? { kind, ...common } : { kind, ...common };
      expect(await fake.platform.perform(action, actionContext(never))).toMatchObject({
        kind: 'done',
      });
      expect(await observed(fake.platform, '10.0.0.1')).toMatchObject(state);
    }
  });

  test('a stop command that leaves the server running has failed', async () => {
    const fake = fakePlatform({ commands: { stop: 'true' } });
    runningMember(fake, '10.0.0.1');
    const outcome = await fake.platform.perform(
      { kind: 'stop', address: '10.0.0.1', isInUse: false },
      actionContext(never),
    );
    expect(outcome).toMatchObject({
      kind: 'failed',
      reason: expect.stringContaining('still runs') as string,
    });
  });

  test('a start command that fails is reported with its own message', async () => {
    const fake = fakePlatform({ commands: { start: 'echo no such unit >&2; exit 5' } });
    const outcome = await fake.platform.perform(
      { kind: 'start', address: '10.0.0.1', replicas: 'keep' },
      actionContext(never),
    );
    expect(outcome).toMatchObject({
      kind: 'failed',
      reason: expect.stringMatching(/'start' .*10\.0\.0\.1: status 5: no such unit/) as string,
      evidence: ['enabled across reboots'],
    });
  });

  test('fence fails while the server runs, and succeeds once it is stopped', async () => {
    const fake = fakePlatform();
    runningMember(fake, '10.0.0.1');
    const fence: Action = { kind: 'fence', address: '10.0.0.1' };
    expect(await fake.platform.perform(fence, actionContext(never))).toMatchObject({ kind: 'failed' });
    await fake.platform.perform({ kind: 'stop', address: '10.0.0.1', isInUse: false }, actionContext(never));
    expect(await fake.platform.perform(fence, actionContext(never))).toMatchObject({ kind: 'done' });
  });

  test('fence stops a member that was down, and that its service manager has started since the gate', async () => {
    const fake = fakePlatform();
    runningMember(fake, '10.0.0.1');
    const context = { ...actionContext(never), mayHaveRestarted: true };
    const outcome = await fake.platform.perform({ kind: 'fence', address: '10.0.0.1' }, context);
    expect(outcome).toMatchObject({ kind: 'done' });
  });

  test('fence ends the restart of a crashed server', async () => {
    const { platform, home } = fakePlatform({ commands: { stop: 'rm -f {directory}/restart' } });
    put(join(home('10.0.0.1'), 'restart'), '');
    const fence: Action = { kind: 'fence', address: '10.0.0.1' };
    expect(await platform.perform(fence, actionContext(never))).toMatchObject({ kind: 'done' });
    expect(existsSync(join(home('10.0.0.1'), 'restart'))).toBe(false);
  });

  test('fence fails while the address accepts connections', async () => {
    const server = createServer();
    const port = await listening(server);
    const { platform } = fakePlatform({ clientPort: port });
    const outcome = await platform.perform({ kind: 'fence', address: '10.0.0.1' }, actionContext(never));
    server.close();
    expect(outcome).toMatchObject({
      kind: 'failed',
      reason: expect.stringMatching(`127.0.0.1 .*${port}$`) as string,
    });
  });
});

describe('an unclear request or outcome', () => {
  test('an interrupted action has an unknown outcome, as has a host that does not respond', async () => {
    const { platform } = fakePlatform({ commands: { running: 'echo the bus is down; exit 4' } });
    expect(
      await platform.perform(
        { kind: 'stop', address: '10.0.0.3', isInUse: false },
        actionContext(AbortSignal.abort()),
      ),
    ).toMatchObject({ kind: 'unknown' });
    expect(await platform.observeHost('10.0.0.3', never)).toMatchObject({
      kind: 'unknown',
      reason: expect.stringContaining('the bus is down') as string,
    });
  });

  test('an address that the cluster file does not know is refused with a remedy', async () => {
    const { platform } = fakePlatform();
    const outcome = await platform.perform(
      { kind: 'start', address: '10.9.9.9', replicas: 'keep' },
      actionContext(never),
    );
    expect(outcome).toMatchObject({ kind: 'failed', reason: expect.stringContaining('10.9.9.9') as string });
  });
});

test('a process keeps its name while it runs, and each process has another name', async () => {
  const { platform, home } = fakePlatform();
  put(join(home('10.0.0.1'), 'run'), `${process.pid}\n`);
  put(join(home('10.0.0.2'), 'run'), `${process.ppid}\n`);
  const first = await observed(platform, '10.0.0.1');
  expect(first.process).toMatch(new RegExp(`^[0-9a-f-]+/${process.pid}/[0-9]+$`));
  expect((await observed(platform, '10.0.0.1')).process).toBe(first.process);
  expect((await observed(platform, '10.0.0.2')).process).not.toBe(first.process);
});

test('whether a running server starts after a reboot is only read on request', async () => {
  const { platform, home } = fakePlatform({ commands: { enabled: 'exit 0' } });
  put(join(home('10.0.0.1'), 'run'), `${process.pid}\n`);
  expect(await platform.observeHost('10.0.0.1', never)).toMatchObject({ running: true, enabled: null });
  expect(await platform.observeHost('10.0.0.2', never)).toMatchObject({ running: false, enabled: true });
  expect(await platform.observeHost('10.0.0.1', never, { boot: true })).toMatchObject({ enabled: true });
});
