// The credentials of the scheme `digest`: for reconfigurations, and for nodes that others must not change.
// Secret: no argument, journal or message contains them.

import { readSecretFile } from '../../../cluster-file/secret-file.js';
import type { ClusterSpec } from '../cluster-spec.js';

/** The environment variable that overrides `zookeeper.credentialsFile` of the cluster file. */
export const credentialsVariable = 'SUCCESSION_ZOOKEEPER_CREDENTIALS';

/** `none`: enough for servers that skip their access lists. */
export type Credentials =
  | { readonly kind: 'given'; readonly text: string }
  | { readonly kind: 'none' }
  | { readonly kind: 'unreadable'; readonly reason: string };

/** Reads `super:PASSWORD` from the environment, or from the file that the cluster file names. */
export async function credentialsFor(
  cluster: ClusterSpec,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<Credentials> {
  const given = environment[credentialsVariable]?.trim() ?? '';
  if (given !== '') return { kind: 'given', text: given };
  const file = cluster.zookeeper.credentialsFile;
  if (file === undefined) return { kind: 'none' };
  try {
    const text = (await readSecretFile(file)).trim();
    return /^[^:\s]+:./.test(text)
      ? { kind: 'given', text }
      : { kind: 'unreadable', reason: `${file} does not hold one line NAME:PASSWORD` };
  } catch (error) {
    return { kind: 'unreadable', reason: error instanceof Error ? error.message : String(error) };
  }
}
