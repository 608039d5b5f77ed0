// Finds out what starts and stops a server. The evidence is its process, not a list of usual names. Pure.

import { findServer } from '../../../servers/member/discover/discovery-scripts.js';
import { byHand } from './by-hand.js';
import { containerCommands, containers } from './container.js';
import { initScript } from './init-script.js';
import { openrc } from './openrc.js';
import { runit } from './runit.js';
import type { ServerProcess } from '../../../servers/member/discover/server-process.js';
import {
  type DetectedService,
  type ServiceCommands,
  type ServiceManager,
  unknownService,
} from './service-manager.js';
import { supervisord } from './supervisord.js';
import { systemd } from './systemd.js';

/**
 * The first manager that recognizes a server wins. So a manager comes before those that can run it: a server
 * of supervisord is also in the systemd unit of supervisord.
 */
export const serviceManagers: readonly ServiceManager[] = [
  // The order matters.
  containers,
  supervisord,
  runit,
  openrc,
  systemd,
  initScript,
];

/** What starts and stops this server. If no manager recognizes it, an operator has started it by hand. */
export function detectService(server: ServerProcess): DetectedService {
  for (const { name, detect } of serviceManagers) {
    const line = server.probes.find((text) => text.startsWith(`${name} `)) ?? '';
    const service = detect(server, line.trim().split(/\s+/).slice(1));
    if (service !== null) return service;
  }
  // Its stop would end the script that stops it.
  if (server.pid === 1)
    return unknownService(
      `it is process 1 of a ${server.ownerSign.includes('pod') ? 'pod of Kubernetes' : 'container'}, which ends with it`,
      'change what creates it, such as a chart or a manifest. Succession does not change a server from inside its container',
    );
  return byHand(server);
}

/** The commands for the server with this `zoo.cfg`. Those of an unknown service only observe the server. */
export function commandsFor(service: DetectedService, configuration: string): ServiceCommands {
  if (service.kind === 'known') return service.commands(configuration);
  const observing =
    service.container === null
      ? { running: findServer(configuration), enabled: 'exit 1' }
      : containerCommands(service.container);
  const remedy = service.remedy ?? 'write the key `commands` into the cluster file';
  return refusingCommands({ reason: service.reason, remedy }, observing);
}

/** Commands that change nothing. `unknown` says why. */
export function refusingCommands(
  unknown: NonNullable<ServiceCommands['unknown']>,
  { running, enabled }: Pick<ServiceCommands, 'running' | 'enabled'>,
): ServiceCommands {
  const refuse = 'exit 2';
  return { start: refuse, stop: refuse, running, enable: refuse, disable: refuse, enabled, unknown };
}
