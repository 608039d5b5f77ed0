// Stores one file on several hosts. After a break it asks the hosts how much they have, and each continues there.

import { type Readable, Transform, type Writable } from 'node:stream';
import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { copyAttempts, type CopyPatience, isRefusal, usualPatience } from '../../../remote/copy-attempts.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import type { CommandOptions } from '../../../remote/transport.js';
import { commandLimitMs } from '../../../time/pace.js';
import { scriptOutcome } from '../../actions/change-scripts.js';
import type { HostClient } from '../../host/run-script.js';
import { hostLines } from '../../host/shell-libraries.js';
import type { ServerView } from '../../host/cluster-spec.js';
import { checksumOf } from '../../host/posix-checksum.js';
import { type Sent, streamFile } from './stream-file.js';

const storeBytesFile = shellFile(new URL('../shell/store-bytes.sh', import.meta.url), ['offset']);

type NotDone = Exclude<Outcome, { readonly kind: 'done' }>;

/** A host that gets the file. `script` makes a script that has `library` before its call of `store_bytes`. */
export interface StoringHost {
  readonly host: ServerView;
  readonly script: (library: ShellPart, offset: number) => string;
}

export interface FileSource {
  /** The source in messages. */
  readonly from: string;
  /** The size of the file. Absent: only `send` finds that out. */
  readonly bytes?: number;
  /** Writes the file from `offset` on. After the outcome `unknown`, it is called again. */
  readonly send: (offset: number, output: Writable, signal: AbortSignal) => Promise<Sent>;
  /** Gets the size of each piece that passes for the first time. */
  readonly onBytes?: (bytes: number) => void;
}

/** A file in the memory of this machine. */
export function bufferSource(content: Buffer): FileSource & { readonly checksum: string } {
  const checksum = checksumOf(content);
  const send: FileSource['send'] = async (offset, output) => {
    // In pieces, so that the progress shows.
    for (let at = offset; at < content.length; at += 65_536) output.write(content.subarray(at, at + 65_536));
    return { kind: 'sent', checksum };
  };
  return { from: 'this machine', bytes: content.length, send, checksum };
}

/** Passes the file through this machine. The result is that of the last `send`, or the failure. Never throws. */
export function storeFile(
  hosts: HostClient,
  { from, bytes, send, onBytes }: FileSource,
  targets: readonly StoringHost[],
  patience: CopyPatience = usualPatience,
): Promise<Sent> {
  let furthest = 0;
  const attempt = (copies: readonly PartialCopy[]): Promise<Sent> => {
    const start = Math.min(furthest, ...copies.map(({ offset }) => offset));
    const open = copies.filter(({ offset }) => offset === 0 || offset !== bytes);
    let place = start;
    const receive = async (address: Address, passing: Readable, signal: AbortSignal): Promise<Outcome> => {
      const copy = open.find(({ target }) => target.host.address === address);
      invariant(copy !== undefined, `${address} gets the file`);
      const { target, offset } = copy;
      const input = offset === start ? passing : passing.pipe(withoutFirst(offset - start));
      const options = {
        input,
        timeoutMs: Infinity,
        ...(bytes !== undefined && { inputBytes: bytes - offset }),
      };
      const stored = await store({ ...hosts, signal }, target, offset, options);
      if (stored.kind !== 'stored') return stored;
      if (bytes === undefined ? input.readableEnded && stored.bytes === place : stored.bytes === bytes)
        return { kind: 'done', evidence: [] };
      const reason = `only ${stored.bytes} bytes of the file have arrived`;
      return { kind: 'unknown', reason, evidence: [], remedy: `check the connection to ${address}` };
    };
    return streamFile(
      {
        from,
        bytes: bytes === undefined ? undefined : bytes - start,
        send: (output, signal) => send(start, output, signal),
        to: open.map(({ target }) => target.host.address),
        receive,
        onBytes: (count) => {
          place += count;
          if (place > furthest) onBytes?.(place - furthest);
          furthest = Math.max(furthest, place);
        },
        silenceMs: commandLimitMs(patience.silenceMs),
      },
      hosts.signal,
    );
  };
  return untilStored(hosts, targets, patience, attempt, () => furthest);
}

function withoutFirst(bytes: number): Transform {
  let skip = bytes;
  return new Transform({
    transform(chunk: Buffer, _, next) {
      const rest = chunk.subarray(skip);
      skip = Math.max(0, skip - chunk.length);
      next(null, rest.length === 0 ? undefined : rest);
    },
  });
}

/** For a host that has the source itself. After `limitMs`, the copy continues if the file has grown. Never throws. */
export function storeOnHost(
  hosts: HostClient,
  target: StoringHost,
  limitMs: number,
  patience: CopyPatience = usualPatience,
): Promise<Outcome> {
  const attempt = async ([copy]: readonly PartialCopy[]): Promise<Outcome> => {
    const stored = await store(hosts, target, copy?.offset ?? 0, { timeoutMs: limitMs });
    return stored.kind === 'stored' ? { kind: 'done', evidence: [] } : stored;
  };
  return untilStored(hosts, [target], patience, attempt, () => Infinity);
}

/** Repeats a short step of a copy while its outcome is `unknown`, so that a break does not cost all that was copied. */
export async function despiteBreaks<End extends { readonly kind: string }>(
  signal: AbortSignal,
  step: () => Promise<End>,
  patience: CopyPatience = usualPatience,
): Promise<End> {
  const mayContinue = copyAttempts(signal, patience);
  for (;;) {
    const end = await step();
    if (end.kind !== 'unknown' || !(await mayContinue(0))) return end;
  }
}

/** `offset`: so many bytes are stored there. */
interface PartialCopy {
  readonly target: StoringHost;
  readonly offset: number;
}

/** Only the hosts know whether a copy moves: on a slow line, megabytes wait in buffers on their way. */
async function untilStored<End extends Sent | Outcome>(
  hosts: HostClient,
  targets: readonly StoringHost[],
  patience: CopyPatience,
  attempt: (copies: readonly PartialCopy[]) => Promise<End>,
  sentBytes: () => number,
): Promise<End | NotDone> {
  const mayContinue = copyAttempts(hosts.signal, patience);
  const ask = (target: StoringHost): Promise<Stored> =>
    despiteBreaks(hosts.signal, () => store(hosts, target, 'ask', { timeoutMs: 30_000 }), patience);
  let copies = targets.map((target) => ({ target, offset: 0 }));
  for (;;) {
    const end = await attempt(copies);
    if (end.kind !== 'unknown' || hosts.signal.aborted) return end;
    const answers = await Promise.all(targets.map(async (target) => ({ target, stored: await ask(target) })));
    copies = [];
    for (const { target, stored } of answers) {
      if (stored.kind !== 'stored') return stored.kind === 'failed' ? stored : end;
      copies.push({ target, offset: Math.min(stored.bytes, sentBytes()) });
    }
    // The first host whose connection breaks ends the attempt of all, so one that moves is enough.
    const arrived = targets.length === 0 ? sentBytes() : copies.reduce((sum, { offset }) => sum + offset, 0);
    if (!(await mayContinue(arrived))) return end;
  }
}

type Stored = { readonly kind: 'stored'; readonly bytes: number } | NotDone;

async function store(
  { transport, signal }: HostClient,
  { host, script }: StoringHost,
  offset: number | 'ask',
  options: Omit<CommandOptions, 'signal'>,
): Promise<Stored> {
  const text =
    offset === 'ask' ? script(storeBytesFile({ offset: '' }), 0) : script(storeBytesFile({ offset }), offset);
  const result = await transport.run(host.dial, text, { ...options, signal });
  if (result.kind === 'unknown' && isRefusal(result.cause))
    return failed(`${host.address}: ${result.reason}`, `let commands reach ${host.address}`);
  const { outcome } = scriptOutcome(host, result);
  if (outcome.kind !== 'done') return outcome;
  const { stored = '' } = Object.fromEntries(hostLines(result.kind === 'exited' ? result.stdout : ''));
  if (/^\d{1,15}$/.test(stored)) return { kind: 'stored', bytes: Number(stored) };
  const reason = 'the size of the copy is not known';
  return { kind: 'unknown', reason, evidence: [], remedy: `check the connection to ${host.address}` };
}
