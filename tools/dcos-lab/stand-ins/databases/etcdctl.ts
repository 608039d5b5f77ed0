// Runs the real `etcdctl` against the etcd of one master.

import { execFile } from 'node:child_process';
import type { RootFiles } from './root-access.js';

/** The open variant serves clients without TLS. */
export type EtcdAccess = 'plain' | RootFiles;

/** `output` has both streams, because `endpoint health` prints its answer to standard error. */
export function etcdctl(
  access: EtcdAccess,
  address: string,
  words: readonly string[],
): Promise<{ readonly status: number; readonly output: string }> {
  const connection =
    access === 'plain'
      ? [`--endpoints=http://${address}:2379`]
      : [
          `--endpoints=https://${address}:2379`,
          `--cacert=${access.authority}`,
          `--cert=${access.certificate}`,
          `--key=${access.key}`,
        ];
  return new Promise((resolve) => {
    execFile(
      '/opt/mesosphere/bin/etcdctl',
      [...connection, ...words],
      { timeout: 60_000 },
      (error, stdout, stderr) => resolve({ status: error === null ? 0 : 1, output: stdout + stderr }),
    );
  });
}

/** Returns the output. Throws with it if `etcdctl` fails. */
export async function mustRun(
  access: EtcdAccess,
  address: string,
  words: readonly string[],
): Promise<string> {
  const { status, output } = await etcdctl(access, address, words);
  if (status !== 0) throw new Error(output.trim());
  return output;
}

/** `id` has hexadecimal digits. A member that has never started has an empty name. */
export async function etcdMembers(
  access: EtcdAccess,
  address: string,
): Promise<readonly { readonly id: string; readonly name: string }[]> {
  // One line for each member: id, state, name, and its addresses.
  const lines = (await mustRun(access, address, ['member', 'list'])).matchAll(/^([\da-f]+), \w+, ([^,]*),/gm);
  return [...lines].map(([, id = '', name = '']) => ({ id, name }));
}
