// Follows a run: receives the records of its journal, and computes the state as the engine does.

import type { JournalRecord } from '../src/engine/journal/events.js';
import type { LiveReading } from '../src/engine/journal/live-state.js';
import { foldJournal } from '../src/engine/journal/fold-journal.js';
import type { RunState } from '../src/engine/journal/run-state.js';
import { type MemberReports, type PageAvailability, pulseMs } from '../src/output/dashboard/page-source.js';
import type { RunReport } from '../src/output/report/report.js';
import type { PlanDraft } from '../src/output/dashboard/plan-draft.js';
import { type PlatformTraits, registerPlatforms } from '../src/planner/platform-traits.js';
import { eventMessage } from '../src/engine/journal/event-registry.js';

/** What the server sends beside the records. */
export interface Presence {
  readonly run: string;
  readonly generation: number;
  readonly version: string;
  readonly readOnly: boolean;
  /** The command that serves this page again. */
  readonly restart: string;
  /** The server's clock minus this machine's, in ms. */
  readonly aheadMs: number;
  readonly live: LiveReading | null;
  /** The state of the members, while no process works on the run. */
  readonly members: MemberReports | null;
  readonly damage: string | null;
  /** A plan that was not started; null for a run. */
  readonly draft: PlanDraft | null;
}

/** One line of the log. */
export interface LogLine {
  readonly record: JournalRecord;
  readonly sentence: string;
}

/** Everything that the page shows. */
export interface Feed {
  readonly records: readonly JournalRecord[];
  readonly state: RunState | null;
  readonly log: readonly LogLine[];
  readonly presence: Presence | null;
  /** Whether the server answers. */
  readonly link: 'open' | 'lost' | 'refused';
  /** When the server was last heard, by this machine's clock. */
  readonly heardAt: number;
}

/** What the panels of a run show. `now`: the server's clock, ms since the epoch. */
export interface RunView {
  readonly state: RunState;
  readonly records: readonly JournalRecord[];
  readonly presence: Presence;
  readonly live: LiveReading | null;
  readonly measured: PageAvailability;
  readonly report: RunReport;
  readonly now: number;
  /** Whether the server is silent. `now` then stands still. */
  readonly isStale: boolean;
  /** Whether a process works on the run and accepts approvals. */
  readonly isAlive: boolean;
  /** The members for which the run has stopped, if they serve again. */
  readonly returned: readonly string[];
}

/** The token of this page's address. */
const token: string = new URLSearchParams(location.search).get('token') ?? '';

/** A browser has six connections for one server. Hidden pages hold none, and poll instead. */
const HIDDEN_LOOK_MS = 4000;
const RETRY_MS = 1500;
/** A server that is silent for so long counts as lost, also if its connection stays open. */
const SILENCE_MS = 5 * pulseMs;

const empty: Feed = { records: [], state: null, log: [], presence: null, link: 'open', heardAt: 0 };
let feed: Feed = empty;
let arrived: JournalRecord[] = [];
let listener: (feed: Feed) => void = () => undefined;
let stream: EventSource | null = null;
let timer: number | undefined;
let notifyTimer: number | undefined;

/** Starts. Calls `onChange` with the whole state, a few times a second at most. */
export function follow(onChange: (feed: Feed) => void): void {
  listener = onChange;
  document.addEventListener('visibilitychange', connect);
  connect();
}

function change(part: Partial<Feed>): void {
  feed = { ...feed, ...part };
  notifyTimer ??= window.setTimeout(() => {
    notifyTimer = undefined;
    listener(feed);
  }, 30);
}

function connect(): void {
  window.clearTimeout(timer);
  stream?.close();
  takeArrived();
  stream = null;
  if (document.hidden) {
    void lookHidden();
    return;
  }
  const query = new URLSearchParams({ token, after: String(feed.records.length - 1) });
  const opened = new EventSource(`api/events?${query.toString()}`);
  stream = opened;
  awaitNews();
  opened.addEventListener('record', awaitNews);
  for (const name of ['live', 'pulse'])
    opened.addEventListener(name, () => {
      awaitNews();
      change({ link: 'open', heardAt: Date.now() });
    });
  opened.addEventListener('begin', (event) => {
    const { next, platforms } = parsed(event.data, isBegin) ?? { next: 0, platforms: [] };
    registerPlatforms(platforms);
    takeArrived();
    if (next !== feed.records.length) startAnew(next);
  });
  opened.addEventListener('record', (event) => {
    const record = parsed(event.data, isRecord);
    if (record === null) return;
    // A long journal comes as many events. They are taken together, because each `take` copies the state.
    if (arrived.push(record) === 1) window.setTimeout(takeArrived, 30);
  });
  opened.addEventListener('live', (event) => {
    const message = parsed(event.data, isMessage);
    if (message === null) return;
    takeArrived();
    change({ presence: presenceOf(message) });
  });
  opened.addEventListener('error', () => {
    change({ link: 'lost' });
    // The browser reconnects by itself, except after a refusal.
    if (opened.readyState !== EventSource.CLOSED) return;
    window.clearTimeout(timer);
    timer = window.setTimeout(() => void checkRefused(), RETRY_MS);
  });
}

function awaitNews(): void {
  window.clearTimeout(timer);
  timer = window.setTimeout(() => {
    change({ link: 'lost' });
    connect();
  }, SILENCE_MS);
}

async function checkRefused(): Promise<void> {
  const answer = await request('api/run?after=999999999').catch(() => null);
  if (answer?.status === 403) change({ link: 'refused' });
  else connect();
}

async function lookHidden(): Promise<void> {
  try {
    const answer = await request(`api/run?after=${feed.records.length - 1}`);
    const message: unknown = await answer.json();
    if (isMessage(message)) {
      registerPlatforms(message.platforms);
      const other = feed.presence !== null && feed.presence.generation !== message.generation;
      if (other) startAnew(0);
      else if (hasRecords(message)) take(message.records);
      change({ presence: presenceOf(message), link: 'open', heardAt: Date.now() });
    }
  } catch {
    change({ link: 'lost' });
  }
  if (document.hidden) timer = window.setTimeout(() => void lookHidden(), HIDDEN_LOOK_MS);
}

/** The server has another journal, or a shorter one: forget everything. */
function startAnew(next: number): void {
  feed = { ...feed, records: [], state: null, log: [] };
  if (next !== 0) connect();
}

function takeArrived(): void {
  const records = arrived;
  arrived = [];
  if (records.length > 0) take(records);
}

function take(records: readonly JournalRecord[]): void {
  let { state } = feed;
  const known = [...feed.records];
  const log = [...feed.log];
  let folded = known.length;
  const fold = (): void => {
    state = foldJournal(known.slice(folded), state);
    folded = known.length;
  };
  for (const record of records) {
    if (record.seq !== known.length) continue;
    known.push(record);
    // Sentences need only the plan.
    if (record.kind === 'run-started' || record.kind === 'rollback-started') fold();
    const sentence = state && eventMessage(record, state);
    if (sentence !== null) log.push({ record, sentence });
  }
  fold();
  change({ state, records: known, log });
}

/** A request with the token. */
export function request(path: string, body?: object): Promise<Response> {
  return fetch(path, {
    headers: { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' },
    // oxlint-disable-next-line no-restricted-properties -- withLimit needs Node
    signal: AbortSignal.timeout(SILENCE_MS),
    ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }),
  });
}

interface ServerMessage extends Omit<Presence, 'aheadMs'> {
  readonly now: number;
  /** Register them before `take`: the sentence of a record can depend on its platform. */
  readonly platforms: readonly PlatformTraits[];
}

function presenceOf({ now, ...rest }: ServerMessage): Presence {
  return { ...rest, aheadMs: now - Date.now() };
}

/** The server has the same version as this page, so its data needs no full check. */
function parsed<Value>(text: unknown, is: (value: unknown) => value is Value): Value | null {
  const value: unknown = typeof text === 'string' ? JSON.parse(text) : null;
  return is(value) ? value : null;
}

function isBegin(value: unknown): value is Pick<ServerMessage, 'platforms'> & { readonly next: number } {
  return typeof value === 'object' && value !== null && 'next' in value && typeof value.next === 'number';
}

function isRecord(value: unknown): value is JournalRecord {
  return typeof value === 'object' && value !== null && 'seq' in value && 'kind' in value;
}

function isMessage(value: unknown): value is ServerMessage {
  return typeof value === 'object' && value !== null && 'generation' in value && 'live' in value;
}

function hasRecords(value: unknown): value is { readonly records: readonly JournalRecord[] } {
  return typeof value === 'object' && value !== null && 'records' in value && Array.isArray(value.records);
}
