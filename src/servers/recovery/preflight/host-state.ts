// What a recovery reads on one host.

import * as z from 'zod';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import type { Platform } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { shellFile } from '../../../remote/shell-file.js';
import type { HostDisk } from '../../storage/disk/host-disk.js';
import { spaceSchema } from '../../host/free-space.js';
import { type HostClient, readServer, printed, type KnownHost } from '../../host/run-script.js';
import { hostScript } from '../../member/host-script.js';
import { type ObservedServer, observeHost } from '../../member/observe-host.js';
import { serverView, type ServerView, whyNoView } from '../../host/cluster-spec.js';
import { readOnHost, type ReadSource, type ReadingHosts } from '../source/read-sources.js';

const readRecoveryStateFile = shellFile(new URL('../shell/read-recovery-state.sh', import.meta.url));

/** The name of a run, or empty. It reaches scripts and printed commands. */
const runOrNone = printed.text.pipe(z.string().regex(/^[\w.-]{0,100}$/));

const placeSchema = z.object({
  /** The recovery that has marked the host, and the one that has half replaced its data. */
  claimedBy: runOrNone,
  replacedBy: runOrNone,
  /** `dataDir` and `dataLogDir`, and the `version-2` in each, which can be a link to another file system. */
  dataSpace: printed.text.pipe(spaceSchema),
  logSpace: printed.text.pipe(spaceSchema),
  dataFilesSpace: printed.text.pipe(spaceSchema),
  logFilesSpace: printed.text.pipe(spaceSchema),
  /** The folder of the backups, if there is one. */
  backups: printed.texts,
});

/** A host that has answered every question. */
export interface AnsweringHost {
  readonly kind: 'answers';
  readonly address: Address;
  readonly view: ServerView;
  readonly server: ObservedServer;
  readonly service: ServiceObservation;
  readonly content: ReadSource<HostDisk>;
  readonly place: Readonly<z.infer<typeof placeSchema>>;
}

/** `silent`: no command reaches the host. `unreadable`: commands reach it, but can't read its server. */
export interface MissingHost {
  readonly kind: 'silent' | 'unreadable';
  readonly address: Address;
  readonly reason: string;
}

export type HostState = AnsweringHost | MissingHost;

/** The marks of recoveries and the free space of a host. Read-only. */
export function readRecoveryState(
  hosts: HostClient,
  view: ServerView,
): Promise<KnownHost<AnsweringHost['place']> | HostUnknown> {
  return readServer(hosts, view, hostScript(view, readRecoveryStateFile({})), placeSchema);
}

/** The server, the disk and the marks of one host. Read-only. */
export async function readHostState(
  hosts: ReadingHosts,
  platform: Platform,
  address: Address,
): Promise<HostState> {
  const view = serverView(hosts.cluster, address);
  if (view === undefined) return { kind: 'silent', address, reason: whyNoView(hosts.cluster) };
  const [server, service, content, place] = await Promise.all([
    observeHost(hosts, address),
    platform.observeService(address, hosts.signal),
    readOnHost(hosts, address, null),
    readRecoveryState(hosts, view),
  ]);
  if (server.kind === 'unknown') {
    const isSilent = server.obstacle === 'no-answer' && service.port !== 'open';
    return { kind: isSilent ? 'silent' : 'unreadable', address, reason: server.reason };
  }
  if (content.kind === 'unknown') return { kind: 'unreadable', address, reason: content.reason };
  if (place.kind === 'unknown') return { kind: 'unreadable', address, reason: place.reason };
  return {
    kind: 'answers',
    address,
    view,
    server,
    service,
    content: withoutHalfData(content, place.replacedBy),
    place,
  };
}

function withoutHalfData(content: AnsweringHost['content'], replacedBy: string): AnsweringHost['content'] {
  if (replacedBy === '') return content;
  const reason = `the recovery ${replacedBy} has ended while it replaced them`;
  return { ...content, damage: null, disk: { kind: 'unusable', host: content.disk.host, reason } };
}
