// Reads the certificates and credentials that the cluster file names. Errors name files, never what is in them.

import { readFile } from 'node:fs/promises';
import { createSecureContext, type SecureContextOptions } from 'node:tls';
import type { ClientAccess, LoadAccess, ClientReach } from '../../../clients/zookeeper/access.js';
import { digestLogin } from '../../../clients/zookeeper/digest-md5.js';
import type { Connector } from '../../../clients/connector.js';
import type { SecureClient } from '../../../clients/socket.js';
import { quote } from '../../../remote/quote.js';
import { readPasswordFile, readSecretFile } from '../../../cluster-file/secret-file.js';
import { portsAt, type ClusterSpec, dialAddress } from '../cluster-spec.js';
import { credentialsFor } from './credentials.js';
import { kerberosLogin } from './kerberos-login.js';
import type { Security } from './security-keys.js';

export function clientReachOf(spec: ClusterSpec, connector: () => Connector): ClientReach {
  return {
    clientPort: (address) => portsAt(spec, address).clientPort,
    dial: (address) => dialAddress(spec, address),
    access: clientAccess(spec, connector),
    node: spec.security?.node,
    loginKeys: [
      ...(['saslFile', 'kerberos', 'certificateFile'] as const).flatMap((key) =>
        spec.security?.[key] === undefined ? [] : [`security.${key}` as const],
      ),
      ...(spec.zookeeper.credentialsFile === undefined ? [] : ['zookeeper.credentialsFile' as const]),
    ],
  };
}

/** Reads the files once, at the first connection. After a failure the next connection reads them again. */
function clientAccess(cluster: ClusterSpec, connector: () => Connector): LoadAccess {
  let loading: Promise<ClientAccess> | null = null;
  return () => {
    loading ??= load(cluster, connector).catch((error: unknown) => {
      loading = null;
      throw error;
    });
    return loading;
  };
}

async function load(cluster: ClusterSpec, connector: () => Connector): Promise<ClientAccess> {
  const credentials = await credentialsFor(cluster);
  if (credentials.kind === 'unreadable') throw new Error(credentials.reason);
  return {
    connector: connector(),
    tls: await secureClient(cluster.security ?? {}),
    digest: credentials.kind === 'given' ? credentials.text : null,
    sasl: await saslLogin(cluster.security ?? {}),
  };
}

async function saslLogin({ saslFile, kerberos }: Security): Promise<ClientAccess['sasl']> {
  if (kerberos !== undefined) return kerberosLogin(kerberos);
  return saslFile === undefined ? null : digestLogin(await saslUser(saslFile));
}

async function saslUser(saslFile: string): Promise<{ readonly name: string; readonly password: string }> {
  const [, name, password] = /^([^:]+):(.+)$/.exec(await readPasswordFile(saslFile)) ?? [];
  if (name === undefined || password === undefined)
    throw new Error(`${saslFile} does not hold one line NAME:PASSWORD`);
  return { name, password };
}

/** Who we are for an access list. Secret. */
export interface OwnLogin {
  /** `NAME:PASSWORD`. */
  readonly digest: string | null;
  /** The user or the Kerberos principal. */
  readonly sasl: string | null;
  readonly hasCertificate: boolean;
}

/** A file that can't be read gives no login. The first connection reports why. */
export async function ownLogin(cluster: ClusterSpec): Promise<OwnLogin> {
  const { saslFile, kerberos, certificateFile } = cluster.security ?? {};
  const credentials = await credentialsFor(cluster);
  const user = saslFile === undefined ? null : await saslUser(saslFile).catch(() => null);
  return {
    digest: credentials.kind === 'given' ? credentials.text : null,
    sasl: kerberos?.principal ?? user?.name ?? null,
    hasCertificate: certificateFile !== undefined,
  };
}

/** Null: clients connect without TLS. Rejects with the file that can't be used, and the command that converts it. */
export async function secureClient(security: Security): Promise<SecureClient | null> {
  const {
    authorityFile,
    certificateFile,
    keyFile,
    passwordFile,
    checkHostNames: checksNames = true,
  } = security;
  if (authorityFile === undefined) return null;
  const sessions = new Map<string, Buffer>();
  const authority = { ca: await readAuthorities(authorityFile) };
  usable(authorityFile, authority, null);
  if (certificateFile === undefined)
    return { context: createSecureContext(authority), checksNames, sessions };
  const passphrase = passwordFile === undefined ? null : await readPasswordFile(passwordFile);
  const certificate = await readFile(certificateFile);
  const kind = kindOf(certificate);
  if (kind === 'jks') throw new Error(`${certificateFile} is a JKS key store. ${toPkcs12(certificateFile)}`);
  // It contains the key, and no password protects it.
  if (passphrase === null && (kind === 'pkcs12' || certificate.includes('PRIVATE KEY')))
    await readSecretFile(certificateFile);
  const own =
    kind === 'pkcs12'
      ? { pfx: certificate }
      : { cert: certificate, key: keyFile === undefined ? certificate : await readSecretFile(keyFile) };
  const context = usable(certificateFile, { ...authority, ...own }, passphrase);
  return { context, checksNames, sessions };
}

async function readAuthorities(file: string): Promise<Buffer> {
  const bytes = await readFile(file);
  if (kindOf(bytes) === 'pem') return bytes;
  // Node reads a PKCS12 file only with a private key in it, and a trust store has none.
  const remedy = ['Convert it: keytool -list -rfc -keystore', quote(file), '>authorities.pem'].join(' ');
  throw new Error(`${file} is a Java trust store. ${remedy}`);
}

function usable(file: string, options: SecureContextOptions, passphrase: string | null) {
  try {
    return createSecureContext({ ...options, ...(passphrase === null ? {} : { passphrase }) });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const remedy = /unsupported/i.test(reason)
      ? ` It has an old encryption: openssl pkcs12 -legacy -nodes -in ${quote(file)} -out client.pem`
      : /mac verify|bad decrypt|password|interrupted/i.test(reason)
        ? ' Correct security.passwordFile.'
        : '';
    throw new Error(`${file} can't be used: ${reason}.${remedy}`, { cause: error });
  }
}

function toPkcs12(file: string): string {
  return `Convert it: keytool -importkeystore -srckeystore ${quote(file)} -destkeystore client.p12 -deststoretype PKCS12`;
}

/** Java's own format begins with `FEEDFEED`, and PKCS12 with a sequence of ASN.1. */
function kindOf(bytes: Buffer): 'pem' | 'pkcs12' | 'jks' {
  if (bytes.subarray(0, 4).toString('hex') === 'feedfeed') return 'jks';
  return bytes[0] === 0x30 ? 'pkcs12' : 'pem';
}
