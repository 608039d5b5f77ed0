// Checks that each host can do its part of a recovery, before any server stops.

import { join } from 'node:path';
import { hostFault, type HostProblem } from '../../../engine/contract/host-problem.js';
import { addressesIn } from '../../../model/ensemble.js';
import { type DiskContent, partBytes } from '../../../servers/disk/disk-content.js';
import { type DiskFile, sizeOf } from '../../../servers/disk/disk-files.js';
import { lackingSpace, lackWords, logBlockBytes, spaceRemedy } from '../../../servers/examine/free-space.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { networkFaults } from '../examine/check-network.js';
import {
  accountOf,
  hostFaults,
  type HostReading,
  newMemberFaults,
  readResources,
} from '../examine/read-resources.js';
import { missingFiles } from '../security/member-files.js';
import { settingsIn } from '../../../servers/zoo-cfg/properties.js';
import { openPorts } from '../../../servers/host/open-ports.js';
import { connectorOver } from '../../../servers/connections/cluster-connector.js';
import { type StartingHosts, startProblems } from './check-start.js';
import type { AnsweringHost } from './read-hosts.js';
import { recoveredFiles, type RecoveredServers } from './recovered-files.js';
import { trustsEmptyKey } from '../../../model/change/release-notes.js';
import { compareVersions, needsSnapshotSince } from '../../../model/change/upgrade.js';

/** The hosts of a recovery, and the data that they get. */
export interface Targets extends StartingHosts {
  readonly servers: RecoveredServers;
}

/** Read-only. */
export async function checkTargets(hosts: ClusterHosts, subject: Targets): Promise<readonly HostProblem[]> {
  const { servers, survivors, targets, content } = subject;
  const added = targets.filter((target) => !survivors.includes(target));
  const all = [...survivors, ...added];
  const peers = addressesIn(servers.ensemble);
  const stage = { fresh: added.map(({ address }) => address), ensemble: servers.ensemble };
  const problems = await Promise.all([
    checkResources(hosts, subject),
    networkFaults(hosts, [stage], peers),
    startProblems(hosts, subject),
  ]);
  return [
    ...all.flatMap(checkObservable),
    ...targets.flatMap((target) => checkSpace(target, content)),
    ...problems.flat(),
  ];
}

function checkObservable(host: AnsweringHost): readonly HostProblem[] {
  const { address, view } = host;
  const { unknown } = view.commands;
  return unknown === undefined ? checkClientPort(host) : [hostFault(address, unknown.reason, unknown.remedy)];
}

export function checkClientPort({ address, service }: AnsweringHost): readonly HostProblem[] {
  if (service.speaksTls !== true) return [];
  const seen = 'its client port speaks only TLS, so the run could not observe the server';
  return [
    hostFault(
      address,
      seen,
      'add the key `security` to the cluster file: see docs/how-to/secured-ensembles.md',
    ),
  ];
}

function isOn(device: string, { identity }: DiskFile): boolean {
  return identity.startsWith(`${device}:`);
}

/**
 * The host keeps its former files, gets the new ones, and then writes a snapshot and begins a log. The first two go
 * into `dataDir` and `dataLogDir`. The new files then move to `version-2`, which can be on another file system.
 */
export function checkSpace(
  { address, place, server, content: own }: AnsweringHost,
  { needed }: DiskContent,
): readonly HostProblem[] {
  const placesOf = (kind: DiskFile['kind']) =>
    kind === 'log'
      ? { home: place.logSpace, files: place.logFilesSpace }
      : { home: place.dataSpace, files: place.dataFilesSpace };
  const uses = (['snapshot', 'log'] as const).flatMap((kind) => {
    const { home, files } = placesOf(kind);
    const newBytes = partBytes(needed.filter(({ file }) => file.kind === kind));
    const former = own.files.filter((file) => file.kind === kind);
    // Hard links take no space. But if one file of a folder is on another file system, all its files are copied.
    const isCopied = own.files.some(
      (file) => placesOf(file.kind).home.folder === home.folder && !isOn(home.device, file),
    );
    const freedBytes = sizeOf(former.filter((file) => isOn(files.device, file)));
    const movedBytes = files.device === home.device ? 0 : newBytes - freedBytes;
    return [
      { ...home, bytes: (isCopied ? sizeOf(former) : 0) + newBytes },
      { ...files, bytes: movedBytes + (kind === 'log' ? logBlockBytes(server.settings) : newBytes) },
    ];
  });
  return lackingSpace(uses).map((lack) =>
    hostFault(
      address,
      lackWords(lack, 'the recovery needs'),
      `${spaceRemedy(lack.folder, place.backups)}. Do not delete files in version-2`,
    ),
  );
}

/** Programs, accounts, folders and ports, and the zoo.cfg that each server gets. */
async function checkResources(hosts: ClusterHosts, subject: Targets): Promise<readonly HostProblem[]> {
  const { survivors, targets } = subject;
  const answers = await Promise.all(survivors.map(({ view }) => readResources(hosts, view, '')));
  const models = answers.filter((answer) => answer.kind === 'known');
  const ofTargets = await Promise.all(targets.map((target) => checkTarget(hosts, subject, target, models)));
  return [
    ...answers.flatMap((answer) =>
      answer.kind === 'known'
        ? hostFaults(answer)
        : [hostFault(answer.address, answer.reason, `check ${answer.address}`)],
    ),
    ...ofTargets.flat(),
  ];
}

async function checkTarget(
  hosts: ClusterHosts,
  { servers, survivors, content }: Targets,
  target: AnsweringHost,
  models: readonly HostReading[],
): Promise<readonly HostProblem[]> {
  const { address, view, server } = target;
  const made = await recoveredFiles({ hosts, host: view, knownObservers: [] }, servers)('as-in-myid');
  if (made.kind === 'done') return [];
  if (made.kind !== 'files') return [hostFault(address, made.reason, made.remedy)];
  const zooCfg = made.files.zooCfg.text;
  const ofSettings = [...otherFolders(target, zooCfg), ...lacksSnapshot(hosts, target, zooCfg, content)];
  if (survivors.includes(target) && server.hasData) return ofSettings;
  const account = accountOf(models);
  const ports = server.running ? [] : Object.values(view.ports);
  const members = survivors.filter((other) => other !== target).map((other) => other.view);
  const [reading, usedPorts, ofFiles] = await Promise.all([
    readResources(hosts, view, account),
    openPorts(connectorOver(hosts.transport), view.dial, ports, hosts.signal),
    missingFiles(hosts, view, zooCfg, { members, account }),
  ]);
  if (reading.kind === 'unknown') return [hostFault(address, reading.reason, `check ${address}`)];
  return [
    ...ofSettings,
    ...hostFaults(reading),
    ...newMemberFaults(reading, models, usedPorts, zooCfg),
    ...ofFiles,
  ];
}

/** The recovery would read and replace the files in one folder, and the server would start from another. */
export function otherFolders({ address, view }: AnsweringHost, zooCfg: string): readonly HostProblem[] {
  const settings = settingsIn(zooCfg);
  const folders = [
    ['dataDirectory', settings.get('dataDir'), view.dataDirectory],
    ['dataLogDirectory', settings.get('dataLogDir') ?? settings.get('dataDir'), view.dataLogDirectory],
  ] as const;
  return folders.flatMap(([key, named, expected]) => {
    // zoo.cfg is Latin-1 text.
    const used = Buffer.from(named ?? '', 'latin1').toString('utf8');
    if (!used.startsWith('/') || join(used, '.') === join(expected, '.')) return [];
    const seen = `its zoo.cfg uses the folder ${used}, but the cluster file says ${expected}`;
    return [hostFault(address, seen, `correct paths.${key} in the cluster file`)];
  });
}

export function lacksSnapshot(
  { cluster }: ClusterHosts,
  { address }: AnsweringHost,
  zooCfg: string,
  { needed }: DiskContent,
): readonly HostProblem[] {
  const { version } = cluster.zookeeper;
  const startsFromLogs =
    compareVersions(version, needsSnapshotSince) < 0 || settingsIn(zooCfg).get(trustsEmptyKey) === 'true';
  if (startsFromLogs || needed.some(({ file }) => file.kind === 'snapshot')) return [];
  const seen = `the source has no complete snapshot, and ZooKeeper ${version} does not start from logs alone`;
  const remedy = `name another source. If no snapshot was deleted, you can instead add ${trustsEmptyKey}=true to the zoo.cfg of each survivor`;
  return [hostFault(address, seen, remedy)];
}
