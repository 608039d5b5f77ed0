// Stand-in for the helpers that DC/OS 2.1 and later put around etcd: `etcd_discovery.py` and `dcos-etcdctl`
// (`packages/etcd/extra` in dcos/dcos 2.1.2). `etcd` and `etcdctl` themselves are Debian's, of version 3.4 as in DC/OS.
//
// Differs from DC/OS: `dcos-etcdctl` has only `diagnostic`, and `etcd_discovery.py` creates no users or roles. The lock in
// ZooKeeper is one ephemeral node, not kazoo's queue.

import { existsSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { detectedAddress } from './checks/node-checks.js';
import { type EtcdAccess, etcdctl, etcdMembers, mustRun } from './databases/etcdctl.js';
import { withLockedNodes } from './databases/etcd-nodes.js';
import { etcdRootFiles } from './databases/root-access.js';
import { writeText } from './host/host.js';
import { isEnterprise } from './host/master-role.js';

const dataFolder = '/var/lib/dcos/etcd/default.etcd';
const nodesFile = '/var/lib/dcos/etcd/initial-nodes';
const stateFile = '/var/lib/dcos/etcd/initial-state';

/** `dcos-etcdctl diagnostic`: asks the etcd of this master for its health and its members. */
async function diagnose([command = '']: readonly string[]): Promise<number> {
  if (command !== 'diagnostic') {
    console.error(`dcos-etcdctl: error: argument command: invalid choice: '${command}'`);
    return 2;
  }
  for (const question of ['endpoint health', 'member list -w json']) {
    const { status, output } = await etcdctl(
      isEnterprise() ? etcdRootFiles : 'plain',
      ownAddress(),
      question.split(' '),
    );
    if (status !== 0) {
      process.stdout.write(output);
      return status;
    }
    console.log(`cmd \`${question}\`, exit status: \`0\`, stdout: \`${output.trim()}\`, stderr: \`None\`\n`);
  }
  return 0;
}

/** `etcd_discovery.py` */
async function discovery(words: readonly string[]): Promise<number> {
  const options = {
    'zk-addr': { type: 'string' },
    'node-ip': { type: 'string' },
    secure: { type: 'boolean', default: false },
    'ca-cert': { type: 'string', default: '' },
    'etcd-client-tls-cert': { type: 'string', default: '' },
    'etcd-client-tls-key': { type: 'string', default: '' },
  } as const;
  const { values, positionals } = parseArgs({ args: [...words], allowPositionals: true, options });
  const files = {
    authority: values['ca-cert'],
    certificate: values['etcd-client-tls-cert'],
    key: values['etcd-client-tls-key'],
  };
  const access = values.secure ? files : 'plain';
  if (positionals[0] === 'join-cluster') await join(access, ownAddress());
  else if (positionals[0] === 'leave-cluster') await leave(access, values['node-ip'] ?? ownAddress());
  else throw new Error('a lab has only join-cluster and leave-cluster');
  return 0;
}

/**
 * A master with a disk is already a member. The first master of all starts a new cluster. A master that is listed but has
 * lost its disk is removed first, and then added like a new one.
 */
async function join(access: EtcdAccess, address: string): Promise<void> {
  if ([dataFolder, nodesFile, stateFile].every((path) => existsSync(path))) return;
  await withLockedNodes(async (nodes, store) => {
    const isListed = nodes.includes(address);
    if (nodes.length > 0 && !(isListed && existsSync(dataFolder))) {
      const through = await healthyNode(access, nodes);
      if (isListed) await removeMember(access, through, address);
      if ((await idOf(access, through, address)) === undefined)
        await mustRun(access, through, ['member', 'add', nameOf(address), `--peer-urls=${peerUrl(address)}`]);
    }
    const all = isListed ? nodes : [...nodes, address];
    await store(all);
    writeText(nodesFile, all.map((node) => `${nameOf(node)}=${peerUrl(node)}`).join());
    writeText(stateFile, nodes.length === 0 ? 'new' : 'existing');
  });
}

/** The address leaves the list in ZooKeeper even if etcd then refuses the removal. */
async function leave(access: EtcdAccess, address: string): Promise<void> {
  await withLockedNodes(async (nodes, store) => {
    const others = nodes.filter((node) => node !== address);
    await store(others);
    await removeMember(access, await healthyNode(access, others), address);
  });
  console.error('[INFO] removal complete');
}

async function removeMember(access: EtcdAccess, through: string, address: string): Promise<void> {
  const id = await idOf(access, through, address);
  if (id === undefined)
    console.error(`[WARNING] node ${address} is not a member yet so it cannot be removed`);
  else await mustRun(access, through, ['member', 'remove', id]);
}

/** Like the original, this finds a member by its name. A member that has never started has none. */
async function idOf(access: EtcdAccess, through: string, address: string): Promise<string | undefined> {
  return (await etcdMembers(access, through)).find(({ name }) => name === nameOf(address))?.id;
}

/** Like the original, this asks every node, and so waits 5 s if one is gone. */
async function healthyNode(access: EtcdAccess, nodes: readonly string[]): Promise<string> {
  const answers = await Promise.all(nodes.map((node) => etcdctl(access, node, ['endpoint', 'health'])));
  const healthy = nodes.find((_, index) => answers[index]?.status === 0);
  if (healthy === undefined) throw new Error('there are no healthy nodes');
  return healthy;
}

function nameOf(address: string): string {
  return `etcd-${address}`;
}

function peerUrl(address: string): string {
  return `https://${address}:2380`;
}

function ownAddress(): string {
  const address = detectedAddress();
  if (address === undefined) throw new Error('detect_ip prints no IPv4 address');
  return address;
}

try {
  const [program, ...words] = process.argv.slice(2);
  process.exitCode = program === 'dcos-etcdctl' ? await diagnose(words) : await discovery(words);
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exit(1);
}
