// `npm run docs`: pages that are generated from the code.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format } from 'prettier';
import { checksPage, failuresPage } from '../src/output/status/failure-pages.js';
import { root } from './checkout.mjs';

for (const [name, page] of Object.entries({ 'failures.md': failuresPage(), 'checks.md': checksPage() }))
  writeFileSync(
    join(root, 'docs', 'reference', name),
    await format(page, { parser: 'markdown', singleQuote: true, printWidth: 110 }),
  );
