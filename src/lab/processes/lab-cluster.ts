// The cluster file of a lab: the settings of DC/OS, with addresses of this machine.

import { createHash } from 'node:crypto';
import type { Address, Ensemble, IdPolicy } from '../../model/ensemble.js';
import type { Cluster } from '../../platforms/zookeeper/cluster-file/cluster-file.js';
import type { SettingValue } from '../../servers/host/cluster-spec.js';
import { hostDirectory, labPaths, standInOf } from './lab-files.js';

export interface LabClusterOptions {
  /** Absolute path. */
  readonly directory: string;
  readonly subnet: number;
  /** All hosts. The position in the list gives the local address. */
  readonly addresses: readonly Address[];
  readonly name: string;
  readonly idPolicy: IdPolicy;
  readonly ensemble: Ensemble;
  readonly version: string;
  /** `tickTime`. DC/OS uses 2000. */
  readonly tickMs: number;
  /** How many ticks a follower has to copy the data. Absent: 10, as in DC/OS. */
  readonly initLimit?: number;
  /** `super:PASSWORD` for servers that accept reconfiguration. Null: their server lists are static. */
  readonly credentials: string | null;
}

export function labCluster(options: LabClusterOptions): Cluster {
  const { directory, subnet, addresses, name, idPolicy, ensemble, version, credentials } = options;
  return {
    schema: 'succession.cluster/1',
    name,
    platform: 'zookeeper',
    idPolicy,
    zookeeper: {
      version,
      clientPort: 2181,
      quorumPort: 2888,
      electionPort: 3888,
      settings: { ...settings(options), ...(credentials === null ? {} : reconfigurable(credentials)) },
      ...(credentials === null ? {} : { credentialsFile: labPaths(directory).credentials }),
    },
    ensemble,
    hosts: addresses.map((address, place) => ({
      address,
      standIn: standInOf(subnet, place),
      directory: hostDirectory(directory, address),
    })),
    transport: 'local',
    paths: { configuration: '{directory}/conf/zoo.cfg', dataDirectory: '{directory}/data' },
    commands: {
      start: control('start'),
      stop: control('stop'),
      running: control('running'),
      enable: control('enable'),
      disable: control('disable'),
      enabled: '[ -e {directory}/enabled ]',
    },
  };
}

function control(verb: string): string {
  return `{directory}/ctl ${verb}`;
}

/**
 * As DC/OS' Exhibitor writes them. One difference: each server listens on its own address only, because all
 * share one machine.
 */
function settings({ tickMs, initLimit = 10 }: LabClusterOptions): Readonly<Record<string, SettingValue>> {
  return {
    tickTime: tickMs,
    initLimit,
    syncLimit: 5,
    maxClientCnxns: 0,
    'autopurge.snapRetainCount': 5,
    'autopurge.purgeInterval': 6,
    quorumListenOnAllIPs: false,
    clientPortAddress: '{address}',
    '4lw.commands.whitelist': 'srvr,mntr,conf,stat,ruok,cons',
    'admin.enableServer': false,
  };
}

/**
 * Servers know only a digest of the password: `DigestAuthenticationProvider.generateDigest`, SHA-1 in base64.
 */
function reconfigurable(credentials: string): Readonly<Record<string, SettingValue>> {
  const digest = createHash('sha1').update(credentials).digest('base64');
  return {
    reconfigEnabled: true,
    'DigestAuthenticationProvider.superDigest': `${credentials.split(':')[0] ?? ''}:${digest}`,
  };
}
