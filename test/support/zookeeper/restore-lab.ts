// A lab for `succession restore`: seeded histories, and ZooKeeper's own loader as the judge of a subtree.

import { execFile } from 'node:child_process';
import { appendFile, cp, mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { createNode, type NodeAcl, replaceAcl, syncServer } from '../../../src/clients/zookeeper/client.js';
import type { Connection } from '../../../src/clients/zookeeper/connection.js';
import { hasCode } from '../../../src/clients/zookeeper/error.js';
import { logIn } from '../../../src/clients/zookeeper/login.js';
import { type LastingKind, type MultiPart, writeAtOnce } from '../../../src/clients/zookeeper/multi.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { viewOf } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { openAcl } from '../../../src/servers/storage/formats/transaction-format.js';
import { finishedReport, losingLab } from './lost-quorum.js';

export const members = ['zk1', 'zk2', 'zk3'];

/** Only the application, whose login is `app:secret`, has rights. */
export const appAcl: NodeAcl = [
  { permissions: 31, scheme: 'digest', id: 'app:F6Y+U5gIoCbNNoLQExmvxRFeatA=' },
];
export const readableAcl: NodeAcl = [...appAcl, { permissions: 1, scheme: 'world', id: 'anyone' }];

export function creation(
  path: string,
  value: string | Buffer | null = '',
  acl: NodeAcl = openAcl,
  life: LastingKind = { kind: 'persistent' },
): MultiPart {
  return { kind: 'create', path, value: value === null ? null : Buffer.from(value), acl, life };
}

export function setting(path: string, value: string | Buffer | null): MultiPart {
  return { kind: 'set', path, value: value === null ? null : Buffer.from(value), version: -1 };
}

export const deletion = (path: string): MultiPart => ({ kind: 'delete', path, version: -1 });

/** `settings`: further lines of `zoo.cfg`. */
export async function restoreLab(version: string, settings: readonly string[] = []) {
  const lab = await losingLab(members, [], { version, tickMs: 1000 });
  if (settings.length > 0) {
    // 3.4 need not write a snapshot. Logs alone that begin in a later epoch can't show that they are the whole history.
    for (const member of members) await lab.on(member, syncServer);
    await lab.order('kill', ...members);
    for (const member of members)
      await appendFile(viewOf(lab.lab.cluster, member).configurationPath, `${settings.join('\n')}\n`);
    await lab.start(...members);
  }
  const found = await findDistribution(version);
  if (found.kind === 'missing') throw new Error(found.what);
  const { java, classPath } = found.distribution;
  const asApp = <T>(work: (connection: Connection) => Promise<T>, member = 'zk1'): Promise<T> =>
    lab.on(member, async (connection) => {
      await logIn(connection, null, 'app:secret');
      await syncServer(connection);
      return work(connection);
    });
  return {
    ...lab,
    asApp,
    /** Each list of parts is one transaction of the application. */
    commit: (...transactions: readonly (readonly MultiPart[])[]): Promise<void> =>
      asApp(async (connection) => {
        for (const parts of transactions)
          expect(await writeAtOnce(connection, parts)).toEqual({ kind: 'done' });
      }),
    /** For `--before`: the state that the ensemble has now. */
    nextZxid: (): Promise<string> =>
      asApp(async ({ session }) => `0x${(session.lastZxidSeen + 1n).toString(16)}`),
    /** A copy of the files of zk1. A server logs a transaction before it acknowledges it. */
    copyFiles: async (): Promise<string> => {
      const folder = await mkdtemp(join(lab.home, 'files-'));
      await asApp(() => Promise.resolve());
      await cp(join(lab.dataOf('zk1'), 'version-2'), join(folder, 'version-2'), { recursive: true });
      return folder;
    },
    /** A line for each znode, with its path relative to `top`. */
    loadedFrom: async (folder: string, top: string): Promise<readonly string[]> => {
      const options = ['-XX:TieredStopAtLevel=1', '-Dzookeeper.extendedTypesEnabled=true', '-cp', classPath];
      const program = join(import.meta.dirname, 'LoadTree.java');
      const { stdout } = await promisify(execFile)(java, [...options, program, folder, top], {
        maxBuffer: 2 ** 28,
      });
      return stdout
        .split('\n')
        .filter((line) => line.startsWith('ZNODE '))
        .sort();
    },
    /** Runs `succession restore` with consent, and expects it to finish. */
    restore: async (...args: readonly string[]) =>
      finishedReport(await lab.command('restore', ...args, '--confirm', 'test', '-o', 'json')),
  };
}

const refused = (error: unknown): void => {
  if (!hasCode(error, 'NONODE', 'NODEEXISTS')) throw error;
};

/** Random writes below `top`, of which many are refused. Each container keeps a child, so that no server deletes it. */
export async function writeHistory(
  connection: Connection,
  top: string,
  { seed, writes, hasKinds }: { readonly seed: number; readonly writes: number; readonly hasKinds: boolean },
): Promise<void> {
  let state = seed;
  const below = (count: number): number =>
    Math.floor(((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647) * count);
  const pick = <Item>(items: readonly [Item, ...Item[]]): Item => items[below(items.length)] ?? items[0];
  const path = (): string =>
    `${top}/${Array.from({ length: pick([1, 2, 2, 3, 3]) }, () => pick(['a', 'a-b', 'ü', 'c d'])).join('/')}`;
  const value = (): Buffer | null =>
    pick([null, Buffer.alloc(0), Buffer.alloc(1 + below(300), below(256)), Buffer.from(`v${state}`)]);
  const acl = (): NodeAcl => pick([openAcl, openAcl, appAcl, readableAcl]);
  const parts = (): readonly MultiPart[] => {
    const at = path();
    const ttl = { kind: 'ttl', ms: 3_600_000 + below(1000) } as const;
    const special = [
      [creation(at, value(), acl(), ttl)],
      [creation(at, value(), acl(), { kind: 'container' }), creation(`${at}/kept`)],
    ] as const;
    return pick<readonly MultiPart[]>([
      [creation(at, value(), acl())],
      [setting(at, value())],
      [setting(at, value()), setting(path(), value())],
      [deletion(at)],
      [deletion(`${at}/kept`), deletion(at)],
      [deletion(at), creation(at, value(), acl())],
      ...(hasKinds ? special : []),
    ]);
  };
  const write = (): Promise<unknown> => {
    const kind = below(10);
    if (kind === 0) return replaceAcl(connection, path(), acl(), -1);
    if (kind === 1) return createNode(connection, `${path()}/e-`, Buffer.alloc(0), 'ephemeral-sequential');
    if (kind === 2) return createNode(connection, path(), Buffer.from('plain'), 'persistent');
    return writeAtOnce(connection, parts());
  };
  for (let done = 0; done < writes; done += 20)
    await Promise.all(Array.from({ length: 20 }, () => write().catch(refused)));
}
