// What a host prints reaches the operator's terminal, but no notification.
// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { notificationSchema } from '../../../src/engine/journal/notification.js';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';

test('the notification about a failed command names its step, and has none of its output', async () => {
  const lab = await losingLab(['zk1', 'zk2', 'zk3']);
  const [script, notes] = [join(lab.home, 'script'), join(lab.home, 'notes')];
  writeFileSync(script, "echo 'fetch https://u:SECRET@repo.example/x <!channel>'; exit 1\n");
  const commands = ['--while-stopped', `sh '${script}'`, '--notify-command', `cat >>'${notes}'`];
  const end = await lab.command('apply', '--restart', 'zk1', ...commands, '--yes');
  expect(end.status, end.err).toBe(4);
  expect(end.out + end.err).toContain('SECRET');

  const sent = readFileSync(notes, 'utf8');
  expect(sent).not.toMatch(/SECRET|channel/);
  const last = notificationSchema.parse(JSON.parse(sent.trimEnd().split('\n').at(-1) ?? ''));
  expect(last).toMatchObject({ event: 'stopped', failure: { code: 'action-failed' } });
  expect(last.text).toContain('restart zk1');
  expect(last.text).toContain('Not serving: zk1.');
  expect(last.text).toContain(`succession show ${last.run}`);
});
