import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { SilentHost } from '../../hosts/ask-host.js';
import { detectedLater } from '../masters/ip-detect.js';
import { faultsOn } from './check-subject.js';
import { commonFaults, installBytes, silentFault, upgradeBytes } from './judge-hosts.js';
import type { NewMasterReading } from './read-new-master.js';

/** Exit statuses of curl. */
const curlFailures: Readonly<Record<number, string>> = {
  6: 'unknown host name',
  7: 'connection refused',
  22: 'no such file',
  28: 'timeout',
};

/** Ports of ZooKeeper that `dcos_install.sh` does not check. */
const peerPorts = [2888, 3888];

/** Remedies for the checks of `dcos_install.sh` (`gen/build_deploy/bash.py` in dcos/dcos, 1.9.10 to 2.1.2). */
const remedies: readonly (readonly [check: RegExp, remedy: string])[] = [
  [
    /^Checking docker version/,
    'install a Docker version that this DC/OS supports; before DC/OS 1.11 the check misreads Docker 19.03 and later',
  ],
  [
    /SELinux/,
    'switch SELinux to permissive mode: run setenforce 0, and set SELINUX=permissive in /etc/selinux/config',
  ],
  [/ is installed and in PATH/, 'install this program on the host'],
  [/group 'nogroup'/, 'run groupadd nogroup on the host'],
  [/storage driver/, 'configure another storage driver for Docker, such as overlay2'],
  [/already installed/, 'delete /opt/mesosphere, even if it is empty'],
];

/**
 * Faults of a host that an install will make a master. `earlier`: what the run does with an earlier DC/OS there. The earlier
 * DC/OS uses space itself, and its name servers end with it.
 */
export function newMasterFaults(
  reading: NewMasterReading | SilentHost,
  earlier: 'refused' | 'wiped' = 'refused',
): readonly HostFault[] {
  if (reading.kind === 'unknown') return silentFault(reading);
  const { address, installed, detected, curlStatus, dockerFault, clusterResolvers, noexec } = reading;
  const isFresh = installed.length === 0;
  const ports = usedPorts(reading);
  const namesReturn = !isFresh && earlier === 'wiped' && clusterResolvers.length > 0;
  return [
    ...commonFaults(reading, isFresh ? installBytes : upgradeBytes),
    ...faultsOn(address, [
      [
        !isFresh && earlier === 'refused',
        `has a DC/OS already: ${installed.join(', ')}`,
        'check the address, or use a fresh host. Only if this one belongs to no cluster, remove DC/OS: /opt/mesosphere/bin/pkgpanda uninstall, then delete these paths',
      ],
      [
        detected !== address && detected !== detectedLater,
        `genconf/ip-detect prints '${detected}', expected ${address}`,
        'correct genconf/ip-detect on the bootstrap node, or the address',
      ],
      [
        isFresh && clusterResolvers.length > 0,
        `/etc/resolv.conf has the name server ${clusterResolvers.join(', ')}, which only a running DC/OS provides`,
        'write the name servers of your network into /etc/resolv.conf',
      ],
      [
        curlStatus !== 0 && !(curlStatus === 6 && namesReturn),
        `can't download dcos_install.sh from the bootstrap node: ${curlFailures[curlStatus] ?? 'no answer'} (curl status ${curlStatus})`,
        'check that the bootstrap node serves genconf/serve at bootstrap_url, and that no firewall blocks it',
      ],
      [
        noexec.length > 0,
        `no program can run in ${noexec.join()}, which Exhibitor and ZooKeeper need`,
        'mount this folder without the option noexec',
      ],
      [dockerFault !== '', dockerFault, 'install and start docker on the host'],
      [
        ports.length > 0,
        `a program uses port ${ports.join(', ')}`,
        'stop this program: a master needs these ports',
      ],
    ]),
    ...installerFaults(reading),
  ];
}

const portCheck = /^Checking if port (\d+) /;

/**
 * The script names the ports of its version, but its own check is no use here. It misses most ports: it searches
 * `/proc/net/tcp` for hexadecimal numbers in lower case, and Linux writes upper case. It also finds closed connections in
 * TIME_WAIT; the install waits for their end.
 */
function usedPorts({ preflight, ports }: NewMasterReading): readonly number[] {
  const named = preflight.split('\n').flatMap((line) => portCheck.exec(line)?.[1] ?? []);
  return [...named.map(Number), ...peerPorts].filter((port) => ports.includes(port)).sort((a, b) => a - b);
}

/** Faults that only the preflight of `dcos_install.sh` finds. */
function installerFaults(reading: NewMasterReading): readonly HostFault[] {
  const { address, dockerFault, preflight, preflightStatus } = reading;
  const failed = preflight.split('\n').flatMap((line) => (/\bFAIL\b/.test(line) ? [line.trim()] : []));
  if (preflightStatus !== 0 && failed.length === 0) {
    const last = preflight.trim().split('\n').at(-1) ?? '';
    const seen = `dcos_install.sh --preflight-only ends with status ${preflightStatus}: ${last}`;
    return faultsOn(address, [[true, seen, 'run it on the host, and correct what it reports']]);
  }
  return failed
    .filter((line) => !portCheck.test(line) && !(dockerFault !== '' && /docker/i.test(line)))
    .flatMap((line) => {
      const remedy = remedies.find(([check]) => check.test(line))?.[1] ?? 'correct what this check names';
      return faultsOn(address, [[true, `the preflight of dcos_install.sh fails: ${line}`, remedy]]);
    });
}
