import { createServer, type Server } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { masterShell } from '../../../../support/dcos/master-shell.js';
import type { CommandResult, Transport } from '../../../../../src/remote/transport.js';
import { withLimit } from '../../../../../src/time/limit.js';
import { proveFence, witnessScript } from '../../../../../src/platforms/dcos/actions/fence.js';

// Loopback addresses at which nothing listens, unless a test has something listen there.
const [fenced, one, two, newMember] = ['127.86.0.3', '127.86.0.1', '127.86.0.2', '127.86.0.0'] as const;
const all = [newMember, one, two];
const refused = '2181=refused\n2888=refused\n3888=refused\n5050=refused\n';

function hosts(answers: Readonly<Record<string, string>>): Transport {
  return {
    run: (host) => {
      const stdout = answers[host];
      return Promise.resolve<CommandResult>(
        stdout === undefined
          ? { kind: 'unknown', reason: 'no route' }
          : { kind: 'exited', status: 0, stdout, stderr: '' },
      );
    },
    close: () => Promise.resolve(),
  };
}

const servers: Server[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => new Promise((resolve) => server.close(resolve))));
});

async function listen(address: string, port: number): Promise<void> {
  const server = createServer((socket) => socket.destroy());
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(port, address, resolve));
}

/** The signal ends the wait for Mesos' replica, which has no server here. */
async function evidenceOf(answers: Readonly<Record<string, string>>): Promise<{
  readonly kind: string;
  readonly evidence: readonly string[];
  readonly reason?: string;
}> {
  return withLimit({ limitMs: 1500 }, ({ signal }) =>
    proveFence({ transport: hosts(answers), address: fenced, others: all, signal }, []),
  );
}

describe('the proof of a fence', () => {
  test('needs a running master; a host without DC/OS proves nothing', async () => {
    await listen(one, 5050);
    const { evidence } = await evidenceOf({
      [newMember]: `member=no\n${refused}`,
      [one]: `member=runs\n${refused}`,
    });
    expect(evidence).toEqual([
      expect.stringMatching(`^this machine .*5050 of ${one}, .*${fenced}$`),
      expect.stringMatching(`^${one}, .*runs, .*2181, 2888, 3888, 5050$`),
    ]);
  });

  test('ignores this machine when it reaches no master', async () => {
    const { evidence } = await evidenceOf({ [two]: `member=runs\n${refused}` });
    expect(evidence[0]).toMatch(new RegExp(`can't judge: .*${two}`));
  });

  test('accepts a stopped master when all are stopped', async () => {
    const { evidence } = await evidenceOf({
      [newMember]: `member=no\n${refused}`,
      [one]: `member=stopped\n${refused}`,
      [two]: `member=stopped\n${refused}`,
    });
    expect(evidence[1]).toMatch(new RegExp(`^${one}, .*down, .*2181, 2888, 3888, 5050$`));
  });

  test('ignores a master that can not measure', async () => {
    const unknown = refused.replaceAll('refused', 'unknown');
    const { evidence } = await evidenceOf({
      [one]: `member=runs\n${unknown}`,
      [two]: `member=runs\n${refused}`,
    });
    expect(evidence[1]).toMatch(new RegExp(`^${two}, `));
    expect(await evidenceOf({ [one]: `member=runs\n${unknown}` })).toMatchObject({
      kind: 'unknown',
      evidence: [],
    });
  });

  test('is unknown when only the new member could try, and fails when any host connects', async () => {
    expect(await evidenceOf({ [newMember]: `member=no\n${refused}` })).toMatchObject({
      kind: 'unknown',
      reason: expect.stringContaining(fenced) as string,
    });
    const open = refused.replace('2888=refused', '2888=open');
    expect(await evidenceOf({ [newMember]: `member=no\n${open}` })).toMatchObject({
      kind: 'failed',
      reason: expect.stringMatching(`^${fenced} .*${newMember} .*2888$`) as string,
    });
  });
});

test('the script prints the state of its host and the open ports', async () => {
  await listen(fenced, 2888);
  const shell = masterShell({});
  const end = await shell.run(witnessScript(fenced));
  shell.end();
  expect(end).toEqual({
    status: 0,
    lines: ['member=no', '2181=refused', '2888=open', '3888=refused', '5050=refused'],
  });
});
