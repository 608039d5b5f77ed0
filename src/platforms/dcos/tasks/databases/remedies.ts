// What an operator can do about an unhealthy database. The commands for etcd are those of
// shell/databases/decommission.sh, in a form that a person can paste.

import type { DcosCluster } from '../../cluster-file.js';

type Edition = Pick<DcosCluster, 'dcos'>;

/** The programs of DC/OS are not on the PATH, and need the environment that `dcos-shell` gives them. */
const asRootInDcos = 'sudo /opt/mesosphere/bin/dcos-shell';

export const etcdStatusCommand: string = `${asRootInDcos} dcos-etcdctl diagnostic`;

export function cockroachStatusCommand(cluster: Edition): string {
  return cockroachCommand(cluster, 'status', '--all');
}

/** `cockroach node` with these words. shell/lib/cockroach.sh has the sources of the folders. */
export function cockroachCommand({ dcos }: Edition, ...words: readonly string[]): string {
  const hasCertificates = dcos.variant === 'enterprise' && dcos.security !== 'disabled';
  const folder = dcos.version.startsWith('1.') ? 'cockroach' : 'bouncer';
  const access = hasCertificates ? `--certs-dir=/run/dcos/pki/${folder}` : '--insecure';
  return `${asRootInDcos} cockroach node ${words.join(' ')} ${access} --host="$(/opt/mesosphere/bin/detect_ip)"`;
}

/** For every fault of CockroachDB. */
export function cockroachRemedy(cluster: Edition): string {
  return `wait 5 minutes until CockroachDB has repaired itself, then check \`${cockroachStatusCommand(cluster)}\` on a master: replacing a master too early can lose users and permissions`;
}

/** For every fault of etcd. */
export function etcdRemedy(cluster: Edition): string {
  return `check \`${etcdStatusCommand}\` on every master; in a shell of root, remove members that are no masters with \`${manualLeave(cluster)}\`, and those that never started with \`${removeById(cluster)} ID\``;
}

/**
 * Variables of the helper in the enterprise variant: its login at ZooKeeper (`packages/etcd/README.md` in
 * dcos/dcos).
 */
const login = '/run/dcos/etc/etcd/zk-creds';

/**
 * Etcd of the enterprise variant accepts only TLS with a client certificate. `dcos-etcdctl` of both variants
 * names the files (`EtcdExecutorSecure` in `packages/etcd/extra/etcdctl/dcos_etcdctl.py`).
 */
const rootFiles = {
  authority: '/run/dcos/pki/CA/ca-bundle.crt',
  certificate: '/run/dcos/pki/tls/certs/etcd-client-root.crt',
  key: '/run/dcos/pki/tls/private/etcd-client-root.key',
} as const;
const rootAccess = `--secure --ca-cert ${rootFiles.authority} \
--etcd-client-tls-cert ${rootFiles.certificate} \
--etcd-client-tls-key ${rootFiles.key} `;

/**
 * The helper of `dcos-etcd.service`, without the address of the member to remove. Its first change is the
 * list in ZooKeeper that new members read, also when etcd then refuses the removal.
 */
function leaveCommand({ dcos }: Edition): string {
  const access = dcos.variant === 'enterprise' ? rootAccess : '';
  return `/opt/mesosphere/bin/dcos-shell /opt/mesosphere/active/etcd/bin/etcd_discovery.py --zk-addr 127.0.0.1:2181 ${access}leave-cluster --node-ip`;
}

/**
 * Removes a member by the id that follows. The helper finds members by their names, and a member that never
 * started has none (`get_node_id` in `etcd_discovery.py`).
 */
export function removeById({ dcos }: Edition): string {
  const { authority, certificate, key } = rootFiles;
  const [scheme, access] =
    dcos.variant === 'enterprise'
      ? ['https', `--cacert=${authority} --cert=${certificate} --key=${key} `]
      : ['http', ''];
  return `/opt/mesosphere/bin/dcos-shell /opt/mesosphere/bin/etcdctl --endpoints="${scheme}://$(/opt/mesosphere/bin/detect_ip):2379" ${access}member remove`;
}

/** Removes the member at `address`. The operator runs it as root on a master. */
export function manualLeave(cluster: Edition, address = 'ADDRESS'): string {
  const variables = cluster.dcos.variant === 'enterprise' ? `set -a; . ${login}; ` : '';
  return `${variables}${leaveCommand(cluster)} ${address}`;
}
