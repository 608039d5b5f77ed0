// Shows on a terminal how far a long calculation is.

import type { OnStage } from '../../planner/request.js';
import type { CommandContext } from './terminal.js';

/**
 * Shorter calculations show nothing. With the start of the process and the rest of a stage, the first line
 * takes less than a second.
 */
const silentMs = 400;

export interface CalculationProgress {
  readonly begin: () => void;
  readonly onStage: OnStage;
  readonly end: () => void;
}

/** Nothing is shown in a pipe, with `--quiet` and with `--output json`. */
export function calculationProgress({
  terminal,
  output,
  quiet,
}: Pick<CommandContext, 'terminal' | 'output' | 'quiet'>): CalculationProgress {
  const isSilent = !terminal.repaints || output === 'json' || quiet;
  let begunMs = 0;
  let isShown = false;
  return {
    begin: () => {
      begunMs = terminal.now();
    },
    onStage: (stage, stages) => {
      if (isSilent || terminal.now() - begunMs < silentMs) return;
      isShown = true;
      terminal.area.show([
        stage === 0 ? 'Searching the cheapest stages…' : `Proving stage ${stage} of ${stages}…`,
      ]);
    },
    end: () => {
      if (isShown) terminal.area.end([]);
      isShown = false;
    },
  };
}
