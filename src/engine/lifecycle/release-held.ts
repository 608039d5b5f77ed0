// The rollback of a rebuild that holds a pod, and has erased nothing.

import { type Address, addressesIn } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Stage } from '../../planner/plan.js';
import { plainRestarts, stageOf } from '../../planner/work/stage-work.js';
import { type HostInstance, instanceOf } from '../contract/observation.js';
import { currentStage, hasStageEnded, type RunState, stepsTakenIn } from '../journal/run-state.js';
import type { Run } from '../run/run.js';

type ReleasePorts = Pick<Run, 'platform' | 'settings' | 'sleep' | 'signal'>;

/**
 * The stage that starts the held members with their own data. Null: none is held, or a disk can have changed. The hosts decide
 * that, and not the journal: an `install` can fail before it erases, and an earlier run can have erased a part. Read-only.
 */
export async function releaseStage(ports: ReleasePorts, state: RunState): Promise<Stage | null> {
  const stage = currentStage(state);
  if (stage?.kind !== 'rebuild' || hasStageEnded(state, stage)) return null;
  if (stepsTakenIn(state, stage).every(({ instance }) => instance === undefined)) return null;
  // A full stop also holds the members that keep their disks.
  const members = addressesIn(stage.from);
  const instances = await Promise.all(members.map((address) => settledInstance(ports, address)));
  const ofFresh = stage.fresh.map((address) => instances[members.indexOf(address)]);
  if (ofFresh.some((instance) => instance === undefined || instance.hold === 'disk-changed')) return null;
  const held = members.filter((_, index) => instances[index]?.hold === 'disk-unchanged');
  if (held.length === 0) return null;
  const reason = `undo stage ${stage.number}: release ${formatList(held)}, whose data are unchanged`;
  const { from, ensemble, renumbered } = stage;
  const lists = { from, ensemble, renumbered, fresh: [] };
  return stageOf(
    { number: stage.number + 1, kind: 'restart', ...lists, fullStop: false, reason, steps: [] },
    plainRestarts(held),
  );
}

/** A pod has no known state while it ends. */
async function settledInstance(
  { platform, settings, sleep, signal }: ReleasePorts,
  address: Address,
): Promise<HostInstance | undefined> {
  for (let leftMs = settings.gateLimitMs; ; leftMs -= settings.pollMs) {
    const host = await platform.observeHost(address, signal);
    const isBusy = host.kind === 'unknown' && host.obstacle === 'busy';
    if (!isBusy || leftMs <= 0 || signal.aborted) return instanceOf(host);
    await sleep(settings.pollMs, signal);
  }
}
