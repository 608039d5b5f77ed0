import { open } from 'node:fs/promises';

/**
 * Reads a file with a secret. Rejects when other accounts can read it. The error contains nothing of the
 * text.
 */
export async function readSecretFile(path: string): Promise<string> {
  const file = await open(path, 'r');
  try {
    const { mode } = await file.stat();
    if ((mode & 0o077) !== 0) throw new Error(`${path} can be read by others: chmod 600 ${path}`);
    return await file.readFile('utf8');
  } finally {
    await file.close();
  }
}

/** Reads a password, which is one line. Rejects as {@link readSecretFile}. */
export async function readPasswordFile(path: string): Promise<string> {
  return (await readSecretFile(path)).replace(/\r?\n$/, '');
}
