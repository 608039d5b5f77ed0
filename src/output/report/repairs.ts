// What is left to do after a run that has gone on without a member.

import { offer, type OfferedCommand } from '../../engine/contract/next-command.js';
import { isRollback, type RunState } from '../../engine/journal/run-state.js';
import { addressesIn, idOf } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';

/** The commands that make the ensemble whole, and then reach the target of the plan. Empty if nothing is missing. */
export function repairsAfter(state: RunState): readonly OfferedCommand[] {
  const { lost, plan, observers, missedTarget, clusterFile } = state;
  const members = lost.filter(({ address }) => idOf(plan.to, address) !== undefined);
  const lostObservers = lost.filter(
    ({ address }) => idOf(plan.observers?.to ?? observers, address) !== undefined,
  );
  const missing = [...members, ...lostObservers];
  const commands: OfferedCommand[] = [];
  if (missing.length > 0) {
    const verbs = [
      ...new Set(missing.map(({ condition }) => (condition === 'gone' ? 'replace' : 'rebuild'))),
    ];
    commands.push(
      offer(
        { kind: 'repair', lost: missing },
        `${verbs.join(' and ')} ${formatList(missing.map(({ address }) => address))}`,
        clusterFile,
      ),
    );
  }
  if (missedTarget === null || isRollback(state)) return commands;
  const isRestart = plan.stages.every(({ kind }) => kind === 'restart' || kind === 'rebuild');
  const target = addressesIn(missedTarget).join(',');
  const hasGone = lost.some(
    ({ address, condition }) => condition === 'gone' && idOf(missedTarget, address) !== undefined,
  );
  const rest = isRestart
    ? offer(
        { kind: 'show', run: state.run },
        'then repeat the change for the stages that the run has left out',
      )
    : offer(
        { kind: 'target', members: target },
        `then make the rest of the change${hasGone ? ', with the new host in place of the lost one' : ''}`,
        clusterFile,
      );
  return [...commands, rest];
}
