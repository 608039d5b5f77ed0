import type { RestartAction, UpgradeAction } from '../../../engine/contract/action.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import { type Address, describeEnsemble } from '../../../model/ensemble.js';
import { pause } from '../../../remote/pause.js';
import { shellFile, shellScript } from '../../../remote/shell-file.js';
import { failed, inTurn } from '../../../engine/contract/outcome.js';
import type { DcosHosts } from '../cluster-file.js';
import { checksLimitMs } from '../observe/services/checks.js';
import { checkCommands, readNodeChecks } from '../observe/services/node-checks.js';
import { clusterVersion } from '../versions.js';
import { waitUntilReady } from '../../../servers/host/wait-until-ready.js';
import { activationLibrary, activationMs } from './activation.js';
import { type HostAction, runHostAction } from './run-action.js';
import { exhibitorRequestLibrary } from '../shell-libraries.js';

const restart = shellFile(new URL('../shell/actions/restart.sh', import.meta.url), ['stamp', 'activates']);
const writeStamp = shellFile(new URL('../shell/actions/write-stamp.sh', import.meta.url), ['stamp']);

/** Restarts all services of a master. If the run has generated a configuration, the master activates it. */
export async function restartMaster(
  hosts: DcosHosts,
  action: RestartAction | UpgradeAction,
  context: ActionContext,
): Promise<Outcome> {
  const { address, ensemble, stamp, change, whileStopped } = action;
  const { cluster, transport } = hosts;
  if (change.kind === 'set' || whileStopped !== null)
    return failed('DC/OS takes no settings and no command for a restart', 'make a new plan');
  const { configuration } = context.outputs;
  const script = shellScript(
    exhibitorRequestLibrary,
    activationLibrary(cluster, describeEnsemble(ensemble), configuration ?? { package: '', upgradeUrl: '' }),
    restart({ stamp, activates: configuration !== undefined }),
  );
  return startAndStamp(hosts, action, context, () =>
    runHostAction(transport, { address, unitSuffix: 'restart', script, timeoutMs: activationMs }, context),
  );
}

/**
 * Calls `start`, and writes the stamp after the health checks of DC/OS have passed. If they fail, the step does not
 * count as done, and a resumed run repeats it.
 */
export async function startAndStamp(
  hosts: DcosHosts,
  { address, stamp, change }: Pick<RestartAction, 'address' | 'stamp' | 'change'>,
  context: ActionContext,
  start: () => Promise<Outcome>,
): Promise<Outcome> {
  const script = shellScript(writeStamp({ stamp }));
  const stamping: HostAction = { address, unitSuffix: 'stamp', script, timeoutMs: activationMs };
  // A rollback does not wait for the checks, because failing checks can be the reason for it.
  const isChecked = change.kind !== 'restore' && context.ignored?.includes('checks') !== true;
  return inTurn(start, ...(isChecked ? [() => awaitChecks(hosts, address, context)] : []), () =>
    runHostAction(hosts.transport, stamping, context),
  );
}

async function awaitChecks(
  { cluster, transport }: DcosHosts,
  address: Address,
  { signal, say }: ActionContext,
): Promise<Outcome> {
  const { checkTool } = clusterVersion(cluster);
  const remedy = 'correct what the health checks name';
  const clock = { signal, elapsedMs: () => performance.now(), sleep: pause, progress: () => undefined };
  let lastWarnings: readonly string[] = [];
  const outcome = await waitUntilReady(clock, checksLimitMs, async () => {
    const { faults, warnings } = await readNodeChecks({ transport, signal }, address, checkTool);
    lastWarnings = warnings;
    if (faults.length > 0) say?.(`${address}: waits for the health checks: ${faults.join('; ')}`);
    return { kind: 'checked', missing: faults, remedy };
  });
  const option = { flag: '--ignore', value: 'checks', purpose: 'or continue in spite of these checks' };
  if (outcome.kind !== 'done') return { ...outcome, option };
  const verdict = lastWarnings.length === 0 ? 'passes' : 'reports nothing that stops the run';
  return { kind: 'done', evidence: [`${checkCommands[checkTool]} ${verdict}`, ...lastWarnings] };
}
