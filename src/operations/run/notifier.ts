// Sends notifications of a run. The run does not wait for them.

import {
  deliver,
  recipientName,
  type Recipient,
  type RetryTimes,
  usualRetries,
} from '../../remote/deliver.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import { type Notification, notificationOf, notifiedFailure } from '../../engine/journal/notification.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { LifecycleEnd } from '../../engine/lifecycle/lifecycle.js';
import { settingLines } from '../../output/plan/wording.js';
import { valueMarker } from '../../output/text/exact-text.js';
import { lineMarkdown } from '../../output/text/markdown-line.js';
import { type Limit, withLimit } from '../../time/limit.js';

/** A notification that fails gives a warning only. */
export interface Notifier {
  readonly onRecord: (record: JournalRecord, state: RunState) => void;
  /** Waits some seconds for open notifications. `end`: null after an internal error. */
  readonly end: (end: LifecycleEnd | null) => Promise<void>;
}

/** Notifications that can wait for a slow recipient. Above this, the oldest are dropped. */
const maxWaiting = 20;

/** In ms, after the end of the run. */
const lingerMs = 5000;

/** Each recipient has a queue. `warn` gets a line for each failed notification. */
export function notifier(
  recipients: readonly Recipient[],
  by: string,
  warn: (text: string) => void,
  retries: RetryTimes & { readonly lingerMs?: number } = usualRetries,
): Notifier {
  const stop = new AbortController();
  const queues = recipients.map((recipient) => queueFor(recipient, stop.signal, warn, retries));
  let last: Notification | null = null;
  let settings: readonly string[] = [];
  const tell = (notification: Notification): void => {
    last = notification;
    const markdown = lineMarkdown(valueMarker(settings)(notification.text));
    for (const queue of queues) queue.add({ ...notification, text: forSlack(notification.text), markdown });
  };
  return {
    onRecord: (record, state) => {
      const notification = notificationOf(record, state, by);
      if (notification === null) return;
      settings = settingLines(state.plan.stages);
      tell(notification);
    },
    end: async (end) => {
      const open = unfinished(last, end);
      if (open !== null) tell(open);
      const wholeMs = retries.lingerMs ?? lingerMs;
      const timers = [
        setTimeout(() => {
          for (const queue of queues) queue.hurry();
        }, wholeMs / 2),
        setTimeout(() => stop.abort(), wholeMs),
      ];
      await Promise.all(queues.map((queue) => queue.idle()));
      for (const timer of timers) clearTimeout(timer);
    },
  };
}

/** Slack shows the field `text`, and reads `<!channel>` there as a call to everybody. */
function forSlack(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** The last notification when the journal has no record of the end. */
function unfinished(last: Notification | null, end: LifecycleEnd | null): Notification | null {
  if (last === null || (last.event !== 'started' && last.event !== 'approval-requested')) return null;
  const stopped = { ...last, event: 'stopped', id: `${last.id}-end`, approval: null } as const;
  const about = `${last.cluster}: ${last.purpose} ${last.run}`;
  if (end === null)
    return {
      ...stopped,
      text: `${about} ended with an internal error. Continue it with \`succession resume\``,
    };
  if (end.kind === 'lock-lost') {
    const failure = notifiedFailure(end.failure, null);
    return { ...stopped, text: `${about} was stopped here: ${failure.message}`, failure };
  }
  if (end.kind === 'refused') {
    const failure = notifiedFailure(end.failure, null);
    return {
      ...stopped,
      text: `${about} was refused (${failure.code}): ${failure.message}. Nothing was changed`,
      failure,
    };
  }
  return end.kind === 'locked'
    ? { ...stopped, text: `${about} was refused: run ${end.by.run} holds the cluster. Nothing was changed` }
    : null;
}

interface Queue {
  readonly add: (notification: Notification) => void;
  /** Drops all but the newest notification, which says how the run ended, and sends it now. */
  readonly hurry: () => void;
  readonly idle: () => Promise<void>;
}

function queueFor(
  recipient: Recipient,
  signal: AbortSignal,
  warn: (text: string) => void,
  retries: RetryTimes,
): Queue {
  const waiting: Notification[] = [];
  let working: Promise<void> | null = null;
  let attempt: Limit | null = null;
  const failed = ({ event }: Notification, reason: string): void =>
    warn(`'${event}' did not reach ${recipientName(recipient)}: ${reason}. The run is not affected.`);
  const work = async (): Promise<void> => {
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      if (signal.aborted) {
        failed(next, 'the run ended first');
        continue;
      }
      const document = `${JSON.stringify(next)}\n`;
      const delivery = await withLimit({ stop: signal }, (limit) => {
        attempt = limit;
        return deliver(recipient, document, limit.signal, retries);
      });
      if (delivery.kind === 'failed') failed(next, `${delivery.reason} (tries: ${delivery.tries})`);
    }
    working = null;
  };
  return {
    add: (notification) => {
      if (waiting.length >= maxWaiting) {
        const oldest = waiting.shift();
        if (oldest !== undefined) failed(oldest, 'too many notifications are waiting');
      }
      waiting.push(notification);
      working ??= work();
    },
    hurry: () => {
      if (waiting.length === 0) return;
      for (const dropped of waiting.splice(0, waiting.length - 1))
        failed(dropped, 'replaced by the notification about the end');
      attempt?.abort();
    },
    idle: async () => {
      await working;
    },
  };
}
