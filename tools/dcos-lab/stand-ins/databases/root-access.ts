// Access to the databases of the enterprise variant: TLS and a certificate for the user `root`.
//
// The units that create these files are not published. In a lab Admin Router does it.

import { createPrivateKey, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { type Host, writeText } from '../host/host.js';
import { type KeyPair, makeCertificate } from '../web/certificates.js';

export interface RootFiles {
  readonly authority: string;
  readonly certificate: string;
  readonly key: string;
}

/** `packages/etcd/extra/etcdctl/dcos_etcdctl.py`. */
export const etcdRootFiles: RootFiles = {
  authority: '/run/dcos/pki/CA/ca-bundle.crt',
  certificate: '/run/dcos/pki/tls/certs/etcd-client-root.crt',
  key: '/run/dcos/pki/tls/private/etcd-client-root.key',
};

/** The certificate with which etcd serves. Its place is the lab's choice. */
export const etcdServerFiles: RootFiles = {
  authority: etcdRootFiles.authority,
  certificate: '/run/dcos/pki/tls/certs/etcd.crt',
  key: '/run/dcos/pki/tls/private/etcd.key',
};

/** The names that CockroachDB gives the files in `--certs-dir`. */
export function cockroachRootFiles(folder: string): RootFiles {
  return {
    authority: `${folder}/ca.crt`,
    certificate: `${folder}/client.root.crt`,
    key: `${folder}/client.root.key`,
  };
}

/** Writes the files for all databases of the version. `names`: those of this master, such as `IP:10.0.0.1`. */
export async function writeRootAccess(
  host: Host,
  authority: KeyPair,
  names: readonly string[],
): Promise<void> {
  const { version, cockroach, etcd } = host.version;
  if (cockroach === 'none') return;
  // The folder of the nodes themselves. Since 2.0 it does not have the certificate of `root`.
  writeText(host.path('/run/dcos/pki/cockroach/ca.crt'), authority.certificate);
  const order = { commonName: 'root', names: ['DNS:root'], days: host.timing('certificateDays', 3650) };
  const pair = await makeCertificate(authority, order);
  // The manual (installing/production/upgrading) names `cockroach` until 1.13, and `bouncer` since 2.0.
  const folder = `/run/dcos/pki/${version.startsWith('1.') ? 'cockroach' : 'bouncer'}`;
  const write = (files: RootFiles, { certificate, key }: KeyPair): void => {
    writeText(host.path(files.authority), authority.certificate);
    writeText(host.path(files.certificate), certificate);
    writeText(host.path(files.key), key, 0o600);
  };
  write(cockroachRootFiles(folder), pair);
  if (!etcd) return;
  write(etcdRootFiles, pair);
  write(etcdServerFiles, await makeCertificate(authority, { ...order, commonName: 'etcd', names }));
}

/** Whether a server of this cluster accepts the files, and the client accepts the server. */
export function isRootAccess(files: RootFiles): boolean {
  try {
    const own = new X509Certificate(readFileSync(files.certificate));
    const authority = new X509Certificate(readFileSync(files.authority));
    const cluster = new X509Certificate(readFileSync(etcdRootFiles.authority));
    return (
      authority.fingerprint256 === cluster.fingerprint256 &&
      own.verify(cluster.publicKey) &&
      own.checkPrivateKey(createPrivateKey(readFileSync(files.key))) &&
      /^CN=root$/m.test(own.subject)
    );
  } catch {
    return false;
  }
}
