// Gives the replica of each named Mesos master a second znode that outlives its process. A real one outlives the znode of
// the election only by chance. Runs in the network of a lab.

import { createNode } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';

for (const [index, address] of process.argv.slice(2).entries())
  await withConnection({ address, port: 2181 }, (connection) =>
    createNode(
      connection,
      `/mesos/log_replicas/000000900${index}`,
      Buffer.from(`log-replica(1)@${address}:5050`),
      'persistent',
    ),
  );
