// Empty members serve, and the member with the data can't join. Checks that end early must not hide that.
// @module-tag long

import { expect, test } from 'vitest';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import type { Transport } from '../../../src/remote/transport.js';
import { losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

test('newer data are reported or named as unchecked, at whichever command the answers end', async () => {
  const lab = await losingLab(members);
  await lab.elect(2, ...members);
  await lab.write('zk3', '/before', 10);
  await lab.order('kill', 'zk3');
  await lab.emptyDisks('zk1', 'zk2');
  await lab.start('zk1', 'zk2');

  const examine = async (answered: number, end: 'time limit' | 'silent host') => {
    const [local, limit] = [localTransport(), new AbortController()];
    let commands = 0;
    const run: Transport['run'] = async (host, command, options) => {
      if (command.includes(lab.dataOf('zk3')) && (commands += 1) > answered) {
        if (end === 'time limit') limit.abort();
        return { kind: 'unknown', cause: 'unreachable', reason: 'no answer' };
      }
      return local.run(host, command, options);
    };
    const platform = zookeeperPlatform(lab.lab.cluster, { ...local, run });
    const { checks } = await platform.examine({ depth: 'quick', members }, limit.signal);
    return {
      commands,
      effect: checks.findings.find(
        ({ code, host }) => host === 'zk3' && ['newer-data', 'not-read'].includes(code),
      )?.effect,
    };
  };
  const whole = await examine(Infinity, 'time limit');
  expect(whole.effect).toBe('other-data');
  expect(whole.commands).toBeGreaterThan(3);
  for (let answered = 0; answered < whole.commands; answered += 1) {
    const { effect } = await examine(answered, 'time limit');
    // Each of the two looks has half of the commands.
    if (answered < whole.commands / 2) expect.soft(effect, `${answered} answers`).toBeDefined();
    else {
      const silent = await examine(answered, 'silent host');
      expect.soft([effect, silent.effect], `${answered} answers`).toEqual(['other-data', 'other-data']);
    }
  }

  const planFrom = async (host: string) =>
    (await lab.command('recover', '--from-disk', host, '--dry-run')).out.replace(/\s+/g, ' ');
  expect(await planFrom('zk1')).toContain('zk3 has a higher epoch than the leader');
  expect(await planFrom('zk3')).not.toContain('than the leader');
});
