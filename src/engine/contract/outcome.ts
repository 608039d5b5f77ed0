import type { Outcome } from './platform.js';

/** The operator must correct something before the next attempt. */
export function failed(
  reason: string,
  remedy: string,
  evidence: readonly string[] = [],
): Exclude<Outcome, { kind: 'done' }> {
  return { kind: 'failed', reason, evidence, remedy };
}

/** Does the parts in their order, and ends at the first one that is not done. */
export async function inTurn(...parts: readonly (() => Promise<Outcome>)[]): Promise<Outcome> {
  const evidence: string[] = [];
  for (const part of parts) {
    const outcome = await part();
    evidence.push(...outcome.evidence);
    if (outcome.kind !== 'done') return { ...outcome, evidence };
  }
  return { kind: 'done', evidence };
}
