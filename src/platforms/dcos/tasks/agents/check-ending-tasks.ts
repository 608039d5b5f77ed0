// The part of the preflight that names the Mesos tasks which the run's round over the agents would end.

import { checked, type CheckResult } from '../../../../engine/contract/host-check.js';
import { countWords } from '../../../../model/wording.js';
import { compact } from '../../../../model/compact.js';
import type { Preflight } from '../../examine/check-subject.js';
import { needsAgentRound } from './agent-rounds.js';
import { endingNote, findEndingTasks } from './ending-tasks.js';
import { agentsOfLeader, hasAgents, select } from './inventory.js';
import { isRegistered } from './registration.js';
import { rolloutOf } from './roll-out.js';

/** Finds no fault: the round asks, because other tasks can run by then. */
export async function checkEndingTasks(preflight: Preflight): Promise<CheckResult> {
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
  const { found, unread } = await findEndingTasks(preflight, [...agents]);
  const consent = rolloutOf(cluster).external
    ? 'your own program restarts the agents, and its script does not ask'
    : context.allowsTaskLoss
      ? '--allow-task-loss allows this'
      : 'the run restarts these agents only after an approval, or with --allow-task-loss';
  return checked(
    [],
    compact([
      found.length > 0 && `${endingNote(found)}; ${consent}`,
      unread > 0 && `${countWords(unread, 'active agent')} did not list the tasks that a restart would end`,
    ]),
  );
}
