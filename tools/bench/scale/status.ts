// `status` of nine members over SSH, while all packets to four of them are dropped.

import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { run } from '../../../test/support/commands/command.js';
import { testSshd } from '../../../test/support/zookeeper/ssh-server.js';
import { expectStatus, onNewLab, type Table, timed, timedCells } from './timed.js';

const members = Array.from({ length: 9 }, (_, index) => `10.0.0.${index + 1}`);

/** The figures with all members, and without four. */
export function statusTimes(rounds: number): Promise<Table> {
  return onNewLab(['--current', members.join()], async ({ home, cluster }) => {
    const hosts = cluster.hosts.map(({ address, standIn }) => standIn ?? address);
    const sshd = await testSshd(hosts);
    const access = { transport: 'ssh', ssh: { configFile: sshd.configFile, sudo: 'none' } } as const;
    const [complete, short] = [join(home, 'complete.yaml'), join(home, 'short.yaml')];
    await writeFile(complete, renderClusterFile({ ...cluster, ...access }));
    await writeFile(
      short,
      JSON.stringify({
        schema: 'succession.cluster/1',
        platform: 'zookeeper',
        name: 'short',
        ...access,
        ensemble: hosts,
      }),
    );
    const cells = (file: string): Promise<readonly string[]> =>
      timedCells(rounds, async () => {
        const status = await timed(home, ['status', '--cluster', file]);
        expectStatus(status.end, 0);
        return status;
      });
    try {
      const [whole, wholeShort] = [await cells(complete), await cells(short)];
      // The first members of the list, because a command that tries them in turn would wait for each.
      const cut = hosts.slice(0, 4).join(', ');
      const input = `table ip bench { chain input { type filter hook input priority 0; ip daddr { ${cut} } drop; }; }`;
      execFileSync('nft', ['-f', '-'], { input });
      let seen = await run(home, 'status', '--cluster', complete);
      while (seen.status === 5) seen = await run(home, 'status', '--cluster', complete);
      process.stderr.write(seen.out);
      return [
        ['`status` of nine members', 'median', 'longest', 'memory'],
        ['all answer', ...whole],
        ['four are unreachable', ...(await cells(complete))],
        ['all answer, short cluster file', ...wholeShort],
        ['four are unreachable, short cluster file', ...(await cells(short))],
      ];
    } finally {
      execFileSync('nft', ['flush', 'ruleset']);
      await sshd.end();
    }
  });
}
