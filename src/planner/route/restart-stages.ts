// The stages that restart servers: one for each round that `--set` needs, or for each version on the way of an upgrade.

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
import { plainRestarts, type RollingWork } from '../work/stage-work.js';
import { withAddedRestarts } from './add-restarts.js';
import { buildStages, type BuiltStages, type StageOptions } from './build-stages.js';
import { settingRounds } from './setting-rounds.js';
import { rollingTransition } from './transition.js';

export function restartStages(
  request: PlanRequest,
  servers: readonly Address[],
  setting: StageOptions,
): BuiltStages {
  const { current, change } = request;
  invariant(change.kind === 'restart', `members restart only on request: ${change.kind}`);
  const { settings, whileStopped = null } = change.work;
  const build = (works: readonly RollingWork[]): BuiltStages => {
    const route = works.map((work) => rollingTransition(current, work));
    return buildStages(withAddedRestarts(request, route), setting);
  };
  const upgrade = upgradeRounds(request);
  if (upgrade?.ok === true) return build(upgrade.value);
  if (change.keepsPods === true)
    return build([{ ...plainRestarts(servers), how: { kind: 'container', kept: { kind: 'all' } } }]);
  if (settings === undefined) return build([{ ...plainRestarts(servers), whileStopped }]);
  const rounds = settingRounds(request, settings);
  const works = rounds.map((round, index) => ({
    ...plainRestarts(servers, { kind: 'set', settings: round.settings }),
    whileStopped: index === 0 ? whileStopped : null,
  }));
  const built = build(works);
  if (built.kind !== 'built') return built;
  const repairs = built.stages.length - rounds.length;
  const stages = built.stages.map((stage, index) => ({
    ...stage,
    reason: `${rounds[index - repairs]?.result ?? ''} ${stage.reason}`.trim(),
  }));
  return { ...built, stages };
}

/**
 * The rounds of restarts that reach the target version. Empty if all servers run it, and null if the request
 * is no upgrade. A round leaves out the servers that have its version already, so the same command
 * completes an upgrade that was abandoned.
 */
export function upgradeRounds(request: PlanRequest): Checked<readonly RollingWork[]> | null {
  const { current, observers = [], zookeeper, versions, change } = request;
  if (change.kind !== 'restart' || change.upgradeTo === undefined) return null;
  const { upgradeTo: named, work } = change;
  const servers = [...addressesIn(current), ...addressesIn(observers)];
  const versionOf = (address: Address): string => versions?.get(address) ?? zookeeper;
  const found = upgradeSteps(servers.map(versionOf), named);
  if (!found.ok) return found;
  const last = found.value.at(-1);
  // `settingObstacles` refuses lines that need several rounds.
  const [lines] = settingRounds(request, work.settings ?? {});
  // Only a further restart makes the servers check their snapshots again.
  const isChosen = work.settings?.[trustsEmptyKey] !== undefined;
  const steps =
    !isChosen && lacksSnapshots(last) ? [...found.value, { from: last.to, to: last.to }] : found.value;
  const rounds = steps.map((upgrade): RollingWork => {
    const installs = upgrade.from !== upgrade.to;
    const settings = {
      // Also in a first round: an abandoned or undone upgrade leaves `true`.
      ...(upgrade.from === writesSnapshotSince ? { [trustsEmptyKey]: 'false' } : {}),
      ...(lacksSnapshots(upgrade) ? { [trustsEmptyKey]: 'true' } : {}),
      ...lines?.settings,
    };
    return {
      kind: 'rolling',
      servers: servers.filter((address) => !installs || compareVersions(versionOf(address), upgrade.to) < 0),
      how: { kind: 'upgrade', versions: upgrade },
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
