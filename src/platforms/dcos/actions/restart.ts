import type { FormerAction } from '../../../engine/contract/former-action.js';
import type { ActionContext, Outcome } from '../../../engine/contract/platform.js';
import { type Address, describeEnsemble } from '../../../model/ensemble.js';
import { pause } from '../../../remote/pause.js';
import { failed } from '../../outcome.js';
import type { DcosHosts } from '../cluster-file.js';
import { restartAllScript, stampScript } from '../masters/action-script.js';
import { runHostAction, upgradeMs } from './perform.js';
import { checksLimitMs } from '../services/checks.js';
import { checkCommands, readNodeChecks } from '../services/node-checks.js';
import { clusterVersion } from '../versions.js';
import { waitUntilReady } from '../wait-until-ready.js';

/** The action of a step in a stage of restarts. */
export type Restart = Extract<FormerAction, { readonly kind: 'update' }> & { readonly stamp: string };

/**
 * Restarts all services of a master, with the configuration of the run if it has one. The stamp comes last, after the health checks:
 * if they fail, the step is not done, and a resume repeats it. Never throws.
 */
export async function restartMaster(
  hosts: DcosHosts,
  action: Restart,
  context: ActionContext,
): Promise<Outcome> {
  const { cluster, transport } = hosts;
  const { address, stamp } = action;
  if ((action.settings ?? action.whileStopped) !== undefined)
    return failed('DC/OS takes no settings and no command for a restart', 'make a new plan');
  const { configuration } = context.outputs;
  const { version, skipsChecks } = clusterVersion(cluster);
  const upgrade =
    configuration === undefined
      ? null
      : { url: configuration.upgradeUrl, package: configuration.package, version, skipsChecks };
  const run = (kind: string, script: string): Promise<Outcome> =>
    runHostAction(transport, { address, kind, script, timeoutMs: upgradeMs }, context);
  // The reason of a rollback can be that the checks fail.
  const isChecked = action.restores === undefined && context.ignored?.includes('checks') !== true;
  const parts = [
    () => run('restart', restartAllScript({ list: describeEnsemble(action.ensemble), stamp, upgrade })),
    ...(isChecked ? [() => awaitChecks(hosts, address, context)] : []),
    () => run('stamp', stampScript(stamp)),
  ];
  const evidence: string[] = [];
  for (const part of parts) {
    const outcome = await part();
    evidence.push(...outcome.evidence);
    if (outcome.kind !== 'done') return { ...outcome, evidence };
  }
  return { kind: 'done', evidence };
}

async function awaitChecks(
  { cluster, transport }: DcosHosts,
  address: Address,
  { signal, say }: ActionContext,
): Promise<Outcome> {
  const { checkTool } = clusterVersion(cluster);
  const remedy = 'correct what the health checks name, roll back, or resume with --ignore checks';
  const clock = { signal, elapsedMs: () => performance.now(), sleep: pause, progress: () => undefined };
  const outcome = await waitUntilReady(clock, checksLimitMs, async () => {
    const { faults } = await readNodeChecks({ transport, signal }, address, checkTool);
    if (faults.length > 0) say?.(`${address}: waits for the health checks: ${faults.join('; ')}`);
    return { missing: faults, remedy };
  });
  return outcome.kind === 'done'
    ? { kind: 'done', evidence: [`${checkCommands[checkTool]} passes`] }
    : outcome;
}
