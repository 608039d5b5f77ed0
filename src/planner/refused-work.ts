// The kinds of work that a platform refuses as a whole, whatever the state of its cluster.

import { type Change, podsOptionOf } from '../model/change.js';
import { movesFiles } from '../model/change/setting.js';
import { compact } from '../model/compact.js';
import { sameEnsemble } from '../model/ensemble.js';
import type { Fault } from '../model/fault.js';
import type { Stage } from './plan.js';
import { type RefusableWork, traitsOf } from './platform-traits.js';
import { workOn } from './work/stage-work.js';

/** Why the platform does not make this change, and what to do instead. Null: it has no such objection. */
export function refusalOfChange(platform: string, change: Change): Fault | null {
  const { capabilities, title } = traitsOf(platform);
  const option = change.kind === 'restart' ? podsOptionOf(change) : null;
  if (option !== null && !capabilities.replicas)
    return {
      rule: 'refused-work',
      place: option,
      message: `${option} is for a StatefulSet of Kubernetes. A ${title} cluster has no pods.`,
      remedy: 'Use --restart alone.',
    };
  if (change.kind !== 'replicas' || capabilities.replicas) return refusalOf(platform, workInChange(change));
  return {
    rule: 'refused-work',
    place: '--replicas',
    message: `--replicas is for a StatefulSet of Kubernetes. A ${title} cluster needs the names of the hosts.`,
    remedy: 'Use --add A or --remove A.',
  };
}

/** The same for the stage of a plan file. */
export function refusalOfStage(platform: string, stage: Stage): Fault | null {
  return refusalOf(platform, workInStage(platform, stage));
}

function refusalOf(platform: string, kinds: readonly RefusableWork[]): Fault | null {
  const { refusals } = traitsOf(platform);
  const [fault = null] = kinds.flatMap((kind) => {
    const refusal = refusals?.[kind];
    return refusal === undefined ? [] : [{ rule: 'refused-work', place: kind, ...refusal }];
  });
  return fault;
}

function workInChange(change: Change): readonly RefusableWork[] {
  switch (change.kind) {
    case 'target':
    case 'target-with-ids':
      return ['members'];
    case 'move':
      return ['replacement'];
    case 'reboot':
      return ['reboot'];
    case 'replicas':
      return [];
    case 'restart':
      return compact([
        change.upgradeTo !== undefined && 'upgrade',
        movesFiles(change.work.settings ?? {}) && 'folders',
        change.work.settings !== undefined && 'settings',
        change.work.whileStopped !== undefined && 'command',
      ]);
    case 'edits':
      return compact([
        change.replace.length > 0 && 'replacement',
        [change.add, change.remove, ...Object.values(change.observers ?? {})].flat().length > 0 && 'members',
      ]);
  }
}

function workInStage(platform: string, stage: Stage): readonly RefusableWork[] {
  const work = workOn(platform, stage);
  switch (work.kind) {
    case 'membership':
      return sameEnsemble(stage.from, stage.ensemble) && work.observers === null ? [] : ['members'];
    case 'observers':
    case 'admit':
      return ['members'];
    case 'move':
      return ['replacement'];
    case 'resize':
    case 'recovery':
      return [];
    case 'rolling':
      return compact([
        work.how.kind !== 'restart' && work.how.kind !== 'container' && work.how.kind,
        work.config.kind === 'set' && 'settings',
        work.whileStopped !== null && 'command',
      ]);
  }
}
