// Which errors are expected problems, and how a problem reads.

import type { LockHolder } from '../engine/contract/cluster-lock.js';
import { JournalUnwritableError } from '../engine/journal/journal.js';
import { verificationDocument } from '../output/plan/verification-document.js';
import { findingLines, refusalLines, type Wrap } from '../output/status/failure-text.js';
import { documentText } from '../output/text/document-text.js';
import type { Palette } from '../output/text/palette.js';
import { type Problem, ProblemError } from './problem.js';

/** The problem that an error stands for. Null: the error is a bug, or a callback of the caller threw it. */
export function problemOf(error: unknown): Problem | null {
  if (error instanceof ProblemError) return error.problem;
  if (error instanceof JournalUnwritableError)
    return {
      kind: 'interrupted',
      lines: [
        `The journal can't be written: ${error.message}`,
        `  The run is unfinished. ${error.remedy}, then \`succession resume\`.`,
      ],
    };
  if (hasNodeCode(error, 'ENOSPC', 'EDQUOT'))
    return { kind: 'interrupted', lines: [error.message, '  Free space on that disk, then try again.'] };
  if (hasNodeCode(error, 'ENOTDIR', 'EACCES', 'EPERM', 'EROFS', 'ELOOP', 'ENAMETOOLONG') && 'path' in error)
    return {
      kind: 'bad-input',
      lines: [error.message, '  Runs and labs are under --home. Name a writable folder.'],
    };
  return null;
}

function hasNodeCode(error: unknown, ...codes: readonly string[]): error is Error {
  return error instanceof Error && 'code' in error && codes.some((code) => code === error.code);
}

/** What is wrong, and what helps. */
export function problemLines(problem: Problem, palette: Palette, wrap?: Wrap): readonly string[] {
  switch (problem.kind) {
    case 'bad-input':
    case 'not-as-expected':
    case 'in-use':
    case 'interrupted':
      return problem.lines;
    case 'invalid-change':
      return problem.findings.flatMap((finding) => findingLines(finding, palette));
    case 'other-master-list':
      return [
        `The master list in ${problem.file} does not match the cluster:`,
        ...problem.findings.flatMap((finding) => findingLines(finding, palette)),
      ];
    case 'unsafe-plan':
      return [
        `${problem.verification.plan} is not safe to run. Nothing was changed.`,
        ...documentText(verificationDocument(problem.verification), palette).trimEnd().split('\n'),
        '  Make the plan again with `succession plan --output json`.',
      ];
    case 'not-ready':
      return refusalLines(problem.failure, palette, wrap);
    case 'run-active':
      return [...drivenLines(problem.by, palette), ...problem.advice];
    case 'aborted':
      return ['The operation was aborted. Nothing was changed.'];
  }
}

/** A living process drives the named run. */
export function drivenLines({ run, owner, pid, since }: LockHolder, palette: Palette): readonly string[] {
  return [
    `${palette.bad('Locked')}: process ${pid} of ${owner} drives run ${run} since ${since}. Nothing was changed.`,
    `  Stop it first with Ctrl-C in its terminal, or as ${owner}: kill -INT ${pid}`,
  ];
}
