// test/fixtures/full-stop is `apply --replace` on real servers of ZooKeeper 3.4.10.
// test/fixtures/mixed-releases is the plan of `--replace` among members of 3.4.8 and 3.4.14, as the planner has made it without servers.
// test/fixtures/restore-of-acls is `restore --overwrite` on real servers, killed before its first write.
// test/fixtures/other-folders is the plan of `--restart --set dataLogDir=…`, as the planner has made it without servers.
// test/fixtures/secure-port is the plan of `--restart --set secureClientPort=…`, made in the same way.
// test/fixtures/kubernetes-new-pods is the plan of kubernetes-kept-pods, as the planner stores it if zk-0 needs a new pod.
// Never edit them: every later release must read them, and no earlier one may misread them.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { loadOverwritten, loadWrites, restoreFiles } from '../../../src/servers/restore/restore-files.js';
import { acceptedBy, checkout, jsonOf, publishedSchema, scratchFolder, succession } from './samples.js';

test.each([
  ['full-stop', { stages: [{ fullStopFor: '3.4.10' }] }],
  ['mixed-releases', { zookeeper: '3.4.8', otherReleases: ['3.4.14'] }],
  ['other-folders', { stages: [{ settings: { dataLogDir: '/data/txlog' } }] }],
  ['secure-port', { stages: [{ settings: { secureClientPort: '2281' } }] }],
  ['kubernetes-new-pods', { stages: [{ keepsPods: true, newPods: ['zk-0'] }] }],
])('the stored plan %s verifies, and the schemas of 0.5.0 refuse it', async (name, content) => {
  const file = join(checkout, 'test/fixtures', name, 'plan.json');
  const plan = jsonOf(readFileSync(file, 'utf8'));
  expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: 'succession.plan/11', ...content });
  expect((await succession(scratchFolder(), 'verify', file)).status).toBe(0);
  expect(acceptedBy('7922184a', 'plan', plan)).toBe(false);
});

test('the stored run with a full stop opens with its last check, and the schemas of 0.5.0 refuse it', async () => {
  const folder = join(checkout, 'test/fixtures/full-stop');
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  for (const record of records) publishedSchema('journal-record').parse(record);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', z.object({ run: z.string() }).parse(records[0]).run), {
    recursive: true,
  });
  expect((await succession(home, 'show', '-o', 'markdown')).out).toContain('No write lost');
  expect(acceptedBy('7922184a', 'journal-record', records[0])).toBe(false);
});

test('the stored restore of an access list opens with its way back, and the schemas of 0.5.0 refuse it', async () => {
  const folder = join(checkout, 'test/fixtures/restore-of-acls');
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  for (const record of records) publishedSchema('journal-record').parse(record);
  expect(acceptedBy('7922184a', 'journal-record', records[0])).toBe(false);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', z.object({ run: z.string() }).parse(records[0]).run), {
    recursive: true,
  });
  expect((await succession(home, 'show', '-o', 'markdown')).out).toContain('/config/added');
  const files = restoreFiles(folder);
  expect((await loadWrites(files.writes)).work[0]).toMatchObject({
    path: '/config',
    aclChange: { when: 'last' },
  });
  expect((await loadOverwritten(files.overwritten)).map(({ only }) => only)).toEqual(['acl', 'value']);
});
