// The catalogue of failures: one entry for `succession explain`, and the indexes docs/reference/failures.md and checks.md.

import * as z from 'zod';
import { type CheckCode, checkCodes, effectOfCode, isCheckCode } from '../../engine/contract/check-codes.js';
import {
  type FailureCode,
  failureCodes,
  failureEntrySchema,
  type FailureEntry,
} from '../../engine/contract/failure.js';
import { documentMarkdown } from '../text/document-markdown.js';
import { type Document, type Section, list, numbered, paragraph, span, table } from '../text/document.js';
import { responsibleWords } from './failure-text.js';
import { failureCatalogue } from '../../engine/failures/catalogue.js';
import { checkPage } from '../../engine/failures/check-pages.js';

export const explainedCodes: readonly ExplainedCode[] = [...failureCodes, ...checkCodes];

type ExplainedCode = FailureCode | CheckCode;

function entryOf(code: ExplainedCode): FailureEntry {
  return isCheckCode(code) ? checkPage(code) : failureCatalogue[code];
}

/** `succession.explanation/1`: what `explain` prints. */
export const explanationSchema = failureEntrySchema.extend({
  schema: z.literal('succession.explanation/1'),
  code: z.enum(explainedCodes),
});

export function explanationOf(code: ExplainedCode): z.infer<typeof explanationSchema> {
  return { schema: 'succession.explanation/1', code, ...entryOf(code) };
}

/** `succession.explanations/1`: what `explain` prints without a code. */
export const explanationsSchema = z.object({
  schema: z.literal('succession.explanations/1'),
  explanations: z.array(explanationSchema),
});

export function allExplanations(): z.infer<typeof explanationsSchema> {
  return { schema: 'succession.explanations/1', explanations: explainedCodes.map(explanationOf) };
}

/** Each code with its meaning. */
export function codesDocument(): Document {
  return {
    blocks: [paragraph('`succession explain CODE` gives the cause, the evidence and the remedy.')],
    sections: [
      codesSection('Why a run stops', failureCodes),
      codesSection('Checks of the members', checkCodes),
    ],
  };
}

function codesSection(title: string, codes: readonly ExplainedCode[]): Section {
  const rows = codes.map((code) => [span('code', code), entryOf(code).meaning]);
  return { title, blocks: [table(['code', 'meaning'], rows)] };
}

/** One entry, as `explain` prints it. */
export function explanationDocument(code: ExplainedCode): Section {
  const { meaning, cause, responsible, evidence, remedy } = entryOf(code);
  return {
    title: code,
    blocks: [
      paragraph(meaning),
      list([
        [span('strong', 'Cause:'), ` ${cause}`],
        [span('strong', 'Who must act:'), ` ${responsibleWords[responsible]}.`],
        [span('strong', 'Evidence:'), ` ${evidence}`],
      ]),
      paragraph(span('strong', 'What to do:')),
      numbered(remedy),
    ],
  };
}

export function failuresPage(): string {
  return [
    '<!-- `npm run docs` writes this page from src/engine/failures: change it there. -->',
    '# Why a run stops',
    'A stopped run changes nothing more. It prints one of these codes, what it saw, what it expected and what to do. Then [resume it or roll back](../how-to/resume-and-rollback.md). `succession explain CODE` gives the cause, the evidence and the remedy, and needs no cluster.',
    'The codes are stable. The JSON report has the code in `.failure.code`, and who must act in `.failure.responsible`.',
    documentMarkdown({ blocks: [], sections: failureCodes.map(indexEntry) }),
  ].join('\n\n');
}

export function checksPage(): string {
  return [
    '<!-- `npm run docs` writes this page from src/engine/failures/check-pages.ts: change it there. -->',
    '# Checks of the members',
    '`status`, `plan` and `apply` make these checks. The _effect_ of a finding decides [whether a run can begin](../how-to/check-an-ensemble.md#what-a-finding-means). `succession explain CODE` gives the cause, the evidence and the remedy, and needs no cluster.',
    'The codes are stable (`.checks.findings[].code` in the JSON of `status`).',
    documentMarkdown({ blocks: [], sections: checkCodes.map(indexEntry) }),
  ].join('\n\n');
}

/** A heading, because messages and other pages link to each code. */
function indexEntry(code: ExplainedCode): Section {
  const effect = isCheckCode(code) ? ` Effect: \`${effectOfCode[code]}\`.` : '';
  return {
    title: code,
    blocks: [paragraph(`${entryOf(code).meaning}${effect} Remedy: \`succession explain ${code}\`.`)],
  };
}
