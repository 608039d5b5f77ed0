// The panel of a running run: the conditions for the next step, or the present task.

import { capital } from '../../src/model/wording.js';
import type { JSX } from 'preact';
import { useRef } from 'preact/hooks';
import { alarmLimitMs } from '../../src/engine/gate/gate-watch.js';
import type { LiveGate } from '../../src/engine/journal/live-state.js';
import type { RunState } from '../../src/engine/journal/run-state.js';
import { duration } from '../../src/model/duration.js';
import { allConditionsHold, checkCells, gateLine } from '../../src/output/live/gate-wording.js';
import { taskProgressText } from '../../src/output/live/task-progress-text.js';
import { LogLines } from '../log.js';
import type { LogLine, RunView } from '../run-feed.js';

/** As many lines fit beside the ensemble. */
const LATEST = 5;

/** A condition that stops the run when it lasts. Times in ms. */
export interface Alarm {
  readonly seen: string;
  readonly lastedMs: number;
  readonly limitMs: number;
}

/** The first alarm of the gate; null: none. */
export function alarmIn(gate: LiveGate | null, { settings }: RunState, now: number): Alarm | null {
  const found = gate?.conditions.find((condition) => condition.state === 'alarm');
  if (found === undefined) return null;
  const limitMs = alarmLimitMs(found, settings);
  return { seen: found.seen, lastedMs: Math.min(limitMs, Math.max(0, now - found.since)), limitMs };
}

/** The panel. Between two gates it keeps the last conditions, so that nothing moves. */
export function GatePanel({
  state,
  live,
  now,
  log,
}: RunView & { readonly log: readonly LogLine[] }): JSX.Element {
  const last = useRef<LiveGate | null>(null);
  const open = live?.gate ?? null;
  const task = live?.task ?? null;
  last.current = task === null ? (open ?? last.current) : null;
  const gate = last.current;
  return (
    <section class="panel now" aria-labelledby="now-title">
      {gate !== null ? (
        <Gate gate={gate} isOpen={open !== null} alarm={alarmIn(open, state, now)} />
      ) : (
        <>
          <h2 id="now-title">Now</h2>
          <p>
            {task === null ? 'The run prepares the next step.' : `${capital(taskProgressText(task, now))}.`}
          </p>
          <LatestEvents log={log} />
        </>
      )}
    </section>
  );
}

/** They fill the panel when there is no gate. */
export function LatestEvents({ log }: { readonly log: readonly LogLine[] }): JSX.Element {
  return (
    <div>
      <h3>Latest events</h3>
      <LogLines lines={log.slice(-LATEST)} />
    </div>
  );
}

const signs = { pass: '✓', wait: '…', alarm: '!' } as const;
const stateWords = { pass: 'passes', wait: 'does not pass yet', alarm: 'alarm' } as const;

function Gate({
  gate,
  isOpen,
  alarm,
}: {
  readonly gate: LiveGate;
  readonly isOpen: boolean;
  readonly alarm: Alarm | null;
}): JSX.Element {
  // `members-up` leaves out the server of the present step. "No failures" would contradict an alarm about that server.
  const conditions = gate.conditions.filter(
    ({ code, state }) => alarm === null || code !== 'members-up' || state !== 'pass',
  );
  const met = conditions.filter((condition) => condition.state === 'pass').length;
  const progress = isOpen
    ? gateProgress(gate, alarm)
    : { words: 'The step is under way. Then the run checks again.', ms: 0, limitMs: 1 };
  return (
    <>
      <h2 id="now-title">
        Checks{' '}
        <small>{isOpen ? `${met} of ${conditions.length} pass` : 'as they were before this step'}</small>
      </h2>
      <ul class={`conditions ${isOpen ? '' : 'past'}`}>
        {conditions.map((check) => {
          const [label, seen] = checkCells(check);
          return (
            <li key={check.code} class={check.state}>
              <span aria-hidden="true">{signs[check.state]}</span>
              <span>
                {label}
                <span class="hidden"> {stateWords[check.state]}: </span>
              </span>
              <span class="seen" title={seen}>
                {seen}
              </span>
            </li>
          );
        })}
      </ul>
      <label class="bar">
        {progress.words}
        <progress max={Math.max(1, progress.limitMs)} value={Math.min(progress.ms, progress.limitMs)} />
      </label>
    </>
  );
}

function gateProgress(
  gate: LiveGate,
  alarm: Alarm | null,
): { readonly words: string; readonly ms: number; readonly limitMs: number } {
  if (alarm !== null) {
    const words = `Alarm for ${duration(alarm.lastedMs)}. The run stops after ${duration(alarm.limitMs)}.`;
    return { words, ms: alarm.lastedMs, limitMs: alarm.limitMs };
  }
  const [ms, limitMs] = allConditionsHold(gate) ? [gate.heldMs, gate.holdMs] : [gate.waitedMs, gate.limitMs];
  return { words: `${capital(gateLine(gate))}.`, ms, limitMs };
}
