// @module-tag long

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { byCodeUnit, sortedEnsemble } from '../../../src/model/ensemble.js';
import { ownLab } from '../../../src/lab/processes/daemon-client.js';
import { labStatus, orderServer, stopLab, waitServing } from '../../../src/lab/processes/lab.js';
import type { Lab, LabHostStatus } from '../../../src/lab/processes/lab.js';
import { readDaemonAccess } from '../../../src/lab/processes/lab-files.js';
import { never, processesOf, temporaryLab, untilNothingRuns } from '../../support/zookeeper/temporary-lab.js';

const three = sortedEnsemble(['10.10.0.149', '10.10.0.158', '100.10.0.66']);
const single = sortedEnsemble(['10.10.0.149']);

let labs: Lab[] = [];
afterEach(async () => {
  for (const lab of labs) {
    await stopLab(lab.directory, 'remove');
    await untilNothingRuns(lab.directory);
    rmSync(lab.directory, { recursive: true, force: true });
  }
  labs = [];
});

async function up(...args: Parameters<typeof temporaryLab>): ReturnType<typeof temporaryLab> {
  const lab = await temporaryLab(...args);
  labs.push(lab);
  return lab;
}

async function hostsOf(lab: Lab): Promise<readonly LabHostStatus[]> {
  const status = await labStatus(lab.directory, never);
  if (status.kind !== 'up') throw new Error(status.kind);
  return status.hosts;
}

async function daemonOf(lab: Lab): Promise<number> {
  const card = await readDaemonAccess(lab.directory);
  if (card === null) throw new Error('no keeper');
  return card.pid;
}

describe('a lab of real servers', () => {
  test('serves with the ids of the plan, survives every fault, and leaves nothing behind', async () => {
    const lab = await up(three, { spareAddresses: ['10.10.0.184'] });
    const addresses = three.map((member) => member.address);
    expect(await waitServing(lab.cluster, addresses)).toEqual([]);
    const hosts = await hostsOf(lab);
    expect(hosts.map(({ address, id, serverId, running }) => ({ address, id, serverId, running }))).toEqual([
      ...three.map(({ id, address }) => ({ address, id, serverId: id, running: true })),
      { address: '10.10.0.184', id: null, serverId: null, running: false },
    ]);
    const modes = hosts.map((host) => host.mode ?? 'none').sort(byCodeUnit);
    expect(modes).toEqual(['follower', 'follower', 'leader', 'none']);
    expect(new Set(hosts.map((host) => host.standIn)).size).toBe(4);

    const [victim = ''] = addresses;
    expect(await orderServer(lab.directory, 'kill', victim)).toEqual({ kind: 'done' });
    expect((await hostsOf(lab))[0]).toMatchObject({ running: false, mode: null, serverId: 1 });
    expect(await orderServer(lab.directory, 'pause', victim)).toMatchObject({ kind: 'down' });
    expect(await orderServer(lab.directory, 'start', victim)).toEqual({ kind: 'done' });
    expect(await waitServing(lab.cluster, [victim])).toEqual([]);

    expect(await orderServer(lab.directory, 'pause', victim)).toEqual({ kind: 'done' });
    expect((await hostsOf(lab))[0]).toMatchObject({ running: true, mode: null });
    expect(await orderServer(lab.directory, 'continue', victim)).toEqual({ kind: 'done' });
    expect(await waitServing(lab.cluster, [victim])).toEqual([]);

    expect(await orderServer(lab.directory, 'wipe', victim)).toEqual({ kind: 'done' });
    expect((await hostsOf(lab))[0]).toMatchObject({ running: false, serverId: null });
    expect(await orderServer(lab.directory, 'kill', '10.9.9.9')).toMatchObject({ kind: 'refused' });

    await stopLab(lab.directory, 'remove');
    expect(await processesOf(lab.directory)).toEqual([]);
    expect(existsSync(lab.directory)).toBe(false);
    await stopLab(lab.directory, 'remove');
    expect(await labStatus(lab.directory, never)).toEqual({ kind: 'none' });
  });

  test('two labs at the same time have different addresses', async () => {
    const [one, other] = await Promise.all([up(single), up(single)]);
    expect(one.hosts[0]?.standIn).not.toBe(other.hosts[0]?.standIn);
    for (const lab of [one, other]) {
      expect(await waitServing(lab.cluster, ['10.10.0.149'])).toEqual([]);
    }
  });

  test('a folder contains at most one lab', async () => {
    const lab = await up(single);
    await expect(temporaryLab(single, { directory: lab.directory })).rejects.toThrow('already contains');
    expect(await processesOf(lab.directory)).toHaveLength(2);
  });

  test('a lab that fails to start leaves nothing behind', async () => {
    const lab = await up(single);
    const directory = join(lab.directory, 'inner');
    const distribution = { version: '3.8.0', origin: 'home', classPath: '', java: '/no/java' } as const;
    await expect(temporaryLab(single, { directory, distribution })).rejects.toThrow('no server runs');
    await untilNothingRuns(directory);
    expect(existsSync(directory)).toBe(false);
  });
});

describe('the end of a lab', () => {
  test('every server ends with a killed daemon; the lab is stale, and down removes it', async () => {
    const lab = await up(three);
    expect(await processesOf(lab.directory)).toHaveLength(4);
    process.kill(await daemonOf(lab), 'SIGKILL');
    await untilNothingRuns(lab.directory);
    expect(await labStatus(lab.directory, never)).toEqual({ kind: 'stale', directory: lab.directory });
    expect(await orderServer(lab.directory, 'start', '10.10.0.149')).toMatchObject({ kind: 'refused' });
    await stopLab(lab.directory, 'remove');
    expect(existsSync(lab.directory)).toBe(false);
  });

  test('a daemon that is asked to end stops every server, including paused ones', async () => {
    const lab = await up(three);
    await orderServer(lab.directory, 'pause', '10.10.0.158');
    process.kill(await daemonOf(lab), 'SIGTERM');
    await untilNothingRuns(lab.directory);
    await stopLab(lab.directory, 'keep');
    expect(existsSync(lab.directory)).toBe(true);
  });

  test('a lab whose owner is killed waits for the next owner, and ends without one', async () => {
    const lab = await up(single, { lingerMs: 2000 });
    const client = new URL('../../../src/lab/processes/daemon-client.ts', import.meta.url).href;
    const source = `const { ownLab } = await import(${JSON.stringify(client)});
      await ownLab(process.env.LAB); console.log('owns'); setInterval(() => {}, 1000);`;
    const owner = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', source], {
      env: { ...process.env, LAB: lab.directory },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    await once(owner.stdout, 'data');
    lab.ownership?.release();
    owner.kill('SIGKILL');
    await once(owner, 'exit');

    const next = await ownLab(lab.directory);
    // Longer than the waiting time: only its owner keeps it running.
    await new Promise((wake) => setTimeout(wake, 3000));
    expect(await processesOf(lab.directory)).toHaveLength(2);
    next?.release();
    await untilNothingRuns(lab.directory);
    expect(await labStatus(lab.directory, never)).toMatchObject({ kind: 'stale' });
  });
});
