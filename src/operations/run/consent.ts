// Asks the operator before a run changes anything.

import type { OperationContext } from '../operate.js';
import type { Confirmation, Review } from '../operator.js';
import { refuseIfAborted } from '../problem.js';

/** The operator has not consented to the plan, or not to each of its risks. Nothing was changed. */
export interface Declined {
  readonly kind: 'declined';
  readonly review: Review;
}

/** Whether the operator consents to the plan and to each of its risks. */
export async function hasConsent(context: OperationContext, review: Review): Promise<boolean> {
  return includesRisks(await consentOf(context, review), review);
}

/** The operator's answer. An abort ends the wait for it. */
async function consentOf({ operator, signal }: OperationContext, review: Review): Promise<Confirmation> {
  refuseIfAborted(signal);
  const aborted = new Promise<false>((settle) => {
    signal.addEventListener('abort', () => settle(false), { once: true });
  });
  const consent = await Promise.race([operator.confirm?.(review), aborted]);
  refuseIfAborted(signal);
  return consent ?? false;
}

/**
 * Whether the answer is a consent that covers each risk. In JavaScript an answer can be anything, such as
 * `'no'`.
 */
function includesRisks(consent: Confirmation, { risks }: Review): boolean {
  const accepted = consent === true ? [] : consent === false ? null : consent.acceptedRisks;
  return Array.isArray(accepted) && risks.every(({ kind }) => accepted.includes(kind));
}
