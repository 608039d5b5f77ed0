// `npm run archive`: builds the files of a release, and asks for no test result.

import process from 'node:process';
import { buildReleaseFiles, requireCommit } from './release-files.mjs';

const usage = `Usage: npm run archive
Builds the present commit. Writes the npm package, an archive for Linux with this Node, and SHA256SUMS into release/VERSION/.
`;

if (process.argv.length > 2) {
  process.stderr.write(usage);
  process.exit(process.argv[2] === '--help' ? 0 : 2);
}
requireCommit();
buildReleaseFiles();
