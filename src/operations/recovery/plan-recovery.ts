// Makes the plan of a recovery from what the hosts report. It changes nothing.

import { plannedTasksOf } from '../../engine/tasks/planned-tasks.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { recoveryPlan } from '../../planner/recovery/recovery-plan.js';
import { typedTimeLines } from '../../planner/recovery/recovery-wording.js';
import type { LiveCluster, SurveyRecovery } from '../../platforms/contract/live-cluster.js';
import type { LocalHistory, RecoveryRequest } from '../../servers/recovery/recovery-request.js';
import { within } from '../cluster/cluster.js';
import type { OperationContext } from '../operate.js';
import { badInput, notAsExpected, ProblemError } from '../problem.js';
import { version } from '../version.js';

/** A recovery that can start if the operator consents. `cluster` has all its hosts. */
export interface PlannedRecovery {
  readonly cluster: LiveCluster;
  readonly plan: Plan;
  readonly notes: readonly string[];
}

/** Large disks take long to read. Each question to a host has a shorter limit of its own. */
const surveyLimitMs = 24 * 3_600_000;

/** Throws if the cluster has no recovery. */
function requireRecoverable({ name, platform, recovery }: LiveCluster): SurveyRecovery {
  if (recovery !== null) return recovery;
  const { title, memberNoun, lostQuorum } = traitsOf(platform);
  throw notAsExpected(
    `\`succession recover\` can't recover ${name}, a cluster of ${title}. Nothing was changed.`,
    ...(lostQuorum === undefined
      ? []
      : [`  ${lostQuorum.reason}`, `  Read ${lostQuorum.page} before you start or wipe a ${memberNoun}.`]),
  );
}

/** Throws with the cause and the next step if the recovery can't start. */
export async function planRecovery(
  { signal: stop, say }: Pick<OperationContext, 'signal' | 'say'>,
  described: LiveCluster,
  request: RecoveryRequest,
  history: LocalHistory,
): Promise<PlannedRecovery> {
  const surveyRecovery = requireRecoverable(described);

  const survey = await within(surveyLimitMs, stop, (signal) => surveyRecovery(request, history, signal, say));
  const time = typedTimeLines(request.source.before, Date.now());
  if (survey.kind === 'bad-input') throw badInput(...survey.lines, ...time.map((line) => `  ${line}.`));
  if (survey.kind === 'refused')
    throw new ProblemError({
      kind: 'not-ready',
      failure: { ...survey.failure, seen: [...time, ...survey.failure.seen] },
    });
  const { cluster, to, observers, recovery, notes } = survey;
  const { name, platform, idPolicy, zookeeperVersion: zookeeper, ensemble: from } = cluster;
  const about = { createdBy: `succession ${version}`, cluster: name, platform, idPolicy, zookeeper };
  const plan = recoveryPlan({ ...about, from, to, observers, recovery });
  const tasks = cluster.runTasks(plan, []);
  return {
    cluster,
    notes,
    plan: { ...plan, plannedTasks: plannedTasksOf(tasks, plan.stages) },
  };
}
