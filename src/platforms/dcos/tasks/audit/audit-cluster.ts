// The audit: a search of hosts, Marathon, DNS and genconf for hard-coded addresses of masters.

import { resolveName } from '../../../../clients/dns.js';
import type { AddressAudit, AuditFinding } from '../../../contract/address-audit.js';
import { alsoWithoutRun, type Task, type TaskContext } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import { runHostScript, type HostClient } from '../../../../servers/host/run-script.js';
import { agentReach, deadAmong, readInventory } from '../agents/inventory.js';
import type { DcosHosts } from '../../cluster-file.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import { type MesosAccess, mesosAccess } from '../../observe/services/mesos-access.js';
import { askMarathon } from './ask-marathon.js';
import {
  dnsFindings,
  fileFindings,
  genconfFindings,
  marathonFindings,
  notSearched,
} from './audit-findings.js';
import { filesScript, genconfSearchScript } from './audit-scripts.js';
import { compact } from '../../../../model/compact.js';
import { listInWords } from '../configuration/config-yaml.js';

/** Masters that are dead. They lose their disks in the run, so they are not searched. */
interface DeadMasters {
  readonly down?: readonly Address[];
  /** Those of them that prevent the start of Marathon. */
  readonly blockedBy?: readonly Address[];
}

/** The search on a host ends after 90 s. */
const hostMs = 120_000;
const dnsMs = 6_000;
const maxHosts = 16;

/**
 * Searches the files of every host, Marathon, DNS and `genconf` for hard-coded `addresses`. Does not search
 * hosts that leave, unless `addresses` has all masters. A host can name its own address.
 */
export async function auditCluster(
  hosts: DcosHosts & HostClient,
  addresses: readonly Address[],
  {
    progress,
    access = mesosAccess(hosts),
    down = [],
    blockedBy = [],
  }: DeadMasters & Partial<Pick<TaskContext, 'progress'>> & { readonly access?: MesosAccess } = {},
): Promise<AddressAudit> {
  const { cluster } = hosts;
  const { masters, bootstrap, dns } = cluster;
  const names = [...(dns?.names ?? []), ...(dns?.partial ?? [])];
  const genconf = `${bootstrap.directory}/genconf`;
  const running = masters.filter((address) => !down.includes(address));
  const isForAll = masters.every((address) => addresses.includes(address));
  const sources = { ...hosts, access, masters: running };
  const inventory = await readInventory(sources);
  const silentAgents = new Map<Address, string>();
  const searched = [...running, ...inventory.agents.map(({ address }) => address)]
    .filter((host) => isForAll || !addresses.includes(host))
    .map((host) => ({ host, others: addresses.filter((address) => address !== host) }))
    .filter(({ others }) => others.length > 0);
  let done = 0;
  const [inMarathon, onHosts, inGenconf, inDns] = await Promise.all([
    findInMarathon(hosts, access, running, addresses).then((found) =>
      blockedBy.length === 0 ? found : found.map((finding) => blockedFinding(finding, blockedBy)),
    ),
    mapConcurrent(
      searched,
      async ({ host, others }) => {
        const isAgent = !running.includes(host);
        const answer = await runHostScript(isAgent ? agentReach(hosts) : hosts, host, filesScript(others), {
          timeoutMs: hostMs,
        });
        done += 1;
        progress?.({ kind: 'count', what: 'hosts searched', done, total: searched.length });
        if (isAgent && answer.kind === 'unknown' && !answer.ran) {
          silentAgents.set(host, answer.reason);
          return [];
        }
        return answer.kind === 'unknown'
          ? [notSearched(`${host}: files`, answer.reason)]
          : fileFindings(host, answer.values);
      },
      maxHosts,
    ),
    runHostScript(hosts, bootstrap.address, genconfSearchScript(bootstrap.directory, addresses), {
      timeoutMs: hostMs,
    }).then((answer) =>
      answer.kind === 'unknown'
        ? [notSearched(`${bootstrap.address}: ${genconf}`, answer.reason)]
        : genconfFindings(bootstrap.address, bootstrap.directory, answer.values),
    ),
    Promise.all(
      names.map(async (name) => {
        const reading = await resolveName(name, {
          server: dns?.server,
          timeoutMs: dnsMs,
          signal: hosts.signal,
        });
        return reading.kind === 'unknown'
          ? [notSearched(`DNS name ${name}`, reading.reason)]
          : dnsFindings(name, reading.addresses, addresses);
      }),
    ),
  ]);
  const hostCount = onHosts.filter(isComplete).length - silentAgents.size;
  const nameCount = inDns.filter(isComplete).length;
  const dead = await deadAmong(sources, [...silentAgents.keys()]);
  return {
    schema: 'succession.audit/1',
    cluster: cluster.name,
    addresses,
    searched: compact([
      `text files smaller than 1 MiB below /etc and /opt/mesosphere on ${hostCount} of ${searched.length} hosts, without those that DC/OS writes; in packages only etc/`,
      inventory.trouble !== null &&
        `only agents of the cluster file and of dcos-history: ${inventory.trouble}`,
      isComplete(inGenconf) &&
        `${genconf} on ${bootstrap.address}, without the master list, backups and the output of the generator`,
      isComplete(inMarathon) &&
        "Marathon's apps and pods, without other schedulers and clients outside the cluster",
      names.length > 0 && `${nameCount} of ${names.length} DNS names of the cluster file`,
    ]),
    findings: [
      ...inMarathon,
      ...onHosts.flat(),
      ...inGenconf,
      ...inDns.flat(),
      ...[...silentAgents].map(([host, reason]): AuditFinding => ({
        ...notSearched(`${host}: files`, reason),
        ...(dead.has(host) ? { severity: 'info' } : {}),
      })),
      ...down.map((host): AuditFinding => ({
        ...notSearched(
          `${host}: files`,
          'the plan assumes that the host is dead, and its disk will be empty if it returns',
        ),
        severity: 'info',
      })),
    ],
  };
}

/** Whether the search that has these findings came to its end. */
function isComplete(findings: readonly AuditFinding[]): boolean {
  return findings.every(({ rule }) => rule !== 'not-searched');
}

/** Every master has the same apps, so the first answer is enough. */
async function findInMarathon(
  hosts: DcosHosts & HostClient,
  access: MesosAccess,
  masters: readonly Address[],
  addresses: readonly Address[],
): Promise<readonly AuditFinding[]> {
  const reasons: string[] = [];
  for (const master of masters) {
    const answer = await askMarathon(hosts, access, master);
    if (answer.kind === 'answered') return marathonFindings(answer.value, addresses);
    const help = answer.kind === 'forbidden' ? '. Check the apps with `dcos marathon app list`' : '';
    reasons.push(`${master}: ${answer.reason}${help}`);
  }
  return [notSearched('Marathon apps', reasons.join('; ') || 'no master runs')];
}

function blockedFinding(finding: AuditFinding, blockedBy: readonly Address[]): AuditFinding {
  if (finding.rule !== 'not-searched') return finding;
  const reason = `Marathon can't start until the run replaces ${blockedBy.join(', ')}.`;
  return { ...finding, severity: 'info', message: `${finding.message} ${reason}` };
}

/** Searches for the addresses of masters that leave. */
export function auditTask(
  hosts: DcosHosts,
  access: MesosAccess,
  { leaving, ...dead }: DeadMasters & { readonly leaving: readonly Address[] },
): Task {
  return {
    id: 'audit',
    kind: 'audit',
    sentence: `search for hard-coded addresses${leaving.length === 0 ? '' : `: ${listInWords(leaving)}`}`,
    ...alsoWithoutRun(async ({ signal, progress }) => {
      if (leaving.length === 0) return { kind: 'done', evidence: ['no master leaves'] };
      const audit = await auditCluster({ ...hosts, signal }, leaving, { ...dead, access, progress });
      // The task `dns` waits for the change of the names.
      const open = audit.findings.filter(
        ({ severity, rule }) => severity !== 'info' && rule !== 'address-in-dns',
      );
      if (open.length === 0)
        return { kind: 'done', evidence: [...audit.searched, ...inLines(audit.findings)] };
      return {
        kind: 'refused',
        failure: {
          code: 'audit',
          responsible: 'operator',
          message: `addresses of masters that leave (${listInWords(leaving)}) are hard-coded, or a search failed`,
          seen: inLines(open),
          expected: 'no file and no application names a master that leaves',
          next: [...new Set(open.map(({ remedy }) => remedy))],
        },
      };
    }),
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}

function inLines(findings: readonly AuditFinding[]): readonly string[] {
  return findings.map(({ subject, message }) => `${subject}: ${message}`);
}
