// `apply --restart --set reconfigEnabled=true` on real hosts. The judges are kazoo, and members that start or die afterwards.
// @module-tag long

import { writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { cases, sweep } from '../../support/all-cases.js';
import {
  type MovingEnsemble,
  movingEnsemble,
  succeeded,
} from '../../support/existing-ensembles/moving-ensemble.js';
import { configurationPath } from '../../support/existing-ensembles/service.js';
import { runKilled } from '../../support/commands/run-killed.js';

const lacking = whyNoHosts();
const turnOn = ['--restart', '--set', 'reconfigEnabled=true', '--yes'];
const machines = [1, 2, 3];

describe.skipIf(lacking !== null)(
  `reconfiguration is turned on${lacking === null ? '' : ` (${lacking.reason})`}`,
  () => {
    let zk: MovingEnsemble;

    beforeAll(async () => {
      zk = await movingEnsemble('10.77.31', 4);
    });

    afterAll(() => zk?.lab.end());

    const onAll = (command: string): Promise<string[]> =>
      Promise.all(machines.map((number) => zk.on(number, command)));
    const killedAt = async (begins: string): Promise<void> => {
      const args = ['apply', '--cluster', zk.file, ...turnOn];
      expect((await zk.beginKilled(zk.state, { begins }, args).end).out).toContain(begins);
    };
    const kill = (number: number) =>
      zk.on(number, 'systemctl kill -s KILL zookeeper; systemctl stop zookeeper');

    /** Kills the leader twice. Each time, the others must elect one, and it must join again. */
    async function expectElections(): Promise<void> {
      const clients = await zk.sessions(machines.map(zk.address));
      for (let round = 0; round < 2; round += 1) {
        const leader = await zk.leaderAmong(machines);
        await kill(leader);
        await clients.untilWriting();
        await zk.startServer(leader);
      }
      expect(await clients.stop()).toMatchObject([{ lost: 0 }]);
    }

    test('it names each obstacle, its advice works, and then a follower is replaced without an election', async () => {
      const members = await zk.start();
      await zk.on(3, `sed -i s/=zk3:/=0.0.0.0:/ ${configurationPath}`);
      await zk.on(2, 'chown root /etc/zookeeper/conf');
      const before = await onAll(`cat ${configurationPath}`);
      const refused = await zk.cli('apply', ...turnOn);
      const text = refused.err.replaceAll(/\s+/g, ' ');
      expect(refused.status, text).not.toBe(0);
      expect(text).toContain('write server.3=zk3:2888:3888 on all hosts');
      expect(text).toContain('chown zookeeper /etc/zookeeper/conf');
      expect(await onAll(`cat ${configurationPath}`)).toEqual(before);

      const [, make, print] = /`(\(umask.*?)`.*?`(echo .*?)`/.exec(text) ?? expect.fail(text);
      const { out: line } = succeeded(await zk.shell(`cd ${zk.home}; ${make}; ${print}`));
      await onAll(
        `sed -i s/=0.0.0.0:/=zk3:/ ${configurationPath}; printf %s '${line}' >>${configurationPath}; chown zookeeper /etc/zookeeper/conf`,
      );
      writeFileSync(zk.file, `zookeeper: { credentialsFile: ${zk.home}/super }\n`, { flag: 'a' });
      const clients = await zk.sessions(members, 2);
      const turned = succeeded(await zk.cli('apply', ...turnOn, '-o', 'json'));
      expect(reportSchema.parse(JSON.parse(turned.out)).stages).toMatchObject([{ elections: 1 }]);
      await clients.untilWriting();
      for (const session of await clients.stop()) expect(session).toMatchObject({ lost: 0, expired: false });

      const leaving = (await zk.leaderAmong(machines)) === 1 ? 2 : 1;
      const others = await zk.sessions(machines.filter((number) => number !== leaving).map(zk.address), 2);
      const replaced = succeeded(
        await zk.cli('apply', '--replace', `zk${leaving}=m4`, '--yes', '-o', 'json'),
      );
      expect(reportSchema.parse(JSON.parse(replaced.out)).stages).toMatchObject([{ elections: 0 }]);
      for (const session of await others.stop())
        expect(session).toMatchObject({ lost: 0, lostConnections: 0 });
    });

    test(
      'the leader dies after the first restart, and can join a leader that has the key',
      sweep,
      async () => {
        await zk.start({ settings: ['skipACL=yes'] });
        const leader = await zk.leaderAmong(machines);
        await killedAt('step-done restart');
        // The member that has not restarted misses a write, so the one with the key wins.
        const started = await onAll('ls /etc/zookeeper/conf');
        const first = started.findIndex((text) => text.includes('zoo.cfg.bak')) + 1;
        const behind = machines.find((number) => number !== first && number !== leader) ?? 0;
        await kill(behind);
        await (await zk.sessions([zk.address(first)])).stop();
        await kill(leader);
        await zk.startServer(behind);
        expect(await zk.modeOf(first)).toBe('leader');
        await zk.startServer(leader);
        succeeded(await zk.cli('resume'));
        await expectElections();
      },
    );

    test('it survives kill -9', sweep, async () => {
      const members = await zk.start({ settings: ['skipACL=yes'] });
      const clients = await zk.sessions(members);
      const args = ['apply', '--cluster', zk.file, ...turnOn];
      succeeded(
        (
          await runKilled(
            zk.state,
            args,
            { chosen: ['task-acted 1.write-key', 'step-acted restart', 'stage-done'], each: '' },
            zk.beginKilled,
          )
        ).end,
      );
      expect(await clients.stop()).toMatchObject([{ lost: 0, expired: false }]);
      for (const text of await onAll(`cat ${configurationPath}`))
        expect(text).toMatch(/^dynamicConfigFile=/m);
    });

    test.for(cases(['step-done restart'], ['task-acted 1.write-key']))(
      'a rollback after %s restores each byte, without an election',
      sweep,
      async (point) => {
        await zk.start({ settings: ['skipACL=yes'] });
        const before = await onAll(`cat ${configurationPath}`);
        const clients = await zk.sessions([zk.address(await zk.leaderAmong(machines))]);
        await killedAt(point);
        for (const text of await onAll(`cat ${configurationPath}`))
          expect(text).toContain('reconfigEnabled=true');
        succeeded(await zk.cli('rollback'));
        expect(await clients.stop()).toMatchObject([{ lost: 0, lostConnections: 0 }]);
        expect(await onAll(`cat ${configurationPath}`)).toEqual(before);
        await expectElections();
        expect(await onAll(`cat ${configurationPath}`)).toEqual(before);
      },
    );

    test('a rollback after a member with the key has led keeps the version of the list', sweep, async () => {
      await zk.start({ settings: ['skipACL=yes'] });
      const leader = await zk.leaderAmong(machines);
      await killedAt(`step-intent restart zk${leader}`);
      await kill(leader);
      await expect
        .poll(() => zk.on(leader === 1 ? 2 : 1, `cat ${configurationPath}`), { timeout: 60_000 })
        .toContain('dynamicConfigFile');
      succeeded(await zk.cli('rollback'));
      for (const text of await onAll(`cat ${configurationPath}`))
        expect(text).not.toContain('reconfigEnabled');
      await expectElections();
      succeeded(await zk.cli('apply', '--replace', 'zk1=m4', '--yes'));
    });
  },
);
