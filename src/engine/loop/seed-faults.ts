// What the engine does when a server fails while seeds copy the data.

import { idOf } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { seedFailure } from '../gate/seed-progress.js';
import type { GateResult } from '../gate/wait-for-gate.js';
import type { EngineHost } from '../run/run.js';

/**
 * Whether only members that the stage replaces or rebuilds have died while seeds copied the data. The run then continues. The
 * next observation shows that they are down.
 */
export async function isRecovery(
  { platform, signal }: EngineHost,
  stage: Stage,
  { servers }: StageState,
  { failure, about }: GateResult & { readonly kind: 'failed' },
): Promise<boolean> {
  const isSeeding = servers.some((server) => server.seeded === true);
  const mustStop = about.every(
    (address) =>
      idOf(stage.ensemble, address) === undefined ||
      servers.some((one) => one.address === address && !one.installed),
  );
  if (failure.code !== 'member-down' || !isSeeding || !mustStop) return false;
  const hosts = await Promise.all(about.map((address) => platform.observeHost(address, signal)));
  return hosts.every((host) => host.kind === 'observed' && !host.running);
}

/** A seed that ends after each start says in its log why. */
export async function withServerLog(
  { platform, signal }: EngineHost,
  { kind, host }: PlannedStep,
  failure: Failure,
  { evidence: { leader } }: GateResult & { readonly kind: 'passed' },
): Promise<Failure> {
  if (kind !== 'seed' || leader === null) return failure;
  const seed = await platform.observeSeed?.(host, leader, signal);
  return seed ? seedFailure(failure, [seed]) : failure;
}
