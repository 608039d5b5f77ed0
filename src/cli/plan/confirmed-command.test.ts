import { readFileSync } from 'node:fs';
import { Command } from 'commander';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { planSchema } from '../../planner/plan.js';
import type { PastMoment } from '../../planner/recovery/recovery.js';
import { confirmedCommand } from './next-command.js';

const journal = new URL('../../../test/fixtures/archive-recovery/journal.jsonl', import.meta.url);

test.each<[string, PastMoment, string]>([
  ['5m', { kind: 'time', at: 1_799_102_489_058, assumedZone: null }, '2027-01-04T22:41:29.058Z'],
  ['0x15', { kind: 'zxid', zxid: '0x15' }, '0x15'],
])('the command that confirms --before %s names the moment of the plan', (typed, moment, named) => {
  const [started = ''] = readFileSync(journal, 'utf8').split('\n');
  const stored: unknown = JSON.parse(started, (key, value: unknown) => (key === 'moment' ? moment : value));
  const { plan } = z.object({ plan: planSchema }).parse(stored);
  const command = new Command().command('recover').option('--before <time>').option('--dry-run');
  command.parse(['--before', typed, '--dry-run'], { from: 'user' });
  expect(confirmedCommand(command, 'lab', plan)).toContain(` recover --before ${named} --confirm lab`);
});
