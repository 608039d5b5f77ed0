// Servers that an operator started by hand: with `zkServer.sh start`, with Kafka's script, or with a command
// line of Java.
//
// A run starts such a server with the same account, working folder and umask, and with the variables of start-environment.ts. These
// values become a part of the cluster file. So if a password is among them, the run refuses the server.

import { basename, dirname } from 'node:path';
import { hasSecret } from '../../../model/secrets.js';
import { formatList } from '../../../model/wording.js';
import { quote } from '../../../remote/quote.js';
import { shellFile } from '../../../remote/shell-file.js';
import { commandOf, findServer } from '../../../servers/member/discover/discovery-scripts.js';
import { copyRemedy, processCommands, readyCommand, sameShell } from './commands.js';
import { exampleCommands } from './example-commands.js';
import { type ManualKind, startEnvironment } from './start-environment.js';
import { type ServerProcess, variableIn } from '../../../servers/member/discover/server-process.js';
import {
  knownService,
  type DetectedService,
  type ServiceCommands,
  type UnknownService,
  unknownService,
} from './service-manager.js';

const switchBootFile = shellFile(new URL('./shell/switch-boot.sh', import.meta.url), ['zoo_cfg']);
const javaReadyFile = shellFile(new URL('./shell/java-ready.sh', import.meta.url), [
  'server_path',
  'java_program',
  'jars',
]);

/** How an operator started a server. */
interface ManualStart {
  readonly kind: ManualKind;
  /** `NAME=value` of the variables that the next start needs. */
  readonly environment: readonly string[];
}

/** The service of a server that no service manager recognizes. */
export function byHand(server: ServerProcess): DetectedService {
  const start = manualStartOf(server);
  if (start.kind === 'unknown') return start;
  const { startsAtBoot } = server;
  const program = { command: server.arguments[0], kafka: server.kafkaScript, 'zkServer.sh': server.zkServer }[
    start.kind
  ];
  const reboot = startsAtBoot.length === 0 ? 'nothing starts it' : `${formatList(startsAtBoot)} starts it`;
  return knownService(`${program}, by hand. After a reboot, ${reboot}`, (configuration) =>
    commands(server, start, configuration),
  );
}

/** How the server was started, or why a run can't repeat that start. */
export function manualStartOf(server: ServerProcess): ManualStart | UnknownService {
  const { zkServer, user, folder, configuration } = server;
  if (server.pid === 0)
    return unknownService(
      'it is stopped, and no service was found that starts it',
      `check this line, give \`start\` the variables that the server needs, and add it to the cluster file: ${exampleCommands(server)}`,
    );
  // s6 and daemontools.
  const [supervisor] = server.ancestors.flatMap(
    (text) => / (?:\S*\/)?((?:s6-)?supervise) /.exec(text)?.[1] ?? [],
  );
  if (supervisor !== undefined) return unknownService(`${supervisor} starts it again when it stops`);
  const isScript =
    zkServer !== '' && server.arguments.some((text) => text.startsWith('-Dzookeeper.log.dir='));
  if (!isScript && !server.arguments.some(isMainClass))
    return unknownService('no service manager and no zkServer.sh started it');
  if (folder === '')
    return unknownService(
      `only root and ${user} can read the environment that its start needs`,
      'set ssh.user or ssh.sudo',
    );
  const kind = isScript ? 'zkServer.sh' : server.kafkaScript === '' ? 'command' : 'kafka';
  const environment = startEnvironment(server, kind);
  const copied = [...(kind === 'command' ? server.arguments : []), ...environment];
  const secret = copied.find((text) => hasSecret(text));
  if (secret === undefined) return { kind, environment };
  const name = /^[^=:]*/.exec(secret)?.[0];
  return isScript
    ? unknownService(
        `${name} of zkServer.sh holds a password`,
        `write it into ${dirname(configuration)}/java.env`,
      )
    : unknownService(
        `${name} of the server holds a password`,
        `write it into ${configuration}, and start the server without this option`,
      );
}

/** Whether `start` runs Java with the arguments that the server has now, so that it finds no new Java or jar. */
export function repeatsCommandLine({ isByHand, start }: ServiceCommands): boolean {
  return (
    isByHand === true &&
    /\borg\.apache\.zookeeper\.server\.\S*Main\b/.test(start.slice(0, start.indexOf('\nfi')))
  );
}

/** Whether this argument is the class with the main function. The path of `zoo.cfg` follows it. */
function isMainClass(argument: string): boolean {
  return /^org\.apache\.zookeeper\.server\..*Main$/.test(argument);
}

function commands(
  server: ServerProcess,
  { kind, environment }: ManualStart,
  configuration: string,
): ServiceCommands {
  const { zkServer, kafkaScript, installer } = server;
  const running = findServer(configuration);
  const variables = `${quoteBraces(...environment)} ${quote(`ZOOCFGDIR=${dirname(configuration)}`)}`.trim();
  const asServer = (command: string): string =>
    asAccount(server.user, `${sameShell(server)}\nexport ${variables}\n${command}`);
  const script = (verb: string): string =>
    asServer(`exec ${quote(zkServer, verb, basename(configuration))} </dev/null`);
  const kill = `! pid=$(${running}\n) || kill "$pid"`;
  const scriptReady = (path: string): string =>
    readyCommand(`test -x ${quote(path)}`, path, installer || copyRemedy(dirname(dirname(path))));
  const { start, stop, ready } = {
    command: () => ({
      start: asServer(inBackground(server, configuration)),
      stop: kill,
      ready: javaReady(server, environment),
    }),
    // Kafka's script for the stop ends every server on the host.
    kafka: () => ({
      start: asServer(`exec setsid ${quote(kafkaScript, '-daemon', configuration)} </dev/null`),
      stop: kill,
      ready: scriptReady(kafkaScript),
    }),
    'zkServer.sh': () => ({
      start: script('start'),
      // `start-foreground` writes no file with the process id, so `zkServer.sh stop` finds no server.
      stop: `${script('stop')}\n${kill}`,
      ready: scriptReady(zkServer),
    }),
  }[kind]();
  const boot = switchBootFile({ zoo_cfg: configuration });
  const control = processCommands({ start, stop, running, afterCrash: { kind: 'stale-pid' } });
  return {
    ...control,
    // `zkServer.sh` writes its own pid file.
    start: control.start + (kind === 'zkServer.sh' ? '' : pidFileUpdate(server, running)),
    enable: commandOf(boot, 'enable_boot'),
    disable: commandOf(boot, 'disable_boot'),
    enabled: commandOf(boot, 'has_boot'),
    ready,
    isByHand: true,
  };
}

/**
 * The end of `start` that lets the operator's own script find the new process. The owner of the file writes it, because root
 * must not follow a link that another account has made. A new member can lack the folder.
 */
function pidFileUpdate({ pidFile }: ServerProcess, running: string): string {
  const [, owner, path] = /^(\S+) (\/.*)$/.exec(pidFile) ?? [];
  if (owner === undefined || path === undefined) return '';
  const file = quoteBraces(path);
  const write = `pid=$(${running}\n) && [ ! -L ${file} ] && echo "$pid" >${file}`;
  return `\n(${asAccount(owner, write)}\n) 2>/dev/null || :`;
}

/**
 * Runs `script` as `account`. The values of variables in it can be secret, so no process gets the script as
 * an argument: `printf` is a part of the shell.
 */
function asAccount(account: string, script: string): string {
  const name = quote(account);
  return `printf %s ${quote(script)} | if [ "$(id -un)" = ${name} ]; then sh
elif command -v runuser >/dev/null; then runuser -u ${name} -- sh
else su -s /bin/sh ${name}
fi`;
}

/**
 * Like `quote`. Commands are templates, which would replace `{address}` in an option of the server. Do not use it for the path of
 * `zoo.cfg`: in `/srv/{address}/zoo.cfg` from the cluster file, that replacement is wanted.
 */
function quoteBraces(...words: readonly string[]): string {
  return quote(...words).replaceAll('{', "{''");
}

/**
 * Repeats the server's command line, so that the server continues when the SSH connection ends. The second `setsid` leads a
 * process group, so it starts Java in the background. With `&`, Java would ignore SIGINT and SIGQUIT.
 */
function inBackground({ arguments: words, output }: ServerProcess, configuration: string): string {
  // The original path of `zoo.cfg` can be relative to a folder that a new member lacks.
  const command = words.map((word, index) =>
    isMainClass(words[index - 1] ?? '') ? quote(configuration) : quoteBraces(word),
  );
  // Java does not start if it can't write its log of garbage collections.
  const logs = [output, ...words.map((word) => /^-Xlog(?:gc:|:.*file=)([^:]+)/.exec(word)?.[1] ?? '')];
  const folders = new Set(logs.filter((file) => file.includes('/')).map(dirname));
  return `${folders.size === 0 ? '' : `mkdir -p ${quote(...folders)} 2>/dev/null\n`}output=${quote(output)}
(: >>"$output") 2>/dev/null || output=/dev/null
setsid setsid ${command.join(' ')} </dev/null >>"$output" 2>&1`;
}

/** The command `ready` for a command line: a new member needs the same Java and the same jars. */
function javaReady({ arguments: words, folder }: ServerProcess, environment: readonly string[]): string {
  const option = words.findIndex((word) => /^(?:-cp|-classpath|--class-path)$/.test(word));
  const classPath = (option === -1 ? variableIn(environment, 'CLASSPATH') : words[option + 1]) ?? '';
  // The new member can lack the working folder too.
  const absolute = (path: string): string => (path.startsWith('/') ? path : `${folder}/${path}`);
  const jars = classPath.split(':').filter((path) => /\.jar$|(?:^|\/)\*$/.test(path));
  const [program = ''] = words;
  return commandOf(
    javaReadyFile({
      server_path: variableIn(environment, 'PATH') ?? '',
      java_program: program.includes('/') ? absolute(program) : program,
      jars: jars.map(absolute),
    }),
  );
}
