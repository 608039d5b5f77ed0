// The credentials of the scheme `digest`: for reconfigurations, and for nodes that others must not change.
// Secret: no argument, journal or message contains them.

import { hasCode } from '../../clients/zookeeper/error.js';
import type { Cluster } from './cluster-file.js';
import { readSecretFile } from '../secret-file.js';

/** The environment variable that overrides `zookeeper.credentialsFile` of the cluster file. */
export const credentialsVariable = 'SUCCESSION_ZOOKEEPER_CREDENTIALS';

/** `none`: enough for servers that skip their access lists. */
export type Credentials =
  | { readonly kind: 'given'; readonly text: string }
  | { readonly kind: 'none' }
  | { readonly kind: 'unreadable'; readonly reason: string };

/** Reads `super:PASSWORD` from the environment, or from the file that the cluster file names. */
export async function credentialsFor(
  cluster: Cluster,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<Credentials> {
  const given = environment[credentialsVariable]?.trim() ?? '';
  if (given !== '') return { kind: 'given', text: given };
  const file = cluster.zookeeper.credentialsFile;
  if (file === undefined) return { kind: 'none' };
  try {
    const text = (await readSecretFile(file)).trim();
    return /^[^:\s]+:./.test(text)
      ? { kind: 'given', text }
      : { kind: 'unreadable', reason: `${file} does not hold one line NAME:PASSWORD` };
  } catch (error) {
    return { kind: 'unreadable', reason: error instanceof Error ? error.message : String(error) };
  }
}

/**
 * What this client lacks to write its own nodes below `node`, or null if the error has another cause. The
 * other members would refuse the client too.
 */
export function accessRemedy(error: unknown, node: string): string | null {
  if (hasCode(error, 'NOAUTH'))
    return `Name a file with NAME:PASSWORD in zookeeper.credentialsFile, or create ${node} with the ACL world:anyone:cdrwa, or name a node with this ACL in security.node`;
  if (hasCode(error, 'SESSIONCLOSEDREQUIRESASLAUTH'))
    return 'Clients must log in with SASL. Name your principal in security.kerberos or, if the servers use DigestLoginModule, a file with NAME:PASSWORD in security.saslFile';
  return hasCode(error, 'AUTHFAILED')
    ? 'Correct `security` and zookeeper.credentialsFile in the cluster file'
    : null;
}
