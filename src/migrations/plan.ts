// Plans of release db89dd94. They have the same `schema` as today's plans, and other names for five things.

import { each, type Edit, isObject, object, textOf, word } from './json-edits.js';

export const stepKind: Edit = word('upgrade', 'update');
export const step: Edit = object({ margin: 'failureTolerance' }, { kind: stepKind });
export const stage: Edit = object({}, { steps: each(step) });

/** It was a list of sentences, of which the first was "In stage 2:". */
function counterexample(value: unknown): unknown {
  if (!Array.isArray(value)) return value;
  const number = /^In stage (\d+):$/.exec(textOf(value[0]))?.[1];
  return number === undefined
    ? { stage: 1, events: value }
    : { stage: Number(number), events: value.slice(1) };
}

const plan = object(
  { around: 'plannedTasks' },
  {
    consents: object({ allowCascade: 'allowRebuild' }),
    stages: each(stage),
    proof: object({}, { counterexample }),
    alternatives: each(
      object({}, { needs: each(word('allow-cascade', 'allow-rebuild')), stages: each(stage) }),
    ),
  },
);

/**
 * Whether release db89dd94 wrote this plan. Each of its plans has `consents.allowCascade`, and no later one
 * does.
 */
export function isEarlierPlan(value: unknown): boolean {
  return isObject(value) && isObject(value['consents']) && 'allowCascade' in value['consents'];
}

/** The parsed JSON of a plan file of any release, with today's names. It is not validated. */
export function currentPlan(value: unknown): unknown {
  return isEarlierPlan(value) ? plan(value) : value;
}
