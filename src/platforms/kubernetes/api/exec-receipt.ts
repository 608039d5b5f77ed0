// Keeps both sides of a `kubectl exec` open until all bytes of its streams have arrived. On a slow line, the end of the output is
// lost if the command ends right after it, even with status 0 (kubernetes/kubernetes, issues 60140 and 124571). The end of the input
// can be lost if the client closes it (containerd/containerd, issue 12734).

import { PassThrough, Transform } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { ProgramEnd } from '../../../remote/run-program.js';
import type { CommandOptions } from '../../../remote/transport.js';

/**
 * Lets `exec` run shell/receive-counted.sh with the streams of a command. `last`: the line with which that script ends its
 * output. `isWhole`: this line has arrived.
 */
export async function withReceipt(
  { input, output, signal }: CommandOptions,
  last: string,
  exec: (streams: Required<Pick<CommandOptions, 'input' | 'output'>>) => Promise<ProgramEnd>,
): Promise<ProgramEnd & { readonly isWhole: boolean }> {
  const lastLine = Buffer.from(last);
  const open = new PassThrough();
  let held: Buffer = Buffer.alloc(0);
  let isWhole = false;
  const arriving = new Transform({
    transform(chunk: Buffer, _, next) {
      const bytes = held.length === 0 ? chunk : Buffer.concat([held, chunk]);
      const end = possibleStart(bytes, lastLine);
      held = bytes.subarray(end);
      if (held.length === lastLine.length) {
        isWhole = true;
        input?.unpipe(open);
        open.end();
      }
      next(null, end === 0 ? undefined : bytes.subarray(0, end));
    },
  });
  const collected: Buffer[] = [];
  if (output === undefined) arriving.on('data', (chunk: Buffer) => collected.push(chunk));
  else arriving.pipe(output, { end: false });
  input?.pipe(open, { end: false });
  const end = await exec({ input: open, output: arriving });
  input?.unpipe(open);
  // A caller that has aborted no longer reads.
  const isDelivered = await finished(arriving.end(), { signal }).then(
    () => true,
    () => false,
  );
  arriving.unpipe().destroy();
  const stdout = end.stdout + Buffer.concat(collected).toString('utf8');
  return { ...end, stdout, isWhole: isDelivered && isWhole };
}

/** The first place from which the rest of `bytes` is `line` or its start. At the latest, that is the end of `bytes`. */
function possibleStart(bytes: Buffer, line: Buffer): number {
  let at = Math.max(0, bytes.length - line.length);
  while (line.compare(bytes, at, bytes.length, 0, bytes.length - at) !== 0 && at < bytes.length) at += 1;
  return at;
}
