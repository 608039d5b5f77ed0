// "The ensemble tolerates 1 failure" is tested by the failure itself: each member is killed in turn, and kazoo must still write.
// @module-tag sweep

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { randomFrom } from '../../../src/lab/simulation/random.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { cases } from '../../support/all-cases.js';
import { waitServing } from '../../support/existing-ensembles/ensemble.js';
import {
  type ExaminedEnsemble,
  examinedEnsemble,
  members,
} from '../../support/existing-ensembles/examined-ensemble.js';
import { type HiddenDefect, hiddenDefects } from '../../support/existing-ensembles/hidden-defects.js';
import { configurationPath, dataFolder } from '../../support/existing-ensembles/service.js';
import { inTurn, oneOf, seeds } from '../../support/withstand/campaign.js';

const lacking = whyNoHosts();
const serves = waitServing().replace('-lt 300', '-lt 40');
const unit = '/etc/systemd/system/zookeeper.service';

/** Changes after which the verdict must stay. */
const harmless = {
  nothing: ':',
  'a larger heap in the unit': `sed -i 's/-Xmx128m/-Xmx160m/' ${unit}; systemctl daemon-reload`,
  'a firewall for other ports': hiddenDefects['a firewall drops new connections to it'].cause.replace(
    '2888, 3888',
    '9092, 8080',
  ),
};
const defects = Object.entries<HiddenDefect>(hiddenDefects).filter(
  ([, { code }]) => code !== 'unsupported-setting',
);
const causes = new Map([
  ...Object.entries(harmless),
  ...defects.map(([name, { cause }]) => [name, cause] as const),
]);

describe.skipIf(lacking !== null)(
  `the verdict of status${lacking === null ? '' : ` (${lacking.reason})`}`,
  () => {
    let zk: ExaminedEnsemble;

    beforeAll(async () => {
      zk = await examinedEnsemble('10.77.21');
    });

    afterAll(() => zk?.lab.end());

    async function begin(javaOptions = ''): Promise<void> {
      await zk.start('systemd', javaOptions);
      expect(await zk.init()).toMatchObject({ status: 0 });
      expect(await zk.canWrite(20)).toBe(true);
    }

    /** Kills each member in turn, and starts it again. Returns the first thing that went wrong, or null. */
    async function firstHarm(names = members): Promise<string | null> {
      for (const name of names) {
        await zk.hosts.on(name, 'systemctl kill -s KILL zookeeper; systemctl stop zookeeper');
        if (!(await zk.canWrite(15))) return `no write without ${name}`;
        const returns = await zk.hosts.on(name, `systemctl start zookeeper; (${serves}) && echo yes || :`);
        if (returns === '') return `${name} has not returned`;
      }
      return null;
    }

    // Seed 1 is harmless, and seed 6 is a firewall.
    const scenarios = cases([1, 6], seeds(0, causes.size)).map((seed) => {
      const host = oneOf(randomFrom(seed, 'verdict'), members);
      return { seed, host, change: inTurn([...causes.keys()], seed) };
    });

    // With `--deep`: only that reads the snapshots and logs.
    test.each(scenarios)('seed $seed: $change, on $host', async ({ host, change }) => {
      await begin();
      try {
        await zk.hosts.on(host, causes.get(change) ?? expect.fail(change));
        const isTolerant = (await zk.cli('status', '--deep')).out.includes(
          'The ensemble tolerates 1 failure',
        );
        expect(isTolerant ? await firstHarm() : null).toBeNull();
        expect(isTolerant).toBe(change in harmless);
      } finally {
        await zk.hosts.on(host, 'rm -f /var/lib/filler');
      }
    });

    test('the judge notices a firewall that spares old connections', async () => {
      await begin();
      await zk.hosts.on('zk1', hiddenDefects['a firewall drops new connections to it'].cause);
      expect(await zk.findings()).toMatchObject([{ code: 'peer-unreachable', host: 'zk1' }]);
      expect(await firstHarm()).not.toBeNull();
    });

    const pointTo = (index: number): string =>
      `{ echo '${zk.addresses[index]} zk3'; grep -v ' zk3$' /etc/hosts; } >/root/hosts; cat /root/hosts >/etc/hosts`;

    /** zk3 is off, and its name leads to the host zk4. */
    async function moveName(javaOptions: string): Promise<void> {
      await zk.onEach(zk.hosts.names, pointTo(2));
      zk.hosts.leadTo('zk3', zk.addresses[2] ?? '');
      await begin(javaOptions);
      await zk.hosts.on('zk3', 'systemctl stop zookeeper');
      await zk.hosts.on('zk1', `systemctl restart zookeeper; ${serves}`);
      await zk.onEach(['zk1', 'zk2'], `touch -d '2 days ago' ${dataFolder}/myid`);
      await zk.onEach(zk.hosts.names, pointTo(3));
      zk.hosts.leadTo('zk3', zk.addresses[3] ?? '');
    }

    describe('the name zk3 moves to a new machine', () => {
      const rebuild = ['--rebuild', 'zk3', '--yes', '--confirm', 'test'];
      const forEver = '-Dsun.net.inetaddr.ttl=-1';

      test('by hand: status names the members with the old address, and a plan restarts them first', async () => {
        await moveName(forEver);
        const zooCfg = await zk.hosts.on('zk1', `cat ${configurationPath}`);
        await zk.hosts.on(
          'zk4',
          `sleep 3; cat >${configurationPath} <<'END'\n${zooCfg}END\necho 3 >${dataFolder}/myid; systemctl enable --now zookeeper; ${serves}`,
        );
        const { failureTolerance, checks } = await zk.status();
        expect(failureTolerance).toBe(0);
        expect(checks?.findings.filter(({ code }) => code === 'old-address')).toMatchObject([
          { host: 'zk1' },
          { host: 'zk2' },
        ]);
        const end = await zk.cli('apply', '--restart', (await zk.status()).leader ?? '', '--yes');
        expect(end.status, end.err).toBe(0);
        expect((await zk.status()).failureTolerance).toBe(1);
        expect(await firstHarm(['zk1', 'zk2'])).toBeNull();
      });

      test.each(
        cases(
          [['--gone, and Java keeps addresses for ever', forEver, ['--gone', 'zk3']]],
          [
            ['--gone, and Java keeps addresses for 30 s', '', ['--gone', 'zk3']],
            ['no --gone, and Java keeps addresses for ever', forEver, []],
          ],
        ),
      )('in a run with %s: the leader can fail right afterwards', async (_, option, gone) => {
        await moveName(option);
        const end = await zk.cli('apply', ...gone, ...rebuild);
        expect(end.status, end.err).toBe(0);
        const { leader, failureTolerance } = await zk.status();
        expect(failureTolerance).toBe(1);
        await zk.hosts.on(leader ?? '', 'systemctl kill -s KILL zookeeper; systemctl stop zookeeper');
        expect(await zk.canWrite(8)).toBe(true);
      });
    });
  },
);
