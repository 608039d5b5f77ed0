// Reads what decides how much a restore may write to each member. Read-only.

import type { Platform } from '../../engine/contract/platform.js';
import type { Address } from '../../model/ensemble.js';
import { serverView } from '../host/cluster-spec.js';
import { heapBytesOf } from '../member/heap-size.js';
import { observeHost } from '../member/observe-host.js';
import { effectiveSettings } from '../member/read-server.js';
import { readRecoveryState } from '../recovery/preflight/host-state.js';
import { readHeap, readRunningOptions } from '../recovery/preflight/load-settings.js';
import type { ReadingHosts } from '../recovery/source/read-sources.js';
import { listSnapshots } from './list-snapshots.js';
import type { MemberCapacity } from './restore-load.js';

/** Never throws. */
export async function readCapacity(
  hosts: ReadingHosts,
  platform: Platform,
  address: Address,
): Promise<MemberCapacity> {
  const view = serverView(hosts.cluster, address);
  const [service, server, options, place] = await Promise.all([
    platform.observeService(address, hosts.signal),
    observeHost(hosts, address),
    view && readRunningOptions(hosts, view),
    view && readRecoveryState(hosts, view),
  ]);
  const known = { address, service, place: place?.kind === 'known' ? place : null };
  if (view === undefined || !options) return { ...known, settings: null, heapBytes: null, snapshotBytes: 0 };
  const [heapBytes, snapshots] = await Promise.all([
    Promise.resolve(
      heapBytesOf(options, '-Xmx') ??
        readHeap(hosts, { view }, { options: { kind: 'known', all: options } }).then(
          (heap) => heap?.bytes ?? null,
        ),
    ),
    typeof service.dataBytes === 'number' ? null : listSnapshots(hosts, address),
  ]);
  const settings = effectiveSettings(options, server.kind === 'observed' ? server.settings : []);
  return { ...known, settings, heapBytes, snapshotBytes: snapshots?.[0]?.size ?? 0 };
}
