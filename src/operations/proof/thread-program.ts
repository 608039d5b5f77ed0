// The program of a proving thread.

import { parentPort } from 'node:worker_threads';
import { proveRest, type RestToProve } from '../../engine/run/prove-rest.js';

parentPort?.on('message', (rest: RestToProve) => {
  // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread's port has no origin
  parentPort?.postMessage(proveRest(rest));
});
