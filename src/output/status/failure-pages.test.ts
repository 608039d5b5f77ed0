import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { format } from 'prettier';
import { describe, expect, test } from 'vitest';
import { failureCodes } from '../../engine/contract/failure.js';
import { documentText } from '../text/document-text.js';
import { explanationDocument, failuresPage } from './failure-pages.js';
import { plainPalette } from '../text/palette.js';
import { textColumns } from '../text/wrapped.js';

describe('docs/reference/failures.md', () => {
  test('matches the catalogue (`npm run docs` writes it)', async () => {
    const file = fileURLToPath(new URL('../../../docs/reference/failures.md', import.meta.url));
    const today = await format(failuresPage(), { parser: 'markdown', singleQuote: true, printWidth: 110 });
    expect(await readFile(file, 'utf8')).toBe(today);
    for (const code of failureCodes) expect(today).toContain(`\n## ${code}\n`);
  });
});

describe('explanationDocument', () => {
  test('has meaning, cause, responsibility, evidence and remedy, in this order', async () => {
    await expect(documentText(explanationDocument('member-down'), plainPalette)).toMatchFileSnapshot(
      '../../../test/golden/view/explanation.txt',
    );
  });

  test('fits the terminal', () => {
    for (const code of failureCodes)
      for (const line of documentText(explanationDocument(code), plainPalette).split('\n'))
        expect(line.length).toBeLessThanOrEqual(textColumns);
  });
});
