/**
 * The text of a file that a person has saved. `>` in Windows PowerShell and "Unicode" in Notepad write UTF-16 with a
 * byte order mark. All other files count as UTF-8. The mark stays in the text. `strict`: throws for bytes that are no text.
 */
export function decodedText(bytes: Uint8Array, invalid: 'replace' | 'strict' = 'replace'): string {
  const [first, second] = bytes;
  const encoding =
    first === 0xff && second === 0xfe ? 'utf-16le' : first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
  return new TextDecoder(encoding, { fatal: invalid === 'strict', ignoreBOM: true }).decode(bytes);
}
