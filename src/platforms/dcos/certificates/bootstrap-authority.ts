// Checks before the run that Exhibitor on each new master will get a certificate if the present masters use
// TLS.
//
// From 2.0 on, Exhibitor requests a certificate from the bootstrap CA at its first start: `https://<host of
// bootstrap_url>:443` or `exhibitor_bootstrap_ca_url`. Without an answer it ends, or runs without TLS
// (`packages/exhibitor/extra` of dcos/dcos 2.0). Before, it uses TLS where an operator put certificates.

import * as z from 'zod';
import { checked, type CheckResult } from '../../../engine/contract/host-check.js';
import { hostFault } from '../../../engine/contract/host-problem.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import { type HostReach, type KnownHost, printed, readHost } from '../../hosts/run-script.js';
import { outputLibrary } from '../../hosts/shell-report.js';
import { readBootstrapConfig } from '../configuration/genconf-files.js';
import { exhibitorArtifacts, mayHaveExhibitorTls } from '../enterprise-places.js';
import { clusterVersion } from '../versions.js';
import { mapConcurrent } from '../../map-concurrent.js';
import { oneFault, type Preflight } from '../preflight/check-subject.js';
import type { HostUnknown } from '../../../engine/contract/observation.js';

const readTls = shellFile(new URL('../shell/certificates/read-exhibitor-tls.sh', import.meta.url), [
  'certificates',
  'ca_url',
]);

const tlsSchema = z.object({
  hasCertificates: printed.flag,
  /** Whether the configuration of the master enables TLS. */
  isEnabled: printed.text.transform((text) => text === 'true'),
  /** Exit status of curl for the bootstrap CA; null: not requested. */
  curlStatus: printed.count.nullable().default(null),
});

/** The TLS settings of Exhibitor on a host. */
export type ExhibitorTls = Readonly<z.infer<typeof tlsSchema>> & { readonly address: Address };

/** Reads the settings of the masters and of the new members. */
export async function checkBootstrapAuthority(hosts: Preflight): Promise<CheckResult> {
  const { cluster, masters, fresh } = hosts;
  if (!mayHaveExhibitorTls(cluster) || fresh.length === 0) return checked();
  const config = clusterVersion(cluster).bootstrapCa ? await readBootstrapConfig(hosts) : null;
  const url = config?.kind === 'known' ? bootstrapCaUrl(config.config.content) : null;
  const readAll = async (
    addresses: readonly Address[],
    caUrl: string | null,
  ): Promise<readonly ExhibitorTls[]> => {
    const all = await mapConcurrent(addresses, (address) => readExhibitorTls(hosts, address, caUrl));
    // Other checks report silent hosts. A dead host that will be rebuilt does not have to respond.
    return all.filter((reading) => reading.kind === 'known');
  };
  const [present, added] = await Promise.all([readAll(masters, null), readAll(fresh, url)]);
  // A rebuilt master loses its certificates with its disk.
  const wiped = added.map((host) =>
    masters.includes(host.address) ? { ...host, hasCertificates: false } : host,
  );
  return judgeExhibitorTls(present, wiped, url);
}

/** The URL of the bootstrap CA; null when `bootstrap_url` names no web server. */
export function bootstrapCaUrl(config: Readonly<Record<string, unknown>>): string | null {
  const { exhibitor_bootstrap_ca_url: url, bootstrap_url: bootstrap } = config;
  if (typeof url === 'string' && url !== '') return url;
  const host = typeof bootstrap === 'string' ? /^http:\/\/([^/:]+)/.exec(bootstrap)?.[1] : undefined;
  return host === undefined ? null : `https://${host}:443`;
}

function readExhibitorTls(
  hosts: HostReach,
  address: Address,
  url: string | null,
): Promise<KnownHost<ExhibitorTls> | HostUnknown> {
  const script = shellScript(outputLibrary, readTls({ certificates: exhibitorArtifacts, ca_url: url ?? '' }));
  return readHost(hosts, address, script, tlsSchema, { timeoutMs: 30_000 });
}

/** Compares the new members with the present masters. Pure. */
export function judgeExhibitorTls(
  masters: readonly ExhibitorTls[],
  fresh: readonly ExhibitorTls[],
  url: string | null,
): CheckResult {
  const names = (hosts: readonly ExhibitorTls[]): string => hosts.map(({ address }) => address).join(', ');
  const secured = masters.filter((host) => host.hasCertificates);
  const others = masters.filter((host) => !host.hasCertificates);
  if (secured.length > 0 && others.length > 0) {
    const seen = `Exhibitor has certificates on ${names(secured)}, but not on ${names(others)}`;
    const remedy = `copy the certificates to ${exhibitorArtifacts} on ${names(others)}, and restart dcos-exhibitor there`;
    return oneFault('the masters', seen, remedy);
  }
  if (secured.length > 0) {
    const faults = fresh
      .filter((host) => !host.hasCertificates && host.curlStatus !== 0)
      .map(({ address, curlStatus }) =>
        url === null
          ? hostFault(
              address,
              'it has no certificates for its Exhibitor, and no bootstrap CA signs them',
              `create them (the manual, security/ent/tls-ssl/exhibitor), and copy them to ${exhibitorArtifacts} on this host`,
            )
          : hostFault(
              address,
              `it does not reach the bootstrap CA ${url}, which signs the certificate of its Exhibitor${curlStatus === null ? '' : ` (curl status ${curlStatus})`}`,
              `start the bootstrap CA (the generator starts it) and open port 443, or copy certificates to ${exhibitorArtifacts} on this host`,
            ),
      );
    const note = `Exhibitor uses TLS, and ${names(fresh)} can get certificates`;
    return checked(faults, faults.length > 0 ? [] : [note]);
  }
  const differing = masters.some((host) => host.isEnabled)
    ? fresh.filter((host) => host.hasCertificates || host.curlStatus === 0)
    : [];
  const remedy =
    'give the present masters certificates first (the manual, security/ent/tls-ssl/exhibitor), or set exhibitor_tls_enabled: false in config.yaml';
  return checked(
    differing.map(({ address }) =>
      hostFault(address, 'its Exhibitor would use TLS, but the present masters have no certificates', remedy),
    ),
  );
}
