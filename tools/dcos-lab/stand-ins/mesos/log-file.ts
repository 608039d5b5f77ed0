// A replica on disk.

import {
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { isRecord, numberOf, parseJson, textOf, type JsonRecord } from '../web/json.js';
import { levelDbFiles } from './leveldb-files.js';
import {
  apply,
  emptyReplica,
  type LogEntry,
  type LogRecord,
  type LogStatus,
  type Replica,
} from './replica.js';

export interface StoredReplica {
  readonly replica: Replica;
  /** Returns when the records are on disk. */
  store(records: readonly LogRecord[]): void;
}

const statuses: readonly LogStatus[] = ['EMPTY', 'STARTING', 'VOTING', 'RECOVERING'];

/** Opens `<folder>/log.jsonl`, with one record per line. Without the folder, the replica is `EMPTY`. */
export function openReplica(folder: string): StoredReplica {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, 'log.jsonl');
  const replica = emptyReplica();
  const file = openSync(path, 'a');
  for (const line of readFileSync(path, 'utf8').split('\n')) {
    // The last line can be incomplete. The replica did not answer before it was complete.
    const record = recordFrom(parseJson(line));
    if (record !== null) apply(replica, record);
  }
  process.once('exit', () => closeSync(file));
  mirror(folder, replica);
  return {
    replica,
    store: (records) => {
      if (records.length === 0) return;
      writeSync(file, records.map((record) => `${JSON.stringify(record)}\n`).join(''));
      fsyncSync(file);
      for (const record of records) apply(replica, record);
      mirror(folder, replica);
    },
  };
}

/** Only `succession recover` reads these files. */
function mirror(folder: string, { status, entries }: Replica): void {
  const last = [...entries.values()]
    .filter(({ value }) => value !== '')
    .sort((a, b) => a.position - b.position)
    .slice(-1);
  for (const [name, bytes] of levelDbFiles([{ status }, ...last.map((entry) => ({ entry }))])) {
    const draft = join(folder, '..', 'draft');
    writeFileSync(draft, bytes);
    renameSync(draft, join(folder, name));
  }
}

function recordFrom(value: unknown): LogRecord | null {
  if (!isRecord(value)) return null;
  const status = statuses.find((name) => name === value['status']);
  if (status !== undefined) return { status };
  if (typeof value['promised'] === 'number') return { promised: value['promised'] };
  const { entry } = value;
  return isRecord(entry) ? { entry: entryFrom(entry) } : null;
}

/** An entry in the file and in messages. */
export function entryFrom(record: JsonRecord): LogEntry {
  const { performed } = record;
  return {
    position: numberOf(record, 'position', 0),
    promised: numberOf(record, 'promised', 0),
    performed: typeof performed === 'number' ? performed : null,
    value: textOf(record, 'value'),
    learned: record['learned'] === true,
  };
}
