// A restore stops no server for data that the servers could not serve. After the printed remedy, it works.
// @module-tag long

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { scratchFolder } from '../../shell/releases/samples.js';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';
import { mixedTreeFolder, reportedByServer } from '../../support/zookeeper/mixed-tree.js';

/** A lab whose servers get other Java options with each start. */
async function labWithOptions(members: readonly string[], version: string | null = null) {
  const optionsFile = join(scratchFolder(), 'options');
  writeFileSync(optionsFile, '');
  // Java reads this variable after its command line, and the file at each start.
  vi.stubEnv('_JAVA_OPTIONS', `-XX:VMOptionsFile=${optionsFile}`);
  const lab = await losingLab(members, [], { version }).finally(() => vi.unstubAllEnvs());
  const restartWith = async (options: string): Promise<void> => {
    await lab.order('kill', ...members);
    writeFileSync(optionsFile, options);
    await lab.start(...members);
  };
  const beginAnew = async (options: string): Promise<void> => {
    await lab.emptyDisks(...members);
    await restartWith(options);
    await lab.write('zk1', '/former', 5);
  };
  /** Returns the message, in one line. */
  const expectRefusal = async (...source: readonly string[]): Promise<string> => {
    const { status, err } = await lab.command('recover', ...source, '--confirm', 'test');
    expect(status, err).toBe(5);
    await lab.expectNodes(members, '/former', 5);
    expect(existsSync(join(lab.home, 'runs'))).toBe(false);
    return err.replaceAll(/\s+/g, ' ');
  };
  return { ...lab, restartWith, beginAnew, expectRefusal };
}

const optionIn = (message: string): string => /the Java option ([^,]+),/.exec(message)?.[1] ?? message;

test.each([
  [
    'a large znode in the snapshot',
    3,
    null,
    '-Djute.maxbuffer=4194304',
    [1, 3_000_000],
    '',
    /^-Djute\.maxbuffer=/,
  ],
  ['a tree above the heap', 3, null, '', [47, 1_000_000], '-Xmx40m', /^-Xmx/],
  [
    'a snapshot with a digest',
    1,
    '3.9',
    '',
    [1, 1],
    '-Dzookeeper.digest.enabled=false',
    /^-Dzookeeper\.serializeLastProcessedZxid/,
  ],
  [
    'a snapshot without a digest',
    1,
    '3.9',
    '-Dzookeeper.digest.enabled=false',
    [1, 1],
    '',
    /digest\.enabled=false/,
  ],
] as const)('%s', async (_, size, version, ofSource, [count, bytes], ofTarget, remedy) => {
  const members = ['zk1', 'zk2', 'zk3'].slice(0, size);
  const lab = await labWithOptions(members, version);
  await lab.beginAnew(`${ofSource} -Dzookeeper.snapCount=20`);
  await lab.on('zk1', async (connection) => {
    for (let index = 0; index < count; index += 1)
      await createNode(connection, `/former/large-${index}`, Buffer.alloc(bytes, 'x'), 'persistent');
  });
  // So no needed log has the large znodes.
  await lab.write('zk1', '/small', 100);
  const archive = join(lab.home, 'backup.tar.gz');
  expect(await lab.command('backup', archive)).toMatchObject({ status: 0 });
  await lab.beginAnew(ofTarget);

  const option = optionIn(await lab.expectRefusal('--from-file', archive));
  expect(option).toMatch(remedy);
  await lab.restartWith(`${ofTarget} ${option}`);
  await lab.recover('--from-file', archive);
  await lab.expectNodes(members, '/former', 5 + count);
});

test('znodes with a time to live, and an access list that refuses our login', async () => {
  const members = ['zk1', 'zk2', 'zk3'];
  const lab = await labWithOptions(members);
  await lab.beginAnew('');
  // The last transaction is a refused request, which has no digest.
  const source = ['--from-folder', mixedTreeFolder, '--before', '0x197'];
  const message = await lab.expectRefusal(...source);
  expect(message).toMatch(/ACL of \/succession does not give your login the right to create/);
  await lab.restartWith(optionIn(message));
  expect(await lab.expectRefusal(...source)).not.toContain('time to live');

  const { cluster, clusterFile } = lab.lab;
  writeFileSync(clusterFile, renderClusterFile({ ...cluster, security: { node: '/a/succession' } }));
  const { recovery, tasks } = await lab.recover(...source);
  expect(recovery?.znodes).toBe(reportedByServer.znodes);
  expect(Object.assign({}, ...tasks.map(({ outputs }) => outputs))).toMatchObject({
    endedSessions: { sessions: reportedByServer.sessions, ephemerals: reportedByServer.ephemerals },
    dataComparison: { withSource: { kind: 'equal', by: 'first-transaction' }, betweenServers: 'digests' },
  });
  for (const member of members) expect(await lab.namesOn(member, '/')).toContain('ttl');
});
