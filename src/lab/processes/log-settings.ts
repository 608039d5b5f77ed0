// Makes a server of any version write its log to standard output.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/** `folder` must be first on the server's class path. */
export async function writeLogSettings(folder: string): Promise<void> {
  await writeFile(join(folder, 'log4j.properties'), log4j);
  await writeFile(join(folder, 'logback.xml'), logback);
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
