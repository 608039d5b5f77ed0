// `npm run bench:status`: the time of `status` and `status --deep` on three servers of this machine, beside
// ZooKeeper's own tool for the logs.

import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { serverReach } from '../../src/clients/zookeeper/access.js';
import { createNode } from '../../src/clients/zookeeper/client.js';
import { withConnection } from '../../src/clients/zookeeper/connection.js';
import { findDistribution } from '../../src/lab/processes/zookeeper-distribution.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { clientReach, hostView } from '../../src/platforms/zookeeper/observe/host-view.js';
import { testLab } from '../../test/support/zookeeper/lab.js';
import { median, signal } from './measure.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const data = Buffer.alloc(100_000, 'x');
const sizes = { '1 MB': 10, '1 GB': 10_000 };
const succession = join(import.meta.dirname, '../../bin/succession');

/** The median of `rounds` runs of a whole process, in seconds. Throws if the program fails. */
function seconds(rounds: number, program: string, ...args: readonly string[]): number {
  const times = Array.from({ length: rounds }, () => {
    const startMs = performance.now();
    const { status } = spawnSync(program, args, { stdio: 'ignore' });
    if (status !== 0) throw new Error(`${program} ${args.join(' ')}: exit status ${status}`);
    return (performance.now() - startMs) / 1000;
  });
  return median(times);
}

const found = await findDistribution(null);
if (found.kind === 'missing') throw new Error(`${found.what}: ${found.remedy}`);
const { java, classPath } = found.distribution;
process.env['_JAVA_OPTIONS'] = '-Xmx3g';
const { lab, end } = await testLab(members, [], null, 2000);
const rows: string[][] = [];
try {
  let written = 0;
  for (const [name, nodes] of Object.entries(sizes)) {
    await withConnection(
      { ...serverReach(clientReach(lab.cluster), members[0]), signal },
      async (connection) => {
        const write = async (): Promise<void> => {
          while (written < nodes) await createNode(connection, `/data-${(written += 1)}`, data, 'persistent');
        };
        await Promise.all(Array.from({ length: 20 }, write));
      },
    );
    const status = ['status', '--cluster', lab.clusterFile];
    const [quick, deep] = [seconds(5, succession, ...status), seconds(5, succession, ...status, '--deep')];
    const folder = join(hostView(lab.cluster, members[0])?.dataLogDirectory ?? '', 'version-2');
    const toolkit = ['-cp', classPath, 'org.apache.zookeeper.server.persistence.TxnLogToolkit', '-d'];
    const own = readdirSync(folder)
      .filter((file) => file.startsWith('log.'))
      .reduce((sum, file) => sum + seconds(1, java, ...toolkit, join(folder, file)), 0);
    rows.push([name, ...[quick, deep, own].map((time) => `${time.toFixed(1)} s`), (deep / own).toFixed(2)]);
  }
} finally {
  await end();
}
process.stdout.write(
  `${markdownTable([['data', 'status', 'status --deep', 'TxnLogToolkit, one member', 'ratio'], ...rows]).join('\n')}\n`,
);
