// The server of the dashboard: its files, the run as a document and as a stream, and approvals.

import { Hono } from 'hono';
import { type SSEStreamingApi, streamSSE } from 'hono/streaming';
import * as z from 'zod';
import { foldJournal } from '../../engine/journal/fold-journal.js';
import { registeredPlatforms } from '../../planner/platform-traits.js';
import { checkPlace, checkToken, type PageGuard } from './page-guard.js';
import { type PageMoment, type PageSource, pulseMs } from './page-source.js';

/** The files of the page by name. */
export type PageFiles = ReadonlyMap<string, { readonly type: string; readonly body: string }>;

export interface PageOptions {
  readonly source: PageSource;
  readonly guard: PageGuard;
  readonly files: PageFiles;
  /** Whether approvals are refused. */
  readonly readOnly: boolean;
  readonly version: string;
  /** The command that serves this page again. */
  readonly restart: () => string;
  /** ms since the epoch. */
  readonly now: () => number;
  /** The address of the client. */
  readonly cameFrom: (request: Request) => string;
}

/** The body of a request that decides about an approval. */
export const postedDecisionSchema = z.object({
  id: z.string().min(1).max(200),
  by: z.string().trim().min(1).max(100),
  approved: z.boolean().default(true),
});

/** The application. It has no state, so any number of pages can use it. */
export function pageApp(options: PageOptions): Hono {
  const { source, guard, files, readOnly } = options;
  const app = new Hono();
  app.use(checkPlace(guard));
  for (const [name, { type, body }] of files) {
    app.get(name === 'index.html' ? '/' : `/${name}`, (context) =>
      context.body(body, 200, { 'Content-Type': type }),
    );
  }
  app.use('/api/*', checkToken(guard));
  app.get('/api/run', (context) => context.json(runDocument(options, context.req.query('after'))));
  app.get('/api/events', (context) => {
    const after = context.req.header('last-event-id') ?? context.req.query('after');
    return streamSSE(context, (stream) => streamRecords(stream, options, seqOf(after)));
  });
  app.get('/api/availability', (context) => context.json(source.availability()));
  app.post('/api/approve', async (context) => {
    if (readOnly) return context.json({ error: 'This page is read-only.' }, 403);
    const parsed = postedDecisionSchema.safeParse(await context.req.json().catch(() => null));
    if (!parsed.success)
      return context.json({ error: 'The request must have the fields id, by and approved.' }, 400);
    const { id, by, approved } = parsed.data;
    if (!source.read().records.some((record) => record.kind === 'approval-requested' && record.id === id))
      return context.json({ error: `No approval ${id} is pending.` }, 404);
    try {
      const from = options.cameFrom(context.req.raw);
      const error = await source.decide(id, { approved, by, via: 'dashboard', from });
      return error === null ? context.json({ left: true }) : context.json({ error }, 409);
    } catch (error) {
      return context.json({ error: `The decision could not be saved: ${String(error)}` }, 500);
    }
  });
  return app;
}

/** A sequence number; -1: none. */
function seqOf(text: string | undefined): number {
  // oxlint-disable-next-line no-restricted-properties -- a parameter of a request
  return text !== undefined && /^\d{1,9}$/.test(text) ? Number(text) : -1;
}

/** What pages and scripts get with the records. */
function present({ readOnly, version, restart, now, source }: PageOptions, moment: PageMoment): object {
  const { live, members = null, damage, generation, draft = null } = moment;
  const platforms = registeredPlatforms();
  return {
    run: source.run,
    generation,
    version,
    readOnly,
    restart: restart(),
    now: now(),
    platforms,
    live,
    members,
    damage,
    draft,
  };
}

/** `succession.run/1`: the state with all records, or the records after `after`. */
function runDocument(options: PageOptions, after: string | undefined): object {
  const moment = options.source.read();
  const records = moment.records.slice(seqOf(after) + 1);
  const state = after === undefined ? { state: foldJournal(moment.records) } : {};
  return { schema: 'succession.run/1', ...present(options, moment), ...state, records };
}

/** Sends all records after `after`, then new ones, until the client disconnects. The id of an event is the `seq` of its record. */
async function streamRecords(stream: SSEStreamingApi, options: PageOptions, after: number): Promise<void> {
  const { source } = options;
  const disconnected = new Promise<void>((resolve) => {
    stream.onAbort(resolve);
  });
  let { generation, records } = source.read();
  // The id is from another journal: start from the first record.
  let next = after >= records.length ? 0 : after + 1;
  let sent: PageMoment | null = null;
  // The page needs the platforms to read the records, and the event `live` comes only after them.
  const begin = (): Promise<void> =>
    stream.writeSSE({ event: 'begin', data: JSON.stringify({ next, platforms: registeredPlatforms() }) });
  await begin();
  while (!stream.aborted) {
    const change = source.changed();
    const moment = source.read();
    if (moment.generation !== generation) {
      generation = moment.generation;
      next = 0;
      await begin();
    }
    ({ records } = moment);
    for (; next < records.length && !stream.aborted; next += 1)
      await stream.writeSSE({ event: 'record', id: String(next), data: JSON.stringify(records[next]) });
    if (
      sent?.live !== moment.live ||
      sent.members !== moment.members ||
      sent.damage !== moment.damage ||
      sent.generation !== generation
    )
      await stream.writeSSE({ event: 'live', data: JSON.stringify(present(options, moment)) });
    sent = moment;
    let timer: NodeJS.Timeout | undefined;
    const pulse = new Promise<'pulse'>((resolve) => {
      timer = setTimeout(() => resolve('pulse'), pulseMs);
    });
    const reason = await Promise.race([change, disconnected, pulse]);
    clearTimeout(timer);
    if (reason === 'pulse' && !stream.aborted) await stream.writeSSE({ event: 'pulse', data: '{}' });
  }
}
