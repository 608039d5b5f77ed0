// The two locks of a run of release db89dd94: in the cluster, and on the operator's machine.

import { createHash } from 'node:crypto';
import { realpath } from 'node:fs/promises';
import { connect } from 'node:net';
import { isObject } from './json-edits.js';

/**
 * The parsed content of the cluster's lock of any release, with today's fields. It is not validated. Release
 * db89dd94 named only the run, so its process counts as one of another machine that has no session.
 */
export function currentLockHolder(value: unknown): unknown {
  if (!isObject(value) || typeof value['run'] !== 'string' || 'token' in value) return value;
  return { ...value, token: 'db89dd94', pid: 1, pidSpace: null };
}

/**
 * Whether a process of release db89dd94 works on the run in this folder. It listens on an abstract Unix
 * socket that is named after the path of the folder. It never reads the cluster's lock again, so it would not
 * notice a second process. Only Linux has such sockets: elsewhere the answer is no.
 */
export async function isEarlierProcessAtWork(folder: string): Promise<boolean> {
  if (process.platform !== 'linux') return false;
  const name = createHash('sha256')
    .update(await realpath(folder))
    .digest('hex')
    .slice(0, 24);
  const socket = connect({ path: `\0succession-run-${name}` });
  return new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true));
    socket.once('error', (error) => resolve(!('code' in error && error.code === 'ECONNREFUSED')));
  }).finally(() => socket.destroy());
}
