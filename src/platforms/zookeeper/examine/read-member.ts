// Reads a host of a plain ensemble for the checks of the members.

import { join } from 'node:path';
import * as z from 'zod';
import type { ExamRequest } from '../../../engine/contract/examination.js';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import {
  type CheckedMember,
  effectiveSettings,
  serverSchema,
  serverScript,
  troubleScript,
} from '../../../servers/examine/read-server.js';
import type { PeerLine } from '../../../servers/examine/peer-ports.js';
import { type KnownHost, printed, readServer } from '../../../servers/host/run-script.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { hostScript, serverLogLibrary } from '../observe/host-script.js';
import { type HostView, hostView } from '../observe/host-view.js';
import type { ObservedServer } from '../observe/observe-host.js';
import { ownerSignsLibrary } from '../managers/owners.js';
import { requiredCommands } from '../managers/service-manager.js';
import { listOf } from '../server-list/server-files.js';
import { nameCacheSchema, nameCacheScript } from './name-cache.js';
import { type NextOptions, nextOptionsOf, optionFilesSchema } from './next-options.js';

const readStartFile = shellFile(new URL('./shell/read-start.sh', import.meta.url), [
  'unit',
  'own_name',
  'sudo_commands',
  'stops_by',
]);

const environmentFile = shellFile(new URL('./shell/environment-file.sh', import.meta.url));
const readOptionsFile = shellFile(new URL('./shell/read-options.sh', import.meta.url));

const startSchema = z.object({
  /** Service commands that `sudo` does not allow without a password. */
  denied: printed.texts,
  /** What our account may not do without `sudo`. Absent: it has the right. */
  right: printed.text.pipe(z.enum(['no-systemctl', 'no-signal', 'unknown'])).optional(),
  /** The IPv4 address of the server's own name. Empty: the name has no address. Absent: not known. */
  ownAddress: printed.text.optional(),
  /** The IPv4 addresses in the network of the server. */
  localAddress: printed.texts,
  /** As owner-signs.sh prints them. */
  ownerSign: printed.texts,
  /** Whether the `dataDir` of its `zoo.cfg` has a `myid`. */
  hasIdFile: printed.flag.optional(),
  /** `LoadState` of its unit. Empty without a unit. */
  unitState: printed.text.default(''),
  /** Programs, jars and environment files of the running server that no longer exist, each with a file that still names it. */
  gone: printed.texts.transform((lines) =>
    lines.map((line) => ({
      path: line.slice(0, line.lastIndexOf('|')),
      namedIn: line.slice(line.lastIndexOf('|') + 1),
    })),
  ),
});

const memberSchema = serverSchema.extend({
  ...startSchema.shape,
  ...optionFilesSchema.shape,
  ...nameCacheSchema.shape,
});

/** A host, and what its next start depends on. */
export interface StartReading {
  readonly view: HostView;
  readonly start: Readonly<z.infer<typeof startSchema>> & { readonly user: string };
  /** The host in its own server line. Empty without such a line. */
  readonly ownName: string;
}

/** A member of a plain ensemble whose host has answered. */
export interface PlainMember extends CheckedMember, StartReading {
  readonly observed: ObservedServer;
  /** Why its server list can't be read, with the place. Null: it can be read, or there is no `zoo.cfg`. */
  readonly listFault: string | null;
  /** The lines of its server list. One with several addresses is left out: a server needs only one of them. */
  readonly peers: readonly PeerLine[];
  readonly next: NextOptions;
  readonly cache: Readonly<z.infer<typeof nameCacheSchema>>;
}

/** A server that has been down for days has its errors in an old log. */
const readLog = 'recent_log 10080';

/** `settings`: the lines that a plan will add to its `zoo.cfg`. Read-only. */
export async function readMember(
  hosts: ClusterHosts,
  service: ServiceObservation,
  observed: ObservedServer,
  { settings = {} }: Pick<ExamRequest, 'settings'>,
): Promise<KnownHost<PlainMember> | HostUnknown> {
  const { address } = service;
  const view = hostView(hosts.cluster, address);
  if (view === undefined)
    return { kind: 'unknown', address, obstacle: 'no-answer', reason: 'it is not listed' };
  const { files } = observed;
  const list = files && listOf(hosts.cluster, address, files);
  const own = list?.kind === 'list' ? list.servers.find((server) => server.address === address) : undefined;
  const ownName = own?.addresses.length === 1 && service.mode !== 'standalone' ? own.addresses[0].host : '';
  const named = withNamedFolders(view, observed.settings);
  const paths = {
    data: named.dataDirectory,
    log: named.dataLogDirectory,
    configuration: view.configurationPath,
  };
  const startFiles = [
    paths.configuration,
    `${paths.data}/myid`,
    paths.log,
    ...(files?.dynamic ? [files.dynamic.path] : []),
  ];
  const script = hostScript(
    named,
    'alive',
    serverScript(paths.data, paths.log, startFiles),
    startScript(view, ownName),
    readOptionsFile({}),
    nameCacheScript,
    service.mode === null ? [serverLogLibrary(view), readLog, troubleScript] : [],
  );
  const host = await readServer(hosts, view, script, memberSchema);
  if (host.kind === 'unknown') return host;
  const next = nextOptionsOf(host.options, host, view.commands);
  const peers = (list?.kind === 'list' ? list.servers : []).flatMap(({ address: peer, addresses }) =>
    addresses.length === 1 ? [{ ...addresses[0], address: peer }] : [],
  );
  return {
    kind: 'known',
    address,
    service,
    host,
    settings: effectiveSettings(next.all, [...observed.settings, ...Object.entries(settings)]),
    paths,
    // A container can publish the port of its own line under another number.
    ports: { ...view.ports, electionPort: own?.addresses[0].electionPort ?? view.ports.electionPort },
    shell: { script: (...parts) => hostScript(named, 'alive', ...parts), dial: view.dial },
    view,
    start: host,
    ownName,
    observed,
    listFault: list?.kind === 'unsupported' ? list.reason : null,
    peers,
    next,
    cache: host,
  };
}

function absolute(folder: string | undefined): string | undefined {
  return folder?.startsWith('/') === true ? join(folder, '.') : undefined;
}

/** The next start uses the folders in `zoo.cfg`. The cluster file counts only where these are relative. */
function withNamedFolders(view: HostView, settings: ReadonlyMap<string, string>): HostView {
  return {
    ...view,
    dataDirectory: absolute(settings.get('dataDir')) ?? view.dataDirectory,
    dataLogDirectory:
      absolute(settings.get('dataLogDir') ?? settings.get('dataDir')) ?? view.dataLogDirectory,
  };
}

/** Reads a host that will get a server. Null if it does not answer. Read-only. */
export async function readNewHost(hosts: ClusterHosts, view: HostView): Promise<StartReading | null> {
  const script = hostScript(view, 'pid=; say user "$(id -un)"', startScript(view, view.dial));
  const start = await readServer(hosts, view, script, startSchema.extend({ user: printed.text }));
  return start.kind === 'unknown' ? null : { view, start, ownName: view.dial };
}

function startScript({ commands, unit }: HostView, ownName: string): ShellPart {
  const { stop, isByHand } = commands;
  const withoutSudo = unit === null ? (isByHand === true ? 'signal' : 'nothing') : 'systemctl';
  const script = readStartFile({
    unit: unit ?? '',
    own_name: ownName,
    sudo_commands: [...new Set(requiredCommands(commands).flatMap(afterSudo))],
    stops_by: /\bsudo\b|--user\b/.test(stop) ? 'nothing' : withoutSudo,
  });
  return [ownerSignsLibrary, environmentFile({}), script];
}

/** The command after `sudo`. Empty when only a shell can find it, as in a text of several lines. */
function afterSudo(command: string): readonly string[] {
  const found = /^\s*sudo[ \t]([\w./@%+,:= \t-]+)\s*$/.exec(command)?.[1];
  return found === undefined ? [] : [found.trim()];
}
