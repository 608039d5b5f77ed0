// Changes on versions with joining rules or faults of their own (docs/internals/joining-rules.md).
// @module-tag long

import { expect, test } from 'vitest';
import { cases } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const newMember = '10.0.0.25';
const replace = ['--replace', `10.0.0.2=${newMember}`];

const changes: readonly (readonly [version: string, change: readonly string[]])[] = [
  // Its list can't be changed while servers run (ZOOKEEPER-3829). A rebuild changes no list.
  ['3.5.5', ['--rebuild', '10.0.0.2']],
  ['3.5.8', [...replace, '--allow-outage']],
  ...cases(['3.4.6'], ['3.5.10', '3.6.4', '3.7.2']).map((version) => [version, replace] as const),
];

test.each(changes)('ZooKeeper %s: %j loses no write', async (version, change) => {
  const lab = await testLab(members, [newMember], version);
  try {
    const end = await run(lab.home, ...(await lab.plan(...change)), '--confirm', 'test', '-o', 'json');
    expect(end.status, end.err).toBe(0);
    expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  } finally {
    await lab.end();
  }
});
