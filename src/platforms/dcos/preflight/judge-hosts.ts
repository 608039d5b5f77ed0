import type { Address } from '../../../model/ensemble.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { SilentHost } from '../../hosts/ask-host.js';
import { faultsOn } from './check-subject.js';
import type { BootstrapReading, ClockReading, NodeReading } from './read-hosts.js';
import type { NewMasterReading } from './read-new-master.js';

/** Larger differences break certificates and Exhibitor's own check (DC/OS 1.12 and later). */
const clockLimitMs = 1_000;
const MiB = 1024 ** 2;
/** An upgrade downloads some hundred MiB of packages, and keeps the old ones. */
export const upgradeBytes: number = 1024 * MiB;
/** An install downloads and unpacks all packages. The generator unpacks itself and its image: several GB too. */
export const installBytes: number = 4096 * MiB;

/** What a master or an agent must report. */
export interface ExpectedNode {
  readonly version: string;
  /** `agent`: one of the two roles of agents. */
  readonly role: 'master' | 'slave' | 'slave_public' | 'agent';
  readonly serversSpec: string;
  /** Whether another server list with these masters will do. */
  readonly accepts: (masters: readonly Address[]) => boolean;
  /** Whether the run updates the host. An outgoing master needs no space: it can be replaced because its disk is full. */
  readonly isUpdated: boolean;
}

/** Faults of a master or an agent. */
export function nodeFaults(expected: ExpectedNode, reading: NodeReading | SilentHost): readonly HostFault[] {
  if (reading.kind === 'unknown') return silentFault(reading);
  const { address, version, roles, serversSpec, masters, isInterrupted, units, dockerFault } = reading;
  return [
    ...commonFaults(reading, expected.isUpdated ? upgradeBytes : 0),
    ...faultsOn(address, [
      [
        version !== expected.version,
        `runs DC/OS ${version || 'not at all'}, expected ${expected.version}`,
        'finish the upgrade of this host, or correct dcos.version in the cluster file',
      ],
      [
        !(expected.role === 'agent' ? ['slave', 'slave_public'] : [expected.role]).includes(roles.join()),
        `has the role ${roles.join(', ') || 'none'}, expected ${expected.role}`,
        'correct `agents` in the cluster file, or /etc/mesosphere/roles on the host',
      ],
      [
        serversSpec !== expected.serversSpec && !expected.accepts(masters),
        `/opt/mesosphere/etc/exhibitor has the server list ${serversSpec || 'none'}, expected ${expected.serversSpec}`,
        'run the newest dcos_node_upgrade.sh on the host',
      ],
      [
        isInterrupted,
        'a package activation was interrupted: /opt/mesosphere/install_progress exists',
        'start dcos-setup on the host',
      ],
      [
        units.length > 0,
        `an action of another run is active: ${units.join(', ')}`,
        'wait until it has ended, or resume that run',
      ],
      [expected.role !== 'master' && dockerFault !== '', dockerFault, 'repair docker on the host'],
    ]),
  ];
}

/** Faults that any host can have. */
export function commonFaults(
  { address, root, space }: NodeReading | NewMasterReading,
  minBytes: number,
): readonly HostFault[] {
  return faultsOn(address, [
    ...space.map(
      ({ path, freeBytes }) =>
        [
          freeBytes < minBytes,
          `${path} has ${mebibytes(freeBytes)} free, and needs ${mebibytes(minBytes)}`,
          'free space on the host',
        ] as const,
    ),
    [!root, 'commands do not run as root', 'correct ssh.user or ssh.sudo in the cluster file'],
  ]);
}

function mebibytes(bytes: number): string {
  return `${Math.floor(bytes / MiB)} MiB`;
}

/** The fault of a host that gave no answer. */
export function silentFault({ address, reason }: SilentHost): readonly HostFault[] {
  return faultsOn(address, [[true, `does not answer: ${reason}`, 'check that the host answers over SSH']]);
}

/** Clocks that differ from the median by more than the limit and the error of the measurement. */
export function clockFaults(clocks: readonly (ClockReading | SilentHost)[]): readonly HostFault[] {
  const known = clocks.filter((one) => 'offsetMs' in one);
  const sorted = known.map((one) => one.offsetMs).sort((a, b) => a - b);
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? 0;
  return clocks.flatMap((clock) => {
    if ('reason' in clock) return silentFault(clock);
    const offMs = clock.offsetMs - median;
    const seen = `the clock is ${Math.abs(offMs / 1000).toFixed(1)} s ${offMs > 0 ? 'ahead of' : 'behind'} the other hosts`;
    const remedy = 'correct the time synchronisation (NTP) on the host';
    return faultsOn(clock.address, [[Math.abs(offMs) - clock.errorMs > clockLimitMs, seen, remedy]]);
  });
}

/**
 * New masters without time synchronisation, if any host of the cluster has it. `check-time` of DC/OS then prevents the start of
 * Exhibitor (since 1.12) and of navstar (`packages/` in dcos/dcos).
 */
export function synchronisationFaults(
  nodes: readonly NodeReading[],
  newMasters: readonly NewMasterReading[],
): readonly HostFault[] {
  const isUsual = nodes.some(({ synchronised }) => synchronised.includes('yes'));
  return newMasters.flatMap(({ address, synchronised }) =>
    faultsOn(address, [
      [
        isUsual && synchronised.includes('no'),
        'the clock is not synchronised, so DC/OS will not start',
        'start the time synchronisation (NTP) on the host, and wait until timedatectl says that it is synchronised',
      ],
    ]),
  );
}

/** Faults of the bootstrap node. */
export function bootstrapFaults(reading: BootstrapReading | SilentHost): readonly HostFault[] {
  if (reading.kind === 'unknown') return silentFault(reading);
  const { address, url, ipDetect, hasGenerator, docker, freeKib } = reading;
  const folder = 'correct bootstrap.directory in the cluster file';
  return faultsOn(address, [
    [url === '', 'genconf/config.yaml has no bootstrap_url', folder],
    [ipDetect === '', 'genconf/ip-detect is missing', folder],
    [!hasGenerator, 'the generator is missing', 'correct bootstrap.generator in the cluster file'],
    [
      docker !== 0,
      `docker version ends with status ${docker}`,
      'start docker on the host: the generator needs it',
    ],
    [
      freeKib * 1024 < installBytes,
      `has ${mebibytes(freeKib * 1024)} free, and needs ${mebibytes(installBytes)}`,
      'free space on the host: the generator unpacks itself',
    ],
  ]);
}
