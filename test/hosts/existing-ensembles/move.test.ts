// `apply --move` on real hosts, with a real DNS server. kazoo is the judge, and so is the death of the leader afterwards.
// @module-tag long

import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { cases, sweep } from '../../support/all-cases.js';
import { type CommandEnd } from '../../support/commands/command.js';
import {
  type MovingEnsemble,
  movingEnsemble,
  succeeded,
} from '../../support/existing-ensembles/moving-ensemble.js';
import { securityFolder } from '../../support/existing-ensembles/security.js';
import { configurationPath, dataFolder } from '../../support/existing-ensembles/service.js';
import { certificatesIn } from '../../support/network/certificates.js';
import { runKilled } from '../../support/commands/run-killed.js';

const lacking = whyNoHosts();
const unfence = 'rm -r /etc/systemd/system/zookeeper.service.d; systemctl daemon-reload';
const shortCache = '-Dsun.net.inetaddr.ttl=3';

function electionsIn({ out }: CommandEnd): number {
  return reportSchema
    .parse(JSON.parse(out))
    .stages.reduce((sum, { elections }) => sum + (elections ?? NaN), 0);
}

describe.skipIf(lacking !== null)(`a member moves${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  let zk: MovingEnsemble;

  beforeAll(async () => {
    zk = await movingEnsemble('10.77.30', 6);
  });

  afterAll(() => zk?.lab.end());

  /** The follower with the lowest id, which is the hard case: the others must call it. */
  async function lowFollower(): Promise<{ moving: number; staying: number[] }> {
    const moving = (await zk.leaderAmong([1, 2, 3])) === 1 ? 2 : 1;
    return { moving, staying: [1, 2, 3].filter((number) => number !== moving) };
  }

  /** Kills the leader until the machine `moved` has led. Each time, kazoo must write again within one election. */
  async function expectFollowed(machines: readonly number[], moved: number): Promise<void> {
    const clients = await zk.sessions(machines.map(zk.address));
    const others = machines.filter((number) => number !== moved);
    const kill = (number: number) =>
      zk.on(number, 'systemctl kill -s KILL zookeeper; systemctl stop zookeeper');
    let leader = await zk.leaderAmong(machines);
    // The newest data win an election. So all others but a bare quorum miss some writes, and then the rest of that quorum dies.
    const followers = others.filter((number) => number !== leader);
    const [behind, rest] = [
      followers.slice(0, (machines.length - 1) / 2),
      followers.slice((machines.length - 1) / 2),
    ];
    await Promise.all(behind.map(kill));
    await clients.untilWriting();
    await clients.untilWriting();
    if (leader !== moved) await Promise.all([leader, ...rest].map(kill));
    await Promise.all(behind.map(zk.startServer));
    await clients.untilWriting();
    expect(await zk.modeOf(moved)).toBe('leader');
    await Promise.all(others.map(zk.startServer));
    const judged = await zk.sessions(machines.map(zk.address));
    leader = await zk.leaderAmong(machines);
    await kill(leader);
    await judged.untilWriting();
    await judged.untilWriting();
    expect(await judged.stop()).toMatchObject([{ lost: 0, expired: false }]);
    expect(await clients.stop()).toMatchObject([{ lost: 0 }]);
  }

  async function expectFenced(machine: number): Promise<void> {
    expect(await zk.on(machine, 'systemctl is-enabled zookeeper; pgrep -c -x java; :')).toBe('disabled\n0\n');
  }

  test('by its name: no election, and no client of another member notices', async () => {
    const members = await zk.start({ javaOptions: shortCache });
    const { moving, staying } = await lowFollower();
    const before = await zk.on(moving, `cat ${configurationPath}`);
    const [others, all] = await Promise.all([
      zk.sessions(staying.map(zk.address), 3),
      zk.sessions(members, 2),
    ]);
    const end = succeeded(await zk.cli('apply', '--move', `zk${moving}=m4`, '--yes', '-o', 'json'));
    expect(electionsIn(end)).toBe(0);
    await all.untilWriting();
    for (const session of await others.stop()) expect(session).toMatchObject({ lost: 0, lostConnections: 0 });
    for (const session of await all.stop()) expect(session).toMatchObject({ lost: 0, expired: false });
    expect(await zk.on(4, `cat ${configurationPath} ${dataFolder}/myid`)).toBe(`${before}${moving}\n`);
    await expectFenced(moving);

    // The check of host keys is still on, and the report says what to do.
    expect((await zk.cli('status')).out).toContain('another host key');
    const { out } = await zk.cli('show');
    const [, remove, find, name] =
      /`(ssh-keygen -R .*?)`.*`(ssh-keygen -F .*?)`.* with (\S+) as its first/.exec(
        out.replaceAll(/\s+/g, ' '),
      ) ?? [];
    const keys = `${zk.home}/known_hosts`;
    succeeded(
      await zk.shell(
        `${remove} -f ${keys}; line=$(${find} -f ${keys} | sed -n '/^#/!s/^[^ ]*/${name}/p'); echo "$line" >>${keys}`,
      ),
    );
    succeeded(await zk.cli('status'));
    await expectFollowed([...staying, 4], 4);
  });

  test(
    'all three, with Java’s usual cache: one election in all, and the backup can be restored',
    sweep,
    async () => {
      const members = await zk.start();
      const clients = await zk.sessions(members, 2);
      const end = succeeded(await zk.cli('apply', '--move', 'zk3=m6,zk1=m4,zk2=m5', '--yes', '-o', 'json'));
      expect(electionsIn(end)).toBe(1);
      await clients.untilWriting();
      for (const session of await clients.stop()) expect(session).toMatchObject({ lost: 0, expired: false });
      for (const machine of [1, 2, 3]) await expectFenced(machine);

      const keys = `${zk.home}/known_hosts`;
      const known = readFileSync(keys, 'utf8').replaceAll(/^zk[123] .*\n/gm, '');
      writeFileSync(
        keys,
        known.replaceAll(/^m([456]) /gm, (_, machine) => `zk${Number(machine) - 3} `),
      );
      const restore = /(?<=recover )--from-backup \S+/.exec((await zk.cli('show')).out)?.[0] ?? '';
      const { cluster } = reportSchema.parse(JSON.parse(end.out));
      succeeded(await zk.cli('recover', ...restore.split(' '), '--cluster', zk.file, '--confirm', cluster));
      await expectFollowed([4, 5, 6], 4);
    },
  );

  test('one of five, by its address, on 3.4; the old machine is switched on again', async () => {
    const members = await zk.start({ size: 5, by: 'address', version: '3.4.14' });
    const moving = (await zk.leaderAmong([1, 2, 3, 4, 5])) === 1 ? 2 : 1;
    const staying = [1, 2, 3, 4, 5].filter((number) => number !== moving);
    const others = await zk.sessions(staying.map(zk.address), 3);
    const end = succeeded(
      await zk.cli('apply', '--move', `${members[moving - 1]}=m6`, '--yes', '-o', 'json'),
    );
    expect(electionsIn(end)).toBe(0);
    await zk.lab.order('reboot', zk.address(moving));
    await expectFenced(moving);
    // Somebody also takes the fence of systemd away. The mark in myid still holds.
    await zk.on(moving, `${unfence}; systemctl start zookeeper`);
    await expect
      .poll(() => zk.on(moving, 'systemctl show -p NRestarts -p Result zookeeper'), { timeout: 60_000 })
      .toMatch(/NRestarts=[1-9]|exit-code/);
    await zk.on(moving, 'systemctl stop zookeeper');
    for (const session of await others.stop()) expect(session).toMatchObject({ lost: 0, lostConnections: 0 });
    await expectFollowed([...staying, 6], 6);
  });

  test(
    'with TLS between the servers, a certificate without the member’s name stops the run before any member',
    sweep,
    async () => {
      const made = certificatesIn(zk.home);
      made.authority('ca');
      const store = (name: string, names: string): string => {
        made.certificate(name, names);
        return made.text(`${name}.key`) + made.text(`${name}.pem`);
      };
      const settings = [
        'sslQuorum=true',
        `ssl.quorum.keyStore.location=${securityFolder}/server.pem`,
        `ssl.quorum.trustStore.location=${securityFolder}/ca.pem`,
      ];
      const files = {
        'ca.pem': made.text('ca.pem'),
        'server.pem': store('old', [1, 2, 3].map((number) => `IP:${zk.address(number)}`).join()),
      };
      await zk.start({ javaOptions: shortCache, settings, files });
      const { moving, staying } = await lowFollower();
      const give = (names: string) =>
        zk.on(4, `printf %s '${store('new', names)}' >${securityFolder}/server.pem`);
      const others = await zk.sessions(staying.map(zk.address));
      await give('DNS:m4,DNS:zk4');
      const stopped = await zk.cli('apply', '--move', `zk${moving}=m4`, '--yes');
      expect(stopped.status, stopped.err).toBe(4);
      expect(stopped.err.replaceAll(/\s+/g, ' ')).toContain(
        `add zk${moving} or ${zk.address(4)} to the certificate`,
      );
      expect(await zk.modeOf(moving)).toBe('follower');
      await give(`DNS:m4,DNS:zk4,DNS:zk${moving}`);
      expect(electionsIn(succeeded(await zk.cli('resume', '-o', 'json')))).toBe(0);
      expect(await others.stop()).toMatchObject([{ lost: 0, lostConnections: 0 }]);
      await expectFollowed([...staying, 4], 4);
    },
  );

  test('members whose Java never resolves a name again restart after the move', sweep, async () => {
    await zk.start({ javaOptions: '-Dsun.net.inetaddr.ttl=-1' });
    const { moving, staying } = await lowFollower();
    const end = succeeded(
      await zk.cli('apply', '--move', `zk${moving}=${zk.address(4)}`, '--yes', '-o', 'json'),
    );
    expect(
      reportSchema.parse(JSON.parse(end.out)).stages.map(({ kind, elections }) => [kind, elections]),
    ).toEqual([
      ['move', 0],
      ['restart', 1],
    ]);
    await expectFollowed([...staying, 4], 4);
  });

  test('it survives kill -9, although known_hosts accepts both machines', sweep, async () => {
    await zk.start({ javaOptions: shortCache });
    const { moving, staying } = await lowFollower();
    const keys = `${zk.home}/known_hosts`;
    const [key] = /(?<=^m4 ).*/m.exec(readFileSync(keys, 'utf8')) ?? [];
    writeFileSync(keys, `zk${moving} ${key}\n`, { flag: 'a' });
    const others = await zk.sessions(staying.map(zk.address));
    const args = ['apply', '--cluster', zk.file, '--move', `zk${moving}=m4`, '--yes'];
    const { end, records } = await runKilled(
      zk.state,
      args,
      { chosen: ['step-intent move', 'step-acted move', 'step-acted install'], each: '' },
      zk.beginKilled,
    );
    succeeded(end);
    expect(records).toEqual(
      expect.arrayContaining(['intent', 'acted'].map((kind) => `step-${kind} move zk${moving}`)),
    );
    expect(await others.stop()).toMatchObject([{ lost: 0, lostConnections: 0 }]);
    await expectFenced(moving);
    expect(await zk.modeOf(4)).toBe('follower');
  });

  test.for(
    cases(
      [['name', 'step-acted move']],
      [
        ['name', 'step-done seed'],
        ['name', 'step-done fence'],
        ['name', 'step-acted install'],
        ['address', 'step-acted install'],
      ],
    ),
  )('by its %s, a rollback after %s brings the old machine back', async ([by, begins]) => {
    const members = await zk.start({ by, javaOptions: shortCache });
    const { moving, staying } = await lowFollower();
    const others = await zk.sessions(staying.map(zk.address));
    const args = ['apply', '--cluster', zk.file, '--move', `${members[moving - 1]}=m4`, '--yes'];
    expect((await zk.beginKilled(zk.state, { begins }, args).end).out).toContain(begins);
    succeeded(await zk.cli('rollback'));
    expect(await others.stop()).toMatchObject([{ lost: 0, lostConnections: 0 }]);
    await expectFenced(4);
    expect(await zk.on(moving, 'systemctl is-enabled zookeeper')).toBe('enabled\n');
    succeeded(await zk.cli('status'));
  });

  test('the name moves too early, and the run still ends', sweep, async () => {
    await zk.start({ javaOptions: shortCache });
    const { moving, staying } = await lowFollower();
    const others = await zk.sessions(staying.map(zk.address));
    const apply = zk.begin('apply', '--cluster', zk.file, '--move', `zk${moving}=m4`, '--yes');
    await apply.says(' 1.1 ');
    succeeded(await zk.shell(`sh ${zk.hook} zk${moving} - ${zk.address(4)}`));
    const { out } = succeeded(await apply.end);
    expect(out.replaceAll(/\s+/g, ' ')).toContain(`zk${moving} (former machine)`);
    expect(await others.stop()).toMatchObject([{ lost: 0, lostConnections: 0 }]);
    await expectFenced(moving);
  });

  test(
    'a hook fails, the old machine starts again meanwhile, and the operator moves the name',
    sweep,
    async () => {
      await zk.start({ javaOptions: shortCache });
      const { moving, staying } = await lowFollower();
      const others = await zk.sessions(staying.map(zk.address));
      const working = readFileSync(zk.hook, 'utf8');
      writeFileSync(zk.hook, 'echo no access to the zone >&2; exit 3');
      const failed = await zk.cli('apply', '--move', `zk${moving}=m4`, '--yes');
      expect(failed.status).toBe(4);
      expect(failed.err).toContain('no access to the zone');
      expect(await zk.modeOf(4)).toBe('observer');

      await zk.on(moving, `${unfence}; echo ${moving} >${dataFolder}/myid`);
      await zk.startServer(moving);
      const refused = await zk.cli('resume');
      expect(refused.status).toBe(4);
      expect(refused.err).toContain(`runs again on ${zk.address(moving)}`);
      expect(await zk.modeOf(4)).toBe('observer');

      await zk.on(moving, 'systemctl stop zookeeper');
      writeFileSync(zk.hook, ':');
      const resumed = zk.begin('resume');
      await resumed.says(`zk${moving} leads to ${zk.address(moving)}`);
      writeFileSync(`${zk.hook}.by-hand`, working);
      succeeded(await zk.shell(`sh ${zk.hook}.by-hand zk${moving} - ${zk.address(4)}`));
      succeeded(await resumed.end);
      expect(await others.stop()).toMatchObject([{ lost: 0, lostConnections: 0 }]);
      await expectFenced(moving);
      await zk.on(moving, 'systemctl start zookeeper');
      await expectFenced(moving);
    },
  );
});
