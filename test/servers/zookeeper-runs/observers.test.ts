// An observer of a real ensemble serves after the server list has changed.
// @module-tag long

import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { addObserver, zooCfgOf } from '../../support/zookeeper/observer.js';

const observer = '10.0.0.9';
let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25', observer]);
  await addObserver(lab.lab, observer, 4);
});

afterAll(() => lab.end());

async function roles(): Promise<Readonly<Record<string, string | null>>> {
  const seen = await run(lab.home, 'status', '--cluster', lab.lab.clusterFile, '-o', 'json');
  const { members } = statusSchema.parse(JSON.parse(seen.out));
  return Object.fromEntries(members.map(({ id, address, mode }) => [address, `${id} ${mode}`]));
}

test('plan refuses a new member with the id of an observer', async () => {
  const end = await run(lab.home, 'plan', '--cluster', lab.lab.clusterFile, '--add', '10.0.0.8');
  expect(end.err).toContain('has this id');
  expect(end.status).toBe(2);
});

test('a member is replaced: the observer receives the new list and serves, and no write is lost', async () => {
  const before = await readFile(zooCfgOf(lab.lab, observer), 'utf8');
  const end = await run(lab.home, ...(await lab.plan('--replace', '10.0.0.2=10.0.0.25')), '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  expect(await roles()).toMatchObject({ [observer]: '4 observer' });
  const [old = '', fresh = ''] = ['10.0.0.2', '10.0.0.25'].map((address) => standIn(address));
  expect(await readFile(zooCfgOf(lab.lab, observer), 'utf8')).toBe(
    before.replace(`server.2=${old}:`, `server.2=${fresh}:`),
  );
  expect(await readFile(zooCfgOf(lab.lab, '10.0.0.25'), 'utf8')).toContain(
    `server.4=${standIn(observer)}:2888:3888:observer`,
  );
});

function standIn(address: string): string {
  return lab.lab.hosts.find((host) => host.address === address)?.standIn ?? '';
}
