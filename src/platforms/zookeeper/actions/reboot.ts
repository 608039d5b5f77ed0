// The parts of a reboot that belong to a plain ensemble. ../../reboot/ has the rest.

import type { RebootAction } from '../../../engine/contract/action.js';
import type { HostProblem } from '../../../engine/contract/host-problem.js';
import type { Outcome, PlannedSteps } from '../../../engine/contract/platform.js';
import { addressesIn } from '../../../model/ensemble.js';
import { shellFile } from '../../../remote/shell-file.js';
import { rebootFaults } from '../../reboot/reboot-faults.js';
import { type RebootedHost, rebootHost, type RebootReach } from '../../reboot/reboot-host.js';
import type { ClusterHosts } from '../cluster-file.js';
import { hostScript } from '../host/host-script.js';
import { fillTemplate, type HostView, hostView } from '../host/host-view.js';
import { runRestart } from './restart.js';
import { type ActionTarget, runScript } from './run-script.js';

const afterRebootFile = shellFile(new URL('../shell/after-reboot.sh', import.meta.url), ['stamp']);

/** Stops a server, reboots its host, and starts the server again. */
export function rebootServer(
  target: ActionTarget,
  action: RebootAction,
  say: RebootReach['say'],
): Promise<Outcome> {
  const { hosts, host } = target;
  const shutDown: RebootedHost['shutDown'] = (rebootRecord, command) =>
    runRestart(target, action, {
      chooseSettings: async () => ({}),
      savesConfiguration: command !== null,
      command: fillTemplate(host, command ?? ''),
      isRepeated: false,
      rebootRecord,
    });
  const bringUp = (): Promise<Outcome> => runScript(target, afterRebootFile({ stamp: action.stamp }));
  return rebootHost({ ...hosts, say }, { ...reachOf(host), shutDown, bringUp }, action);
}

/** What keeps the hosts of the plan from a safe reboot. */
export function serverRebootFaults(
  hosts: ClusterHosts,
  { from, gone, observers, stages }: PlannedSteps,
): Promise<readonly HostProblem[]> {
  const views = addressesIn(from, observers?.from ?? [])
    .filter((address) => !gone.includes(address))
    .flatMap((address) => hostView(hosts.cluster, address) ?? []);
  return rebootFaults(hosts, stages, new Map(views.map((host) => [host.address, reachOf(host)])));
}

function reachOf(host: HostView): Pick<RebootedHost, 'dial' | 'script'> {
  return { dial: host.dial, script: (...parts) => hostScript(host, ...parts) };
}
