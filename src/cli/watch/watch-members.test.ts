// The page of a stopped run shows the present state of the members.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { records } from '../../../test/support/run-model/sample-run.js';
import { Journal } from '../../engine/journal/journal.js';
import type { ServerReport } from '../../model/server-report.js';
import { runFolder } from '../../engine/journal/run-folder.js';
import { pictureNow } from '../../output/dashboard/ensemble-picture.js';
import { foldJournal } from '../../engine/journal/fold-journal.js';
import { watchMembers } from './watch-members.js';
import { type WatchedRun, watchRun } from './run-source.js';

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0).reverse()) await cleanUp();
});

/** The page's source of a run with these first records. */
async function watched(count: number, services: () => readonly ServerReport[]): Promise<WatchedRun> {
  const home = await mkdtemp(join(tmpdir(), 'succession-watch-'));
  cleanUps.push(() => rm(home, { recursive: true }));
  const folder = runFolder(home, 'r1');
  const journal = await Journal.create(folder.journal, { now: Date.now, onRecord: () => undefined });
  for (const { seq: _, at: __, previous: ___, ...event } of records.slice(0, count))
    await journal.append(event);
  await journal.close();
  const source = await watchRun(folder, async () => services());
  cleanUps.push(source.close);
  return source;
}

function service(address: string, mode: ServerReport['mode']): ServerReport {
  const about = { epoch: 7, zxid: null, serverId: null, syncedFollowers: null, ensemble: null, evidence: '' };
  return { ...about, address, mode, port: mode === null ? 'refused' : 'open' };
}

test('the members of a stopped run are observed repeatedly', async () => {
  // The last record is the stop.
  let dead = '10.0.0.1';
  const source = await watched(10, () =>
    ['10.0.0.1', '10.0.0.3', '10.0.0.25'].map((address) =>
      service(address, address === dead ? null : address === '10.0.0.3' ? 'leader' : 'follower'),
    ),
  );
  const picture = () => {
    const { records: told, members = null } = source.read();
    const state = foldJournal(told);
    return state && pictureNow(state, members);
  };
  const missing = () =>
    picture()?.servers.flatMap((one) =>
      one.role === 'silent' && one.change !== 'outgoing' ? [one.address] : [],
    );
  await expect.poll(missing, { timeout: 10_000 }).toEqual([dead]);
  expect(picture()).toMatchObject({ basis: 'seen', health: { writes: 'yes', failureTolerance: 0 } });
  dead = '10.0.0.25';
  await expect.poll(missing, { timeout: 10_000 }).toEqual([dead]);
});

test('a clock that is set back does not end the observation', async () => {
  let asked = 0;
  let at = Date.now();
  const watch = watchMembers(
    async () => {
      asked += 1;
      return [];
    },
    () => at,
  );
  const stopped = foldJournal(records.slice(0, 10));
  watch.follow(stopped, 'none');
  await expect.poll(watch.read).not.toBeNull();
  at -= 86_400_000;
  const followed = (): number => {
    watch.follow(stopped, 'none');
    return asked;
  };
  await expect.poll(followed, { timeout: 10_000 }).toBe(2);
});

test('the members of a finished run are not observed', async () => {
  let asked = 0;
  const source = await watched(records.length, () => {
    asked += 1;
    return [];
  });
  await source.changed();
  expect(asked).toBe(0);
});
