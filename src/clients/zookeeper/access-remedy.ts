import { hasCode } from './error.js';

/**
 * What this client lacks to write its own nodes below `node`, or null if the error has another cause. The
 * other members would refuse the client too.
 */
export function accessRemedy(error: unknown, node: string): string | null {
  if (hasCode(error, 'NOAUTH'))
    return `Name a file with NAME:PASSWORD in zookeeper.credentialsFile, or create ${node} with the ACL world:anyone:cdrwa, or name a node with this ACL in security.node`;
  if (hasCode(error, 'SESSIONCLOSEDREQUIRESASLAUTH'))
    return 'Clients must log in. For SASL, name your principal in security.kerberos or, if the servers use DigestLoginModule, a file with NAME:PASSWORD in security.saslFile. If enforce.auth.schemes is digest, set zookeeper.credentialsFile; if it is x509, security.certificateFile';
  if (hasCode(error, 'QUOTAEXCEEDED'))
    return `Raise the quota that covers ${node}, or name another node in security.node`;
  if (hasCode(error, 'EPHEMERALONLOCALSESSION'))
    return 'Set localSessionsUpgradingEnabled=true on the members';
  return hasCode(error, 'AUTHFAILED')
    ? 'Correct `security` and zookeeper.credentialsFile in the cluster file'
    : null;
}
