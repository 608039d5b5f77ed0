// A member that crashes and returns with the old list can be unable to join beside a new member that is not in its
// list.
// @module-tag sweep

import { describe, expect, test } from 'vitest';
import { orderServer } from '../../../src/lab/processes/lab.js';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import { begin, run } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';

describe('a member of three that crashed while the new member was installed', () => {
  test('joins by itself or receives the new list, and the run completes', async () => {
    const lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25'], null, 300);
    try {
      const running = begin(lab.home, await lab.plan('--replace', '10.0.0.2=10.0.0.25'));
      await running.says('install 10.0.0.25');
      await orderServer(lab.lab.directory, 'kill', '10.0.0.1');
      const stopped = await running.end;
      expect(stopped.status, stopped.err).toBe(4);
      await orderServer(lab.lab.directory, 'start', '10.0.0.1');
      const end = await run(lab.home, 'resume', '-o', 'json');
      expect(end.status, end.err).toBe(0);
      expect(JSON.parse(end.out)).toMatchObject({
        status: 'finished',
        to: sortedEnsemble(['10.0.0.1', '10.0.0.25', '10.0.0.3']),
        verifiedWrites: { lost: 0 },
      });
    } finally {
      await lab.end();
    }
  });
});
