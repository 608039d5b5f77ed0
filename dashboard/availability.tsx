// What clients notice: the writes of the last minute, and those of the whole run with the cause of each gap.

import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { countWords } from '../src/model/wording.js';
import type { PageAvailability } from '../src/output/dashboard/page-source.js';
import { Availability, wholeRun, WritesChart } from '../src/output/html/availability.js';
import { timedWork } from '../src/output/report/timed-work.js';
import { mesosNowWords, writesWords } from '../src/output/status/health-wording.js';
import { request, type RunView } from './run-feed.js';

const POLL_MS = 1000;
const SHOWN_SECONDS = 60;
/** The newest writes arrive within this time. */
const LATE_SECONDS = 2;
const FIRST_SECONDS = 4;

const SMALL = { width: 300, top: 2, base: 30 };

/** The writes beside the ensemble: of the last minute, or of the whole run when it is over. */
export function WritesBeside(view: RunView): JSX.Element {
  const { report, measured, isAlive, live } = view;
  if (isAlive)
    return (
      <div class="writes-now">
        <h3>Writes</h3>
        <WritesChart {...lastMinute(view)} id="hatch-small" size={SMALL} />
        <p class="soft">{live?.writeProbe.held ?? recentWords(view)}</p>
        {live?.mesos && (
          <p class={live.mesos.state === 'led' ? 'soft' : 'bad'}>{mesosNowWords(live.mesos)}</p>
        )}
      </div>
    );
  return (
    <div class="writes-now">
      <h3>Writes</h3>
      {report.availability !== null && report.total.acknowledged > 0 && (
        <WritesChart {...wholeRun(report, report.availability)} id="hatch-small" size={SMALL} />
      )}
      <p class="soft">
        {report.recovery === undefined ? '' : 'Since the servers started: '}
        {measured.total.acknowledged === 0 ? 'The write probe has no record' : writesWords(measured.total)}
      </p>
    </div>
  );
}

function recentWords(view: RunView): string {
  const { acknowledged } = view.measured.total;
  if (acknowledged === 0) return 'No write has been acknowledged yet';
  // The chart lacks the newest seconds, which are all that a young run has.
  if (shownSeconds(view) < SHOWN_SECONDS) return `${countWords(acknowledged, 'write')} acknowledged so far`;
  return `${countWords(recentWrites(view, SHOWN_SECONDS), 'write')} acknowledged in the last minute`;
}

/** A minute, or the time since the start of a younger run. */
function shownSeconds(view: RunView): number {
  const startMs = view.measured.samples?.fromMs ?? view.state.startedAt;
  return Math.min(SHOWN_SECONDS, Math.max(FIRST_SECONDS, untilSecond(view) - Math.ceil(startMs / 1000)));
}

function lastMinute(view: RunView): Omit<Parameters<typeof WritesChart>[0], 'id' | 'size'> {
  const seconds = shownSeconds(view);
  const toMs = untilSecond(view) * 1000;
  const fromMs = toMs - seconds * 1000;
  const gaps = view.measured.samples?.gaps.filter((gap) => gap.toMs > fromMs) ?? [];
  return {
    fromMs,
    toMs,
    // The chart moves only when it has its full length.
    isLive: seconds === SHOWN_SECONDS,
    bucketMs: 1000,
    writes: Array.from({ length: seconds }, (_, index) => recentWrites(view, 1, seconds - 1 - index)),
    gaps,
    work: timedWork(view.report),
    labels: [
      seconds === SHOWN_SECONDS ? '1 min ago' : `${seconds} s ago`,
      gaps.length > 0 ? 'hatched: no writes' : '',
      view.isStale ? 'then' : 'now',
    ],
  };
}

function untilSecond({ now }: RunView): number {
  return Math.floor(now / 1000) - LATE_SECONDS;
}

/** The writes in some seconds. `before`: how many seconds before the end of the chart they end. */
function recentWrites(view: RunView, seconds: number, before = 0): number {
  const { untilMs, acknowledged } = view.measured.recent;
  const end = untilSecond(view) - before - untilMs / 1000 + acknowledged.length;
  return acknowledged
    .slice(Math.max(0, end - seconds), Math.max(0, end))
    .reduce((sum, count) => sum + count, 0);
}

/** The panel of the whole run. */
export function AvailabilityPanel({ report }: RunView): JSX.Element {
  return (
    <section class="panel wide" aria-labelledby="availability-title">
      <h2 id="availability-title">Availability</h2>
      {report.total.acknowledged === 0 ? (
        <p>No write has been acknowledged yet.</p>
      ) : (
        <Availability report={report} />
      )}
    </section>
  );
}

const nothing: PageAvailability = {
  total: { acknowledged: 0, longestGapMs: 0, unavailableMs: 0 },
  recent: { untilMs: 0, acknowledged: [] },
};

/** Requested every second while the run is alive and the page is visible. */
export function useMeasured(isAlive: boolean, records: number, isStale: boolean): PageAvailability {
  const [measured, setMeasured] = useState(nothing);
  const settled = isAlive ? 0 : records;
  useEffect(() => {
    let ended = false;
    const fetchMeasured = async (): Promise<void> => {
      if (document.hidden || isStale) return;
      const answer = await request('api/availability').catch(() => null);
      const value: unknown = answer?.ok === true ? await answer.json().catch(() => null) : null;
      if (!ended && isMeasured(value)) setMeasured(value);
    };
    const refresh = (): void => void fetchMeasured();
    refresh();
    const timer = isAlive ? window.setInterval(refresh, POLL_MS) : undefined;
    document.addEventListener('visibilitychange', refresh);
    return () => {
      ended = true;
      window.clearInterval(timer);
      document.removeEventListener('visibilitychange', refresh);
    };
  }, [isAlive, settled, isStale]);
  return measured;
}

function isMeasured(value: unknown): value is PageAvailability {
  return typeof value === 'object' && value !== null && 'total' in value && 'recent' in value;
}
