// `npm run docs`: pages that are generated from the code.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'prettier';
import { failuresPage } from '../src/output/status/failure-pages.js';
import { root } from './checkout.mjs';

writeFileSync(
  join(root, 'docs', 'reference', 'failures.md'),
  await format(failuresPage(), { parser: 'markdown', singleQuote: true, printWidth: 110 }),
);
