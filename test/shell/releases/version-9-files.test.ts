// test/fixtures/kept-disk has the journal of a rebuild that kept a disk, and test/fixtures/recovery-before that of the recovery
// from its older log. test/fixtures/mesos-restart and dcos-recovery are runs on DC/OS, with the operator's host and folder renamed. Real servers ran.
// The two on Kubernetes are `--keep-pods` and the end of a half-done growth, with the operator's folder renamed.
// test/fixtures/archive-recovery is `--from-file` with `--before-delete`, with the operator's host and folder renamed.
// Never edit them: every later release must read them, and no earlier one may misread them.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { acceptedBy, checkout, jsonOf, publishedSchema, scratchFolder, succession } from './samples.js';

test.each([
  ['kept-disk', /recover --from-backup disk-\d+ --from-disk zk1 --before 0x/],
  ['recovery-before', /the kept disk-\d+ on zk1 before 0x/],
  ['archive-recovery', /before the deletion of \/jobs/],
  ['mesos-restart', /estarting the Mesos master on 172/],
  ['dcos-recovery', /registry from 172.31.16.60/],
  ['kubernetes-kept-pods', /Restart 3 of 3 pods/],
  ['kubernetes-half-done', /restore the chart/],
])('the stored run %s opens, and the schemas of 0.3.0 refuse it', async (name, words) => {
  const folder = join(checkout, 'test/fixtures', name);
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  publishedSchema('plan').parse(jsonOf(readFileSync(join(folder, 'plan.json'), 'utf8')));
  for (const record of records) publishedSchema('journal-record').parse(record);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', z.object({ run: z.string() }).parse(records[0]).run), {
    recursive: true,
  });
  expect((await succession(home, 'show', '-o', 'markdown')).out).toMatch(words);

  const newest = records.find((record) => JSON.stringify(record).includes('succession.journal/9'));
  expect(newest).toBeDefined();
  expect(acceptedBy('6cb56184', 'journal-record', newest)).toBe(false);
});

test('the stored archive is whole', async () => {
  const archive = join(checkout, 'test/fixtures/archive-recovery/now.tar.gz');
  const { out } = await succession(scratchFolder(), 'verify', archive, '-o', 'json');
  expect(publishedSchema('backup-verification').parse(jsonOf(out))).toMatchObject({
    verdict: 'whole',
    manifest: { cluster: 'lab' },
  });
});
