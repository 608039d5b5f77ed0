// Prepares the files that the installation of DC/OS needs.

import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { invariant } from '../../../src/model/invariant.js';
import { dcosVersion } from '../../../src/platforms/dcos/versions.js';
import type { DcosVersion } from '../../../src/platforms/dcos/versions.js';
import { bootstrapFiles } from '../stand-ins/installer/bootstrap-files.js';
import type { LabFile } from '../stand-ins/installer/lab-order.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { makeAuthority } from '../stand-ins/web/certificates.js';
import { mesosTasksFolder, realMesosFolder } from '../real-mesos/place.js';
import { realMesos, taskPrograms } from '../real-mesos/real-mesos.js';
import type { HostsFile } from './lab-file.js';
import { type SharedFolder, superuser } from './lab-folder.js';

export type Preparation =
  | {
      readonly kind: 'ready';
      readonly version: DcosVersion;
      /** The ZooKeeper of this DC/OS version, and real Mesos if the lab has it. */
      readonly shared: readonly SharedFolder[];
      readonly files: readonly LabFile[];
    }
  | { readonly kind: 'missing'; readonly reason: string; readonly remedy: string };

/** Keys of config.yaml for a certificate authority of the operator. */
export const authorityKeys = {
  ca_certificate_path: 'genconf/dcos-ca-certificate.crt',
  ca_certificate_key_path: 'genconf/dcos-ca-certificate-key.key',
} as const;

/** The vendor's Ansible roles write a random key there, and the same key to each master. */
export const presharedKeyFile = 'genconf/ca/psk';

/** Downloads ZooKeeper and real Mesos if the lab needs them and they are missing. */
export async function prepareDcos(file: HostsFile): Promise<Preparation> {
  const { dcos, bootstrap, masters, agents } = file;
  const version = dcosVersion(dcos.version);
  if (version === undefined)
    return missing(
      `the lab does not know DC/OS ${dcos.version}`,
      'use a version from 1.9 to 2.2, such as 1.9.10',
    );
  const authority = dcos.customCa ? await makeAuthority("The operator's own root") : null;
  const files = [
    ...bootstrapFiles({
      ...dcos,
      bootstrap,
      masters,
      privateAgents: agents.private,
      publicAgents: agents.public,
      resolvers: [bootstrap],
      extra: {
        ...(dcos.variant === 'enterprise' ? { superuser_password_hash: await passwordHash() } : {}),
        ...(authority === null ? {} : authorityKeys),
        ...(dcos.exhibitorTls ? { exhibitor_tls_enabled: "'true'", exhibitor_tls_required: "'true'" } : {}),
        ...dcos.config,
      },
    }),
    ...(authority === null
      ? []
      : [
          { path: authorityKeys.ca_certificate_path, mode: 0o644, content: authority.certificate },
          { path: authorityKeys.ca_certificate_key_path, mode: 0o600, content: authority.key },
        ]),
    ...(dcos.exhibitorTls
      ? [{ path: presharedKeyFile, mode: 0o600, content: randomBytes(8).toString('hex') }]
      : []),
  ];
  const found = await findDistribution(version.zookeeper);
  if (found.kind === 'missing') return missing(found.what, found.remedy);
  const [jar = ''] = found.distribution.classPath.split(':');
  const shared = [{ here: dirname(jar), there: `/usr/lib/zookeeper/${version.zookeeper}` }];
  if (dcos.mesos === 'real') {
    const mesos = await realMesos();
    if (mesos.kind === 'missing') return missing(mesos.what, mesos.remedy);
    shared.push(
      { here: mesos.folder, there: realMesosFolder },
      { here: taskPrograms, there: mesosTasksFolder },
    );
  }
  return { kind: 'ready', version, shared, files };
}

/** Like `--hash-password` of the installer, with another number of rounds. */
async function passwordHash(): Promise<string> {
  const made = execFile('openssl', ['passwd', '-6', '-stdin']);
  made.stdin?.end(`${superuser.password}\n`);
  invariant(made.stdout !== null, "openssl's standard output is a pipe");
  return (await text(made.stdout)).trim();
}

function missing(reason: string, remedy: string): Preparation {
  return { kind: 'missing', reason, remedy };
}
