import type { CheckResult } from '../../../../engine/contract/host-check.js';
import { hostProblem, type HostProblem } from '../../../../engine/contract/host-problem.js';
import { requestText, type HttpAnswer } from '../../../../clients/http.js';
import { observeTls, type TlsReading } from '../../../../clients/tls.js';
import type { Task } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import type { HostClient } from '../../../../servers/host/run-script.js';
import type { DcosHosts } from '../../cluster-file.js';
import { waitUntilReady } from '../../../../servers/host/wait-until-ready.js';
import { componentProblems, certificatesIn, minValidMs, readCertificates } from './component-certificates.js';
import { checkExhibitorCertificates } from './exhibitor-tls-task.js';
import { hasAuthority, hasSharedSecret, identityProblems, readIdentity } from './identity.js';
import { compact } from '../../../../model/compact.js';
import { connectorOver } from '../../../../servers/host/connections/cluster-connector.js';

/** Certificates are created after ZooKeeper's start. Admin Router, which shows one, starts last. */
const limitMs = 900_000;
const timeoutMs = 10_000;

/** The masters of a stage, and the new ones of them. */
export interface CertificatesOrder {
  readonly stage: number;
  readonly masters: readonly Address[];
  readonly newMembers: readonly Address[];
}

/**
 * The task after a stage: waits until all masters have one identity, and the certificates of new members
 * verify.
 */
export function certificatesTask(hosts: DcosHosts, order: CertificatesOrder): Task {
  const { cluster } = hosts;
  const { stage, newMembers } = order;
  const names = newMembers.join(', ');
  const identity = hasSharedSecret(cluster) ? 'cluster id and secret' : 'cluster id';
  const what = hasAuthority(cluster) ? 'certificates' : identity;
  return {
    id: `${stage}.certificates`,
    kind: 'certificates',
    sentence: `check that ${names} ${newMembers.length === 1 ? 'has' : 'have'} the ${what} of the cluster`,
    check: async ({ signal }) => {
      const { problems, notes } = await compareMasters({ ...hosts, signal }, order);
      if (problems.length > 0) return { kind: 'to-do', evidence: inLines(problems) };
      // The first note says what was compared. Further ones are remarks about Exhibitor's certificates.
      return { kind: 'done', evidence: notes, isRoutine: notes.length === 1 };
    },
    perform: (context) =>
      waitUntilReady(context, limitMs, async () => {
        const { problems } = await compareMasters({ ...hosts, signal: context.signal }, order);
        const remedies = new Set(problems.map(({ host, remedy }) => `${host}: ${remedy}`));
        return { kind: 'checked', missing: inLines(problems), remedy: [...remedies].join('; ') };
      }),
  };
}

function inLines(faults: readonly HostProblem[]): readonly string[] {
  return faults.map(({ host, seen }) => `${host}: ${seen}`);
}

/** `notes` say what was compared. They are true only if there are no problems. */
async function compareMasters(
  hosts: DcosHosts & HostClient,
  order: CertificatesOrder,
): Promise<Pick<CheckResult, 'problems' | 'notes'>> {
  const { cluster } = hosts;
  const { masters, newMembers } = order;
  const [identities, exhibitor] = await Promise.all([
    Promise.all(masters.map((address) => readIdentity(hosts, address))),
    checkExhibitorCertificates(hosts, order),
  ]);
  const known = identities.filter((identity) => identity.kind === 'known');
  const problems = [...identityProblems(cluster, identities), ...exhibitor.problems];
  const hasSecret = hasSharedSecret(cluster) && known.some(({ secret }) => secret !== '');
  const same = `${masters.join(', ')}: the same cluster id${hasSecret ? ' and secret' : ''}`;
  if (!hasAuthority(cluster) || problems.length > 0) return { problems, notes: [same, ...exhibitor.notes] };
  const verified = `${same} and authority. Their certificates in /run/dcos/pki/tls/certs verify, and the one at port 443 of ${newMembers.join(', ')}`;
  return {
    problems: await authorityProblems(hosts, order, known[0]?.authority ?? ''),
    notes: [verified, ...exhibitor.notes],
  };
}

async function authorityProblems(
  hosts: HostClient,
  { masters, newMembers }: CertificatesOrder,
  authority: string,
): Promise<readonly HostProblem[]> {
  const { signal } = hosts;
  const options = { timeoutMs, signal, connector: connectorOver(hosts.transport) };
  // The text is compared with a trusted value, so the server needs no verification.
  const unverified = { ...options, authority: null, maxBytes: 1024 * 1024 };
  const found = await Promise.all([
    ...masters.map(async (address) => componentProblems(await readCertificates(hosts, address), Date.now())),
    ...newMembers.map(async (address) =>
      handshakeProblems(address, await observeTls(address, 443, { ...options, authority }), Date.now()),
    ),
    ...newMembers.map(async (address) =>
      servedProblems(address, await requestText(`https://${address}/ca/dcos-ca.crt`, unverified), authority),
    ),
  ]);
  return found.flat();
}

/** The faults of the certificate at port 443 of a new member. `now`: ms since the epoch. */
export function handshakeProblems(host: Address, reading: TlsReading, now: number): readonly HostProblem[] {
  const fault = (seen: string): HostProblem =>
    hostProblem(host, seen, 'read the logs of dcos-adminrouter and dcos-ca there');
  if (reading.kind === 'unknown') return [fault(`no TLS at port 443: ${reading.reason}`)];
  const { names, expiresAt } = reading;
  const expiry = Number.isNaN(expiresAt) ? 'an unknown time' : new Date(expiresAt).toISOString();
  return compact([
    reading.fault !== null &&
      fault(`its certificate does not verify against the cluster's authority: ${reading.fault}`),
    !names.includes(host) &&
      fault(`its certificate is for ${names.join(', ') || 'no name'}, not for ${host}`),
    !(expiresAt - now > minValidMs) && fault(`its certificate expires at ${expiry}`),
  ]);
}

/** Every certificate in `/ca/dcos-ca.crt` must be one of the authority. */
export function servedProblems(
  host: Address,
  reading: HttpAnswer<string>,
  authority: string,
): readonly HostProblem[] {
  const fault = (seen: string): HostProblem => {
    const remedy =
      "check that dcos-ca runs there, and that the host was installed from this cluster's bootstrap node";
    return hostProblem(host, seen, remedy);
  };
  if (reading.kind !== 'answered') return [fault(`no /ca/dcos-ca.crt: ${reading.reason}`)];
  const [known, served] = [authority, reading.value].map((pem) =>
    certificatesIn(pem).map((certificate) => certificate.fingerprint256),
  );
  if (served === undefined || served.length === 0)
    return [fault('its /ca/dcos-ca.crt contains no certificate')];
  return served.every((fingerprint) => known?.includes(fingerprint))
    ? []
    : [fault('its /ca/dcos-ca.crt is from another authority')];
}
