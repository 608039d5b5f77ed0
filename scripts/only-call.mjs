// One call of `npm run test:all` at a time in a checkout, and no process of a killed one beside it.

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { endProcesses, sessionOf } from './end-processes.mjs';

const checkoutId = createHash('sha256').update(root).digest('hex').slice(0, 32);
/** Each process that a call starts has this variable, with the id of the checkout. */
const mark = 'SUCCESSION_ALL_TESTS_OF';
const lastCall = join(root, '.test-results', 'last-call.txt');

/** Ends what a killed call has left: its labs hold ports and addresses. Throws if another call still runs. */
export async function becomeOnlyCall() {
  // Linux frees an abstract socket when its process dies, so this lock is never stale.
  const lock = createServer().listen(`\0succession-test-all-${checkoutId}`).unref();
  const isFree = await once(lock, 'listening').then(
    () => true,
    (error) => (error.code === 'EADDRINUSE' ? false : Promise.reject(error)),
  );
  const [pid = 'unknown', session] = existsSync(lastCall) ? readFileSync(lastCall, 'utf8').split(' ') : [];
  if (!isFree)
    throw new Error(`\`npm run test:all\` still runs in this checkout. Wait for it, or end it: kill ${pid}`);
  await endProcesses(`${mark}=${checkoutId}`, session);
  mkdirSync(dirname(lastCall), { recursive: true });
  writeFileSync(lastCall, `${process.pid} ${sessionOf('self')}`);
  process.env[mark] = checkoutId;
}

/** Ends all processes that this call has started. */
export function endOwnProcesses() {
  return endProcesses(`${mark}=${checkoutId}`);
}
