// Planned steps that a run has left out, because the hosts already showed their result.
// The dashboard loads this file in the browser, so it must not import zod.

import { stepWords } from './event-wording.js';
import type { StepAction } from './events.js';

/** The fields of the event `steps-reordered`. */
interface OtherSteps {
  readonly planned: readonly StepAction[];
  readonly remaining: readonly StepAction[];
}

/**
 * The planned steps that are left out, if the others keep their order. That is no deviation. For example, the stop of
 * a server that was started by hand also fences it. Null if steps were added or have another order.
 */
export function unneededSteps({ planned, remaining }: OtherSteps): readonly StepAction[] | null {
  const unneeded: StepAction[] = [];
  let kept = 0;
  for (const step of planned) {
    if (isSameStep(step, remaining[kept])) kept += 1;
    else unneeded.push(step);
  }
  return kept === remaining.length ? unneeded : null;
}

export function isSameStep(first: StepAction, second: StepAction | undefined): boolean {
  return first.kind === second?.kind && first.host === second.host;
}

/** A fence is left out only if the host shows it. Other steps can also have lost their purpose. */
export function unneededWord({ kind }: StepAction): string {
  return kind === 'fence' ? 'already done' : 'not needed';
}

/** `fence zk2: already done`. */
export function unneededWords(steps: readonly StepAction[]): string {
  return steps.map((step) => `${stepWords(step)}: ${unneededWord(step)}`).join('; ');
}
