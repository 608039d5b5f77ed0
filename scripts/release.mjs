// `npm run release`: `npm run archive` for a commit on which `npm run test:all` has passed.

import process from 'node:process';
import { buildReleaseFiles, refuse, requireCommit } from './release-files.mjs';
import { itemsOfPass, standingsOf } from './test-record.mjs';

const usage = `Usage: npm run release
Builds the same files as \`npm run archive\`, but only if \`npm run test:all\` has passed on the present commit.
`;

if (process.argv.length > 2) {
  process.stderr.write(usage);
  process.exit(process.argv[2] === '--help' ? 0 : 2);
}
requireCommit();
const standings = standingsOf(itemsOfPass());
const obstacle =
  standings.find(({ state }) => state === 'failed') ?? standings.find(({ state }) => state === 'open');
if (obstacle !== undefined)
  refuse(
    `\`npm run test:all\` has not passed on this commit: ${obstacle.kind === 'check' ? 'the check of ' : ''}${obstacle.name} ${obstacle.state === 'failed' ? 'has failed' : 'has no result in this checkout'}.\n` +
      'To build the same files without a test result: npm run archive',
  );
buildReleaseFiles();
