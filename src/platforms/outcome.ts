import type { Outcome } from '../engine/contract/platform.js';

/** The operator must correct something before the next attempt. */
export function failed(reason: string, remedy: string, evidence: readonly string[] = []): Outcome {
  return { kind: 'failed', reason, evidence, remedy };
}
