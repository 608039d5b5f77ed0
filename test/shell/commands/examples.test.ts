import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { foldJournal } from '../../../src/engine/journal/fold-journal.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const runs = fileURLToPath(new URL('../../../docs/examples/runs/', import.meta.url));

test('docs/examples/ matches the present output for the recorded runs (npm run examples)', async () => {
  const { stderr } = await promisify(execFile)('npm', ['run', 'examples', '--silent', '--', '--check'], {
    cwd: root,
  }).catch((error: unknown) => ({
    stderr: error instanceof Error && 'stderr' in error ? error.stderr : error,
  }));
  expect(stderr).toBe('');
});

describe('recorded runs', () => {
  test.each([
    ['five-masters', { status: 'finished', done: 5, lost: 0, stoppedAs: undefined }],
    ['stopped-run', { status: 'stopped', done: 1, lost: undefined, stoppedAs: 'member-down' }],
  ])('%s ended on real servers as documented', async (name, expected) => {
    const file = join(runs, name, 'journal.jsonl');
    const reading = await readJournal(file);
    const state = reading.kind === 'read' ? foldJournal(reading.records) : null;
    expect({
      status: state?.status,
      done: state?.stages.filter((stage) => stage.endedAt !== null).length,
      lost: state?.verifiedWrites?.members.reduce((sum, { lost }) => sum + lost, 0),
      stoppedAs: state?.failure?.code,
    }).toEqual(expected);
    expect(state).toMatchObject({ purpose: 'rehearsal', simulation: null, by: 'ana@ops' });
    // `--home` hides the path of the machine that recorded the run.
    expect(await readFile(file, 'utf8')).not.toMatch(/\/(?:tmp|home|root|work|var|Users)\//);
  });
});
