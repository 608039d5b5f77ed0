import { open } from 'node:fs/promises';
import { decodedText } from './decoded-text.js';

/**
 * Reads a file with a secret. Rejects when other accounts can read it. The error contains nothing of the
 * text.
 */
export async function readSecretFile(path: string): Promise<string> {
  const file = await open(path, 'r');
  try {
    const { mode } = await file.stat();
    if ((mode & 0o077) !== 0) throw new Error(`${path} can be read by others: chmod 600 ${path}`);
    return decodedText(await file.readFile()).replace(/^\ufeff/, '');
  } finally {
    await file.close();
  }
}

/**
 * Reads a password, which is one line. Blank lines around it are dropped. Blanks within its line stay, because they can
 * be part of it. Rejects as {@link readSecretFile}, and for a file with several lines of text.
 */
export async function readPasswordFile(path: string): Promise<string> {
  const lines = (await readSecretFile(path)).split(/\r\n?|\n/);
  const [password = lines[0] ?? '', ...others] = lines.filter((line) => line.trim() !== '');
  if (others.length === 0) return password;
  throw new Error(`${path} has ${others.length + 1} lines of text: keep only the line with the password`);
}
