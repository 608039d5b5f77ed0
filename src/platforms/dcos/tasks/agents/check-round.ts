// The part of the preflight that looks ahead to the run's round over the agents: which tasks it would end, and which agents it
// would leave out.

import { checked, type CheckResult } from '../../../../engine/contract/host-check.js';
import type { Address } from '../../../../model/ensemble.js';
import { countWords, firstOf } from '../../../../model/wording.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import { runHostScript } from '../../../../servers/host/run-script.js';
import { compact } from '../../../../model/compact.js';
import type { Preflight } from '../../examine/check-subject.js';
import { needsAgentRound } from './agent-rounds.js';
import { agentObstaclesScript } from './agent-script.js';
import { endingNote, findEndingTasks } from './ending-tasks.js';
import { agentReach, agentsOfLeader, hasAgents, select } from './inventory.js';
import { isRegistered } from './registration.js';
import { rolloutOf } from './roll-out.js';
import { cannotReturnPage } from './script-end.js';

/** Finds no fault: the round decides, because tasks and settings can be others by then. */
export async function checkRound(preflight: Preflight): Promise<CheckResult> {
  const { cluster, plan, newConfiguration, context } = preflight;
  const hasRound =
    newConfiguration !== null ||
    plan.stages.some((stage, index) =>
      needsAgentRound(plan, stage, plan.stages[index + 1]?.ensemble ?? null),
    );
  if (!hasRound || !hasAgents(cluster)) return checked();
  const listed = await agentsOfLeader(preflight);
  // `checkHosts` reports that Mesos has no list.
  if (typeof listed === 'string') return checked();
  const active = listed
    .filter((entry) => isRegistered(entry))
    .flatMap(({ address, attributes }) => (address === null ? [] : [{ address, attributes }]));
  const agents = new Set(select(active, cluster).map(({ address }) => address));
  const [{ found, unread }, { leftOut, silent }] = await Promise.all([
    findEndingTasks(preflight, [...agents]),
    askAboutNextStart(preflight, [...agents]),
  ]);
  const consent = rolloutOf(cluster).external
    ? 'your own program restarts the agents, and its script does not ask'
    : context.allowsTaskLoss
      ? '--allow-task-loss allows this'
      : 'the run restarts these agents only after an approval, or with --allow-task-loss';
  return checked(
    [],
    compact([
      found.length > 0 && `${endingNote(found)}; ${consent}`,
      leftOut.length > 0 &&
        `the run will leave out ${countWords(leftOut.length, 'agent')}, because Mesos would not return with its tasks: ${firstOf(leftOut, 3)}. See \`${cannotReturnPage}\``,
      silent.length > 0 &&
        `${countWords(silent.length, 'agent')} did not tell whether Mesos would return with its tasks after a restart: ${firstOf(silent, 3)}`,
      unread > 0 && `${countWords(unread, 'active agent')} did not list the tasks that a restart would end`,
    ]),
  );
}

/** `leftOut`: each agent that can't return, with its obstacles. `silent`: each one without an answer, with the reason. */
async function askAboutNextStart(
  preflight: Preflight,
  agents: readonly Address[],
): Promise<Record<'leftOut' | 'silent', readonly string[]>> {
  const found = await mapConcurrent(agents, async (agent) => {
    const answer = await runHostScript(agentReach(preflight), agent, agentObstaclesScript, {
      timeoutMs: 90_000,
    });
    const obstacles = answer.kind === 'answered' ? answer.values.get('nextStart') : undefined;
    const reason = answer.kind === 'answered' ? 'its answer is incomplete' : answer.reason;
    if (obstacles === undefined) return { leftOut: [], silent: [`on ${agent}, ${reason}`] };
    return { leftOut: obstacles === '' ? [] : [`on ${agent}, ${obstacles}`], silent: [] };
  });
  return { leftOut: found.flatMap(({ leftOut }) => leftOut), silent: found.flatMap(({ silent }) => silent) };
}
