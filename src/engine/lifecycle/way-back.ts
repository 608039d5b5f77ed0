// `rollback` of a run that has finished: only a new plan leads back.

import { missingFrom } from '../../model/change.js';
import { describeEnsemble, sameEnsemble } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import { newSettingsOf, upgradesIn } from '../../planner/work/stage-work.js';
import type { Failure } from '../contract/failure.js';
import { clusterOptionFor, type OfferedCommand } from '../contract/lost-member.js';
import { outputsOf } from '../contract/task.js';
import type { RunState } from '../journal/run-state.js';

/** The refusal of a rollback, with the commands that undo what the finished run has done. */
export function wayBack(state: RunState): Failure {
  const { run, plan, clusterFile } = state;
  const cluster = clusterOptionFor(clusterFile);
  // The former members of a recovery are lost, and must never return.
  const isRecovery = recoveryOf(plan) !== null;
  const returning = isRecovery ? [] : missingFrom(plan.to, plan.from);
  const { clearHost } = traitsOf(plan.platform);
  const isUpgrade = upgradesIn(plan.stages).length > 0;
  const restore: OfferedCommand = {
    command: `succession recover --from-backup ${run}${cluster}`,
    purpose:
      'only if the change has damaged the data, restore those from before the run; all later writes are lost',
  };
  return {
    code: 'no-way-back',
    responsible: 'operator',
    message: `run ${run} has finished, so it can't be rolled back`,
    seen: [`the run has reached ${describeEnsemble(plan.to)}`],
    expected: 'an unfinished run',
    next: [
      ...(returning.length === 0
        ? []
        : [`before a former member returns, ${clearHost} ${formatList(returning)}`]),
      ...(isUpgrade ? ['no plan leads to an older version of ZooKeeper'] : []),
    ],
    commands: [
      ...(isRecovery ? [] : oppositeOptions(plan, isUpgrade)).map(({ options, purpose }) => ({
        command: `succession apply ${options}${cluster}`,
        purpose,
      })),
      ...((outputsOf(state).backups ?? []).length > 0 ? [restore] : []),
    ],
  };
}

function oppositeOptions(
  { from, to, stages }: Plan,
  isUpgrade: boolean,
): readonly { readonly options: string; readonly purpose: string }[] {
  if (!sameEnsemble(from, to)) {
    const [returning, leaving] = [missingFrom(to, from), missingFrom(from, to)];
    const options = [
      ...leaving.map((host, index) =>
        index < returning.length ? `--replace ${host}=${returning[index]}` : `--remove ${host}`,
      ),
      ...returning.slice(leaving.length).map((host) => `--add ${host}`),
    ];
    const asText = options.length === 0 ? `--target ${describeEnsemble(from)}` : options.join(' ');
    return [{ options: asText, purpose: 'return to the former members' }];
  }
  const keys = isUpgrade ? [] : [...new Set(stages.flatMap((stage) => Object.keys(newSettingsOf(stage))))];
  if (keys.length === 0) return [];
  const options = `--restart ${keys.map((key) => `--set ${key}=FORMER_VALUE`).join(' ')}`;
  return [{ options, purpose: 'return to the former settings' }];
}
