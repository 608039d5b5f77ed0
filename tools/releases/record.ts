// Stores what a release writes, in test/releases/samples/COMMIT. It needs root on Linux, and git history.
//
//   npx tsx tools/releases/record.ts COMMIT [surface] [plain] [recovery] [restore] [copies] [dcos] [--keep-lab]

import { parseArgs } from 'node:util';
import {
  recordCopies,
  recordDcosRuns,
  recordPlainRuns,
  recordRecoveries,
  recordRestore,
  recordSimulation,
} from './record-runs.js';
import { optionsOf, recordSurface } from './record-surface.js';
import { buildRelease } from './release.js';

const allParts = ['surface', 'plain', 'recovery', 'restore', 'copies', 'dcos'];
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { 'keep-lab': { type: 'boolean', default: false } },
});
const [commit = '', ...named] = positionals;
if (!/^[0-9a-f]{8}$/.test(commit) || !named.every((part) => allParts.includes(part))) {
  console.error(`Name a commit by its first 8 digits. Parts, by default all: ${allParts.join(', ')}.`);
  process.exit(2);
}
const parts = named.length === 0 ? allParts : named;
const release = buildRelease(commit);
if (parts.includes('surface')) {
  await recordSurface(release);
  await recordSimulation(release);
}
if (parts.includes('plain')) await recordPlainRuns(release);
if (parts.includes('recovery') && optionsOf(release).includes('succession recover\n'))
  await recordRecoveries(release);
if (parts.includes('restore') && optionsOf(release).includes('succession recover --from-file\n'))
  await recordRestore(release);
if (parts.includes('copies') && optionsOf(release).includes('succession recover\n'))
  await recordCopies(release, optionsOf(release).includes('succession apply --give-up-disk\n'));
if (parts.includes('dcos')) {
  const ignore = optionsOf(release).includes('succession apply --ignore\n') ? '--ignore' : '--waive';
  await recordDcosRuns(release, ignore, values['keep-lab']);
}
