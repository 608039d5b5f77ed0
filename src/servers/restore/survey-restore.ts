// Finds out what a restore would write, and whether the servers accept that and have room for it. It changes no znode.

import { accessRemedy } from '../../clients/zookeeper/access-remedy.js';
import { type ClientReach, ownNode } from '../../clients/zookeeper/access.js';
import { ZooKeeperError } from '../../clients/zookeeper/error.js';
import { spell } from '../../engine/contract/next-command.js';
import type { Platform } from '../../engine/contract/platform.js';
import { addressesIn } from '../../model/ensemble.js';
import { type Application, applicationOf } from '../../planner/recovery/applications.js';
import type { Restore } from '../../planner/restore/restore.js';
import type { RecoveryRequest } from '../recovery/recovery-request.js';
import type { ReadingHosts } from '../recovery/source/read-sources.js';
import type { SourceRefused } from '../recovery/source/source-choices.js';
import { isInSubtree } from '../storage/tree/read-znodes.js';
import { type PlannedWrites, planWrites } from './plan-writes.js';
import { readCapacity } from './read-capacity.js';
import { readAdded, readPresent } from './read-present.js';
import { readRestoreSource } from './read-restore-source.js';
import { lookingAdvice, restoreRefusal } from './restore-refusal.js';
import { progressOf, throughAnyMember } from './restore-session.js';
import { storedPath, type WantedZnode, wantedZnodes } from './wanted-znodes.js';

export type RestoreRequest = RecoveryRequest & Required<Pick<RecoveryRequest, 'subtree'>>;

export interface RestoreSite extends ReadingHosts {
  readonly platform: Platform;
  readonly reach: ClientReach;
}

/** `writes` and `overwritten` have values, so no output may get them. */
export interface ReadyRestore extends Omit<PlannedWrites, 'facts'> {
  readonly restore: Restore;
}

/** ZooKeeper's own znodes, and ours. */
export function reservedZnodes(reach: ClientReach): readonly string[] {
  return ['/zookeeper', ownNode(reach)];
}

export async function surveyRestore(
  site: RestoreSite,
  request: RestoreRequest,
): Promise<ReadyRestore | SourceRefused> {
  const { reach, signal, say } = site;
  const { path, to } = request.subtree;
  const ensemble = { reach, members: addressesIn(site.cluster.ensemble), signal };
  try {
    // The source can take minutes to read.
    await throughAnyMember(ensemble, null, () => Promise.resolve());
    const [read, members] = await Promise.all([
      readWanted(site, request),
      Promise.all(ensemble.members.map((address) => readCapacity(site, site.platform, address))),
    ]);
    if (read.kind === 'refused') return read;
    const { wanted, source } = read;
    const present = await readPresent(
      ensemble,
      wanted,
      progressOf(say, (count) => `compared ${count} znodes with the ensemble`),
    );
    const found = source.kind === 'overwritten' ? [] : await readAdded(ensemble, wanted, present);
    const added = found.filter((one) => !reservedZnodes(reach).some((top) => isInSubtree(one, top)));
    const version = site.cluster.zookeeper.version;
    const planned = await planWrites(ensemble, request, { wanted, present, members, version });
    if (planned.kind === 'refused') return planned;
    const { facts, notes, ...rest } = planned;
    const applications = path === to ? applicationsIn(wanted) : [];
    return {
      ...rest,
      restore: { path, to, source, ...facts, added, applications },
      notes: [...read.notes, ...notes],
    };
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    const status = spell({ kind: 'status' }, request.clusterFile);
    return restoreRefusal(
      'a restore needs an ensemble that serves us',
      [error.message],
      [accessRemedy(error, reach) ?? `see which members serve, and what helps: ${status}`],
    );
  }
}

interface ReadWanted {
  readonly kind: 'read';
  readonly source: Restore['source'];
  readonly wanted: readonly WantedZnode[];
  readonly notes: readonly string[];
}

async function readWanted(site: RestoreSite, request: RestoreRequest): Promise<ReadWanted | SourceRefused> {
  const { path, to } = request.subtree;
  const read = await readRestoreSource(site, site.platform, request, storedPath(path));
  if (read.kind === 'refused') return read;
  const { source, notes, znodes } = read;
  const wanted = wantedZnodes(znodes, {
    from: storedPath(path),
    to: storedPath(to),
    reserved: reservedZnodes(site.reach),
    isWayBack: source.kind === 'overwritten',
  });
  if (wanted.length > 0) return { kind: 'read', source, wanted, notes };
  return restoreRefusal(`the source has no znode ${path}`, notes, [
    'check the spelling. If the client has a chroot, put that before the path',
    'name a moment at which it existed with --before TIME, or its deletion with --before-delete PATH',
    ...(source.kind === 'overwritten' ? [] : lookingAdvice(request)),
  ]);
}

function applicationsIn(wanted: readonly WantedZnode[]): readonly Application[] {
  const found = new Set<Application | null>();
  for (const { path } of wanted) found.add(applicationOf(path));
  return [...found].filter((one) => one !== null);
}
