// The files of a restore in the folder of its run. Unlike the journal, they have values, so only their owner can read them.
//
// Each has one JSON value in each line, and the first line names its format.

import { createReadStream } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import * as z from 'zod';
import { firstEqual } from '../../model/first-equal.js';
import { jsonIn } from '../../model/json-text.js';
import { type ClientWrite, clientWriteSchema } from '../../planner/restore/restore.js';
import type { RunKey } from './check-rights.js';
import type { Batch } from './plan-batches.js';
import type { ZnodeWork } from './plan-changes.js';
import type { SourceZnode } from './wanted-znodes.js';

export function restoreFiles(folder: string) {
  return {
    /** All that the run writes. So it needs no source after its start. It deletes this file at its end. */
    writes: join(folder, 'restore-writes.jsonl'),
    /** What clients have written meanwhile. */
    clientWrites: join(folder, 'restore-clients.jsonl'),
    /** The values and access lists from before `--overwrite`. It is a source for another restore. */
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

/** The first of each is written, and all are read. Version 11 has the changes of access lists. */
const formats = {
  writes: ['succession.restore-writes/11', 'succession.restore-writes/10'],
  clientWrites: ['succession.restore-clients/10'],
  overwritten: ['succession.overwritten/11', 'succession.overwritten/10'],
} as const;

type Format = (typeof formats)[keyof typeof formats];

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
const overwrittenSchema = z
  .object({
    ...znodeFields,
    version: z.int32(),
    counter: z.int32(),
    /** What the run has overwritten. */
    part: z.enum(['value', 'acl', 'both']).default('value'),
  })
  .transform(({ part, ...znode }): SourceZnode => (part === 'both' ? znode : { ...znode, only: part }));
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
    counter: z.number().optional(),
    aclChange: z.object({ when: z.enum(['first', 'last']), version: z.int32() }).optional(),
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

const withText = (znode: SourceZnode | ZnodeWork): object => ({
  ...znode,
  value: znode.value?.toString('base64') ?? null,
});

/** `onSaved` gets the number of the lines so far, and of all. */
export function saveWrites(
  file: string,
  { key, work, batches }: RestoreWrites,
  onSaved?: (done: number, total: number) => void,
): Promise<void> {
  function* lines(): Generator<object> {
    if (key !== null) yield { line: 'key', ...key };
    for (const one of work)
      yield {
        line: 'znode',
        ...withText(one),
        present: one.present && { ...one.present, mzxid: String(one.present.mzxid) },
      };
    for (const writes of batches) yield { line: 'batch', writes };
  }
  return saveLines(
    file,
    formats.writes,
    lines(),
    Number(key !== null) + work.length + batches.length,
    onSaved,
  );
}

export async function loadWrites(file: string): Promise<RestoreWrites> {
  const writes: { key: RunKey | null; work: ZnodeWork[]; batches: Batch[] } = {
    key: null,
    work: [],
    batches: [],
  };
  const [aclOf, lifeOf] = [firstEqual<ZnodeWork['acl']>(), firstEqual<ZnodeWork['life']>()];
  await forEachLine(file, formats.writes, writesLineSchema, (one) => {
    if (one.line === 'key') writes.key = one;
    else if (one.line === 'batch') writes.batches.push(one.writes);
    else {
      const { path, present, value, sets, counts, counter, aclChange } = one;
      writes.work.push({
        path,
        present,
        value,
        acl: aclOf(one.acl),
        life: lifeOf(one.life),
        sets,
        counts,
        counter,
        aclChange,
      });
    }
  });
  return writes;
}

export function saveClientWrites(file: string, writes: readonly NotedClientWrite[]): Promise<void> {
  return saveLines(file, formats.clientWrites, writes, writes.length);
}

export async function loadClientWrites(file: string): Promise<readonly NotedClientWrite[]> {
  const writes: NotedClientWrite[] = [];
  await forEachLine(file, formats.clientWrites, clientWriteSchema.extend({ batch: count }), (one) =>
    writes.push(one),
  );
  return writes;
}

export function saveOverwritten(file: string, znodes: readonly SourceZnode[]): Promise<void> {
  function* lines(): Generator<object> {
    for (const { only = 'both', ...znode } of znodes) yield { ...withText(znode), part: only };
  }
  return saveLines(file, formats.overwritten, lines(), znodes.length);
}

export function loadOverwritten(file: string): Promise<readonly SourceZnode[]> {
  return keptValuesIn(file, createReadStream(file));
}

/** `file` names the chunks in messages. */
export async function keptValuesIn(
  file: string,
  chunks: AsyncIterable<Buffer>,
): Promise<readonly SourceZnode[]> {
  const znodes: SourceZnode[] = [];
  await forEachLine(
    file,
    formats.overwritten,
    overwrittenSchema,
    (one) => znodes.push(one),
    Readable.from(chunks),
  );
  return znodes;
}

/** False also if it can't be read. */
export async function hasOverwrittenValues(file: string): Promise<boolean> {
  const start = Buffer.from('{"schema":"succession.overwritten/');
  try {
    for await (const chunk of createReadStream(file, { start: 0, end: start.length - 1 }))
      return Buffer.isBuffer(chunk) && start.equals(chunk);
  } catch {
    // The reader of archives names the cause.
  }
  return false;
}

/** After a crash, the file is either the former one or the whole new one. */
async function saveLines(
  file: string,
  [schema]: Format,
  lines: Iterable<object>,
  total: number,
  onSaved?: (done: number, total: number) => void,
): Promise<void> {
  const draft = await open(`${file}.new`, 'w', 0o600);
  try {
    let [text, done] = [`${JSON.stringify({ schema, lines: total })}\n`, 0];
    for (const line of lines) {
      text += `${JSON.stringify(line)}\n`;
      done += 1;
      if (text.length < 65_536) continue;
      await draft.appendFile(text);
      text = '';
      onSaved?.(done, total);
    }
    await draft.appendFile(text);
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
async function forEachLine<Line>(
  file: string,
  schemas: Format,
  lineSchema: z.ZodType<Line>,
  visit: (line: Line) => void,
  input: Readable = createReadStream(file),
): Promise<void> {
  const headSchema = z.object({ schema: z.enum(schemas), lines: count });
  let lines = 0;
  let announced: number | undefined;
  try {
    for await (const text of createInterface({ input, crlfDelay: Infinity })) {
      const value = jsonIn(text);
      if (announced === undefined) announced = headSchema.parse(value).lines;
      else {
        visit(lineSchema.parse(value));
        lines += 1;
      }
    }
  } catch (error) {
    const line = announced === undefined ? 1 : lines + 2;
    const isSystem = error instanceof Error && 'code' in error;
    throw new RestoreFileError(isSystem ? error.message : `${file} is damaged in line ${line}`);
  } finally {
    input.destroy();
  }
  if (lines !== announced) throw new RestoreFileError(`${file} is cut off after ${lines + 1} lines`);
}
