// Whether an ensemble is failing. `status` and the end of a run both decide that here. Pure.

import type { Ensemble } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import type { ServerReport, ServiceObservation } from '../../model/server-report.js';
import { formatList } from '../../model/wording.js';
import { isListFault, type MemberFinding } from '../contract/member-checks.js';
import type { ServiceStatus } from '../contract/service-status.js';
import { type ClusterSnapshot, reconfigurableHost } from './cluster-snapshot.js';
import type { EnsembleConflict } from './ensemble-conflicts.js';
import { type EnsembleHealth, ensembleHealth, type Writes } from './ensemble-health.js';

interface JudgedEnsemble {
  readonly writes: Writes;
  readonly conflicts: readonly EnsembleConflict[];
  readonly findings: readonly MemberFinding[];
  /** Mesos on DC/OS. */
  readonly dependent?: ServiceStatus['dependent'];
}

/** A clause each, the worst first. Empty: nothing shows that clients can't write, that the members disagree, or that Mesos is down. */
export function failuresOf({ writes, conflicts, findings, dependent }: JudgedEnsemble): readonly string[] {
  // These say which pod has made the lists differ. An observer that should vote is only a risk.
  const ofLists = findings.filter(isListFault);
  const fails =
    writes === 'no' || (conflicts.length > 0 && ofLists.some(({ code }) => code !== 'stays-observer'));
  const unexplained = conflicts.filter(({ kind }) => kind !== 'server-list' || ofLists.length === 0);
  return [
    ...(writes === 'no' ? ['there is no quorum'] : []),
    ...new Set(unexplained.map(({ kind }) => `conflict (${kind})`)),
    ...codesOnHosts(findings.filter((one) => one.effect === 'other-data' || (fails && isListFault(one)))),
    ...(dependent?.findings ?? []).flatMap(({ effect, seen }) => (effect === 'outage' ? seen : [])),
  ];
}

/** Such as `disk-full on zk1 and zk2`. */
export function codesOnHosts(findings: readonly MemberFinding[]): readonly string[] {
  return [...new Set(findings.map(({ code }) => code))].map((code) => {
    const hosts = new Set(findings.flatMap((one) => (one.code === code ? (one.host ?? []) : [])));
    return hosts.size === 0 ? code : `${code} on ${formatList([...hosts])}`;
  });
}

/** `next`: the server list after the present change. */
export function healthIn(
  snapshot: ClusterSnapshot,
  expected: Ensemble,
  next: Ensemble = expected,
): { readonly reports: readonly ServerReport[]; readonly health: EnsembleHealth } {
  const reports = [...snapshot.services.values()].map((service) => reportOf(service, snapshot));
  const version = [...snapshot.services.values()].find((service) => service.version !== null)?.version;
  const running = [...snapshot.hosts.values()].flatMap((host) =>
    host.kind === 'observed' && host.running ? [host] : [],
  );
  const rules = {
    groups: running.find(({ groups }) => groups !== undefined)?.groups,
    family: familyOf(version ?? '') ?? '3.5.4',
    expected,
    next,
    reconfigures: reconfigurableHost(snapshot) !== null,
  };
  const addresses = running.map(({ address }) => address);
  return { reports, health: ensembleHealth(reports, rules, addresses) };
}

/**
 * ZooKeeper 3.4 does not report its server list: take it from the file, unless that changed after the start.
 */
function reportOf(service: ServiceObservation, snapshot: ClusterSnapshot): ServerReport {
  const host = snapshot.hosts.get(service.address);
  const onDisk = host?.kind === 'observed' && host.running && host.isBehind !== true ? host.ensemble : null;
  const loaded = service.ensemble ?? onDisk;
  const own = service.serverId ?? (host?.kind === 'observed' ? host.serverId : null);
  // Many members have a wildcard as their own address.
  const ensemble =
    loaded?.map((member) =>
      member.id === own && wildcards.includes(member.address)
        ? { ...member, address: service.address }
        : member,
    ) ?? null;
  return { ...service, ensemble };
}

const wildcards = ['0.0.0.0', '::'];
