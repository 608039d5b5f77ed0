// All three members are replaced under sessions of kazoo that know only the old members.
// @module-tag long

import { expect, onTestFinished, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { kazoo, startSessions } from '../../../tools/clients/sessions.js';
import { run } from '../../support/commands/command.js';
import { typeOffered } from '../../support/commands/offered.js';
import { connectionStringOf } from '../../support/zookeeper/connection-string.js';
import { testLab } from '../../support/zookeeper/lab.js';

const former = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const fresh = ['10.0.0.11', '10.0.0.22', '10.0.0.33'];

test('the run waits, the connection string changes, and no session expires', async () => {
  // A server grants at most 20 ticks.
  const { home, lab, plan, end } = await testLab(former, fresh, null, 500);
  onTestFinished(end);
  const sessions = await startSessions(kazoo, connectionStringOf(lab, former), [10_000, 10_000, 10_000]);
  onTestFinished(sessions.kill);

  const apply = await plan('--target', fresh.join());
  const waited = await run(home, ...apply, '-o', 'json');
  expect(waited.status, waited.err).toBe(4);
  expect(waited.err).toContain('No present member stays');
  const { failure, stages } = reportSchema.parse(JSON.parse(waited.out));
  expect(stages).toHaveLength(1);
  expect(failure?.commands?.[0]?.command).toMatch(/^succession resume \S+ --clients-ready$/);
  const printed = /\S+$/.exec(failure?.next[0] ?? '')?.[0] ?? '';
  expect(printed.split(',').sort()).toEqual(
    connectionStringOf(lab, [...former, ...fresh])
      .split(',')
      .sort(),
  );

  await sessions.untilWriting();
  await sessions.setHosts(printed);
  const finished = await typeOffered(home, failure?.commands?.[0]?.command ?? '', 'resume', '-o', 'json');
  const report = reportSchema.parse(JSON.parse(finished.out));
  expect(report.verifiedWrites?.lost).toBe(0);

  await sessions.untilWriting();
  const figures = await sessions.stop();
  expect(
    report.tasks.flatMap(({ outputs }) => outputs.clientSessions ?? []),
    JSON.stringify({ tasks: report.tasks, figures }),
  ).toMatchObject(Array.from({ length: 4 }, () => ({ connections: 3, missing: 0 })));
  expect(figures.map(({ expired, lost }) => [Number(expired), lost])).toEqual([
    [0, 0],
    [0, 0],
    [0, 0],
  ]);
});
