// Servers that another program manages. Exhibitor and supervisord are real. The scripts of Cloudera and Pulsar and the
// class of NiFi are stand-ins that only have the layout of these programs.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import type { RunningCommand } from '../../support/commands/command.js';
import { debianPackages, unpack } from '../../support/existing-ensembles/debian-packages.js';
import { waitServing } from '../../support/existing-ensembles/ensemble.js';
import {
  type ExaminedEnsemble,
  examinedEnsemble,
  members,
} from '../../support/existing-ensembles/examined-ensemble.js';
import { mavenJars } from '../../support/existing-ensembles/maven-jars.js';
import { configurationPath, dataFolder, java, mainClass } from '../../support/existing-ensembles/service.js';

const lacking = whyNoHosts();
const serves = waitServing();
const supervisor = ['supervisor', 'python3-pkg-resources'];
const replace = ['--replace', 'zk2=zk4', '--yes', '--confirm', 'test', '--no-backup'];
const processOf = "pgrep -f '[Q]uorumPeerMain'";

/** Exhibitor was written for Java 8, which had JAXB. */
const exhibitor = [
  'com.netflix.exhibitor:exhibitor-standalone:1.5.6',
  'javax.xml.bind:jaxb-api:2.3.1',
  'org.glassfish.jaxb:jaxb-runtime:2.3.1',
];
const exhibitorSettings = [
  'zookeeper-install-directory=/opt/zookeeper',
  `zookeeper-data-directory=${dataFolder}`,
  'servers-spec=S:1:zk1,S:2:zk2,S:3:zk3',
  'client-port=2181',
  'connect-port=2888',
  'election-port=3888',
  'check-ms=5000',
  'zoo-cfg-extra=syncLimit=10&tickTime=500&initLimit=20&4lw.commands.whitelist=*&admin.enableServer=false',
  'auto-manage-instances=0',
].map((line) => `'com.netflix.exhibitor.${line}'`);

describe.skipIf(lacking !== null)(`other owners${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  let zk: ExaminedEnsemble;
  let javaCommand: string;

  beforeAll(async () => {
    const shared = [
      await mavenJars('exhibitor', exhibitor),
      await debianPackages(['zookeeper', ...supervisor]),
    ];
    zk = await examinedEnsemble('10.77.22', shared);
    javaCommand = `${java} -Xmx128m -XX:TieredStopAtLevel=1 -cp /etc/zookeeper/conf:${zk.jars.classPath}`;
  });

  afterAll(() => zk?.lab.end());

  /** A new ensemble whose servers `command` starts, instead of their unit. */
  async function startWith(command: string): Promise<void> {
    await zk.start();
    const noUnit = `systemctl disable --quiet --now kafka zookeeper; rm /etc/systemd/system/zookeeper.service; systemctl daemon-reload`;
    await zk.onEach(zk.hosts.names, noUnit);
    await zk.onEach(members, `set -e\n${command}\n${serves}`);
  }

  async function isRefused(words: RegExp, ...change: readonly string[]): Promise<void> {
    const before = await zk.onEach(members, processOf);
    const end = await zk.cli('apply', ...change);
    expect([end.status, end.err]).toEqual([5, expect.stringMatching(words)]);
    expect(await zk.onEach(members, processOf)).toEqual(before);
  }

  const startExhibitor = (name: string): Promise<string> =>
    zk.hosts.on(
      name,
      `cd /; runuser -u zookeeper -- setsid -f ${java} -Xmx96m -XX:TieredStopAtLevel=1 \\
  -cp '/opt/exhibitor/lib/*' com.netflix.exhibitor.application.ExhibitorMain -c file --fsconfigdir /etc/exhibitor --hostname ${name} --port 8181 >/var/log/exhibitor.log 2>&1 </dev/null`,
    );

  /** Approves each step, until the run has ended or `holds`. */
  async function approveUntil(
    { child }: RunningCommand,
    holds = () => Promise.resolve(false),
  ): Promise<void> {
    while (child.exitCode === null && !(await holds())) await zk.hosts.cli('approve', '--yes');
  }

  describe('Exhibitor', () => {
    const stop = "while pkill -9 -f '[E]xhibitorMain'; do sleep 0.1; done";

    beforeAll(async () => {
      await zk.start('zkServer.sh');
      await zk.onEach(
        zk.hosts.names,
        `set -e; rm /etc/systemd/system/coordination.service /etc/systemd/system/*.wants/coordination.service; systemctl daemon-reload
install -d -o zookeeper /etc/exhibitor /opt/zookeeper /opt/zookeeper/bin /opt/zookeeper/lib
chown -R zookeeper /etc/zookeeper/conf/; ln -sfn /etc/zookeeper/conf /opt/zookeeper/conf
touch /opt/zookeeper/zookeeper-3.8.0.jar /opt/zookeeper/lib/log4j.jar
printf '#!/bin/sh\\nexec /usr/share/zookeeper/bin/zkServer.sh "$@"\\n' >/opt/zookeeper/bin/zkServer.sh
printf '#!/bin/sh\\nexec ${java} -m jdk.jcmd/sun.tools.jps.Jps\\n' >/usr/local/bin/jps
chmod +x /opt/zookeeper/bin/zkServer.sh /usr/local/bin/jps
printf '%s\\n' ${exhibitorSettings.join(' ')} >/etc/exhibitor/exhibitor.properties; chown -R zookeeper /etc/exhibitor`,
      );
      await zk.onEach(members, `while pkill -x java; do sleep 0.2; done; rm ${configurationPath}`);
      await Promise.all(members.map(startExhibitor));
      await zk.onEach(members, serves);
    });

    test('init, status and plan name it, and a change of members or settings is refused while it runs', async () => {
      const init = await zk.init();
      expect(init.out + init.err).toMatch(/Exhibitor manages the server/);
      const status = await zk.cli('status');
      expect([status.status, status.out]).toEqual([0, expect.stringContaining('Exhibitor manages')]);
      await isRefused(/stop Exhibitor on each host/, ...replace);
      await isRefused(/stop Exhibitor on each host/, '--restart', '--set', 'maxClientCnxns=9', '--yes');
    });

    test(
      'if it returns during a run, the run stops before it gives the id away, and finishes once it is paused',
      sweep,
      async () => {
        await zk.onEach(members, stop);
        const running = zk.hosts.begin('apply', '--cluster', zk.file, ...replace, '--approve', 'steps');
        const idOn = (name: string): Promise<string> =>
          zk.hosts.on(name, `cat ${dataFolder}/myid 2>/dev/null || :`);
        await approveUntil(running, async () => (await idOn('zk2')).includes('removed'));
        await startExhibitor('zk2');
        await zk.hosts.on('zk2', `until ${processOf}; do sleep 0.2; done`);
        await approveUntil(running);
        const end = await running.end;
        expect([end.status, end.err]).toEqual([4, expect.stringMatching(/such\s+as\s+Exhibitor/)]);
        expect(end.err).not.toContain('--down');
        expect([await idOn('zk2'), await idOn('zk4')]).toEqual([
          expect.stringMatching(/^2\s*$/),
          expect.not.stringMatching(/^2\s*$/),
        ]);

        await zk.hosts.on('zk2', stop);
        const resuming = zk.hosts.begin('resume');
        await approveUntil(resuming);
        const resumed = await resuming.end;
        expect(resumed.status, resumed.err).toBe(0);
        expect(await zk.hosts.on('zk2', `${processOf} || :`)).toBe('');
        expect(await zk.canWrite(15)).toBe(true);
      },
    );
  });

  test('Cloudera Manager: a setting is refused, and a restart uses the supervisorctl beside its supervisord', async () => {
    const folder = '/run/cloudera-scm-agent/process/61-zookeeper-server';
    await startWith(`${unpack(supervisor)}
mkdir -p ${folder} /opt/cloudera/bin; mv /usr/bin/supervisor* /opt/cloudera/bin; mv ${configurationPath} ${folder}
cat >/run/cloudera-scm-agent/supervisord.conf <<'END'
[supervisord]
logfile=/var/log/supervisord.log
[unix_http_server]
file=/run/cloudera-scm-agent/socket
[supervisorctl]
serverurl=unix:///run/cloudera-scm-agent/socket
[rpcinterface:supervisor]
supervisor.rpcinterface_factory=supervisor.rpcinterface:make_main_rpcinterface
[program:61-zookeeper-server]
user=zookeeper
command=${javaCommand} ${mainClass} ${folder}/zoo.cfg
END
systemd-run --quiet --unit test-supervisor /opt/cloudera/bin/supervisord -n -c /run/cloudera-scm-agent/supervisord.conf`);
    const init = await zk.init();
    expect(init.out + init.err).toContain('Cloudera Manager manages');
    await isRefused(/settings in Cloudera Manager/, '--restart', '--set', 'maxClientCnxns=200', '--yes');
    const end = await zk.cli('apply', '--restart', 'zk1', '--yes', '--no-backup');
    expect(end.status, end.err).toBe(0);
  });

  test('a program that embeds the server is named', async () => {
    await startWith(`mkdir -p /opt/nifi/conf; cd /opt/nifi; mv ${configurationPath} conf/ensemble.properties
echo 'package org.apache.nifi; public class NiFi { public static void main(String[] a) { ${mainClass}.main(new String[] {"conf/ensemble.properties"}); } }' >NiFi.java
${java} -m jdk.compiler/com.sun.tools.javac.Main -cp '${zk.jars.classPath}' -d . NiFi.java
systemd-run --quiet --unit test-nifi -p WorkingDirectory=/opt/nifi ${javaCommand}:. org.apache.nifi.NiFi`);
    expect(await zk.init()).toMatchObject({
      status: 5,
      err: expect.stringMatching(
        /inside another program: process \d+\s+\(org\.apache\.nifi\.NiFi\)/,
      ) as string,
    });
  });

  test("after a restart, the operator's own script finds its server", async () => {
    const pidFile = '/opt/pulsar/bin/pulsar-zookeeper.pid';
    await startWith(`install -d -o zookeeper /opt/pulsar /opt/pulsar/bin /opt/pulsar/logs; cd /opt/pulsar
runuser -u zookeeper -- setsid sh -c '${javaCommand} ${mainClass} ${configurationPath} >logs/server.out 2>&1 </dev/null & echo $! >${pidFile}'`);
    await zk.init();
    const before = await zk.hosts.on('zk1', processOf);
    const end = await zk.cli('apply', '--restart', 'zk1', '--yes', '--no-backup');
    expect(end.status, end.err).toBe(0);
    const after = await zk.hosts.on('zk1', processOf);
    expect(after).not.toBe(before);
    expect(await zk.hosts.on('zk1', `cat ${pidFile}; stat -c %U ${pidFile}`)).toBe(`${after}zookeeper\n`);
  });
});
