// Checks the operator of a program, and keeps the errors of its asynchronous handler from ending the process.

import { types } from 'node:util';
import { editDistance } from '../model/edit-distance.js';
import type { Operator } from './operator.js';
import { badInput } from './problem.js';

const memberTypes: Readonly<Record<keyof Operator, 'string' | 'boolean' | 'function'>> = {
  name: 'string',
  confirm: 'function',
  approve: 'function',
  canAnswer: 'boolean',
  endSoak: 'function',
  isPauseRequested: 'function',
  beforeRun: 'function',
  onEvent: 'function',
};

/**
 * Refuses the mistakes that would otherwise go unnoticed in JavaScript, such as `onevent` or a `signal` that stops nothing.
 * Other members are allowed, because an operator can be an object with its own state.
 */
export function checkOperator(operator: Operator): void {
  if (typeof operator !== 'object' || operator === null) throw badInput('The operator must be an object.');
  const faults = [...Object.keys(operator).flatMap(misplacedMember), ...wrongTypes(operator)];
  if (faults.length > 0) throw badInput('The operator is not valid:', ...faults.map((fault) => `  ${fault}`));
}

function misplacedMember(key: string): readonly string[] {
  if (key === 'signal') return ['`signal` belongs in the request.'];
  if (Object.hasOwn(memberTypes, key)) return [];
  const typed = key.toLowerCase();
  return Object.keys(memberTypes)
    .filter((name) => typed === `on${name}` || editDistance(typed, name.toLowerCase()) <= 1)
    .map((name) => `It has \`${key}\`. Did you mean \`${name}\`?`);
}

function wrongTypes(operator: Operator): readonly string[] {
  const faults = Object.entries(memberTypes)
    .filter(([name, type]) => ![type, 'undefined'].includes(typeof Reflect.get(operator, name)))
    .map(([name, type]) => `\`${name}\` must be a ${type}.`);
  return types.isAsyncFunction(operator.isPauseRequested)
    ? [...faults, '`isPauseRequested` must answer at once, so it cannot be async.']
    : faults;
}

/**
 * Nothing awaits `onEvent`, so an async handler that throws would end the process in the middle of a step. Instead the run
 * completes its step and pauses, and then this function rejects with the handler's error.
 */
export async function withGuardedEvents<Result>(
  operator: Operator,
  work: (guarded: Operator) => Promise<Result>,
): Promise<Result> {
  const errors: unknown[] = [];
  const result = await work({
    name: operator.name ?? '',
    confirm: (review) => operator.confirm?.(review) ?? false,
    ...(operator.approve && { approve: operator.approve.bind(operator) }),
    canAnswer: operator.canAnswer ?? true,
    ...(operator.endSoak && { endSoak: operator.endSoak.bind(operator) }),
    beforeRun: (run) => operator.beforeRun?.(run),
    isPauseRequested: () => errors.length > 0 || operator.isPauseRequested?.() === true,
    onEvent: (event) => {
      const returned = operator.onEvent?.(event);
      if (types.isPromise(returned)) returned.catch((error: unknown) => errors.push(error));
    },
  });
  if (errors.length > 0) throw errors[0];
  return result;
}
