// What the files of one replica of a Mesos log hold (src/messages/log.proto and src/log/leveldb.cpp in Mesos). Pure.
//
// For each change, Mesos appends its whole state, and then truncates the log to that entry (src/state/log.cpp). So only
// the last appended entry counts. Positions that the replica has missed before it do no harm.

import { ByteCursor } from './byte-cursor.js';
import { levelDbValues } from './leveldb.js';

export type ReplicaState =
  | { readonly kind: 'empty' }
  /** `position` and `proposal`: of the last appended entry. Both are 0 in a log without one. */
  | { readonly kind: 'whole'; readonly position: number; readonly proposal: number }
  /** It votes, but has a truncation without the entry before it. Copies of it would start with an empty state. */
  | { readonly kind: 'incomplete'; readonly reason: string }
  | { readonly kind: 'damaged'; readonly reason: string };

const recordFields = { action: 3, metadata: 4 };
const actionFields = { position: 1, performed: 3, nop: 6, append: 7, truncate: 8 };
const statuses = { voting: 1, recovering: 2 };

/** `files`: the content of its folder, by name. */
export function replicaStateIn(files: ReadonlyMap<string, Buffer>): ReplicaState {
  if (files.size === 0) return { kind: 'empty' };
  try {
    return stateOfRecords(levelDbValues(files).map(messageIn));
  } catch (error) {
    if (error instanceof RangeError) return { kind: 'damaged', reason: error.message };
    throw error;
  }
}

function stateOfRecords(records: readonly Message[]): ReplicaState {
  const [status] = partsIn(records, recordFields.metadata).map((metadata) => numberAt(metadata, 1));
  if (status === statuses.recovering)
    return { kind: 'damaged', reason: 'it was still copying from the others' };
  if (status !== statuses.voting) return { kind: 'empty' };
  const actions = partsIn(records, recordFields.action);
  const [last = { position: 0, proposal: 0 }] = actions
    .filter((action) => action.has(actionFields.append))
    .map((action) => ({
      position: numberAt(action, actionFields.position),
      proposal: numberAt(action, actionFields.performed),
    }))
    .sort((a, b) => b.position - a.position);
  const missed = actions.flatMap(truncationsBy).find((to) => to > last.position);
  return missed === undefined
    ? { kind: 'whole', ...last }
    : {
        kind: 'incomplete',
        reason: `it has missed the write at position ${missed}, which replaces all earlier ones`,
      };
}

/**
 * The first position that an action keeps, if it truncates the log. Since Mesos 1.5, a tombstone does that too: a replica gets
 * one for a position that the others have truncated (`LevelDBStorage::persist`).
 */
function truncationsBy(action: Message): readonly number[] {
  const isTombstone = partsIn([action], actionFields.nop).some((nop) => numberAt(nop, 1) === 1);
  return isTombstone
    ? [numberAt(action, actionFields.position) + 1]
    : partsIn([action], actionFields.truncate).map((truncate) => numberAt(truncate, 1));
}

/** A message of Protocol Buffers, by field number. Those of the log have only whole numbers and bytes. */
type Message = ReadonlyMap<number, number | Buffer>;

function messageIn(bytes: Buffer): Message {
  const message = new Map<number, number | Buffer>();
  for (const cursor = new ByteCursor(bytes); !cursor.isAtEnd();) {
    const tag = cursor.varint();
    message.set(tag >> 3, tag % 8 === 0 ? cursor.varint() : cursor.sized());
  }
  return message;
}

function numberAt(message: Message, field: number): number {
  const value = message.get(field);
  return typeof value === 'number' ? value : 0;
}

function partsIn(messages: readonly Message[], field: number): readonly Message[] {
  return messages
    .map((message) => message.get(field))
    .filter((part) => typeof part === 'object')
    .map(messageIn);
}
