import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { format } from 'prettier';
import { describe, expect, test } from 'vitest';
import { checkCodes } from '../../engine/contract/check-codes.js';
import { failureCodes } from '../../engine/contract/failure.js';
import { documentText } from '../text/document-text.js';
import { checksPage, explanationDocument, failuresPage } from './failure-pages.js';
import { plainPalette } from '../text/palette.js';
import { textColumns } from '../text/wrapped.js';

describe.each([
  { name: 'failures.md', page: failuresPage, codes: failureCodes },
  { name: 'checks.md', page: checksPage, codes: checkCodes },
])('docs/reference/$name', ({ name, page, codes }) => {
  test('matches the catalogue (`npm run docs` writes it)', async () => {
    const file = fileURLToPath(new URL(`../../../docs/reference/${name}`, import.meta.url));
    const today = await format(page(), { parser: 'markdown', singleQuote: true, printWidth: 110 });
    expect(await readFile(file, 'utf8')).toBe(today);
    for (const code of codes) {
      expect(today).toContain(`\n## ${code}\n`);
      expect(today).toContain(`\`succession explain ${code}\``);
    }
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
