// Errors in a plan file: parts that cannot be applied or explored, and missing steps.

import { idOf, sameEnsemble, type Address } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { isGone } from '../../proof/zookeeper/topology.js';
import type { StageState } from '../stage-state.js';
import { checkPlan, halfDoneFaults } from './check-plan.js';
import type { Finding, Plan, Stage } from '../plan.js';
import type { ServerState, StepKind } from '../../model/stage.js';
import { isByReconfiguration } from '../work/stage-work.js';

/** The errors that prevent every run of this plan. */
export function structureFindings(plan: Plan): readonly Finding[] {
  return checkPlan(plan).map((message) => ({
    rule: 'malformed-plan',
    severity: 'error',
    subject: 'plan',
    message,
    remedy: '`apply` and `rehearse` refuse this plan. Correct it, or make it again with `succession plan`.',
  }));
}

/**
 * Why a stage cannot be explored: it names hosts that it does not contain, or has steps that it cannot have.
 */
export function stageObstacles(stage: Stage, leader: Address | null): readonly Finding[] {
  return [...obstaclesOf(stage, leader)].map((what) => ({
    rule: 'unknown-host',
    severity: 'error',
    subject: `stage ${stage.number}`,
    message: `Stage ${stage.number} cannot be explored: ${what}.`,
    remedy: 'Name hosts of `from` and `ensemble` only, and steps that fit the method of the stage.',
  }));
}

/** Why the first state of a half-done change cannot be explored. */
export function startObstacles(plan: Plan): readonly Finding[] {
  return halfDoneFaults(plan).length === 0 ? [] : structureFindings(plan);
}

/**
 * A proof counts moments in 9 bits, and a step has up to three. The longest planned stage has about 40 steps.
 */
const maxSteps = 150;

/** Kinds of steps that a stage by reconfiguration cannot contain. */
const onlyByRestart: readonly StepKind[] = ['seed', 'install', 'update', 'restart', 'move'];

const onlyByReconfiguration: readonly StepKind[] = ['join', 'add', 'remove'];

function* obstaclesOf(stage: Stage, leader: Address | null): Iterable<string> {
  const { from, ensemble, fresh, steps } = stage;
  const method = isByReconfiguration(stage) ? 'reconfigure' : 'restart';
  const isKnown = (address: Address): boolean =>
    idOf(from, address) !== undefined || idOf(ensemble, address) !== undefined;
  if (leader !== null && !isKnown(leader)) yield `the leader ${leader} is in neither server list`;
  for (const host of fresh) if (!isKnown(host)) yield `\`fresh\` names ${host}, which is in neither list`;
  if (steps.length > maxSteps) {
    yield `it has ${steps.length} steps, and a proof can have at most ${maxSteps}`;
    return;
  }
  for (const { id, kind, host, serving } of steps) {
    if (!isKnown(host)) yield `step ${id} works on ${host}, which is in neither list`;
    if (method === 'reconfigure' ? onlyByRestart.includes(kind) : onlyByReconfiguration.includes(kind))
      yield `step ${id} is \`${kind}\`, which a stage with the method ${method} cannot contain`;
    for (const address of serving)
      if (!isKnown(address)) yield `step ${id} expects ${address} to serve, which is in neither list`;
    if (kind === 'seed' && !fresh.includes(host)) yield `step ${id} seeds ${host}, which is not in \`fresh\``;
    const needsList = kind === 'install' || kind === 'update' || kind === 'add';
    if (needsList && isKnown(host) && idOf(ensemble, host) === undefined)
      yield `step ${id} gives ${host} a list that it is not in`;
  }
}

/**
 * An error that names every server that is not in its final state. Empty when the stage is complete. As in
 * the scheduler, every member must run with the new server list, and every outgoing member must be stopped
 * and fenced.
 */
export function incompleteFindings({ number }: Pick<Stage, 'number'>, end: StageState): readonly Finding[] {
  const unfinished = new Map<string, string[]>();
  for (const server of end.servers) {
    const what = unfinishedPart(end, server);
    if (what !== null) unfinished.set(what, [...(unfinished.get(what) ?? []), server.address]);
  }
  if (unfinished.size === 0) return [];
  const groups = [...unfinished].map(([what, addresses]) => `${what}: ${formatList(addresses)}.`);
  return [
    {
      rule: 'incomplete-stage',
      severity: 'error',
      subject: `stage ${number}`,
      message: `Stage ${number} does not reach its server list. ${groups.join(' ')}`,
      remedy: 'Add the missing steps, or make the plan again with `succession plan`.',
    },
  ];
}

/** What is missing on a server after the last step. Null when nothing is. */
function unfinishedPart(
  end: StageState,
  { address, holds, running, fenced, installed }: ServerState,
): string | null {
  const { from, to, configuration } = end;
  const listed = configuration === undefined || idOf(configuration, address) !== undefined;
  if (idOf(to, address) === undefined) {
    if (configuration !== undefined && listed) return 'Not removed from the server list';
    if (running) return 'Not stopped';
    return fenced ? null : 'Not fenced';
  }
  if (isGone(end, address)) return null;
  if (!installed) return 'Not started from an empty disk';
  if (!running) return 'Not started';
  if (configuration !== undefined) return listed ? null : 'Not added to the server list';
  if (holds === 'to') return null;
  if (end.restarts !== undefined) return 'Not restarted';
  return sameEnsemble(from, to) ? null : 'Still on the old server list';
}
