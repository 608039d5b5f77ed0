// Examinations in which every member was read.

import type { ExamRequest, Examination } from '../../src/engine/contract/examination.js';
import type { MemberFinding } from '../../src/engine/contract/member-checks.js';
import { verdictFrom, checkNames } from '../../src/engine/contract/verdict.js';

export function examined(request: ExamRequest, findings: readonly MemberFinding[] = []): Examination {
  const passed = new Map(
    [...request.members, ...(request.added ?? [])].map((host) => [host, verdictFrom([])]),
  );
  return {
    checks: { isDeep: false, dataCompared: 'nothing', findings },
    verdicts: Object.fromEntries(checkNames.map((check) => [check, passed])),
    problems: [],
    used: [],
  };
}
