import type { Outcome } from './platform.js';

/** The operator must correct something before the next attempt. */
export function failed(
  reason: string,
  remedy: string,
  evidence: readonly string[] = [],
): Exclude<Outcome, { kind: 'done' }> {
  return { kind: 'failed', reason, evidence, remedy };
}
