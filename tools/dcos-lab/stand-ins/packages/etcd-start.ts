// The script that starts the real etcd on a master, with the options of `packages/etcd/extra/systemd/etcd.sh` in dcos/dcos 2.1.2.
//
// Differs from DC/OS: etcd runs as root. The script of the enterprise variant is not published. Here it serves clients over
// TLS and requires a certificate of the cluster's authority, which is what `dcos-etcdctl` sends in that variant.

import { etcdServerFiles } from '../databases/root-access.js';

export function etcdStartScript(usesTls: boolean): string {
  const scheme = usesTls ? 'https' : 'http';
  const { authority, certificate, key } = etcdServerFiles;
  const tls = `--client-cert-auth --trusted-ca-file ${authority} --cert-file ${certificate} --key-file ${key}`;
  return `#!/bin/sh
# Stand-in for DC/OS' etcd.sh.
set -e
own=$(/opt/mesosphere/bin/detect_ip)
folder=/var/lib/dcos/etcd
clients=${scheme}://$own:2379,${scheme}://localhost:2379
exec /opt/mesosphere/bin/etcd --name "etcd-$own" --data-dir $folder/default.etcd \\
  --listen-client-urls "$clients" --advertise-client-urls "$clients" ${usesTls ? tls : ''} \\
  --peer-auto-tls --listen-peer-urls "https://$own:2380" --initial-advertise-peer-urls "https://$own:2380" \\
  --initial-cluster "$(cat $folder/initial-nodes)" --initial-cluster-state "$(cat $folder/initial-state)" \\
  --initial-cluster-token etcd-dcos
`;
}
