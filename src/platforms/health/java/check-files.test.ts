import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkFilesSourceHash } from './check-files-class.js';
import { scanDataSourceHash } from './scan-data-class.js';

test.each([
  ['CheckFiles', checkFilesSourceHash],
  ['ScanData', scanDataSourceHash],
])('the class %s is compiled from the present source', (name, hash) => {
  const source = readFileSync(join(import.meta.dirname, `${name}.java`));
  expect(hash, 'npm run java').toBe(createHash('sha256').update(source).digest('hex'));
});
