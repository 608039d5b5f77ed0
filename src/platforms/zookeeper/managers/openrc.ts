// Servers that OpenRC runs, with start-stop-daemon or with supervise-daemon.

import { basename } from 'node:path';
import { quote } from '../../../remote/quote.js';
import { findServer } from '../../../servers/member/discover/discovery-scripts.js';
import { copyRemedy, processCommands, readyCommand } from './commands.js';
import { type ServerProcess, variableIn } from '../../../servers/member/discover/server-process.js';
import { knownService, type ServiceCommands, type ServiceManager } from './service-manager.js';

/** Recognizes a server by a script for `openrc-run`. Other scripts belong to init-script.ts. */
export const openrc: ServiceManager = {
  name: 'OpenRC',
  // The file softlevel exists only if OpenRC has booted the host. runscript is the former name of openrc-run.
  probe: `[ ! -e /run/openrc/softlevel ] || grep -lsE '^#!.*(openrc-run|runscript)' /etc/init.d/*`,
  parentCommand: 'supervise-daemon ',
  detect: (server, scripts) => {
    const script = scriptOf(server, scripts);
    if (script === undefined) return null;
    return knownService(`OpenRC, as the service ${basename(script)}`, (configuration) =>
      commands(script, server, configuration),
    );
  },
};

/**
 * The script of the server, among all `scripts` of OpenRC.
 *
 * OpenRC names the service in the environment of its processes. That service must concern ZooKeeper, because
 * a server that cron has started inherits the name `crond`. A stopped server has no environment, and `su -`
 * clears it. Then only the name of the script tells it from that of Kafka, which has `need zookeeper`.
 */
function scriptOf(
  { environment, initScripts }: ServerProcess,
  scripts: readonly string[],
): string | undefined {
  const named = scripts.find((script) => basename(script) === variableIn(environment, 'RC_SVCNAME'));
  if (named !== undefined && (initScripts.includes(named) || isNamedZooKeeper(named))) return named;
  return initScripts.find((script) => scripts.includes(script) && isNamedZooKeeper(script));
}

function isNamedZooKeeper(script: string): boolean {
  return /zookeeper/i.test(basename(script));
}

function commands(script: string, server: ServerProcess, configuration: string): ServiceCommands {
  const name = quote(basename(script));
  // Without --nodeps, services that need this one would stop too, such as Kafka.
  const stop = `rc-service --nodeps ${name} stop`;
  const isEnabled = `ls -d /etc/runlevels/*/${name} >/dev/null 2>&1`;
  const installer = server.serviceFile === script ? server.installer : '';
  return {
    ...processCommands({
      start: `rc-service ${name} start`,
      stop,
      // supervise-daemon has the server's arguments too. Between two starts, it would pass for the server.
      running: `pid=$(${findServer(configuration)}\n) || exit
! grep -qs ^supervise-daemo "/proc/$pid/comm" && echo "$pid"`,
      // OpenRC takes a crashed service for started. If its `stop` fails without a process, `zap` resets it.
      afterCrash: { kind: 'needs-reset', reset: `${stop} || rc-service ${name} zap` },
    }),
    enable: `${isEnabled} || rc-update add ${name} default`,
    // rc-update also fails for each runlevel that lacks the service, so only its effect counts.
    disable: `rc-update --all delete ${name} || ! ${isEnabled}`,
    enabled: `${isEnabled} || exit 1`,
    ready: readyCommand(
      `test -x ${quote(script)}`,
      `OpenRC service ${basename(script)}`,
      installer || copyRemedy(`${script} and its file in /etc/conf.d`),
    ),
  };
}
