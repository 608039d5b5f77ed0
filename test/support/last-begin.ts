// After the time of `npm run test:all -- --minutes N`, a worker waits here and does not load its file. scripts/test-reporter.mjs
// stops Vitest when all other files have ended. Vitest's `cancelCurrentRun` would also end the files that are running.

const { lastBeginMs = Infinity, vitestPid } = JSON.parse(process.env['SUCCESSION_TEST_LIMITS'] ?? '{}') as {
  lastBeginMs?: number;
  vitestPid?: number;
};

// A Vitest that a test starts inherits the variable.
if (process.ppid === vitestPid && Date.now() > lastBeginMs) {
  process.send?.({ isTooLate: true });
  await new Promise(() => {});
}
