// A lab whose clients need TLS with a certificate.

import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { orderServer } from '../../../src/lab/processes/lab.js';
import {
  type Cluster,
  renderClusterFile,
} from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { dialAddress } from '../../../src/servers/host/cluster-spec.js';
import { certificatesIn } from '../network/certificates.js';
import type { TestLab } from './lab.js';
import { zooCfgOf } from './observer.js';

const securePort = 2281;

/** Files with certificates, and the cluster file's text for them. */
export interface TlsLab {
  readonly folder: string;
  /** The cluster without `security`. */
  readonly cluster: Cluster;
  readonly security: NonNullable<Cluster['security']>;
}

/**
 * Restarts all members with a `secureClientPort` and without a `clientPort`. `change`: edits their files further. The cluster file
 * does not name the certificates yet. Does not wait until they serve.
 */
export async function allowTlsOnly(
  { home, lab }: TestLab,
  change: (zooCfg: string, dial: string, folder: string) => string = String,
): Promise<TlsLab> {
  const folder = join(home, 'tls');
  await mkdir(folder);
  const made = certificatesIn(folder);
  made.authority('ca');
  made.certificate('server', lab.hosts.map(({ standIn }) => `IP:${standIn}`).join(','));
  made.certificate('client', 'DNS:operator');
  for (const [name, password] of [
    ['server', 'secret-of-the-store'],
    ['client', 'secret-of-ours'],
  ])
    made.openssl(
      `pkcs12 -export -in ${name}.pem -inkey ${name}.key -out ${name}.p12 -passout pass:${password}`,
    );
  await writeFile(join(folder, 'password'), 'secret-of-ours\n', { mode: 0o600 });
  const members = lab.cluster.ensemble.map(({ address }) => address);
  await Promise.all(members.map((address) => orderServer(lab.directory, 'kill', address)));
  const further = [
    'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
    ...tlsSettings(folder, 'ssl'),
  ];
  for (const address of members) {
    const path = zooCfgOf(lab, address);
    const text = (await readFile(path, 'utf8'))
      .replace('clientPort=2181', `secureClientPort=${securePort}`)
      .replace('clientPortAddress', 'secureClientPortAddress')
      .replace(/\n*$/, '\n');
    await writeFile(
      path,
      change(`${text}${further.join('\n')}\n`, dialAddress(lab.cluster, address), folder),
    );
  }
  const { tickTime = 2000 } = lab.cluster.zookeeper.settings;
  const cluster: Cluster = {
    ...lab.cluster,
    idPolicy: 'explicit',
    zookeeper: { ...lab.cluster.zookeeper, clientPort: securePort, settings: { tickTime } },
  };
  await writeFile(lab.clusterFile, renderClusterFile(cluster));
  await Promise.all(members.map((address) => orderServer(lab.directory, 'start', address)));
  return {
    folder,
    cluster,
    security: {
      authorityFile: join(folder, 'ca.pem'),
      certificateFile: join(folder, 'client.p12'),
      passwordFile: join(folder, 'password'),
    },
  };
}

/** The key store and the authority of the servers. `prefix`: `ssl` or `ssl.quorum`. */
export function tlsSettings(folder: string, prefix: string): readonly string[] {
  return [
    `${prefix}.keyStore.location=${join(folder, 'server.p12')}`,
    `${prefix}.keyStore.password=secret-of-the-store`,
    `${prefix}.trustStore.location=${join(folder, 'ca.pem')}`,
  ];
}
