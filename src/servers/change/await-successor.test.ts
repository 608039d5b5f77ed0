import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { awaitSuccessor } from './await-successor.js';

test('the wait for the four other members of five prints no warning of Node', async () => {
  const warn = vi.fn<(warning: Error) => void>();
  process.on('warning', warn);
  onTestFinished(() => void process.off('warning', warn));
  const closedPort = { dial: () => '127.0.0.1', clientPort: () => 1, access: undefined };

  await awaitSuccessor(closedPort, ['zk1', 'zk2', 'zk3', 'zk4'], new AbortController().signal);

  await setImmediate();
  expect(warn).not.toHaveBeenCalled();
});
