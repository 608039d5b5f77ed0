// Adds the changes of observers to the stages of the voting members.

import { type Goal, missingFrom } from '../../model/change.js';
import { idOf, type Member, sameEnsemble } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { ObserverChange, Stage } from '../plan.js';
import { notRebuiltYet, stateAtStart } from '../stage-state.js';
import { provedSchedule } from '../schedule/proved-schedule.js';
import { admitting } from './admit-stage.js';
import { buildStages, type BuiltStages, draftByRestart, type StageOptions } from './build-stages.js';
import type { Transition } from './transition.js';
import { explainStage } from '../findings/explain-stage.js';
import { stageOf, workOf } from '../work/stage-work.js';

/**
 * An observer that becomes a voting member stops as an observer in the stage in which it joins. All other
 * changes are one last stage, so that a new observer learns the final list of members once.
 */
export function withObservers(
  built: BuiltStages,
  observers: readonly Member[],
  { target, observers: wanted, rebuiltObservers }: Goal,
  setting: StageOptions & { readonly reconfigure: boolean },
): BuiltStages {
  if (built.kind !== 'built') return built;
  let present = observers;
  const stages = built.stages.map((stage): Stage => {
    const from = present;
    present = from.filter(({ address }) => idOf(stage.ensemble, address) === undefined);
    if (present.length === from.length) return stage;
    const work = workOf(stage);
    return work.kind === 'membership' ? stageOf(stage, { ...work, observers: { from, to: present } }) : stage;
  });
  if (sameEnsemble(present, wanted) && rebuiltObservers.length === 0) return { ...built, stages };
  const rebuilt = rebuiltObservers.length === 0 ? {} : { rebuilt: rebuiltObservers };
  const change = { from: present, to: wanted, ...rebuilt };
  const { leader = setting.leader } = stages.at(-1)?.steps.at(-1) ?? {};
  const [down, gone] = [notRebuiltYet(setting.down, stages), notRebuiltYet(setting.gone, stages)];
  const joining = wanted.filter(({ address }) => idOf(present, address) === undefined);
  const method = setting.reconfigure ? 'reconfigure' : 'restart';
  const transitions: readonly Transition[] = [
    // Members that use Kerberos accept a new observer only after a restart.
    ...(setting.quorumKerberos ? admitting(target, joining) : []),
    {
      kind: 'observers',
      from: target,
      to: target,
      fresh: [],
      work: { kind: 'observers', method, observers: change },
    },
  ];
  const start = { ...setting, leader, down, gone };
  const draftAdmission = draftByRestart(transitions, start);
  const last = buildStages(
    transitions,
    start,
    (transition, now, index) => {
      if (transition.work.kind === 'admit') return draftAdmission(transition, now, index);
      const { from, to, fresh } = transition;
      const { reconfigure, family, faults, replicated } = setting;
      const state = stateAtStart({ from, to, fresh, fullStop: false, family, ...now }, now.down);
      return {
        fullStop: false,
        reason: [
          explainStage({ transitions, index, fullStop: false, ...setting }),
          ...orderSentences(change, { reconfigure, isAdmitted: transitions.length > 1 }),
        ].join(' '),
        found: provedSchedule(reconfigure ? { ...state, configuration: from } : state, faults, replicated),
      };
    },
    stages.length,
  );
  if (last.kind !== 'built') return last;
  const states = built.proof.states + last.proof.states;
  return { ...built, stages: [...stages, ...last.stages], proof: { ...built.proof, states } };
}

/** When the members and the observers get the change. */
function orderSentences(
  { from, to }: ObserverChange,
  { reconfigure, isAdmitted }: { readonly reconfigure: boolean; readonly isAdmitted: boolean },
): readonly string[] {
  const [joining, leaving] = [missingFrom(from, to), missingFrom(to, from)];
  const both = joining.length > 0 && leaving.length > 0;
  return [
    ...(reconfigure || isAdmitted
      ? []
      : ['Each member gets the new lines in its file and reads them at its next restart.']),
    ...(both ? [`${formatList(joining)} must serve before ${formatList(leaving)} is stopped.`] : []),
  ];
}
