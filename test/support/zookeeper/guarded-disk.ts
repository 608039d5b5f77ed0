// The member zk1 before a step, beside a leader zk2 with the history `served`. Its disk is in memory.

import type { KeptDisk, RunDisks } from '../../../src/engine/contract/kept-disk.js';
import type { CommandResult } from '../../../src/remote/transport.js';
import type { HostDisk } from '../../../src/servers/storage/disk/host-disk.js';
import type { Files } from './history-files.js';
import { memoryDisk, type Modes, silentDisk, standInDisks, standInSite } from './memory-disks.js';
import { served } from './recorded-histories.js';

export interface DiskScene {
  /** `unlisted` and `silent`: the host ceases to answer before or after the listing of its files. */
  readonly trouble?: 'no-shell' | 'unlisted' | 'silent';
  readonly freeKiB?: number;
  /** The folders for the kept files are on another file system, with so much space. */
  readonly keptFreeKiB?: number;
  readonly stamp?: string;
  readonly backups?: HostDisk['backups'];
  readonly modes?: Modes;
  readonly leader?: Files;
  readonly rules?: Partial<RunDisks>;
  /** The answer of the script that keeps the files. */
  readonly keeping?: CommandResult;
}

export function printedBy(stdout: string, status = 0): CommandResult {
  return { kind: 'exited', status, stdout, stderr: '' };
}

/** `events` gets `link`, `copy` and `record`, in their order. */
export function guardedDisk(files: Files, scene: DiskScene = {}) {
  const { trouble, freeKiB = 99_999, keptFreeKiB, stamp = '', keeping = printedBy('') } = scene;
  const own = memoryDisk('zk1', files, scene.backups);
  standInDisks({
    zk1: trouble === 'unlisted' ? undefined : trouble === 'silent' ? silentDisk(own) : own,
    zk2: memoryDisk('zk2', scene.leader ?? served),
  });
  const [events, recorded]: [string[], KeptDisk[]] = [[], []];
  const space = `1 ${freeKiB} 99999 999 ext4`;
  const keptSpace = keptFreeKiB === undefined ? space : `2 ${keptFreeKiB} 99999 999 ext4`;
  const access = standInSite({ zk2: 'leader', ...scene.modes }, async (_, script) => {
    if (trouble === 'no-shell') return printedBy('', 1);
    const how = /^how='?(\w+)/m.exec(script)?.[1];
    if (how !== undefined) events.push(how);
    const places = `keptSnapshots=${keptSpace} /data/kept\nkeptLogs=${keptSpace} /log/kept`;
    return how === undefined
      ? printedBy(`name=disk-7\nstamp=${stamp}\nsnapshots=${space} /data\nlogs=${space} /log\n${places}\n`)
      : keeping;
  });
  const disks: RunDisks = {
    members: ['zk1', 'zk2'],
    givenUp: [],
    differing: [],
    served: [],
    record: async (kept) => {
      events.push('record');
      recorded.push(kept);
    },
    ...scene.rules,
  };
  return { access, disks, events, recorded };
}
