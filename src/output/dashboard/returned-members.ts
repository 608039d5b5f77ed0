// Whether the cause of a stop has gone since. Pure.

import type { FailureCode } from '../../engine/contract/failure.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { Address } from '../../model/ensemble.js';
import { conditionOf } from '../../model/member-condition.js';
import { type EnsemblePicture, pictureNow } from './ensemble-picture.js';

/** After other failures, a member that serves can still have other data or another configuration. */
const endedByReturn: readonly FailureCode[] = ['member-down', 'gate-limit', 'soak'];

/** The members that were missing when the run stopped, if all of them serve in `present`, and no other is missing. */
export function returnedMembers(state: RunState, present: EnsemblePicture | null): readonly Address[] {
  if (state.status !== 'stopped' || state.failure === null || !endedByReturn.includes(state.failure.code))
    return [];
  if (present?.basis !== 'seen' || present.health?.writes !== 'yes') return [];
  const { serving } = present.health;
  const missed = [...(pictureNow(state, null)?.servers ?? []), ...present.servers].filter(
    ({ missing }) => missing,
  );
  const addresses = missed.map(({ address }) => address);
  if (!addresses.every((address) => serving.includes(address))) return [];
  // During the election after the death of a leader, the others run and do not serve. They were never away.
  const voting = state.serversAtStop.filter(
    (report) => conditionOf({ report }).kind === 'runs-without-serving',
  );
  const away = addresses.filter((address) => !voting.some((report) => report.address === address));
  return away.length > 0 ? away : addresses;
}
