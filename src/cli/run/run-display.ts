// The progress of a run: a repainted frame on a terminal, otherwise lines.

import type { DependentReading } from '../../engine/contract/dependent.js';
import { spell } from '../../engine/contract/next-command.js';
import type { TaskProgress } from '../../engine/contract/task-data.js';
import { taskProgressText } from '../../output/live/task-progress-text.js';
import type { WriteProbe } from '../../engine/contract/write-probe.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import type { RunPorts } from '../../engine/lifecycle/lifecycle.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { Services } from '../../engine/observe/cluster-snapshot.js';
import type { GateProgress } from '../../engine/gate/wait-for-gate.js';
import { pendingSoak } from '../../engine/journal/soak-state.js';
import { allConditionsHold, gateLine, causeLines } from '../../output/live/gate-wording.js';
import { liveFrame } from '../../output/live/terminal-display.js';
import { mesosNowWords, writesWords } from '../../output/status/health-wording.js';
import { joinLines } from '../../model/visible.js';
import { clockTime, clock } from '../../model/wording.js';
import { interruptsHint } from './interrupts.js';
import { areaRows, type WindowSize } from '../terminal/live-area.js';
import type { CommandContext } from '../terminal/terminal.js';
import { eventMessage, eventRegistry } from '../../engine/journal/event-registry.js';
import { ShortLog } from '../../output/live/run-log.js';
import { inWindow } from './window.js';
import type { WaitCause } from '../../engine/journal/live-state.js';

/** Shows what the engine reports. */
export interface RunDisplay extends Required<
  Pick<RunPorts, 'onRecord' | 'onProgress' | 'onServices' | 'onDependent' | 'onTaskProgress' | 'note'>
> {
  readonly onCause: (cause: WaitCause | null) => void;
  /** Prints a line that stays: a problem that does not affect the run, or what the run needs from a person. */
  readonly warn: (...lines: readonly string[]) => void;
  /** Leaves the last frame on the terminal. */
  readonly end: () => void;
}

/** In ms, between two lines while a gate or task waits. */
const HEARTBEAT_MS = 10_000;
const REPAINT_MS = 200;
/** A task that takes longer gets its line in a log, also if it has nothing to tell. */
const SILENCE_MS = 2000;
/** The time and the indent of a line in the log. */
const LOG_MARGIN = 11;

/** Records after which the last gate is over. */
const endsGate: readonly JournalRecord['kind'][] = [
  'step-intent',
  'step-done',
  'approval-requested',
  'task-intent',
  'task-done',
];

const nothing = (): void => undefined;
const silent = {
  onRecord: nothing,
  onProgress: nothing,
  onServices: nothing,
  onDependent: nothing,
  onTaskProgress: nothing,
  onCause: nothing,
  end: nothing,
};

export function runDisplay(
  context: CommandContext,
  writeProbe: Pick<WriteProbe, 'read'>,
  pausing: () => boolean,
): RunDisplay {
  const print = (text: string): void => context.terminal.err(`${text}\n`);
  if (context.quiet) return { ...silent, note: print, warn: context.warn };
  if (context.output === 'json') return jsonLines(context, writeProbe);
  return context.terminal.repaints && !context.verbose
    ? frames(context, writeProbe, pausing)
    : lines(context, writeProbe);
}

function frames(
  context: CommandContext,
  writeProbe: Pick<WriteProbe, 'read'>,
  pausing: () => boolean,
): RunDisplay {
  const { terminal, palette } = context;
  const log = new ShortLog();
  let state: RunState | null = null;
  let gate: GateProgress | null = null;
  let services: Services | null = null;
  let task: TaskProgress | null = null;
  let mesos: DependentReading | undefined;
  let cause: WaitCause | undefined;
  const frame = (size: WindowSize): readonly string[] => {
    if (state === null) return [];
    const view = {
      state,
      gate,
      services,
      writeProbe: writeProbe.read(),
      now: terminal.now(),
      pausing: pausing(),
      task,
      mesos,
      cause,
    };
    return liveFrame(view, size, palette);
  };
  const paint = (): void => {
    const { columns, rows } = terminal.size();
    terminal.area.show(frame({ columns, rows: areaRows(rows) }));
  };
  const timer = setInterval(paint, REPAINT_MS);
  return {
    onRecord: (record, after) => {
      // The frame shows which steps are done.
      const printed = record.kind === 'step-done' ? [] : log.add(record, after, recordLine(record, after));
      if (printed.length > 0) terminal.err(`${joinLines(inWindow(context, printed, LOG_MARGIN))}\n`);
      // An action on a host makes earlier observations obsolete.
      if (record.kind === 'step-intent' || record.kind === 'step-done') services = null;
      if (endsGate.includes(record.kind)) gate = null;
      if (after.tasks.length !== state?.tasks.length || record.kind === 'step-acted') task = null;
      state = after;
      paint();
    },
    onProgress: (progress) => {
      gate = progress;
      services = progress.services;
    },
    onServices: (observed) => {
      services = observed;
    },
    onDependent: (reading) => {
      mesos = reading;
    },
    onTaskProgress: (progress) => {
      task = progress;
    },
    onCause: (found) => {
      cause = found ?? undefined;
    },
    note: paint,
    warn: (...texts) => terminal.err(`${palette.warn(joinLines(texts))}\n`),
    end: () => {
      clearInterval(timer);
      // After such a run its report follows. The last frame has no limits: the terminal can wrap and scroll
      // it.
      const isReported = state?.status === 'finished' || state?.status === 'stopped';
      terminal.area.end(isReported ? [] : frame({ columns: Infinity, rows: Infinity }));
    },
  };
}

function lines(context: CommandContext, writeProbe: Pick<WriteProbe, 'read'>): RunDisplay {
  let lastAt = 0;
  let isFirst = true;
  /** The name of the run, while it soaks. */
  let soaking: string | null = null;
  let mesosState: DependentReading['state'] = 'led';
  const log = new ShortLog();
  let silence: NodeJS.Timeout | undefined;
  const print = (texts: readonly string[]): void => context.say(...inWindow(context, texts, LOG_MARGIN));
  const tell = (...texts: readonly string[]): void => {
    const time = clockTime(context.terminal.now());
    print([...log.release(), ...texts.map((text) => `${time}     ${text}`)]);
  };
  const beat = (text: (now: number) => string): void => {
    const now = context.terminal.now();
    if (!context.verbose && Math.abs(now - lastAt) < HEARTBEAT_MS) return;
    lastAt = now;
    tell(text(now));
  };
  return {
    ...silent,
    onRecord: (record, state) => {
      // A simulation ends before you can press Ctrl-C.
      if (isFirst && state.simulation === null) context.say(...inWindow(context, [interruptsHint]));
      isFirst = false;
      soaking = pendingSoak(state) === undefined ? null : state.run;
      lastAt = context.terminal.now();
      const line = recordLine(record, state);
      print(context.verbose ? [line ?? []].flat() : log.add(record, state, line));
      clearTimeout(silence);
      if (record.kind === 'task-intent') silence = setTimeout(() => tell(), SILENCE_MS).unref();
    },
    onProgress: (progress) => {
      if (soaking !== null && !context.verbose && allConditionsHold(progress)) return;
      beat(() => {
        const writes = writeProbe.read();
        return `${gateLine(progress)}; ${writes.held ?? writesWords(writes)}`;
      });
    },
    onDependent: (reading) => {
      if (reading.state !== mesosState) tell(mesosNowWords(reading));
      mesosState = reading.state;
    },
    onTaskProgress: (progress) => {
      if (soaking === null) return beat((now) => taskProgressText(progress, now));
      // The soak reports its progress only every few minutes.
      const text = taskProgressText(progress, context.terminal.now());
      tell(`${text}; to end the soak now: ${spell({ kind: 'approve', run: soaking })}`);
    },
    onCause: (cause) => {
      if (cause !== null) tell(...causeLines(cause));
    },
    note: (text) => context.say(...inWindow(context, [text])),
    warn: context.say,
    end: () => clearTimeout(silence),
  };
}

/** The records of the journal, and the progress between them, as JSON lines. */
function jsonLines({ terminal, verbose }: CommandContext, writeProbe: Pick<WriteProbe, 'read'>): RunDisplay {
  let lastAt = 0;
  const print = (line: object): void => {
    lastAt = terminal.now();
    terminal.err(`${JSON.stringify(line)}\n`);
  };
  const tell = (kind: string, rest: object): void =>
    print({ kind, at: new Date(terminal.now()).toISOString(), ...rest });
  const isTime = (): boolean => verbose || Math.abs(terminal.now() - lastAt) >= HEARTBEAT_MS;
  return {
    ...silent,
    onRecord: print,
    onProgress: ({ conditions, waitedMs, limitMs, heldMs, holdMs }) => {
      const gate = { conditions, waitedMs, limitMs, heldMs, holdMs };
      if (isTime()) tell('gate-waits', { gate, writeProbe: writeProbe.read() });
    },
    onTaskProgress: (progress) => {
      if (isTime()) tell('task-progress', { progress });
    },
    onCause: (cause) => tell('cause', { cause }),
    note: (text) => tell('note', { text }),
    warn: (...texts) => tell('warning', { text: texts.join('\n') }),
  };
}

/** The line of a record; null: logs leave it out. Events within a stage are indented. */
export function recordLine(record: JournalRecord, state: RunState): string | null {
  const message = eventMessage(record, state);
  const { level } = eventRegistry[record.kind];
  const indent = level === 'detail' || level === 'warning' ? '  ' : '';
  return message === null ? null : `${clock(record.at)} ${indent}${message}`;
}
