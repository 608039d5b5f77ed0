// What can go wrong during a run, what the run does then, and what is left to people.

import { secondsWords } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { releasesInPlan } from '../../planner/stage-releases.js';
import type { FailureCode } from '../../engine/contract/failure.js';
import { settingsFor, supervisedSettings } from '../../engine/contract/settings.js';
import { lossSentence } from './loss-wording.js';
import { stepsByTolerance } from './step-tolerance.js';
import { namedSteps } from './step-wording.js';

export interface Risk {
  readonly what: string;
  readonly tool: string;
  readonly people: string;
  /** The codes with which the run stops; empty where it continues by itself. */
  readonly codes: readonly FailureCode[];
}

/** What can go wrong with this plan, the most likely first. */
export function risksOf(plan: Plan): readonly Risk[] {
  const { expected } = plan;
  const { capabilities, memberNoun: member, usualTasks } = traitsOf(plan.platform);
  const limitsFor = capabilities.limits === 'extended' ? supervisedSettings : settingsFor;
  const budgetMs = limitsFor(2000, expected.unavailableMs).unavailableBudgetMs;
  return [
    {
      what: `A ${member} fails on which no step is working`,
      tool: `${toleranceSentences(plan)} The run takes down no further ${member} until it serves again. When it stays down, the run stops.`,
      people: 'Start it with its present disk. Check with `status` that it follows the leader. Resume.',
      codes: ['member-down', 'gate-limit'],
    },
    {
      what: 'A new or restarted server does not join',
      tool: 'The run changes nothing more. When the time limit of the gate is reached, it stops and names the missing condition.',
      people:
        'Correct what the message names, then resume; or restore the ensemble before the stage with `rollback`.',
      codes: ['gate-limit', 'wrong-member', 'leftover-data'],
    },
    {
      what: 'A command on a host fails, or its connection breaks',
      tool: 'A failure stops the run. After an unknown outcome the run checks the host, and repeats the step only when it did not happen.',
      people: 'Correct what the command reports, then resume.',
      codes: ['action-failed', 'host-unknown'],
    },
    {
      what: 'The operator’s machine or its connection fails',
      tool: 'Nothing more is done on the cluster. The journal has every step from before its start; `resume` checks the cluster and continues.',
      people: 'Run `resume` on that machine.',
      codes: [],
    },
    {
      what: 'Clients can’t write for longer than planned',
      tool: `The run stops before its next step when clients could not write for more than ${secondsWords(budgetMs)} in all.`,
      people: 'Find out why the ensemble is slow before another server goes down.',
      codes: ['budget-spent'],
    },
    {
      what: 'Another server than predicted becomes the leader',
      tool: 'The run orders the rest of the stage again, proves it, and reports a deviation. When no safe order is left, it stops.',
      people:
        'Nothing. After a stop, start the missing servers that still have their data, then resume or roll back.',
      codes: ['no-schedule', 'refuted'],
    },
    {
      what: 'Two servers lead, or a removed server starts again',
      tool: 'The run stops after two ticks. Before a new member takes the id of an outgoing one, the outgoing one is disabled across reboots and confirmed unreachable.',
      people: 'Restart nothing. Keep every disk. Find the side that has the majority.',
      codes: ['two-leaders', 'unexpected-server', 'diverged'],
    },
    {
      what: 'Another person or program changes the cluster during the run',
      tool: 'Before the first step and at each gate, the run compares members, ids and server lists with the plan. A lock blocks a second run.',
      people: 'Find the cause, correct it, resume.',
      codes: ['not-as-planned', 'unexpected-configuration'],
    },
    ...(usualTasks === null ? [] : [tasksRisk]),
    {
      what: 'An acknowledged write is lost',
      tool: `${lossSentence(releasesInPlan(plan))} A client writes during the whole run, and the run looks up its writes on every member and compares the members’ data.`,
      people: 'Keep every disk, also of removed members, until the report says that no write is lost.',
      codes: ['lost-writes'],
    },
  ];
}

const tasksRisk: Risk = {
  what: 'Agents, certificates, DNS names or the configuration are not as required',
  tool: 'The run checks them before its first change, and again when they are needed. When one is not as required, it stops at a point from which it can continue.',
  people: 'Correct it, or ignore the check with `--ignore` where that is allowed. Resume.',
  codes: [
    'preflight',
    'checks',
    'audit',
    'configure',
    'download',
    'authority',
    'certificates',
    'agents',
    'dns',
    'soak',
  ],
};

/** Whether the ensemble still serves after one more failure, for all steps. */
function toleranceSentences(plan: Plan): string {
  const { steps, stopped, fragile } = stepsByTolerance(plan);
  const isTolerant = stopped.length + fragile.length < steps.length;
  const sentences = [
    ...(isTolerant
      ? [`The ensemble continues to serve${fragile.length + stopped.length > 0 ? ' in most steps' : ''}.`]
      : []),
    ...(fragile.length > 0 ? [`In ${namedSteps(fragile)} it stops serving.`] : []),
    ...(stopped.length > 0 ? [`In ${namedSteps(stopped)} the ensemble does not serve at all.`] : []),
  ];
  return sentences.join(' ');
}
