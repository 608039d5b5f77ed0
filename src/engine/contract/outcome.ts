import type { Outcome } from './platform.js';

/** The operator must correct something before the next attempt. */
export function failed(reason: string, remedy: string, evidence: readonly string[] = []): Outcome {
  return { kind: 'failed', reason, evidence, remedy };
}
