// Starts and stops ZooKeeper like Exhibitor.

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { quickJava } from '../../../../src/lab/processes/quick-java.js';
import type { Ensemble } from '../../../../src/model/ensemble.js';
import { type Host, readText, writeText } from '../host/host.js';
import { zooCfgText } from './zoo-cfg.js';

/** The folder of ZooKeeper on every version. */
export interface ZooKeeperPaths {
  readonly conf: string;
  readonly data: string;
  readonly log: string;
  readonly pid: string;
  readonly output: string;
}

export interface ZooKeeperProcess {
  /** Writes `myid` and `zoo.cfg`, and starts a server. Like `zkServer.sh start`, it starts no second one. */
  start(): void;
  /** Resolves when no server runs on this host. */
  kill(): Promise<void>;
}

/** After this time, a server that does not end is killed. */
const stopLimitMs = 5000;
const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

const logging = `log4j.rootLogger=INFO, CONSOLE
log4j.appender.CONSOLE=org.apache.log4j.ConsoleAppender
log4j.appender.CONSOLE.layout=org.apache.log4j.PatternLayout
log4j.appender.CONSOLE.layout.ConversionPattern=%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%C{1}@%L] - %m%n
`;

/** Paths of `packages/exhibitor/extra/start_exhibitor.py`. */
export function zooKeeperPaths(host: Host): ZooKeeperPaths {
  return {
    conf: host.path('/var/lib/dcos/exhibitor/conf'),
    data: host.path('/var/lib/dcos/exhibitor/zookeeper/snapshot'),
    log: host.path('/var/lib/dcos/exhibitor/zookeeper/transactions'),
    pid: host.path('/var/lib/dcos/exhibitor/zk.pid'),
    output: host.path('/var/lib/dcos/exhibitor/zookeeper/zookeeper.out'),
  };
}

/** An earlier Exhibitor could have left a running server. */
export function zooKeeperProcess(order: {
  readonly host: Host;
  readonly paths: ZooKeeperPaths;
  readonly ensemble: Ensemble;
  readonly ownId: number | undefined;
  readonly settings: Readonly<Record<string, string>>;
}): ZooKeeperProcess {
  const { host, paths, ensemble, ownId, settings } = order;
  let child: ChildProcess | undefined;

  const kill = async (): Promise<void> => {
    const pid = child?.pid ?? recordedPid(paths);
    if (pid === undefined || !isServer(pid, paths)) return;
    signal(pid, 'SIGTERM');
    const deadline = performance.now() + stopLimitMs;
    while (isServer(pid, paths)) {
      if (performance.now() > deadline) signal(pid, 'SIGKILL');
      await sleep(50);
    }
  };

  const prepare = (): void => {
    for (const folder of [paths.conf, paths.data, paths.log]) mkdirSync(folder, { recursive: true });
    // A host outside the list gets no id, and its server ends at once: 'myid file is missing'.
    if (ownId === undefined) rmSync(join(paths.data, 'myid'), { force: true });
    else writeText(join(paths.data, 'myid'), `${ownId}\n`);
    const cfg = { ensemble, settings, dataDir: paths.data, dataLogDir: paths.log, at: new Date() };
    writeText(join(paths.conf, 'zoo.cfg'), zooCfgText(cfg));
    writeText(join(paths.conf, 'log4j.properties'), logging);
  };

  return {
    kill,
    start: () => {
      prepare();
      const pid = recordedPid(paths);
      if (pid !== undefined && isServer(pid, paths)) return;
      const output = openSync(paths.output, 'a');
      const jars = host.path(`/usr/lib/zookeeper/${host.version.zookeeper}`);
      child = spawn('/usr/bin/java', javaArguments(jars, paths), { stdio: ['ignore', output, output] });
      child.on('error', (error) => process.stderr.write(`ZooKeeper did not start: ${error.message}\n`));
      closeSync(output);
      // The bootstrap gate compares the time of this file with the last one.
      if (child.pid !== undefined) writeText(paths.pid, `${child.pid}\n`);
    },
  };
}

/** Like `zkServer.sh start`, with a heap that begins small. Several jobs under load leave 200,000 znodes. */
function javaArguments(jars: string, paths: ZooKeeperPaths): readonly string[] {
  const java = ['-Djava.net.preferIPv4Stack=true', '-Dzookeeper.jmx.log4j.disable=true'];
  return [
    '-Xms32m',
    '-Xmx256m',
    ...quickJava,
    ...java,
    '-cp',
    `${jars}/*:${paths.conf}`,
    mainClass,
    join(paths.conf, 'zoo.cfg'),
  ];
}

function recordedPid(paths: ZooKeeperPaths): number | undefined {
  const pid = Number(readText(paths.pid)?.trim());
  return Number.isInteger(pid) && pid > 1 ? pid : undefined;
}

/** Another process can get the same pid. */
function isServer(pid: number, paths: ZooKeeperPaths): boolean {
  try {
    const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
    return words.includes(mainClass) && words.includes(join(paths.conf, 'zoo.cfg'));
  } catch {
    return false;
  }
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // It has ended.
  }
}
