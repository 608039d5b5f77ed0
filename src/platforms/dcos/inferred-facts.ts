// Facts about DC/OS Enterprise that its manual does not state. They are inferred from dcos/dcos, on which it
// is based.
//
// The list has only facts that a run can't check itself before its first change.

import type { Finding } from '../../planner/plan.js';
import type { DcosCluster } from './cluster-file.js';
import { hasAuthority } from './tasks/certificates/identity.js';
import { waitReasons } from './observe/services/service-findings.js';
import { clusterVersion, type DcosVersion } from './versions.js';

interface InferredFact {
  readonly subject: string;
  /** Whether it matters only if masters join or leave. */
  readonly isAboutMembers?: true;
  readonly appliesTo: (version: DcosVersion, cluster: DcosCluster) => boolean;
  readonly assumption: (version: DcosVersion) => string;
  /** How an operator can check it. */
  readonly check: (cluster: DcosCluster) => string;
}

const bootstrapModules = '/opt/mesosphere/active/bootstrap/lib/python3*/site-packages/dcos_internal_utils';

const facts: readonly InferredFact[] = [
  {
    subject: 'bootstrap',
    appliesTo: () => true,
    assumption: ({ bootstrapGate }) => waitReasons[bootstrapGate],
    check: () =>
      `Read the function \`wait\` on a master: \`sed -n '/^def wait/,$p' ${bootstrapModules}/exhibitor.py\`.`,
  },
  {
    subject: 'dcos-ca',
    isAboutMembers: true,
    appliesTo: (_, cluster) => hasAuthority(cluster),
    assumption: () => 'a new master gets the certificate authority of the cluster from ZooKeeper',
    check: () =>
      `Run \`grep -rniE 'ca.?(key|cert)' ${bootstrapModules}\` on a master. It must show that \`bootstrap\` reads the key there. An authority of your own (\`ca_certificate_path\`) is no concern: the run copies its key.`,
  },
  {
    subject: 'dcos-secrets',
    isAboutMembers: true,
    appliesTo: () => true,
    assumption: () => 'the secret store of a new master unseals itself',
    check: () =>
      'Request `/secrets/v1/seal-status/default` from each new master, with your token. If it says `"sealed":true`, unseal it (manual: security/ent/secrets/unseal-store).',
  },
  {
    subject: 'dcos_node_upgrade.sh',
    appliesTo: ({ skipsChecks }) => skipsChecks,
    assumption: () => '`dcos_node_upgrade.sh` has the option `--skip-checks`',
    check: ({ bootstrap }) =>
      `Run \`grep -rLe --skip-checks ${bootstrap.directory}/genconf/serve/upgrade\` on ${bootstrap.address}. It must print nothing.`,
  },
  {
    subject: 'dcos-etcd',
    isAboutMembers: true,
    appliesTo: ({ etcd }) => etcd,
    assumption: () =>
      'etcd removes members on requests with `--secure` and the certificate `etcd-client-root.crt`',
    check: () => 'Run `systemctl cat dcos-etcd.service` on a master. It must contain both.',
  },
];

/** What a plan for the cluster relies on although it is not published. Empty for the open variant. */
export function inferredFacts(cluster: DcosCluster, onlyRestarts = false): readonly Finding[] {
  if (cluster.dcos.variant === 'open') return [];
  const version = clusterVersion(cluster);
  return facts
    .filter(
      ({ appliesTo, isAboutMembers = false }) =>
        appliesTo(version, cluster) && !(onlyRestarts && isAboutMembers),
    )
    .map(({ subject, assumption, check }) => ({
      rule: 'enterprise-inferred',
      severity: 'info',
      subject,
      message: `The run assumes that ${assumption(version)}. This is not published for DC/OS Enterprise.`,
      remedy: check(cluster),
    }));
}
