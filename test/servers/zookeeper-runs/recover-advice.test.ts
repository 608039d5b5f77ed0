// What the plan of a recovery says about a typed time, and about the applications in the tree.

import { expect, test } from 'vitest';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';

test('a plan names its moment in UTC, and advises only on the applications that it finds', async () => {
  const lab = await losingLab(['zk1', 'zk2', 'zk3'], []);
  const printed = async (status: number, before: string): Promise<string> => {
    const end = await lab.command('recover', '--before', before, '--dry-run');
    expect(end.status, end.err).toBe(status);
    return `${end.out} ${end.err}`.replaceAll(/\s+/g, ' ');
  };
  await lab.write('zk1', '/overseer_elect', 1);
  const between = Date.now() + 1;
  await expect.poll(Date.now).toBeGreaterThan(between);
  await lab.write('zk1', '/idgen-long', 1);

  // The source has the znodes of Solr. Those of BookKeeper vanish.
  const plan = await printed(0, `@${between}`);
  expect(plan).toMatch(/What to do first.*BookKeeper: stop all bookies.*Solr: stop all nodes/);
  expect(plan).not.toMatch(/Kafka|ClickHouse/);
  expect(plan).toMatch(/UTC, \d+ seconds? ago/);
  expect(plan).toContain(`--before ${new Date(between).toISOString()} `);

  expect(await printed(5, '2999-01-01 00:00 UTC')).toMatch(
    /--before means 2999-01-01 00:00:00 UTC, \d+ days in the future/,
  );
});
