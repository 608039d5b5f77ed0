// The standard output of a command, for data of any size and a reader of any speed.

import { PassThrough } from 'node:stream';
import { withLimit } from '../time/limit.js';
import { commandLimitMs } from '../time/pace.js';
import type { CommandResult, Transport } from './transport.js';

export interface CommandOutput {
  /** Read it once. The command begins with the loop, and ends with it at the latest. */
  readonly chunks: AsyncIterable<Buffer>;
  /** How the command has ended. For after the loop. */
  readonly result: () => CommandResult;
}

/**
 * The result is `unknown` if the reader has waited `silenceMs` for one chunk. The time between two requests of the
 * reader does not count, so the reader can write to a slow pipe. Never throws.
 */
export function commandOutput(
  transport: Transport,
  host: string,
  command: string,
  { signal, silenceMs }: { readonly signal: AbortSignal; readonly silenceMs: number },
): CommandOutput {
  let result: CommandResult = { kind: 'unknown', cause: 'stopped', reason: 'its output was not read' };
  async function* chunks(): AsyncGenerator<Buffer> {
    const output = new PassThrough({ highWaterMark: 1024 ** 2 });
    const limitMs = commandLimitMs(silenceMs);
    const reader = { isWaiting: true, hasGivenUp: false };
    let silence: NodeJS.Timeout | undefined;
    const running = withLimit({ stop: signal }, (limit) => {
      silence = setTimeout(() => {
        reader.hasGivenUp = reader.isWaiting;
        if (reader.isWaiting) limit.abort();
      }, limitMs);
      // The loop below closes the stream if its caller needs no more bytes.
      output.once('close', () => output.readableEnded || limit.abort());
      return transport.run(host, command, { output, timeoutMs: Infinity, signal: limit.signal });
    }).finally(() => output.end());
    try {
      const arriving: AsyncIterable<Buffer> = output;
      for await (const chunk of arriving) {
        reader.isWaiting = false;
        yield chunk;
        reader.isWaiting = true;
        silence?.refresh();
      }
      result = await running;
      if (reader.hasGivenUp && result.kind === 'unknown')
        result = { kind: 'unknown', cause: 'timeout', reason: `nothing has arrived for ${limitMs / 1000} s` };
    } finally {
      clearTimeout(silence);
    }
  }
  return { chunks: chunks(), result: () => result };
}
