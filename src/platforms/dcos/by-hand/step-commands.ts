// The lines to type for one step: check, act, and check again.

import { compact } from '../../../model/compact.js';
import { type Address, quorumOf } from '../../../model/ensemble.js';
import { at, invariant } from '../../../model/invariant.js';
import type { Stage } from '../../../planner/plan.js';
import type { ChecklistItem, HandCheck, Typed } from '../../contract/checklist.js';
import { dcosTraits } from '../traits.js';
import { canBeActive } from './active-check.js';
import { type HandStep, type HostWord, isServing, isVoting, stageHosts, withoutMesos } from './hand-steps.js';
import { takesServerDown } from '../../../model/stage.js';

/** A check by functions of the checklist. */
export function okCheck(on: string, ...calls: readonly string[]): HandCheck {
  return {
    on,
    lines: [calls.join(' && ')],
    expected: calls.map(() => 'OK'),
    otherwise: 'Do not go on. Correct what the line with STOP names, and repeat the check.',
  };
}

export function checkCall(words: readonly HostWord[]): string {
  return ['check', ...words].join(' ');
}

/** `on`: a step of the stage. `undo`: a step of its way back. */
export function guardedLine(guard: 'on' | 'undo', id: string, on: Address, calls: readonly string[]): Typed {
  return { on, lines: [[`${guard} ${id} ${on}`, ...calls].join(' && ')], namesHost: true };
}

/** `noted`: the masters that can run `active_again`. A way back has none: it can be the cure for missing agents. */
export function stepCommands(
  stage: Stage,
  step: HandStep,
  guard: 'on' | 'undo',
  noted: readonly Address[],
): Pick<ChecklistItem, 'commands' | 'checks'> {
  const { id, kind, host, before, after, early, awaited, handOverQuorum } = step;
  const hosts = stageHosts(stage);
  const listOf = (address: Address): string =>
    at(after, hosts.indexOf(address)).startsWith('new') ? '"$NEW"' : '"$OLD"';
  // A host without a complete DC/OS lacks the password and the certificates for a check.
  const isBare = kind === 'install' || (guard === 'undo' && kind === 'fence');
  const witness = isBare
    ? (hosts.find((address, index) => address !== host && isRunning(at(after, index))) ?? host)
    : host;
  const comparing = (preferred: Address, words: readonly HostWord[]): readonly Address[] =>
    !canBeActive(stage, words) ? [] : noted.includes(preferred) ? [preferred] : noted.slice(0, 1);
  const calls = compact<readonly [Address, string]>([
    before.some((word) => word !== 'any') && [witness, gateCall(stage, step)],
    ...(takesServerDown(kind) ? comparing(host, before) : []).map((on) => [on, 'active_again'] as const),
    handOverQuorum !== null && [host, `hand_over ${handOverQuorum}`],
    kind === 'install' && [host, ['may_install', ...before].join(' ')],
    awaited.length > 0 && [host, ['mesos_after', ...awaited].join(' ')],
    kind === 'update' && before[hosts.indexOf(host)] === 'off' && [host, 'unfence'],
    [host, actionCall(kind, listOf(host))],
    early.some((address) => address !== host) && [host, checkCall(after.map(withoutMesos))],
    ...early.map((address) => [address, `start_early ${listOf(address)}`] as const),
  ]);
  // Calls that follow each other on one host share a line.
  const lines: { readonly on: Address; readonly calls: string[] }[] = [];
  for (const [on, call] of calls) {
    const last = lines.at(-1);
    if (last?.on === on) last.calls.push(call);
    else lines.push({ on, calls: [call] });
  }
  const checked = early.at(-1) ?? host;
  // A master without ZooKeeper has no step `stop`, so its `fence` ends its Mesos.
  const canChangeLeader =
    takesServerDown(kind) || !before.some(isVoting) || before[hosts.indexOf(host)] === 'off-zk';
  return {
    commands: lines.map((line) => guardedLine(guard, id, line.on, line.calls)),
    checks: [
      // The function for `fence` checks its own result.
      ...(kind === 'fence' ? [] : [okCheck(checked, checkCall(after))]),
      ...(canChangeLeader ? comparing(checked, after) : []).map((on) => okCheck(on, 'active_again')),
    ],
  };
}

function isRunning(word: HostWord): boolean {
  return isServing(word) || word.endsWith('-waits');
}

/** The times are those of a run: see `holdBefore`. */
function gateCall({ from, ensemble, fullStop }: Stage, { kind, before }: HandStep): string {
  const timing = dcosTraits.supervised;
  invariant(timing !== null, 'Exhibitor supervises ZooKeeper');
  const steady = (ms: number): string => ['steady', ms / 1000, ...before].join(' ');
  if (before.some(isServing)) return takesServerDown(kind) ? steady(timing.holdMs) : checkCall(before);
  const couldElect =
    !fullStop && before.filter(isRunning).length >= quorumOf(Math.min(from.length, ensemble.length));
  return couldElect ? steady(timing.leaderlessHoldMs) : checkCall(before);
}

function actionCall(kind: HandStep['kind'], list: string): string {
  switch (kind) {
    case 'stop':
    case 'fence':
    case 'install':
    case 'start':
      return `${kind}_master`;
    case 'update':
      return `update_master ${list}`;
    case 'restart':
      return 'stop_master && start_master';
  }
}
