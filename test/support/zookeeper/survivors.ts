// The survivors of a lost quorum, with their disks in memory. Only what the choice of a source reads is filled in.

import { assert } from 'vitest';
import { localTransport } from '../../../src/remote/local.js';
import { readDisk } from '../../../src/servers/storage/disk/read-disk.js';
import type { AnsweringHost } from '../../../src/servers/recovery/preflight/host-state.js';
import type { RecoveryHosts } from '../../../src/servers/recovery/run-on-hosts.js';
import { knownServer } from '../../../src/servers/host/cluster-spec.js';
import type { Files } from './history-files.js';
import { memoryDisk, serviceOf, silentDisk, standInDisks } from './memory-disks.js';
import { clusterOf } from './plain-cluster.js';

/** No command leaves this process. */
export const recoveryHosts: RecoveryHosts = {
  cluster: clusterOf(['zk1', 'zk2', 'zk3', 'zk4']),
  transport: { ...localTransport(), run: () => assert.fail('a script was sent to a host') },
  signal: new AbortController().signal,
  run: 'run',
  say: () => undefined,
};

export interface Survivor {
  readonly files: Files;
  /** Null: its files can't be listed. */
  readonly backups?: Readonly<Record<string, Files | null>>;
  /** The content of the file `given-up` in each backup. */
  readonly givenUp?: string;
  readonly mode?: 'leader' | 'follower';
  readonly replacedBy?: string;
  /** The host ceases to answer after its disk was read. */
  readonly isSilent?: boolean;
}

/** Until the test ends, `hostDisk` finds these disks and backups. */
export function survivorsWith(hosts: Readonly<Record<string, Survivor>>): Promise<readonly AnsweringHost[]> {
  const all = Object.entries(hosts).map(([address, host]) => {
    const names = Object.keys(host.backups ?? {});
    const backups = names.map((name) => ({
      name,
      kind: 'backup' as const,
      folders: [],
      isRestorable: true,
      givenUp: host.givenUp ?? null,
    }));
    return { ...host, address, disk: memoryDisk(address, host.files, backups) };
  });
  standInDisks(
    Object.fromEntries(
      all.flatMap(({ address, disk, backups = {} }) => [
        [address, disk] as const,
        ...Object.entries(backups).flatMap(([run, files]) =>
          files === null ? [] : [[`${address}/${run}`, memoryDisk(address, files)] as const],
        ),
      ]),
    ),
  );
  return Promise.all(
    all.map(async ({ address, disk, mode = null, replacedBy = '', isSilent }) => {
      const content = await readDisk(disk, { transfer: 'as-needed' });
      assert(content.kind === 'read');
      return {
        address,
        view: knownServer(recoveryHosts.cluster, address),
        service: serviceOf(address, mode),
        content: { ...content, at: isSilent === true ? silentDisk(disk) : disk },
        place: { replacedBy },
      } as unknown as AnsweringHost;
    }),
  );
}
