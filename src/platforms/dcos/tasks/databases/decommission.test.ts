// The script runs in a shell of this machine. `etcd_discovery.py` is a stand-in that refuses what etcd refuses: seen with the
// program of 2.1.2 and etcd 3.4.23 behind TLS. It leaves members without a name, which `etcdctl` removes by their id.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { testCluster } from '../../../../../test/support/dcos/task-context.js';
import { removeScript } from './decommission.js';
import { manualLeave, removeById } from './remedies.js';

const program = '/opt/mesosphere/active/etcd/bin/etcd_discovery.py';
const certificates = [
  '/run/dcos/pki/CA/ca-bundle.crt',
  '/run/dcos/pki/tls/certs/etcd-client-root.crt',
  '/run/dcos/pki/tls/private/etcd-client-root.key',
] as const;
let root: string;

function file(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text, { mode: 0o755 });
}

function here(script: string): string {
  return script
    .replaceAll('/opt/mesosphere', join(root, 'opt/mesosphere'))
    .replaceAll('/run/dcos', join(root, 'run/dcos'));
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'succession-etcd-'));
  file('/opt/mesosphere/bin/dcos-shell', '#!/bin/sh\nexec "$@"\n');
  file('/opt/mesosphere/bin/detect_ip', '#!/bin/sh\necho 10.0.0.3\n');
  file('/opt/mesosphere/bin/cockroach', `#!/bin/sh\necho "$*" >>${root}/removed\n`);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/** The options of the program come before its command. */
const helper = `#!/bin/sh
secure=no authority= certificate= key=
while [ $# -gt 0 ]; do
  case $1 in
    --zk-addr) shift ;;
    --secure) secure=yes ;;
    --ca-cert) authority=$2; shift ;;
    --etcd-client-tls-cert) certificate=$2; shift ;;
    --etcd-client-tls-key) key=$2; shift ;;
    *) break ;;
  esac
  shift
done
[ "$1 $2" = 'leave-cluster --node-ip' ] && [ $# = 3 ] || exit 2
if [ -e ROOT/run/dcos/pki ]; then
  [ $secure = yes ] && [ "$(cat "$authority" "$certificate" "$key")" = 123 ] || exit 1
  [ "$DATASTORE_ZK_USER:$DATASTORE_ZK_SECRET" = 'dcos_etcd:se=cret' ] || exit 3
elif [ $secure = yes ]; then exit 1; fi
echo "$3" >>ROOT/removed
`;

/** `secure` is what the enterprise variant must be given. */
const control = `#!/bin/sh
secure='https://10.0.0.3:2379 --cacert=ROOT/run/dcos/pki/CA/ca-bundle.crt --cert=ROOT/run/dcos/pki/tls/certs/etcd-client-root.crt --key=ROOT/run/dcos/pki/tls/private/etcd-client-root.key'
[ -e ROOT/run/dcos/pki ] || secure=http://10.0.0.3:2379
[ "$*" = "--endpoints=$secure member remove 314adb68f4be206" ] || exit 1
echo 314adb68f4be206 >>ROOT/removed
`;

test.each(['open', 'enterprise'] as const)('members leave the databases of the %s variant', (variant) => {
  const cluster = { ...testCluster, dcos: { version: '2.1.2', variant, security: 'disabled' } } as const;
  file(program, helper.replaceAll('ROOT', root));
  file('/opt/mesosphere/bin/etcdctl', control.replaceAll('ROOT', root));
  if (variant === 'enterprise') {
    for (const [index, path] of certificates.entries()) file(path, String(index + 1));
    file('/run/dcos/etc/etcd/zk-creds', 'DATASTORE_ZK_USER=dcos_etcd\nDATASTORE_ZK_SECRET=se=cret\n');
  }
  const script = removeScript(cluster, {
    cockroachNodes: [7],
    etcdOutgoingMembers: ['10.0.0.1'],
    etcdUnstarted: ['314adb68f4be206'],
  });
  expect(spawnSync('sh', ['-c', here(script)], { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stderr: '',
  });
  execFileSync('sh', ['-c', here(manualLeave(cluster)).replace('ADDRESS', '10.0.0.2')]);
  execFileSync('sh', ['-c', `${here(removeById(cluster))} 314adb68f4be206`]);
  expect(readFileSync(join(root, 'removed'), 'utf8')).toBe(
    'node decommission 7 --wait=live --insecure --host=10.0.0.3\n10.0.0.1\n314adb68f4be206\n10.0.0.2\n314adb68f4be206\n',
  );
});

test.each([
  ['Failed to acquire lock in `5` seconds', 2, { status: 0, calls: 3 }],
  ['Failed to acquire lock in `5` seconds', 99, { status: 1, calls: 20 }],
  ['there are no healthy nodes', 2, { status: 1, calls: 1 }],
])('if the helper says "%s" %i times: %j', (message, times, expected) => {
  const count = join(root, 'calls');
  file(
    program,
    `#!/bin/sh\necho >>${count}\n[ "$(wc -l <${count})" -gt ${times} ] || { echo '${message}' >&2; exit 1; }\n`,
  );
  const script = removeScript(testCluster, {
    cockroachNodes: [],
    etcdOutgoingMembers: ['10.0.0.1'],
    etcdUnstarted: [],
  });
  const { status, stdout, stderr } = spawnSync('sh', ['-c', here(script)], { encoding: 'utf8' });
  expect({ status, calls: readFileSync(count).length }).toEqual(expected);
  expect((stdout + stderr).includes(message)).toBe(status !== 0);
});
