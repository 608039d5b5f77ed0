// The stages that restart servers: one for `--restart`, and one for each version on the way of an upgrade.

import { trustsEmptyKey } from '../../model/change/release-notes.js';
import {
  compareVersions,
  crosses,
  needsSnapshotSince,
  upgradeSteps,
  type VersionStep,
  writesSnapshotSince,
} from '../../model/change/upgrade.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import type { Checked } from '../../model/fault.js';
import { invariant } from '../../model/invariant.js';
import type { PlanRequest } from '../request.js';
import type { ConfigChange, StageWork, UpgradeWork } from '../work/stage-work.js';
import { buildStages, type BuiltStages, type StageOptions } from './build-stages.js';

/** One stage in which these servers restart, or one stage for each version of an upgrade. */
export function restartStages(
  request: PlanRequest,
  servers: readonly Address[],
  setting: StageOptions,
): BuiltStages {
  const { current, change } = request;
  invariant(change.kind === 'restart', `members restart only on request: ${change.kind}`);
  const { settings, whileStopped = null } = change.work;
  const config: ConfigChange = settings === undefined ? { kind: 'none' } : { kind: 'set', settings };
  const upgrade = upgradeRounds(request);
  const rounds: readonly StageWork[] =
    upgrade?.ok === true ? upgrade.value : [{ kind: 'restart', servers, config, whileStopped }];
  return buildStages(
    rounds.map((work) => ({ kind: 'restart', from: current, to: current, fresh: [], work })),
    setting,
  );
}

/**
 * The rounds of restarts that reach the target version. Empty if all servers run it, and null if the request
 * is no upgrade. A round leaves out the servers that have its version already, so the same command
 * completes an upgrade that was abandoned.
 */
export function upgradeRounds(request: PlanRequest): Checked<readonly UpgradeWork[]> | null {
  const { current, observers = [], zookeeper, versions, change } = request;
  if (change.kind !== 'restart' || change.upgradeTo === undefined) return null;
  const { upgradeTo: named, work } = change;
  const servers = [...addressesIn(current), ...addressesIn(observers)];
  const versionOf = (address: Address): string => versions?.get(address) ?? zookeeper;
  const found = upgradeSteps(servers.map(versionOf), named);
  if (!found.ok) return found;
  const last = found.value.at(-1);
  // Only a further restart makes the servers check their snapshots again.
  const isChosen = work.settings?.[trustsEmptyKey] !== undefined;
  const steps =
    !isChosen && lacksSnapshots(last) ? [...found.value, { from: last.to, to: last.to }] : found.value;
  const rounds = steps.map((upgrade): UpgradeWork => {
    const installs = upgrade.from !== upgrade.to;
    const settings = {
      // Also in a first round: an abandoned or undone upgrade leaves `true`.
      ...(upgrade.from === writesSnapshotSince ? { [trustsEmptyKey]: 'false' } : {}),
      ...(lacksSnapshots(upgrade) ? { [trustsEmptyKey]: 'true' } : {}),
      ...work.settings,
    };
    return {
      kind: 'upgrade',
      servers: servers.filter((address) => !installs || compareVersions(versionOf(address), upgrade.to) < 0),
      versions: upgrade,
      config: Object.keys(settings).length === 0 ? { kind: 'none' } : { kind: 'set', settings },
      whileStopped: installs ? (work.whileStopped ?? null) : null,
    };
  });
  return { ok: true, value: rounds };
}

/** Whether servers can start the new version without a snapshot. They write one when they join. */
function lacksSnapshots(step: VersionStep | undefined): step is VersionStep {
  return step !== undefined && crosses(step, needsSnapshotSince);
}
