// What follows a run while it works: the terminal, notifications, and Ctrl-C.

import type { WriteProbe } from '../../engine/contract/write-probe.js';
import type { SessionEnd, SessionHost } from '../../engine/lifecycle/lifecycle.js';
import type { Recipient } from '../../remote/deliver.js';
import type { CommandContext } from '../terminal/terminal.js';
import { commit, version } from '../version.js';
import { listenForInterrupts } from './interrupts.js';
import { notifier } from './notifier.js';
import { type RunDisplay, runDisplay } from './run-display.js';

/** The part of a session's host that the views fill in. */
export type RunViews = Omit<RunDisplay, 'warn' | 'end'> &
  Required<Pick<SessionHost, 'signal' | 'pauseRequested' | 'version' | 'commit'>>;

/** Does `work` with these views, and ends them after it. */
export async function withRunViews(
  context: CommandContext,
  writeProbe: WriteProbe,
  recipients: readonly Recipient[],
  work: (views: RunViews) => Promise<SessionEnd>,
): Promise<SessionEnd> {
  const interrupts = listenForInterrupts((text) => shown.note(text));
  const { signal, pauseRequested } = interrupts;
  const { warn, end: endDisplay, ...shown } = runDisplay(context, writeProbe, pauseRequested);
  const notifications = notifier(recipients, context.by, warn);
  let end: SessionEnd | null = null;
  try {
    end = await work({
      ...shown,
      signal,
      pauseRequested,
      version,
      commit,
      onRecord: (record, state) => {
        shown.onRecord(record, state);
        notifications.onRecord(record, state);
        context.terminal.onRecord(record);
      },
    });
    return end;
  } finally {
    await notifications.end(end);
    endDisplay();
    interrupts.release();
  }
}
