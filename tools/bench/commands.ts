// Counts the logins and the remote commands of one replacement in an ensemble of three, as a real sshd logs them.
//
// npm run bench:commands

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import process from 'node:process';
import { renderClusterFile } from '../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { run } from '../../test/support/commands/command.js';
import { testLab } from '../../test/support/zookeeper/lab.js';
import { testSshd } from '../../test/support/zookeeper/ssh-server.js';

const { lab, home, end } = await testLab(['zk1', 'zk2', 'zk3'], ['zk4'], null, 2000);
const sshd = await testSshd(lab.hosts.map(({ standIn }) => standIn));
try {
  const file = join(home, 'over-ssh.yaml');
  const ssh = { configFile: sshd.configFile, sudo: 'none' } as const;
  await writeFile(file, renderClusterFile({ ...lab.cluster, transport: 'ssh', ssh }));
  const applied = await run(home, 'apply', '--replace', 'zk3=zk4', '--cluster', file, '--yes');
  if (applied.status !== 0) throw new Error(applied.err + applied.out);
  process.stdout.write(`${sshd.commands()} remote commands, on ${sshd.logins()} logins\n`);
} finally {
  await sshd.end();
  await end();
}
