import { type HostFault, otherVersionFault } from '../../../engine/contract/host-fault.js';
import type { KnownObserver } from '../../../engine/contract/observer.js';
import { type Platform } from '../../../engine/contract/platform.js';
import { stampOf } from '../../../engine/contract/action.js';
import type { Task } from '../../../engine/contract/task.js';
import type { Stage } from '../../../planner/plan.js';
import { failed } from '../../outcome.js';
import { readObserver, waitUntilServes } from './read-observer.js';

/** Restarts one observer like the members of the stage, and waits until it serves. Its restart leaves the same stamp. */
export function restartObserverTask(
  platform: Platform,
  { number, ensemble, whileStopped, settings, restores, upgrade }: Stage,
  { address }: KnownObserver,
  limitMs: number,
): Task {
  const wrongVersion = async (signal: AbortSignal): Promise<HostFault | null> => {
    if (upgrade === undefined) return null;
    const { version } = await platform.observeService(address, signal);
    return version === null || version === upgrade.to
      ? null
      : otherVersionFault(address, version, upgrade.to);
  };
  return {
    id: `${number}.observers.restart.${address}`,
    kind: 'observers',
    sentence: `restart the observer ${address}, and wait until it serves`,
    look: async ({ run, signal }) => {
      const reading = await readObserver(platform, address, ensemble, signal);
      const isDone = reading.kind === 'seen' && reading.serves && reading.stamp === stampOf(run, number);
      return {
        kind: isDone && (await wrongVersion(signal)) === null ? 'done' : 'to-do',
        evidence: [reading.evidence],
      };
    },
    perform: async (context) => {
      const { id, run, outputs, signal } = context;
      const isRepeated = (await wrongVersion(signal)) !== null;
      const work = { stamp: stampOf(run, number), whileStopped, settings, restores, upgrade, isRepeated };
      const outcome = await platform.perform(
        { kind: 'update', address, ensemble, ...work },
        { id, outputs, signal },
      );
      if (outcome.kind !== 'done') return outcome;
      const served = await waitUntilServes(
        platform,
        { address, ensemble, limitMs },
        context,
        outcome.evidence,
      );
      const fault = served.kind === 'done' ? await wrongVersion(signal) : null;
      return fault === null ? served : failed(fault.seen, fault.remedy, served.evidence);
    },
  };
}
