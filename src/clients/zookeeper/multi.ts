// Several writes as one transaction (`MultiOperationRecord`, from 3.4). Either all of them happen, or none.

import { encodeAcl, type NodeAcl } from './client.js';
import type { Connection } from './connection.js';
import { errorOfReply, type ZooKeeperErrorCode } from './error.js';
import { encodeBytes, encodeInt, encodeLong, encodeText, type JuteReader } from './jute.js';

/** A server before 3.5.3 closes the connection after a `container` or a `ttl`. */
export type LastingKind =
  { readonly kind: 'persistent' | 'container' } | { readonly kind: 'ttl'; readonly ms: number };

export type MultiPart = { readonly path: string } & (
  | {
      readonly kind: 'create';
      readonly value: Buffer | null;
      readonly acl: NodeAcl;
      readonly life: LastingKind;
    }
  | { readonly kind: 'set'; readonly value: Buffer | null; readonly version: number }
  | { readonly kind: 'delete' | 'check'; readonly version: number }
);

/** `index`: that of the first part which the server has refused. */
export type MultiEnd =
  | { readonly kind: 'done' }
  | { readonly kind: 'refused'; readonly index: number; readonly code: ZooKeeperErrorCode };

/** `ZooDefs.OpCode`, and the flags of `CreateMode`. */
const operations = { delete: 2, set: 5, check: 13, multi: 14, error: -1 } as const;
const creations = {
  persistent: { operation: 1, flags: 0 },
  container: { operation: 19, flags: 4 },
  ttl: { operation: 21, flags: 5 },
} as const;

const headerBytes = 9;

function header(operation: number, isEnd = false): Buffer {
  const bytes = Buffer.alloc(headerBytes, 0xff);
  bytes.writeInt32BE(operation);
  bytes[4] = Number(isEnd);
  return bytes;
}

const encodeValue = (value: Buffer | null): Buffer => (value === null ? encodeInt(-1) : encodeBytes(value));

function encodePart(part: MultiPart): readonly Buffer[] {
  const path = encodeText(part.path);
  switch (part.kind) {
    case 'create': {
      const { value, acl, life } = part;
      const { operation, flags } = creations[life.kind];
      const ttl = life.kind === 'ttl' ? [encodeLong(BigInt(life.ms))] : [];
      return [header(operation), path, encodeValue(value), encodeAcl(acl), encodeInt(flags), ...ttl];
    }
    case 'set':
      return [header(operations.set), path, encodeValue(part.value), encodeInt(part.version)];
    case 'delete':
    case 'check':
      return [header(operations[part.kind]), path, encodeInt(part.version)];
  }
}

/** What the part adds to a request. It adds no more to the transaction in the logs. */
export function multiPartBytes(part: MultiPart): number {
  // A header, the length of the path, and a version or the flags.
  const always = headerBytes + 8 + Buffer.byteLength(part.path);
  if (!('value' in part)) return always;
  const withValue = always + 4 + (part.value?.length ?? 0);
  if (part.kind === 'set') return withValue;
  const ofAcl = part.acl.reduce((sum, { scheme, id }) => sum + 12 + Buffer.byteLength(scheme + id), 4);
  return withValue + ofAcl + (part.life.kind === 'ttl' ? 8 : 0);
}

/** Rejects with a `ZooKeeperError` only if the server has not judged the parts. */
export async function writeAtOnce(connection: Connection, parts: readonly MultiPart[]): Promise<MultiEnd> {
  // A restore repeats one part hundreds of times.
  const encoded = new Map([...new Set(parts)].map((part) => [part, Buffer.concat(encodePart(part))]));
  const body = Buffer.concat([
    ...parts.flatMap((part) => encoded.get(part) ?? []),
    header(operations.error, true),
  ]);
  return (await connection.request(operations.multi, [body], 'multi', endIn)).value;
}

/** After a refusal, each result is an error. Those before the refused part have the number 0. */
function endIn(answer: JuteReader): MultiEnd {
  for (let index = 0; ; index += 1) {
    const [operation, isEnd] = [answer.readInt(), answer.readFlag(), answer.readInt()];
    if (index === 0 && (isEnd || operation !== operations.error)) return { kind: 'done' };
    const number = answer.readInt();
    if (number !== 0) return { kind: 'refused', index, code: errorOfReply(number, 'multi').code };
  }
}
