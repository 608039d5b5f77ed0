// Ctrl-C: the first pauses the run between two steps, the second stops it at once.

/** For the help of `apply`, and printed when a run starts. */
export const interruptsHint: string =
  'Ctrl-C pauses the run after the current step. A second Ctrl-C stops it at once.';

/** What the operator requests by signals. */
export interface Interrupts {
  readonly pauseRequested: () => boolean;
  readonly signal: AbortSignal;
  /** Starts to listen to SIGINT, SIGTERM and SIGHUP. `note` prints what happens. */
  readonly listen: (note: (text: string) => void) => void;
  readonly release: () => void;
}

/** Interrupts that do not listen yet. */
export function operatorInterrupts(): Interrupts {
  const controller = new AbortController();
  let note: ((text: string) => void) | null = null;
  let presses = 0;
  const onInterrupt = (): void => {
    presses += 1;
    if (presses === 1) {
      note?.('Pausing after the current step, but not during an outage. Press Ctrl-C again to stop at once.');
      return;
    }
    note?.('Stopping at once.');
    controller.abort();
  };
  const onEnd = (): void => {
    controller.abort();
  };
  return {
    pauseRequested: () => presses > 0,
    signal: controller.signal,
    listen: (print) => {
      note = print;
      process.on('SIGINT', onInterrupt);
      process.on('SIGTERM', onEnd);
      process.on('SIGHUP', onEnd);
    },
    release: () => {
      process.off('SIGINT', onInterrupt);
      process.off('SIGTERM', onEnd);
      process.off('SIGHUP', onEnd);
    },
  };
}
