import type { Readable } from 'node:stream';

const longest = 4096;

/**
 * The first line without its line end. Null when the stream ends, fails or exceeds the limit before a line is
 * complete.
 */
export function firstLine(stream: Readable): Promise<string | null> {
  return new Promise((resolve) => {
    let text = '';
    // The listener stays: a stream without a reader never reports its end.
    stream.on('data', (chunk: Buffer) => {
      if (text.length > longest) return;
      text += chunk.toString('utf8');
      const end = text.indexOf('\n');
      if (end !== -1) resolve(text.slice(0, end));
      else if (text.length > longest) resolve(null);
    });
    stream.on('error', () => resolve(null));
    stream.on('close', () => resolve(null));
  });
}
