import type { RetireAction, StopAction } from '../../../engine/contract/action.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import type { DcosHosts } from '../cluster-file.js';
import { masterLibrary, stopLibrary } from '../shell-libraries.js';
import { runHostAction } from './run-action.js';

const stop = shellFile(new URL('../shell/actions/stop.sh', import.meta.url));

export const stopScript: string = shellScript(masterLibrary, stopLibrary, stop({}));

/** Two rounds of `systemctl stop`, and the checks after them. */
export const stopMs: number = 7 * 60_000;

/** Stops DC/OS on a master. An outgoing master gets the same stop, and its `fence` keeps it down. */
export function stopMaster(
  { transport }: DcosHosts,
  { address }: Pick<StopAction | RetireAction, 'address'>,
  context: ActionContext,
): Promise<Outcome> {
  return runHostAction(
    transport,
    { address, unitSuffix: 'stop', script: stopScript, timeoutMs: stopMs },
    context,
  );
}
