import type { Address } from '../../../src/model/ensemble.js';
import {
  type Cluster,
  parseClusterFile,
} from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';

/** A plain ensemble over SSH, as an operator describes it. The first three hosts are its members 1 to 3. */
export function clusterOf(hosts: readonly Address[], changes: Partial<Cluster['zookeeper']> = {}): Cluster {
  const text = JSON.stringify({
    schema: 'succession.cluster/1',
    name: 'plain',
    platform: 'zookeeper',
    idPolicy: 'explicit',
    zookeeper: { version: '3.8.0', settings: {}, ...changes },
    ensemble: hosts.slice(0, 3).map((address, index) => ({ id: index + 1, address })),
    hosts: hosts.map((address) => ({ address, directory: '/var/lib/zookeeper' })),
    transport: 'ssh',
    paths: { configuration: '/etc/zookeeper/conf/zoo.cfg', dataDirectory: '/var/lib/zookeeper' },
    commands: Object.fromEntries(
      ['start', 'stop', 'running', 'enable', 'disable', 'enabled'].map((verb) => [verb, `service ${verb}`]),
    ),
  });
  const parsed = parseClusterFile(text, 'succession.yaml');
  if (!parsed.ok) throw new Error(parsed.faults.map((fault) => fault.message).join('\n'));
  return parsed.value;
}
