// Lets each failure reach the reporter before the next test begins, so that a kill during that test does not lose it.
//
// A worker of Vitest sends at most one message in 100 ms, and a timer sends the rest. That timer can't fire while the next test
// waits in `spawnSync`.

import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach } from 'vitest';

const pauseMs = 120;

beforeEach(({ onTestFailed }) =>
  onTestFailed(async () => {
    // In the first pause, that timer fires, however busy the machine is. After the second one, the next message is sent at once.
    await sleep(pauseMs);
    await sleep(pauseMs);
  }),
);
