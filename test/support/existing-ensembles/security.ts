// How the servers of an ensemble are secured, and what a client then needs.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GivenCluster } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import type { Address } from '../../../src/model/ensemble.js';
import { certificatesIn } from '../network/certificates.js';

export const securities = ['plain', 'quorum TLS', 'client TLS', 'SASL'] as const;
export type Security = (typeof securities)[number];

/** The folder of {@link Secured.files} on each host. */
export const securityFolder = '/etc/zookeeper/security';

export interface Secured {
  /** Lines of `zoo.cfg`. */
  readonly settings: readonly string[];
  /** By name: texts that each host gets. */
  readonly files: Readonly<Record<string, string>>;
  readonly javaOptions: string;
  /** What an operator adds to the cluster file. Null: nothing. */
  readonly client: Pick<GivenCluster, 'security'> | null;
}

/** As many operators set it. The ensembles without it are asked by the admin server, which takes much processor time. */
const commands = ['4lw.commands.whitelist=*', 'admin.enableServer=false'];

const open: Secured = { settings: ['clientPort=2181'], files: {}, javaOptions: '', client: null };
const jaasFile = `${securityFolder}/jaas.conf`;
const login = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
/** One account for clients, one for servers. */
const jaas = `Server { ${login} user_operator="secret-of-the-operator"; };
QuorumServer { ${login} user_server="secret-of-the-servers"; };
QuorumLearner { ${login} username="server" password="secret-of-the-servers"; };
`;

/** Makes what `security` needs. Files of the client are in `folder`. */
export function secure(security: Security, folder: string, hosts: readonly Address[]): Secured {
  switch (security) {
    case 'plain':
      return open;
    case 'SASL': {
      const saslFile = join(folder, 'sasl');
      writeFileSync(saslFile, 'operator:secret-of-the-operator\n', { mode: 0o600 });
      const quorum = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map(
        (name) => `quorum.auth.${name}=true`,
      );
      const provider = 'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider';
      return {
        // From 3.9.4 on, servers refuse DIGEST-MD5 in this mode, which is the default (ZOOKEEPER-4889).
        settings: [
          ...open.settings,
          ...commands,
          provider,
          'sessionRequireClientSASLAuth=true',
          'fips-mode=false',
          ...quorum,
        ],
        files: { 'jaas.conf': jaas },
        javaOptions: `-Djava.security.auth.login.config=${jaasFile}`,
        client: { security: { saslFile } },
      };
    }
    case 'quorum TLS':
      return {
        ...open,
        settings: [...open.settings, ...commands, 'sslQuorum=true', ...stores('ssl.quorum')],
        files: certificates(folder, hosts),
      };
    case 'client TLS': {
      const factory = 'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory';
      return {
        ...open,
        settings: ['secureClientPort=2281', 'ssl.clientAuth=none', factory, ...stores('ssl')],
        files: certificates(folder, hosts),
        client: { security: { authorityFile: join(folder, 'ca.pem') } },
      };
    }
  }
}

function stores(prefix: string): readonly string[] {
  return [
    `${prefix}.keyStore.location=${securityFolder}/server.pem`,
    `${prefix}.trustStore.location=${securityFolder}/ca.pem`,
  ];
}

/** One certificate for all hosts. */
function certificates(folder: string, hosts: readonly Address[]): Secured['files'] {
  const made = certificatesIn(folder);
  made.authority('ca');
  made.certificate('server', hosts.map((host) => `IP:${host}`).join(','));
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  return { 'server.pem': read('server.key') + read('server.pem'), 'ca.pem': read('ca.pem') };
}
