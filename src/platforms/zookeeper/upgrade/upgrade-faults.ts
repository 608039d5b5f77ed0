// Finds what would keep a server from starting with a new version, while every member still serves.

import * as z from 'zod';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { PlannedSteps } from '../../../engine/contract/platform.js';
import { adminPlaceIn } from '../../../clients/zookeeper/admin-server.js';
import { formerDefaults, trustsEmptyKey } from '../../../model/change/release-notes.js';
import { compareVersions, crosses, needsSnapshotSince } from '../../../model/change/upgrade.js';
import type { Stage } from '../../../planner/plan.js';
import { printed, readServer } from '../../hosts/ask-host.js';
import { openPorts } from '../../hosts/open-ports.js';
import type { ClusterHosts } from '../cluster-file.js';
import { hostFunctions, type HostView, hostView } from '../host/host-view.js';
import type { SeenHost } from '../host/observe-host.js';
import { findSnapshot } from '../host/restart-script.js';
import { settingsOfServer } from './server-settings.js';
import { connectorOver } from '../../tunnels/cluster-connector.js';

const answerSchema = z.object({
  /** The line `JAVA_VERSION` of the runtime of the server, or else the path of its program. Empty: unknown. */
  java: printed.text,
  hasSnapshot: printed.flag,
  /** Whether the logs are in the folder of the snapshots, or the reverse. */
  isSwapped: printed.flag,
});

/** The script does not run the Java of the server: the account of the server could have replaced it. */
const script = `java=
if alive; then java=$(readlink "/proc/$pid/exe" 2>/dev/null); fi
release=$(cat "\${java%/*}/../release" "\${java%/*}/../../release" 2>/dev/null | grep '^JAVA_VERSION=' | head -n 1)
say java "\${release:-$java}"
has() { for entry in "$1/version-2/$2".*; do [ ! -f "$entry" ] || return 0; done; return 1; }
${findSnapshot}say hasSnapshot "$has_snapshot"
if [ "$(readlink -f "$data")" != "$(readlink -f "$log")" ] && { has "$data" log || has "$log" snapshot; }; then
  say isSwapped yes
else say isSwapped no
fi
`;

/** The faults of the servers that the stages upgrade. Read-only. */
export async function upgradeFaults(
  hosts: ClusterHosts,
  { stages }: PlannedSteps,
  seen: readonly SeenHost[],
): Promise<readonly HostFault[]> {
  const found = seen.map(async (server) => {
    const host = hostView(hosts.cluster, server.address);
    const own = stages.filter(({ upgrade, restarts }) => upgrade && restarts?.includes(server.address));
    return host === undefined || own.length === 0 ? [] : serverFaults(hosts, host, server, own);
  });
  return (await Promise.all(found)).flat();
}

async function serverFaults(
  hosts: ClusterHosts,
  host: HostView,
  server: SeenHost,
  stages: readonly Stage[],
): Promise<readonly HostFault[]> {
  const faults: HostFault[] = [];
  const add = (seen: string, remedy: string): void => void faults.push({ host: host.address, seen, remedy });
  const step = { from: stages[0]?.upgrade?.from ?? '', to: stages.at(-1)?.upgrade?.to ?? '' };
  const answer = await readServer(hosts, host, `${hostFunctions(host)}${script}`, answerSchema);
  if (answer.kind === 'unknown')
    return [{ host: host.address, seen: answer.reason, remedy: `check ${host.address}` }];
  const own = await settingsOfServer(hosts, host, server.settings, stages[0]?.settings);
  const settings = own ?? server.settings;
  const isOn = (key: string): boolean => settings.get(key)?.toLowerCase() === 'true';
  if (crosses(step, '3.5.0')) {
    // The image of a container has its Java.
    if (host.container === null) faults.push(...javaFaults(host.address, answer.java));
    const admin = adminPlaceIn(new Map([...settings, ...Object.entries(formerDefaults(step, settings))]));
    if (
      admin !== null &&
      (await openPorts(connectorOver(hosts.transport), host.dial, [admin.port], hosts.signal)).length > 0
    )
      add(
        `another program listens on port ${admin.port}, which the admin server of ZooKeeper ${step.to} needs`,
        'plan it with --set admin.serverPort=PORT, or --set admin.enableServer=false',
      );
    // `QuorumPeerConfig` of 3.4 makes these keys Java options that nothing reads.
    for (const key of ['reconfigEnabled', 'dynamicConfigFile', 'sslQuorum', 'localSessionsEnabled'])
      if (settings.has(key) && settings.get(key)?.toLowerCase() !== 'false')
        add(
          `ZooKeeper ${step.from} ignores ${key}, and 3.5 would obey it`,
          'remove the key until the upgrade is done',
        );
  }
  // zookeeperAdmin.md: it changes the protocol of elections, which older servers refuse.
  if (crosses(step, '3.6.0') && isOn('multiAddress.enabled'))
    add(
      'multiAddress.enabled is on, but servers before 3.6 can’t elect with it',
      'set it only after the upgrade',
    );
  if (compareVersions(step.from, needsSnapshotSince) >= 0 && !answer.hasSnapshot && !isOn(trustsEmptyKey))
    add(
      `${host.dataDirectory}/version-2 has no snapshot, so the server would not start again`,
      `plan it with --set ${trustsEmptyKey}=true, or rebuild this member first: succession apply --rebuild ${host.address}`,
    );
  if (answer.isSwapped)
    add(
      `snapshots and logs are not separated into ${host.dataDirectory} and ${host.dataLogDirectory}, which ZooKeeper checks from 3.4.12 (ZOOKEEPER-2960, ZOOKEEPER-2967)`,
      'let your command move snapshot.* to dataDir and log.* to dataLogDir, with --restart instead of --upgrade-to',
    );
  return faults;
}

/**
 * From 3.5.5 ZooKeeper needs Java 8, and does not support 9 and 10 ("Required Software" in zookeeperAdmin.md). `java`: `JAVA_VERSION="1.7.0_80"`,
 * or a path such as `/usr/lib/jvm/java-7-openjdk-amd64/jre/bin/java`.
 */
export function javaFaults(host: string, java: string): readonly HostFault[] {
  const major = Number(/(?:^JAVA_VERSION="|\/(?:java-|jdk-?|jre-?))(?:1\.)?(\d+)/.exec(java)?.[1]);
  if (major === 8 || major >= 11) return [];
  const remedy = `first install Java 8, 11 or later: succession apply --restart --while-stopped COMMAND`;
  return Number.isNaN(major)
    ? [
        {
          host,
          seen: 'runs a Java whose version is not known',
          remedy: 'check that it is 8, 11 or later',
          isHint: true,
        },
      ]
    : [{ host, seen: `the server runs on Java ${major}, which ZooKeeper 3.5 does not support`, remedy }];
}
