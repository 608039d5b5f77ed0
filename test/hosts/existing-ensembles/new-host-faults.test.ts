// What can be wrong with a new host is found while every member serves. After the correction, the run finishes.
// @module-tag long

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { formatList } from '../../../src/model/wording.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import type { CommandEnd } from '../../support/commands/command.js';
import { type HostsLab, hostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { type Jars, jarsOf, startEnsemble } from '../../support/existing-ensembles/ensemble.js';
import { nameHosts } from '../../support/existing-ensembles/named-hosts.js';
import { secure, securityFolder } from '../../support/existing-ensembles/security.js';
import { dataFolder } from '../../support/existing-ensembles/service.js';
import { certificatesIn } from '../../support/network/certificates.js';

const members = ['10.77.2.11', '10.77.2.12', '10.77.2.13'] as const;
const newMember = '10.77.2.14';
const unit = '/etc/systemd/system/zookeeper.service';
/** With them, the members accept writes that other servers refuse or ignore. */
const options = '-Dzookeeper.extendedTypesEnabled=true -Djute.maxbuffer=4194304';
const lacking = whyNoHosts();

describe.skipIf(lacking !== null)(`a new host${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  let lab: HostsLab;
  let jars: Jars;
  let file: string;
  let before: readonly string[];

  /** The process and the files of each member. */
  const states = (): Promise<readonly string[]> =>
    Promise.all(
      members.map((member) =>
        lab.on(
          member,
          `systemctl show -p MainPID zookeeper; cat /etc/zookeeper/conf/zoo.cfg ${dataFolder}/myid`,
        ),
      ),
    );
  const onNew = (command: string): Promise<string> => lab.on(newMember, command);
  const apply = (): Promise<CommandEnd> =>
    lab.cli('apply', '--cluster', file, '--replace', `${members[1]}=${newMember}`, '--yes');

  beforeAll(async () => {
    jars = await jarsOf('3.8');
    lab = await hostsLab(
      {
        schema: 'succession.hosts-lab/1',
        name: 'faults',
        dcos: { version: '1.9.10', variant: 'open' },
        bootstrap: '10.77.2.10',
        masters: [...members, newMember],
        shared: [{ here: jars.here, there: jars.there }],
      },
      '--bare',
    );
    // As in every package of ZooKeeper.
    const logging = `install -d /etc/zookeeper/conf
cat >/etc/zookeeper/conf/log4j.properties <<'END'
log4j.rootLogger=INFO, console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
END`;
    await Promise.all([...members, newMember].map((host) => lab.on(host, logging)));
    const folder = mkdtempSync(join(lab.home, 'security-'));
    const secured = secure('quorum TLS', folder, [...members, newMember]);
    const combination = { manager: 'systemd', version: '3.8', security: 'quorum TLS' } as const;
    const javaOptions = `${secured.javaOptions} ${options}`;
    await startEnsemble(lab, [...members, newMember], combination, jars, { ...secured, javaOptions });
    await onNew(`sed -i 's/ ${options}//' ${unit}; systemctl daemon-reload`);
    file = join(lab.home, 'succession.yaml');
    const access = ['--ssh-config', join(lab.folder, 'ssh_config'), '--output-file', file];
    expect(await lab.cli('init', members[0], '--name', 'test', ...access)).toMatchObject({ status: 0 });
    before = await states();
  });

  afterAll(() => lab?.end());

  test('a line in cron that starts the outgoing member is refused', async () => {
    const cron = '/etc/cron.d/zookeeper';
    await lab.on(members[1], `mkdir -p /etc/cron.d; echo '@reboot root zkServer.sh start' >${cron}`);
    const { status, err } = await apply();
    expect(status, err).toBe(5);
    expect(err).toContain(`${cron}:1 would start ZooKeeper again`);
    await lab.on(members[1], `rm ${cron}`);
  });

  test('permissions, missing TLS files, closed ports and a full disk stop the run before its first step', async () => {
    await onNew(`set -e
chown root:root ${dataFolder}
chmod 700 ${dataFolder}
mv ${securityFolder} ${securityFolder}.away
nft add table inet closed
nft add chain inet closed in '{ type filter hook input priority 0; }'
nft add rule inet closed in tcp dport 3888 drop`);
    await lab.order('fill-disk', newMember);
    const { status, err } = await apply();
    expect(status, err).toBe(4);
    for (const fault of [
      `can't write to ${dataFolder}`,
      `there is no ${securityFolder}/server.pem`,
      'free, and the run needs',
      `can't reach port 3888 of ${newMember}`,
      `chown zookeeper ${dataFolder}`,
      'open ports 2888 and 3888',
      'client port 2181',
    ])
      expect(err).toContain(fault);
    expect(await states()).toEqual(before);
    await lab.order('heal', newMember);
    await onNew(`set -e
chown zookeeper:zookeeper ${dataFolder}
chmod 755 ${dataFolder}
mv ${securityFolder}.away ${securityFolder}
nft flush ruleset`);
  });

  test('a member that can’t resolve the name of the new host is reported before the start', async () => {
    const named = await nameHosts(lab, [...members, newMember]);
    const [knowing, , ignorant] = members;
    await lab.on(ignorant, `sed '/ zk4$/d' /etc/hosts >/tmp/hosts && cat /tmp/hosts >/etc/hosts`);
    const forNames = join(lab.home, 'named.yaml');
    const settings = join(lab.folder, 'ssh_config');
    const ssh = join(named.home, '.ssh', 'config');
    writeFileSync(ssh, `${readFileSync(ssh, 'utf8')}\n${readFileSync(settings, 'utf8')}`);
    writeFileSync(forNames, readFileSync(file, 'utf8').replaceAll(settings, ssh));
    const change = ['--cluster', forNames, '--replace', `${members[1]}=zk4`];
    const { status, out, err } = await named.cli('plan', ...change);
    expect(status, err).toBe(0);
    const faults = out.replaceAll(/^Not ready: (\S+):/g, '$1 is not ready:');
    expect(faults).toContain(`${ignorant} is not ready: can't resolve the name zk4`);
    expect(faults).not.toContain(`${knowing} is not ready`);
  });

  test('a server without the Java options of the members stops the run before its first step', async () => {
    const { status, err } = await lab.cli('resume');
    expect(status, err).toBe(4);
    expect(err).toContain('would start with no zookeeper.extendedTypesEnabled and jute.maxbuffer=1048575');
    expect(err).toContain(options);
    expect(await states()).toEqual(before);
    expect(await onNew('pgrep -f "[Q]uorumPeerMain" || true')).toBe('');
    await onNew(`sed -i 's/-Xmx128m/& ${options}/' ${unit}; systemctl daemon-reload`);
  });

  test('a client port that is closed only on the new host stops the run at the seed', async () => {
    await onNew(`set -e
nft add table inet closed
nft add chain inet closed in '{ type filter hook input priority 0; }'
nft add rule inet closed in iifname != lo tcp dport 2181 reject`);
    const { status, err } = await lab.cli('resume');
    expect(status, err).toBe(4);
    expect(err).toContain(`can't reach the client port 2181 of ${newMember}`);
    expect(await states()).toEqual(before);
    await onNew(`nft delete table inet closed; systemctl stop zookeeper; rm -f ${dataFolder}/version-2/*`);
  });

  /** Only the start of the server shows these. */
  test(
    'a wrong Java, a wrong certificate and a firewall that refuses stop the run at the seed; then it finishes without a lost write',
    sweep,
    async () => {
      // Java 14 and later refuse to start with this option for Java 8.
      await onNew(`sed -i 's/-Xmx128m/& -XX:+UseConcMarkSweepGC/' ${unit}; systemctl daemon-reload`);
      const java = await lab.cli('resume');
      expect(java.status, java.err).toBe(4);
      expect(java.err).toMatch(new RegExp(`${newMember}.*Unrecognized VM option`));
      expect(await states()).toEqual(before);

      const other = mkdtempSync(join(lab.home, 'other-'));
      const made = certificatesIn(other);
      made.authority('ca');
      await onNew(`sed -i 's/ -XX:+UseConcMarkSweepGC//' ${unit}; systemctl daemon-reload
cp -p ${securityFolder}/server.pem ${securityFolder}/right.pem
printf %s '${made.text('ca.key')}${made.text('ca.pem')}' >${securityFolder}/server.pem`);
      const certificate = await lab.cli('resume');
      expect(certificate.status, certificate.err).toBe(4);
      expect(certificate.err).toMatch(/its TLS handshake with 10\.77\.2\.1[123] fails/);
      expect(certificate.err).toContain(
        `correct the certificate or the trust store of ZooKeeper on ${newMember}`,
      );
      // The line of the leader. The errors of the new member differ: with TLS 1.3, the leader can close the connection at any moment.
      expect(certificate.err).toMatch(new RegExp(`Accepted TLS connection from /${newMember}:\\d+ - NONE`));
      expect(await states()).toEqual(before);

      await onNew(`mv ${securityFolder}/right.pem ${securityFolder}/server.pem`);
      // 20 MB over a link with 1 MB/s.
      const client = `/usr/lib/jvm/java-17-openjdk-amd64/bin/java -cp ${jars.classPath} org.apache.zookeeper.ZooKeeperMain`;
      const text = 'head -c 900000 /dev/zero | tr "\\0" x';
      const lines = `for n in $(seq 22); do printf 'create /n%s ' $n; ${text}; echo; done`;
      await lab.on(members[0], `{ ${lines}; echo quit; } | ${client} -server 127.0.0.1 >/dev/null 2>&1`);
      // A reset and an ICMP message look like a port without a server.
      await onNew(`set -e
nft add table inet slow
nft add chain inet slow in '{ type filter hook input priority 0; }'
nft add rule inet slow in tcp sport 2888 limit rate over 1000 kbytes/second drop
nft add table inet closed
nft add chain inet closed in '{ type filter hook input priority 0; }'
nft add rule inet closed in ip saddr ${members[0]} tcp dport 2888 reject with tcp reset
nft add rule inet closed in tcp dport 2888 reject with icmpx type port-unreachable`);
      const firewall = await lab.cli('resume');
      expect(firewall.status, firewall.err).toBe(4);
      expect(firewall.err).toContain(`${formatList(members)} can't reach port 2888 of ${newMember}`);
      expect(await states()).toEqual(before);
      expect(await onNew(`grep -lsE 'Registry''Impl' /proc/[0-9]*/cmdline || :`)).toBe('');

      await onNew('nft delete table inet closed');
      // No follower listens on this port now, but each one can be the next leader.
      const modes = await Promise.all(
        members.map((member) => lab.on(member, `ss -ltn | grep -c ':2888 ' || :`)),
      );
      const followers = members.filter((_, index) => modes[index]?.trim() === '0');
      for (const [index, follower] of followers.entries())
        await lab.on(
          follower,
          `nft add table inet closed
nft add chain inet closed in '{ type filter hook input priority 0; }'
nft add rule inet closed in ip saddr ${newMember} tcp dport 2888 reject with ${index === 0 ? 'tcp reset' : 'icmpx type port-unreachable'}`,
        );
      const refused = await lab.cli('resume');
      expect(refused.status, refused.err).toBe(4);
      expect(followers).toHaveLength(2);
      for (const follower of followers)
        expect(refused.err).toContain(`${newMember} can't reach port 2888 of ${follower}`);
      expect(await states()).toEqual(before);

      for (const follower of followers) await lab.on(follower, 'nft delete table inet closed');
      // The alarms have hidden the progress of the copy, so it begins again.
      await onNew(`systemctl stop zookeeper; rm -f ${dataFolder}/version-2/*`);
      const end = await lab.cli('resume', '--output', 'json');
      expect(end.status, end.err).toBe(0);
      expect(end.err).toMatch(/\d of about \d+ MB/);
      expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    },
  );
});
