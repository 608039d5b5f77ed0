// The keys and certificates of a master, by security mode.
//
// How DC/OS Enterprise distributes the key of its CA is not published. Here the first master stores it in ZooKeeper.
// Every master creates new certificates at each start, because /run does not survive a reboot. The key of an
// operator's own CA is not distributed: without it, the program ends.

import { randomBytes } from 'node:crypto';
import { authorityKeyPath } from '../../../../src/platforms/dcos/enterprise-places.js';
import { writeRootAccess } from '../databases/root-access.js';
import { giveUp, type Host, readText, writeText } from '../host/host.js';
import { sharedValue } from '../host/shared-value.js';
import type { ZooKeeperSession } from '../host/zookeeper-session.js';
import { tokenSecretFile } from './cluster-token.js';
import { type KeyPair, makeAuthority, makeCertificate } from './certificates.js';
import { parseRecord, textOf } from './json.js';

/** `bundle` is null if the cluster has no CA. */
export interface MasterPki {
  readonly bundle: string | null;
  readonly server: KeyPair;
  /** The CA and the secret of tokens. Null if the cluster has no CA. */
  readonly cluster: { readonly authority: KeyPair; readonly secret: string } | null;
}

/** Files below `/run/dcos/pki/tls`, by component. */
const components = ['adminrouter', 'mesos-master'] as const;

/** With strict security, each component has a process that creates its files. */
type Component = (typeof components)[number];

/**
 * Creates and writes all files. The first component is the server. Open clusters, and those with security disabled,
 * have a self-signed certificate.
 */
export async function masterPki(
  host: Host,
  address: string,
  session: ZooKeeperSession,
  wanted: readonly Component[] = components,
): Promise<MasterPki> {
  const order = {
    commonName: 'AdminRouter',
    names: [
      `IP:${address}`,
      'IP:127.0.0.1',
      ...['master.mesos', 'leader.mesos', 'localhost'].map((name) => `DNS:${name}`),
    ],
    days: host.timing('certificateDays', 3650),
  };
  if (host.variant === 'open' || host.security === 'disabled') {
    const server = await makeCertificate(null, { ...order, commonName: 'snakeoil' });
    return { bundle: null, server, cluster: null };
  }
  const authority = customAuthority(host) ?? (await clusterAuthority(session));
  const folder = '/run/dcos/pki';
  const bundle = authority.certificate;
  writeText(host.path(`${folder}/CA/ca-bundle.crt`), bundle);
  writeText(host.path(`${folder}/CA/certs/ca.crt`), bundle);
  let server: KeyPair | undefined;
  for (const component of wanted) {
    const pair = await makeCertificate(authority, { ...order, commonName: component });
    writeText(host.path(`${folder}/tls/certs/${component}.crt`), pair.certificate);
    writeText(host.path(`${folder}/tls/private/${component}.key`), pair.key, 0o600);
    server ??= pair;
  }
  if (wanted.includes('adminrouter')) await writeRootAccess(host, authority, order.names);
  const secret = await sharedValue(session, '/dcos/lab-token-secret', () =>
    Promise.resolve(randomBytes(32).toString('base64url')),
  );
  writeText(host.path(tokenSecretFile), secret, 0o600);
  return { bundle, server: server ?? authority, cluster: { authority, secret } };
}

/** Null if config.yaml has no CA. */
function customAuthority(host: Host): KeyPair | null {
  const certificate = readText(host.path('/opt/mesosphere/etc/custom-ca.crt'));
  if (certificate === null) return null;
  const key = readText(host.path(authorityKeyPath));
  return key === null ? giveUp(`${authorityKeyPath}: No such file or directory`) : { certificate, key };
}

async function clusterAuthority(session: ZooKeeperSession): Promise<KeyPair> {
  const text = await sharedValue(session, '/dcos/ca', async () =>
    JSON.stringify(await makeAuthority('DCOS Root CA')),
  );
  const record = parseRecord(text);
  return { certificate: textOf(record, 'certificate'), key: textOf(record, 'key') };
}
