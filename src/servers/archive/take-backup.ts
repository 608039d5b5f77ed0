// Tries the members of an ensemble in turn, until one has given a whole archive.

import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { pause } from '../../remote/pause.js';
import { DiskUnknownError } from '../disk/disk-files.js';
import { hostDisk } from '../disk/host-disk.js';
import { unknownBecause } from '../disk/read-disk.js';
import { type DiskSite, servingLeader } from '../history/served-history.js';
import { chooseParts, type RunningMember } from './choose-parts.js';
import { committedZxid } from './committed-zxid.js';
import type { BackupManifest } from './manifest.js';
import type { WriteBytes } from './tar-writer.js';
import { writeArchive, type WrittenArchive } from './write-archive.js';

export interface ArchiveOutput {
  readonly write: WriteBytes;
  /** Takes back all that was written. False: that is not possible, as in a pipe. */
  readonly rewind: () => Promise<boolean>;
}

export interface BackupJob {
  readonly site: DiskSite;
  /** `zookeeper` is for a member that does not tell its version. */
  readonly about: Omit<BackupManifest, 'member' | 'last' | 'files'>;
  readonly output: ArchiveOutput;
  readonly say: (text: string) => void;
  readonly warn: (text: string) => void;
}

export interface NoBackup {
  /** `broken-off`: the output has a part of an archive. */
  readonly kind: 'none-serves' | 'two-ensembles' | 'none-whole' | 'broken-off';
  /** A line for each member. */
  readonly seen: readonly string[];
}

type BackupEnd = (WrittenArchive & { readonly kind: 'written' }) | NoBackup;

/** Further rounds outlast a usual election. */
const pausesMs = [2000, 5000];

/** Throws only as the output does. */
export async function takeBackup(job: BackupJob): Promise<BackupEnd> {
  const { signal } = job.site;
  let end = await tryMembers(job);
  for (const pauseMs of pausesMs) {
    if (end.kind === 'written' || end.kind === 'broken-off' || signal.aborted) break;
    job.say(`No member has given a backup. Trying again in ${pauseMs / 1000} s.`);
    await pause(pauseMs, signal);
    end = await tryMembers(job);
  }
  return end;
}

async function tryMembers({ site, about, output, say, warn }: BackupJob): Promise<BackupEnd> {
  const services = await Promise.all(about.members.map(({ address }) => site.observeService(address)));
  const reasons = new Map(services.map(({ address, evidence }) => [address, evidence]));
  const failed = (kind: NoBackup['kind']): NoBackup => ({
    kind,
    seen: [...reasons].map(([address, reason]) => `${address}: ${reason}`),
  });
  if (await hasTwoQuorums(site, services)) return failed('two-ensembles');
  const leader = servingLeader(services);
  const serving = [...services.filter(({ mode }) => mode === 'follower'), ...(leader ? [leader] : [])];
  for (const { address, version } of serving) {
    if (site.signal.aborted) break;
    try {
      say(`Reading the snapshots and logs of ${address}.`);
      const parts = await chooseParts(runningMember(site, address, say));
      const source = { ...about, zookeeper: version ?? about.zookeeper, member: address };
      return { kind: 'written', ...(await writeArchive(parts, source, output.write, say)) };
    } catch (error) {
      const { reason } = unknownBecause(error);
      if (site.signal.aborted || !(await output.rewind()))
        return { kind: 'broken-off', seen: [`${address}: ${reason}`] };
      reasons.set(address, reason);
      warn(`No backup from ${address}: ${reason}`);
    }
  }
  return failed(serving.length === 0 ? 'none-serves' : 'none-whole');
}

/** A leader that is cut off still calls itself so for some seconds, but commits nothing. */
async function hasTwoQuorums(site: DiskSite, services: readonly ServiceObservation[]): Promise<boolean> {
  const leaders = services.filter(({ mode }) => mode === 'leader');
  if (leaders.length < 2) return false;
  const commits = await Promise.allSettled(leaders.map(({ address }) => committedZxid(site, address)));
  return commits.filter(({ status }) => status === 'fulfilled').length > 1;
}

function runningMember(site: DiskSite, address: Address, say: BackupJob['say']): RunningMember {
  return {
    list: async () => {
      const owner = site.ownerOf(address);
      if (owner === undefined) throw new DiskUnknownError('its data folder is not known');
      const disk = await hostDisk(site, owner);
      if (disk.kind === 'unknown') throw new DiskUnknownError(disk.reason);
      return disk;
    },
    commit: () => committedZxid(site, address),
    wait: () => pause(1000, site.signal),
    say,
  };
}
