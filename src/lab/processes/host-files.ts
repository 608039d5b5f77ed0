// Files of a lab host before an installation: `ctl`, and the settings of the server's log.

import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { shellFile, shellScript } from '../../remote/shell-file.js';
import { type DaemonAccess, daemonAddress, daemonPort, hostDirectory } from './lab-files.js';

const ctl = shellFile(new URL('./shell/ctl.sh', import.meta.url), [
  'address',
  'daemon_address',
  'daemon_port',
  'daemon_pid',
  'token',
]);

export async function writeHostFiles(
  directory: string,
  address: string,
  daemon: DaemonAccess,
): Promise<void> {
  const home = hostDirectory(directory, address);
  for (const folder of ['conf', 'data', 'logs']) await mkdir(join(home, folder), { recursive: true });
  await writeFile(join(home, 'ctl'), control(address, daemon), { mode: 0o700 });
  await writeFile(join(home, 'conf', 'log4j.properties'), log4j);
  await writeFile(join(home, 'conf', 'logback.xml'), logback);
}

/** The text of a host's `ctl`. */
function control(address: string, { subnet, pid, token }: DaemonAccess): string {
  const daemon = { daemon_address: daemonAddress(subnet), daemon_port: daemonPort, daemon_pid: pid, token };
  return shellScript('#!/usr/bin/env bash', ctl({ address, ...daemon }));
}

/** Each probe is a new connection. At level INFO these lines would hide all others. */
const noisy = [
  'server.NIOServerCnxn',
  'server.NIOServerCnxnFactory',
  'server.command',
  'server.PrepRequestProcessor',
];

const log4j = `log4j.rootLogger=INFO, console
log4j.appender.console=org.apache.log4j.ConsoleAppender
log4j.appender.console.layout=org.apache.log4j.PatternLayout
log4j.appender.console.layout.ConversionPattern=%d{ISO8601} %-5p [%t] %c{1}: %m%n
${noisy.map((name) => `log4j.logger.org.apache.zookeeper.${name}=WARN`).join('\n')}
`;

const logback = `<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{ISO8601} %-5level [%thread] %logger{0}: %msg%n</pattern></encoder>
  </appender>
${noisy.map((name) => `  <logger name="org.apache.zookeeper.${name}" level="WARN" />`).join('\n')}
  <root level="INFO"><appender-ref ref="console" /></root>
</configuration>
`;
