import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { masterShell } from '../../../../support/dcos/master-shell.js';
import { sortedEnsemble } from '../../../../../src/model/ensemble.js';
import type { CommandResult, Transport } from '../../../../../src/remote/transport.js';
import {
  electingMembers,
  electionScript,
} from '../../../../../src/platforms/dcos/actions/electing-members.js';

const newMember = '10.0.0.9';
const five = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', newMember]);
const elects = 'exhibitor=runs\nzookeeper=runs\nelections=open\n';
const down = 'exhibitor=down\nzookeeper=down\nelections=refused\n';

/** Each host's answers in order; the last one repeats. A host without answers is unreachable. */
function answering(answers: Readonly<Record<string, readonly string[]>>): Transport {
  const left = new Map(Object.entries(answers).map(([host, all]) => [host, [...all]]));
  return {
    run: (host) => {
      const all = left.get(host) ?? [];
      const stdout = all.length > 1 ? all.shift() : all[0];
      return Promise.resolve<CommandResult>(
        stdout === undefined
          ? { kind: 'unknown', reason: 'no route' }
          : { kind: 'exited', status: 0, stdout, stderr: '' },
      );
    },
    close: () => Promise.resolve(),
  };
}

const find = (transport: Transport, ensemble = five, signal = new AbortController().signal) =>
  electingMembers({ transport, signal }, ensemble, newMember);

describe('members in elections', () => {
  test('report themselves: this machine needs no access to port 3888', async () => {
    const transport = answering({
      '10.0.0.1': [elects],
      '10.0.0.2': [elects],
      '10.0.0.3': [elects],
      '10.0.0.4': [down],
    });
    expect(await find(transport)).toEqual({
      kind: 'found',
      members: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
      evidence: [
        expect.stringContaining('10.0.0.1, 10.0.0.2, 10.0.0.3'),
        expect.stringContaining('10.0.0.4'),
      ],
    });
  });

  test('are too few when hosts do not answer', async () => {
    const found = await find(answering({ '10.0.0.1': [elects] }));
    expect(found).toMatchObject({ kind: 'failed' });
    expect(found.kind === 'failed' && found.reason).toMatch(/10\.0\.0\.9 needs 2 .*10\.0\.0\.2 .*no route/s);
  });

  test('can be a majority without two dead members', async () => {
    const transport = answering({ '10.0.0.1': [elects], '10.0.0.4': [elects] });
    expect(await find(transport)).toMatchObject({
      kind: 'found',
      members: ['10.0.0.1', '10.0.0.4'],
    });
  });

  test('are not needed for a single master', async () => {
    expect(await find(answering({}), sortedEnsemble([newMember]))).toMatchObject({
      kind: 'found',
      members: [],
    });
  });

  test('are awaited while Exhibitor restarts ZooKeeper', async () => {
    const starting = 'exhibitor=runs\nzookeeper=runs\nelections=refused\n';
    const transport = answering({
      '10.0.0.1': [elects],
      '10.0.0.2': [starting, elects],
      '10.0.0.3': [elects],
      '10.0.0.4': [elects],
    });
    expect(await find(transport)).toMatchObject({ kind: 'found', members: { length: 4 } });
  });

  test('must reach the new member', async () => {
    const transport = answering({
      '10.0.0.1': [elects],
      '10.0.0.2': [`${elects}2888=refused\n3888=silent\n`],
    });
    const found = await find(transport);
    expect(found.kind === 'failed' && found.reason).toMatch(/3888 of 10\.0\.0\.9 .*10\.0\.0\.2/);
  });

  test('are not known when their hosts can not measure', async () => {
    const unknown = elects.replace('open', 'unknown');
    const found = await find(answering({ '10.0.0.1': [unknown], '10.0.0.2': [elects] }));
    expect(found.kind === 'failed' && found.reason).toMatch(/10\.0\.0\.1 .*3888.* curl/);
  });

  test('are not asked again after a stop of the run', async () => {
    const found = await find(answering({}), five, AbortSignal.abort());
    expect(found).toMatchObject({ kind: 'failed' });
  });
});

describe('the script', () => {
  let zookeeper: ChildProcess | undefined;
  afterEach(() => zookeeper?.kill('SIGKILL'));

  test('finds the ZooKeeper of Exhibitor, and whether its election port is open', async () => {
    const address = '127.88.0.1';
    const shell = masterShell({ 'dcos-exhibitor.service': { state: 'active' } });
    const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
    zookeeper = spawn(process.execPath, [
      '-e',
      'setInterval(() => {}, 1e6); console.log("up")',
      main,
      shell.path('/var/lib/dcos/exhibitor/conf/zoo.cfg'),
    ]);
    if (zookeeper.stdout !== null) await once(zookeeper.stdout, 'data');
    const before = await shell.run(electionScript(address, '127.88.0.2'));
    const server = createServer((socket) => socket.destroy());
    await new Promise<void>((resolve) => server.listen(3888, address, resolve));
    const after = await shell.run(electionScript(address, '127.88.0.2'));
    await new Promise((resolve) => server.close(resolve));
    shell.end();
    const ports = ['2888=refused', '3888=refused'];
    expect(before).toEqual({
      status: 0,
      lines: ['exhibitor=runs', 'zookeeper=runs', 'elections=refused', ...ports],
    });
    expect(after).toEqual({
      status: 0,
      lines: ['exhibitor=runs', 'zookeeper=runs', 'elections=open', ...ports],
    });
  });
});
