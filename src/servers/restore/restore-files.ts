// The files of a restore in the folder of its run. Unlike the journal, they have values, so only their owner can read them.
//
// Each has one JSON value in each line, and the first line names its format.

import { createReadStream } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import * as z from 'zod';
import { jsonIn } from '../../model/json-text.js';
import { slicesOf } from '../../model/slices.js';
import { type ClientWrite, clientWriteSchema } from '../../planner/restore/restore.js';
import type { FullZnode } from '../storage/tree/read-znodes.js';
import type { RunKey } from './check-rights.js';
import type { Batch } from './plan-batches.js';
import type { ZnodeWork } from './plan-changes.js';

export function restoreFiles(folder: string) {
  return {
    /** All that the run writes. So it needs no source after its start. It deletes this file at its end. */
    writes: join(folder, 'restore-writes.jsonl'),
    /** What clients have written meanwhile. */
    clientWrites: join(folder, 'restore-clients.jsonl'),
    /** The values from before `--overwrite`. It is a source for another restore. */
    overwritten: join(folder, 'overwritten.jsonl'),
  };
}

/** The file is missing, cut off or damaged. The message has none of its content. */
export class RestoreFileError extends Error {}

export interface RestoreWrites {
  readonly key: RunKey | null;
  readonly work: readonly ZnodeWork[];
  readonly batches: readonly Batch[];
}

/** `batch`: the first transaction that leaves the znode to the client. */
export type NotedClientWrite = ClientWrite & { readonly batch: number };

const formats = {
  writes: 'succession.restore-writes/10',
  clientWrites: 'succession.restore-clients/10',
  overwritten: 'succession.overwritten/10',
} as const;

const count = z.int().min(0);
const znodeFields = {
  path: z.string().regex(/^(?:\/[^/]+)*$/),
  value: z
    .base64()
    .transform((text) => Buffer.from(text, 'base64'))
    .nullable(),
  acl: z.array(z.object({ permissions: z.int32(), scheme: z.string(), id: z.string() })),
  life: z.union([
    z.object({ kind: z.enum(['persistent', 'container']) }),
    z.object({ kind: z.literal('ttl'), ms: count }),
  ]),
};
const overwrittenSchema = z.object({ ...znodeFields, version: z.int32(), counter: z.int32() });
const writesLineSchema = z.discriminatedUnion('line', [
  z.object({ line: z.literal('key'), login: z.string(), id: z.string() }),
  z.object({
    line: z.literal('znode'),
    ...znodeFields,
    present: z
      .object({
        version: z.int32(),
        mzxid: z
          .string()
          .regex(/^-?\d{1,19}$/)
          .transform(BigInt),
      })
      .nullable(),
    sets: count,
    counts: count,
  }),
  z.object({
    line: z.literal('batch'),
    writes: z.array(
      z.discriminatedUnion('kind', [
        z.object({ kind: z.literal('create'), znode: count }),
        z.object({ kind: z.literal('set'), znode: count, version: z.int32(), times: count }),
        z.object({ kind: z.literal('count'), znode: count, times: count }),
      ]),
    ),
  }),
]);

const withText = (znode: FullZnode | ZnodeWork): object => ({
  ...znode,
  value: znode.value?.toString('base64') ?? null,
});

export function saveWrites(file: string, { key, work, batches }: RestoreWrites): Promise<void> {
  const lines = [
    ...(key === null ? [] : [() => ({ line: 'key', ...key })]),
    ...work.map((one) => () => ({
      line: 'znode',
      ...withText(one),
      present: one.present && { ...one.present, mzxid: String(one.present.mzxid) },
    })),
    ...batches.map((writes) => () => ({ line: 'batch', writes })),
  ];
  return saveLines(file, formats.writes, lines, (line) => line());
}

export async function loadWrites(file: string): Promise<RestoreWrites> {
  const lines = await loadLines(file, formats.writes, writesLineSchema);
  return {
    key: lines.find((one) => one.line === 'key') ?? null,
    work: lines.filter((one) => one.line === 'znode'),
    batches: lines.flatMap((one) => (one.line === 'batch' ? [one.writes] : [])),
  };
}

export function saveClientWrites(file: string, writes: readonly NotedClientWrite[]): Promise<void> {
  return saveLines(file, formats.clientWrites, writes, (write) => write);
}

export function loadClientWrites(file: string): Promise<readonly NotedClientWrite[]> {
  return loadLines(file, formats.clientWrites, clientWriteSchema.extend({ batch: count }));
}

export function saveOverwritten(file: string, znodes: readonly FullZnode[]): Promise<void> {
  return saveLines(file, formats.overwritten, znodes, withText);
}

export function loadOverwritten(file: string): Promise<readonly FullZnode[]> {
  return keptValuesIn(file, createReadStream(file));
}

/** `file` names the chunks in messages. */
export function keptValuesIn(file: string, chunks: AsyncIterable<Buffer>): Promise<readonly FullZnode[]> {
  return loadLines(file, formats.overwritten, overwrittenSchema, Readable.from(chunks));
}

/** False also if it can't be read. */
export async function hasOverwrittenValues(file: string): Promise<boolean> {
  const start = Buffer.from(`{"schema":"${formats.overwritten}"`);
  try {
    for await (const chunk of createReadStream(file, { start: 0, end: start.length - 1 }))
      return Buffer.isBuffer(chunk) && start.equals(chunk);
  } catch {
    // The reader of archives names the cause.
  }
  return false;
}

/** After a crash, the file is either the former one or the whole new one. */
async function saveLines<Item>(
  file: string,
  schema: string,
  items: readonly Item[],
  lineOf: (item: Item) => object,
): Promise<void> {
  const draft = await open(`${file}.new`, 'w', 0o600);
  try {
    await draft.appendFile(`${JSON.stringify({ schema, lines: items.length })}\n`);
    for (const some of slicesOf(items, 200))
      await draft.appendFile(some.map((item) => `${JSON.stringify(lineOf(item))}\n`).join(''));
    await draft.sync();
  } finally {
    await draft.close();
  }
  await rename(`${file}.new`, file);
  const folder = await open(dirname(file));
  try {
    await folder.sync();
  } finally {
    await folder.close();
  }
}

/** Throws {@link RestoreFileError}. */
async function loadLines<Line>(
  file: string,
  schema: string,
  lineSchema: z.ZodType<Line>,
  input: Readable = createReadStream(file),
): Promise<readonly Line[]> {
  const headSchema = z.object({ schema: z.literal(schema), lines: count });
  const lines: Line[] = [];
  let announced: number | undefined;
  try {
    for await (const text of createInterface({ input, crlfDelay: Infinity })) {
      const value = jsonIn(text);
      if (announced === undefined) announced = headSchema.parse(value).lines;
      else lines.push(lineSchema.parse(value));
    }
  } catch (error) {
    const line = announced === undefined ? 1 : lines.length + 2;
    const isSystem = error instanceof Error && 'code' in error;
    throw new RestoreFileError(isSystem ? error.message : `${file} is damaged in line ${line}`);
  } finally {
    input.destroy();
  }
  if (lines.length !== announced)
    throw new RestoreFileError(`${file} is cut off after ${lines.length + 1} lines`);
  return lines;
}
