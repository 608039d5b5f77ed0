// A plugin of Vitest: one thread runs the tests for all mutants of StrykerJS.
//
// A new thread would load Vitest and the product again, which takes ten times as long as the tests of a decision. Stryker
// switches a mutant on by a global variable, so loaded modules can stay. This relies on the messages between
// Vitest 4 and its workers.

import { ThreadsPoolWorker } from 'vitest/node';

/** @type {ThreadsPoolWorker | undefined} */
let thread;

/** @param {import('vitest/node').PoolOptions} options @returns {import('vitest/node').PoolWorker} */
function createPoolWorker(options) {
  const isFirst = thread === undefined;
  const worker = (thread ??= new ThreadsPoolWorker(options));
  /** @type {Set<(message: unknown) => void>} */
  const listeners = new Set();
  /** It names the tests that reach the mutant. */
  let ofStart = {};
  return {
    name: 'lasting',
    start: async () => (isFirst ? worker.start() : undefined),
    stop: async () => undefined,
    deserialize: (data) => data,
    on(event, listener) {
      if (event === 'message') listeners.add(listener);
      worker.on(event, listener);
    },
    off(event, listener) {
      listeners.delete(listener);
      worker.off(event, listener);
    },
    send(message) {
      if (message.type === 'start') ofStart = { config: message.context.config };
      if (message.type === 'run')
        return worker.send({ ...message, context: { ...message.context, ...ofStart } });
      const type =
        message.type === 'stop' ? 'stopped' : message.type === 'start' && !isFirst ? 'started' : null;
      if (type === null) return worker.send(message);
      // The thread does not learn of the end of one run, or of the start of the next.
      setImmediate(() =>
        [...listeners].forEach((listener) => listener({ type, __vitest_worker_response__: true })),
      );
    },
  };
}

/** @type {import('vitest/config').Plugin} */
export const lastingWorker = {
  name: 'lasting-worker',
  configureVitest({ project }) {
    Object.assign(project.config, { pool: 'lasting', poolRunner: { name: 'lasting', createPoolWorker } });
  },
};
