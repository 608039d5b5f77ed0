// The log level and the message of each event of a run. The fields of the events are in events.ts.

import { countWords, clockTime, formatList } from '../../model/wording.js';
import { duration } from '../../model/duration.js';
import { type Address, describeEnsemble } from '../../model/ensemble.js';
import type { Plan, Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { stageChange } from '../../planner/wording.js';
import { stepVerb } from '../../planner/work/stage-work.js';
import { spell } from '../contract/next-command.js';
import { givenWords, programWords, stepWords } from './event-wording.js';
import type { RunEvent, StepAction } from './events.js';
import { isSoakRequest } from './soak-state.js';
import { unneededSteps, unneededWords } from './unneeded-steps.js';
import { runKindOf, runWords } from '../../planner/work/run-kind.js';

/** `detail` is for events within a stage that go as planned. */
export type EventLevel = 'detail' | 'info' | 'warning' | 'error';

export interface EventContext {
  readonly run: string;
  readonly plan: Plan;
}

type Kind = RunEvent['kind'];
type EventOf<K extends Kind> = Extract<RunEvent, { readonly kind: K }>;

interface EventEntry<K extends Kind> {
  readonly level: EventLevel;
  /** One line without a full stop. It is null for a routine event, such as a successful action. */
  readonly message: (event: EventOf<K>, context: EventContext) => string | null;
}

/** Who continues a run, and with which version of Succession. It can be newer than the one that began it. */
function operatorWords({ by, version, commit, force }: EventOf<'run-resumed' | 'rollback-started'>): string {
  const program =
    version === undefined || commit === undefined ? '' : ` with ${programWords(version, commit)}`;
  return `${by}${program}${force === true ? ' and --force' : ''}`;
}

/** One entry for each kind of event, so that a new kind does not compile without a level and a message. */
export const eventRegistry: { readonly [K in Kind]: EventEntry<K> } = {
  'run-started': {
    level: 'info',
    message: ({ purpose, run, cluster, plan }) => {
      const { kind } = runKindOf(plan);
      const stages = kind === 'change' ? `: ${countWords(plan.stages.length, 'stage')}` : '';
      return `${runWords(kind, purpose)} ${run} on ${cluster}${stages}`;
    },
  },
  'run-resumed': { level: 'info', message: (event) => `resumed by ${operatorWords(event)}` },
  'stage-started': {
    level: 'info',
    message: ({ stage, leader, epoch }, { plan }) => {
      const planned = plan.stages.find(({ number }) => number === stage);
      const title = planned === undefined ? `stage ${stage}` : stageTitle(planned, plan);
      return `${title} (${leadsWords(leader)}, epoch ${epoch ?? 'unknown'})`;
    },
  },
  'step-intent': {
    level: 'detail',
    message: ({ step: { id, kind, host, reason } }, { plan }) =>
      `${id} ${stepVerb(kind, plan.stages.at(-1))} ${host}: ${reason}`,
  },
  'step-acted': { level: 'warning', message: actedMessage },
  'step-done': {
    level: 'detail',
    message: ({ id, tookMs, gate, mesos }, { plan }) => {
      const { leaderlessMs = 0 } = mesos ?? {};
      const title = traitsOf(plan.platform).supervised?.dependent.title;
      const gap = leaderlessMs === 0 ? '' : `; ${duration(leaderlessMs)} without a leader of ${title}`;
      return `${id} done in ${duration(tookMs)}, ${leadsWords(gate.leader)}${gap}`;
    },
  },
  'approval-requested': {
    level: 'detail',
    message: (request, { run }) =>
      request.until === undefined
        ? `waits for approval: ${request.question}`
        : `${isSoakRequest(request) ? 'soak' : 'quiet'} until ${clockTime(request.until)}, all conditions are watched (${spell({ kind: 'approve', run })} ends it now)`,
  },
  'approval-given': {
    level: 'detail',
    message: (given) => {
      if (given.via === 'timer') return `the ${isSoakRequest(given) ? 'soak' : 'quiet time'} is over`;
      return `${isSoakRequest(given) ? 'the soak was ended' : 'approved'} ${givenWords(given)}`;
    },
  },
  'task-intent': { level: 'detail', message: ({ sentence }) => sentence },
  'agents-listed': {
    level: 'warning',
    message: ({ total, down }) =>
      down.length === 0
        ? null
        : `${down.length} of ${countWords(total, 'agent')} down: ${down.map(({ agent }) => agent).join(', ')}. The run tries them too`,
  },
  'agent-ended': {
    level: 'warning',
    message: ({ agent, result, seen }) => (seen === '' ? null : `agent ${agent} ${result}: ${seen}`),
  },
  'task-acted': { level: 'warning', message: actedMessage },
  'task-done': {
    level: 'detail',
    message: ({ id, tookMs, evidence, outputs, ignoredBy }) => {
      if ((outputs.clientSessions?.missing ?? 0) > 0) return `Warning: ${evidence.join('; ')}`;
      const result = ignoredBy === null ? 'done' : `ignored by ${ignoredBy}`;
      const more = evidence.length > 3 ? `; and ${evidence.length - 3} more` : '';
      const found = evidence.length > 0 ? `: ${evidence.slice(0, 3).join('; ')}${more}` : '';
      return `${id} ${result} in ${duration(tookMs)}${found}`;
    },
  },
  reseed: {
    level: 'warning',
    message: ({ host, evidence }) => `${host} starts again from an empty disk: ${evidence}`,
  },
  'steps-reordered': {
    level: 'warning',
    message: ({ leader, postponed, planned, remaining }, { plan }) => {
      const unneeded = unneededSteps({ planned, remaining });
      if (unneeded !== null) return unneededWords(unneeded);
      const title = traitsOf(plan.platform).supervised?.dependent.title;
      const why = postponed === undefined ? '' : `; ${postponed} leads ${title}, so it restarts later`;
      const cause = `(${leadsWords(leader)}${why})`;
      return planned.length === 0
        ? `the run adds steps that its plan did not have ${cause}: ${stepList(remaining)}`
        : `the run changes its next steps ${cause} to: ${stepList(remaining)}. The plan had: ${stepList(planned)}`;
    },
  },
  'fewer-faults-tolerated': {
    level: 'warning',
    message: ({ before, after }) =>
      `something has failed: the rest is proved for ${countWords(after, 'further fault')}, not ${before}`,
  },
  'stage-done': {
    level: 'info',
    message: ({ stage, ensemble }) => `stage ${stage} done: ${describeEnsemble(ensemble)}`,
  },
  'seeds-given-up': {
    level: 'info',
    message: ({ by, hosts }) => `${by} removes the server that only copies the data on ${hosts.join(', ')}`,
  },
  'disk-kept': {
    level: 'warning',
    message: ({ kept: { host, folder, reason } }) => `the files of ${host} are kept in ${folder}: ${reason}`,
  },
  'mesos-restart': {
    level: 'warning',
    message: ({ host }) =>
      `restarting the Mesos master on ${host}: it is elected, but can't use its registry, although a quorum can vote`,
  },
  'process-read': { level: 'detail', message: () => null },
  'members-given-up': {
    level: 'warning',
    message: ({ by, members }) =>
      `${by} lets the run go on without ${formatList(members.map(({ address, condition }) => `${address} (${condition})`))}`,
  },
  'rollback-started': {
    level: 'info',
    message: (event) =>
      `rollback by ${operatorWords(event)}: back to ${describeEnsemble(event.stage.ensemble)}`,
  },
  'run-paused': { level: 'info', message: ({ reason, seen = [] }) => ['paused', reason, ...seen].join(': ') },
  'run-stopped': {
    level: 'error',
    message: ({ failure: { isPlanned, code, message } }) =>
      isPlanned === true ? `paused: ${message}` : `stopped (${code}): ${message}`,
  },
  'writes-verified': {
    level: 'info',
    message: ({ acknowledged, members }, { plan }) => {
      const since = runKindOf(plan).kind !== 'recovery' ? '' : ' since the servers started,';
      const lost = members.reduce((sum, member) => sum + member.lost, 0);
      return `${countWords(acknowledged, 'acknowledged write')}${since} looked up on ${countWords(members.length, 'member')}: ${lost} lost`;
    },
  },
  'run-finished': {
    level: 'info',
    message: ({ verdict }) =>
      verdict?.failures[0] === undefined
        ? 'finished'
        : `finished, but the ensemble is failing: ${verdict.failures.join('; ')}`,
  },
  'run-abandoned': { level: 'info', message: ({ by, reason }) => `abandoned by ${by}: ${reason}` },
};

/** The line that logs show for an event, or null if they leave it out. */
export function eventMessage<K extends Kind>(
  event: EventOf<K> & { readonly kind: K },
  context: EventContext,
): string | null {
  return eventRegistry[event.kind].message(event, context);
}

/** `stage 1 of 3: replace 10.0.0.2 by 10.0.0.25, id 2`. */
export function stageTitle(stage: Stage, { stages }: Plan): string {
  return `stage ${stage.number} of ${stages.at(-1)?.number ?? stage.number}: ${stageChange(stage)}`;
}

function leadsWords(leader: Address | null): string {
  return leader === null ? 'no leader' : `${leader} leads`;
}

function stepList(steps: readonly StepAction[]): string {
  return steps.map(stepWords).join(', ') || 'none';
}

function actedMessage({ id, result, evidence }: EventOf<'step-acted' | 'task-acted'>): string | null {
  if (result === 'done') return null;
  const what = result === 'failed' ? `${id} failed` : `the outcome of ${id} is not known`;
  return [what, evidence.join('; ')].filter(Boolean).join(': ');
}
