// Passes one file from its source through this machine to several hosts. The source is read once, and the slowest
// host sets the pace, so the memory stays flat.

import { once } from 'node:events';
import { PassThrough, type Readable, type Writable } from 'node:stream';
import type { Outcome } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { withLimit } from '../../../time/limit.js';
import { failed } from '../../../engine/contract/outcome.js';

/** `checksum`: `CRC BYTES` of the file at its source, as `cksum` prints them. */
export type Sent =
  { readonly kind: 'sent'; readonly checksum: string } | Exclude<Outcome, { readonly kind: 'done' }>;

/** One file, where it comes from, and where it goes. Both functions end soon after their signal aborts. */
export interface Transfer {
  /** The source in messages. */
  readonly from: string;
  /** So many bytes must pass, if that is known. */
  readonly bytes?: number | undefined;
  readonly send: (output: Writable, signal: AbortSignal) => Promise<Sent>;
  readonly to: readonly Address[];
  readonly receive: (address: Address, input: Readable, signal: AbortSignal) => Promise<Outcome>;
  /** Gets the size of each piece that passes. */
  readonly onBytes: (bytes: number) => void;
  /** The transfer fails if nothing has moved for this long. */
  readonly silenceMs: number;
}

const bufferBytes = 1024 ** 2;

/** Never throws. The result is that of the side that has failed first. */
export function streamFile(transfer: Transfer, stop: AbortSignal): Promise<Sent> {
  return withLimit({ stop }, async ({ signal, abort }) => {
    const source = new PassThrough({ highWaterMark: bufferBytes });
    const targets = transfer.to.map((address) => ({
      address,
      input: new PassThrough({ highWaterMark: bufferBytes }),
    }));
    const open = new Set(transfer.to);
    let passedBytes = 0;
    const failures: Sent[] = [];
    const fail = (failure: Sent): void => {
      failures.push(failure);
      abort();
      source.destroy();
    };
    const silence = setTimeout(() => {
      const full = targets.filter(({ input }) => input.writableNeedDrain).map(({ address }) => address);
      const [slow = transfer.from] = source.readableEnded ? [...open] : full;
      const reason = `the copy has waited ${transfer.silenceMs / 1000} s for ${slow}, and nothing has moved`;
      fail({
        kind: 'unknown',
        reason,
        evidence: [],
        remedy: `check the connection to ${slow}, and its disk`,
      });
    }, transfer.silenceMs);

    const receiving = targets.map(async ({ address, input }) => {
      const outcome = await transfer.receive(address, input, signal);
      open.delete(address);
      const early = failed(`${address} has ended the copy before the end of the file`, `check ${address}`);
      const hasAll = input.writableEnded || passedBytes === transfer.bytes;
      const end = outcome.kind === 'done' && !hasAll ? early : outcome;
      if (end.kind !== 'done')
        fail(end.kind === 'unknown' ? { ...end, reason: `${address}: ${end.reason}` } : end);
    });
    const sending = transfer.send(source, signal).then((sent) => {
      if (sent.kind === 'sent') source.end();
      else fail(sent);
      return sent;
    });
    const passAll = async (): Promise<void> => {
      const inputs = targets.map(({ input }) => input);
      await passOn(source, inputs, signal, (bytes) => {
        silence.refresh();
        passedBytes += bytes;
        transfer.onBytes(bytes);
      });
      if (signal.aborted) return;
      const { from, bytes = passedBytes } = transfer;
      const reason = `only ${passedBytes} of ${bytes} bytes have arrived from ${from}`;
      if (passedBytes === bytes) for (const input of inputs) input.end();
      else fail({ kind: 'unknown', reason, evidence: [], remedy: `check the connection to ${from}` });
    };
    try {
      const [sent] = await Promise.all([sending, passAll(), ...receiving]);
      return failures[0] ?? sent;
    } finally {
      clearTimeout(silence);
    }
  });
}

async function passOn(
  source: AsyncIterable<Buffer>,
  inputs: readonly Writable[],
  signal: AbortSignal,
  onBytes: (bytes: number) => void,
): Promise<void> {
  try {
    for await (const chunk of source) {
      onBytes(chunk.length);
      const full = inputs.filter((input) => !input.write(chunk));
      await Promise.all(full.map((input) => once(input, 'drain', { signal })));
    }
  } catch (error) {
    // The side that has aborted the transfer reports why.
    if (!signal.aborted) throw error;
  }
}
