// Tells the form of a file by its first bytes, because people give their backups any name.

import { ByteWindow } from '../../storage/formats/byte-window.js';

const magics = [
  ['gzip', 0, '\u001F\u008B'],
  ['snapshot', 0, 'ZKSN'],
  ['snappy', 0, '\u0082SNAPPY'],
  ['log', 0, 'ZKLG'],
  ['tar', 257, 'ustar\0'],
  ['tar', 257, 'ustar  \0'],
  ['zip', 0, 'PK\u0003\u0004'],
  ['bzip2', 0, 'BZh'],
  ['xz', 0, '\u00FD7zXZ'],
  ['zstd', 0, '(\u00B5/\u00FD'],
  ['age', 0, 'age-encryption.org'],
] as const;

type FileForm = (typeof magics)[number][0] | 'empty' | 'unknown';

const headBytes = 512;

export function detectFormat(bytes: Buffer): FileForm {
  const head = bytes.toString('latin1', 0, headBytes);
  return (
    magics.find(([, at, magic]) => head.startsWith(magic, at))?.[0] ?? (head === '' ? 'empty' : 'unknown')
  );
}

/** The form of a stream, and all its bytes. A pipe can be read only once. */
export async function withFormat(
  chunks: AsyncIterable<Buffer>,
): Promise<{ readonly form: FileForm; readonly chunks: AsyncIterable<Buffer> }> {
  const window = new ByteWindow(chunks);
  await window.hold(headBytes);
  async function* all(): AsyncGenerator<Buffer> {
    try {
      while (await window.hold(1)) yield await window.take(window.held);
    } finally {
      await window.close();
    }
  }
  return { form: detectFormat(window.bytes), chunks: all() };
}
