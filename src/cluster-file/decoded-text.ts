/**
 * The text of a file that a person has saved. `>` in Windows PowerShell and "Unicode" in Notepad write UTF-16 with a
 * byte order mark. All other files count as UTF-8. The mark stays in the text. `strict`: throws for bytes that are no text.
 */
export function decodedText(bytes: Uint8Array, invalid: 'replace' | 'strict' = 'replace'): string {
  return new TextDecoder(encodingOf(bytes), { fatal: invalid === 'strict', ignoreBOM: true }).decode(bytes);
}

/** {@link decodedText} for a stream. */
export async function* decodedPieces(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let start = Buffer.alloc(0);
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const chunk of chunks) {
    if (decoder === undefined) {
      start = Buffer.concat([start, chunk]);
      if (start.length < 2) continue;
      decoder = new TextDecoder(encodingOf(start), { ignoreBOM: true });
      yield decoder.decode(start, { stream: true });
    } else yield decoder.decode(chunk, { stream: true });
  }
  yield decoder?.decode() ?? decodedText(start);
}

function encodingOf([first, second]: Uint8Array): string {
  return first === 0xff && second === 0xfe
    ? 'utf-16le'
    : first === 0xfe && second === 0xff
      ? 'utf-16be'
      : 'utf-8';
}
