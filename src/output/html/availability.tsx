// Acknowledged writes over time with the gaps and their causes, for reports and for the dashboard.

import type { JSX } from 'preact';
import type { AvailabilityReport, ReportBody } from '../report/report.js';
import { gapBlocks } from '../report/report-sections.js';
import { type TimedWork, timedWork, type TimeSpan } from '../report/timed-work.js';
import { Blocks } from './blocks.js';
import { Figure } from './parts.js';
import { clockTime } from '../../model/wording.js';
import { writesWords } from '../status/health-wording.js';

/** The chart, the figures, and a row for each gap. */
export function Availability({ report }: { readonly report: ReportBody }): JSX.Element {
  return (
    <>
      <p>{writesWords(report.total)}.</p>
      <WritesFigure report={report} />
      <Blocks blocks={gapBlocks(report)} />
    </>
  );
}

/** Acknowledged writes over time; nothing when they were not measured. */
export function WritesFigure({ report }: { readonly report: ReportBody }): JSX.Element | null {
  const { availability, total, expected } = report;
  if (availability === null) return null;
  const isExpected =
    total.unavailableMs <= expected.unavailableMs && availability.gaps.every((gap) => gap.cause !== null);
  return (
    <Figure caption="Times in UTC. Filled: the write probe could write. Hatched and numbered: no write was acknowledged. Dashed: not measured. Below: steps and tasks of the run.">
      <div class={isExpected ? 'expected' : undefined}>
        <WritesChart {...wholeRun(report, availability)} id="hatch" size={FULL_SIZE} />
      </div>
    </Figure>
  );
}

/** What the chart shows. Times in ms since the epoch. */
export interface WritesChartProps extends TimeSpan {
  /** Acknowledged writes in slices of `bucketMs`, from `fromMs` on; null where nothing was measured. */
  readonly writes: readonly (number | null)[];
  readonly bucketMs: number;
  readonly gaps: readonly TimeSpan[];
  readonly work: readonly TimedWork[];
  /** Of its hatching; unique on the page. */
  readonly id: string;
  readonly size: ChartSize;
  /** Below the start, the middle and the end. */
  readonly labels: readonly [start: string, middle: string, end: string];
  /** Whether the present is at the right end: the chart moves, and its gaps have no numbers. */
  readonly isLive?: boolean;
}

/** Lengths in units of the picture. */
export interface ChartSize {
  readonly width: number;
  /** From its top to the writes: space for the numbers of the gaps. */
  readonly top: number;
  /** From its top to the axis. */
  readonly base: number;
}

const FULL_SIZE: ChartSize = { width: 960, top: 28, base: 68 };

/** The chart from the first write to the last. */
export function wholeRun(
  report: ReportBody,
  { startedAt, bucketMs, acknowledged: writes, gaps }: AvailabilityReport,
): Omit<WritesChartProps, 'id' | 'size'> {
  const fromMs = Date.parse(startedAt);
  const spans = gaps.map(({ at, tookMs }) => ({ fromMs: Date.parse(at), toMs: Date.parse(at) + tookMs }));
  const toMs = Math.max(fromMs + 1000, fromMs + writes.length * bucketMs, spans.at(-1)?.toMs ?? 0);
  const labels = [clockTime(fromMs), clockTime((fromMs + toMs) / 2), clockTime(toMs)] as const;
  return { fromMs, toMs, writes, bucketMs, gaps: spans, work: timedWork(report), labels };
}

const LANE = 12;
/** Space for a number, in pixels. */
const NUMBER_WIDTH = 20;

/** x of a moment in ms since the epoch. */
type Scale = (ms: number) => number;

/** The caption and the table of the gaps describe it. */
export function WritesChart(props: WritesChartProps): JSX.Element {
  const { id, fromMs, toMs, gaps, size, labels, isLive = false } = props;
  const { width, base } = size;
  const height = base + LANE + 22;
  const x: Scale = (ms) => round((Math.min(Math.max(ms, fromMs), toMs) - fromMs) * (width / (toMs - fromMs)));
  const drawing = (
    <>
      <WritesArea {...props} x={x} />
      {gaps.map((gap) => (
        <MarkedSpan key={gap.fromMs} hatch={id} size={size} from={x(gap.fromMs)} to={x(gap.toMs)} />
      ))}
      {size.top >= FULL_SIZE.top && <GapNumbers {...props} x={x} />}
      <path class="axis" d={`M0 ${base}H${width}`} />
      <WorkLane {...props} x={x} />
    </>
  );
  return (
    <svg class="chart" viewBox={`0 0 ${width} ${height}`} aria-hidden="true" focusable="false">
      <defs>
        <pattern id={id} width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect class="hatch" width="2.5" height="6" />
        </pattern>
      </defs>
      {isLive ? (
        // A new key starts the animation again.
        <g key={toMs} class="moving">
          {drawing}
        </g>
      ) : (
        drawing
      )}
      {labels.map((label, index) => (
        <text key={label} class={labelPlaces[index]} x={(index * width) / 2} y={height - 4}>
          {label}
        </text>
      ))}
    </svg>
  );
}

const labelPlaces = [undefined, 'middle', 'end'] as const;

type PartProps = WritesChartProps & { readonly x: Scale };

/** While a run waits, the write probe writes only every two seconds. */
const REST_MS = 3000;

/** One height for all rates: the write probe chooses its rate, so a lower one says nothing about the ensemble. */
function WritesArea({ writes, gaps, fromMs, bucketMs, size, x }: PartProps): JSX.Element {
  const restSlices = Math.ceil(REST_MS / bucketMs);
  const isWritten = writes.map(
    (count, index) =>
      count !== null && writes.slice(Math.max(0, index - restSlices), index + 1).some(Boolean),
  );
  const unmeasured = falseRuns(isWritten)
    .map(([from, to]) => ({ fromMs: fromMs + from * bucketMs, toMs: fromMs + to * bucketMs }))
    .filter((span) => !gaps.some((gap) => gap.fromMs <= span.fromMs && span.toMs <= gap.toMs));
  return (
    <>
      <rect
        class="writes"
        x="0"
        y={size.top}
        width={x(fromMs + writes.length * bucketMs)}
        height={size.base - size.top}
      />
      {unmeasured.map((span) => (
        <MarkedSpan key={span.fromMs} size={size} from={x(span.fromMs)} to={x(span.toMs)} />
      ))}
    </>
  );
}

/** Each as its first index and the index after its last. */
function falseRuns(values: readonly boolean[]): readonly (readonly [from: number, to: number])[] {
  const starts = values.flatMap((value, index) => (!value && values[index - 1] !== false ? [index] : []));
  return starts.map((from) => {
    const to = values.indexOf(true, from);
    return [from, to === -1 ? values.length : to];
  });
}

/** A gap with its hatching; without one, a time that was not measured. */
function MarkedSpan({
  hatch,
  size: { top, base },
  from,
  to,
}: {
  readonly hatch?: string;
  readonly size: ChartSize;
  readonly from: number;
  readonly to: number;
}): JSX.Element {
  const box = { x: from, y: top, width: Math.max(2, round(to - from)), height: base - top };
  return (
    <>
      <rect class={hatch === undefined ? 'unmeasured-ground' : 'gap-ground'} {...box} />
      {hatch !== undefined && <rect fill={`url(#${hatch})`} {...box} />}
    </>
  );
}

/** A number without space is only in the table. */
function GapNumbers({ gaps, size: { width }, x }: PartProps): JSX.Element {
  const places = gaps.map(({ fromMs, toMs }) =>
    Math.min(Math.max(10, (x(fromMs) + x(toMs)) / 2), width - 10),
  );
  let last = -NUMBER_WIDTH;
  return (
    <>
      {places.map((at, index) => {
        if (at - last < NUMBER_WIDTH) return null;
        last = at;
        return (
          <g key={index} class="gap">
            <circle cx={at} cy="13" r="9.5" />
            <text x={at} y="17">
              {index + 1}
            </text>
          </g>
        );
      })}
    </>
  );
}

function WorkLane({ work, fromMs, toMs, size: { base, width }, x }: PartProps): JSX.Element {
  const all = work.filter((period) => period.toMs > fromMs && period.fromMs < toMs);
  // Of the bars that begin at one pixel, the last covers the others.
  const shown =
    all.length <= width
      ? all
      : [...new Map(all.map((period) => [Math.floor(x(period.fromMs)), period])).values()];
  return (
    <>
      {shown.map((period, index) => {
        const [from, to] = [x(period.fromMs), x(period.toMs)];
        return (
          <g key={`${period.id} ${period.fromMs}`}>
            <rect
              class={`work ${index % 2 === 0 ? 'even' : 'odd'}`}
              x={from}
              y={base + 3}
              width={Math.max(1, round(to - from - 1))}
              height={LANE}
              rx="2"
            >
              <title>{`${period.id} ${period.label}`}</title>
            </rect>
            <text class="work-id" x={round((from + to) / 2)} y={base + LANE}>
              {to - from > 8 * period.id.length + 8 ? period.id : ''}
            </text>
          </g>
        );
      })}
    </>
  );
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
