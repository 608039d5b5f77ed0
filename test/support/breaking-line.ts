// A transport whose streams lose their ends.

import { Transform } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { Transport } from '../../src/remote/transport.js';

export interface LineFault {
  /** So many bytes of the input or output of a command arrive. */
  readonly bytes: number;
  /** `unnoticed`: the command seems to end as usual. Default: its outcome is unknown. */
  readonly loss?: 'unnoticed';
  /** Runs after a command that has lost bytes. */
  readonly afterwards?: () => void;
}

/** `faultOf` is asked for each command with a stream. `carried` has the bytes that each of these has passed. */
export function breakingLine(
  transport: Transport,
  faultOf: (stream: 'input' | 'output') => LineFault | null,
): Transport & { readonly carried: readonly number[] } {
  const carried: number[] = [];
  const run: Transport['run'] = async (host, command, options) => {
    const { input, output } = options;
    if (input === undefined && output === undefined) return transport.run(host, command, options);
    const fault = faultOf(input === undefined ? 'output' : 'input');
    const limit = fault?.bytes ?? Infinity;
    let seen = 0;
    const line = new Transform({
      transform(chunk: Buffer, _, next) {
        if (seen <= limit) {
          this.push(chunk.subarray(0, Math.min(chunk.length, limit - seen)));
          if (seen + chunk.length > limit) this.push(null);
        }
        seen += chunk.length;
        next();
      },
    });
    input?.pipe(line);
    if (output !== undefined) line.pipe(output, { end: false });
    // The bytes that have passed still arrive after another line has broken. Otherwise a quick sender allows no progress.
    const endInput = (): void => {
      input?.unpipe(line);
      line.end();
    };
    if (input !== undefined) options.signal.addEventListener('abort', endInput);
    const result = await transport.run(host, command, {
      ...options,
      ...(input === undefined ? { output: line } : { input: line, signal: new AbortController().signal }),
    });
    options.signal.removeEventListener('abort', endInput);
    if (output !== undefined) await finished(line.end(), { signal: options.signal }).catch(() => undefined);
    carried.push(Math.min(seen, limit));
    if (seen <= limit) return result;
    fault?.afterwards?.();
    return fault?.loss === 'unnoticed'
      ? result
      : { kind: 'unknown', cause: 'lost', reason: 'the line broke' };
  };
  return { run, carried, close: () => transport.close() };
}
