import { Command } from 'commander';
import { expect, test } from 'vitest';
import { ProblemError } from '../../operations/problem.js';
import { refuseRestoreOfAll } from './meant-command.js';

const restore = new Command('restore')
  .option('--cluster <file>')
  .option('--from-file <file>')
  .option('--before <time>')
  .option('--to <path>')
  .option('--dry-run');

function meantBy(line: string): string | null {
  try {
    refuseRestoreOfAll(
      restore,
      line.split(' ').filter((word) => word !== ''),
    );
    return null;
  } catch (error) {
    if (!(error instanceof ProblemError) || error.problem.kind !== 'bad-input') throw error;
    return error.problem.lines[1]?.trim() ?? '';
  }
}

test.each([
  ['', '--from-file FILE'],
  ['zk.tar.gz --dry-run', '--from-file zk.tar.gz --dry-run'],
  ['--cluster /etc/c.yaml /backups/zk.tgz', '--from-file /backups/zk.tgz --cluster /etc/c.yaml'],
  ['/bin/sh', '--from-file /bin/sh'],
  ['--from-file /backups/zk', '--from-file /backups/zk'],
  ['--before 0x5', '--before 0x5'],
])('`restore %s` leads to `recover`', (line, options) => {
  expect(meantBy(line)).toBe(`succession recover ${options}`);
});

test.each([
  '/app',
  '/tmp',
  'app/queue',
  '/bin/sh/',
  '/app.zip/',
  '--from-file zk.tar.gz /app',
  '/bin/sh --to /copy',
  '--help',
])('`restore %s` is a restore of a subtree', (line) => expect(meantBy(line)).toBeNull());
