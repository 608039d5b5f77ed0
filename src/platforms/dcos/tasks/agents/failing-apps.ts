// Apps whose tasks keep failing by themselves. The end of such a task during an update is no loss.

import type { AgentReading } from '../../../../clients/mesos-agent.js';

/** Marathon waits for at most an hour before it starts a failed app again (`maxLaunchDelaySeconds`). */
const recentSeconds = 3600;
/** One failure can be an accident. */
const leastFailures = 2;
/** A task that has run this long is steady, whatever the other tasks of its app do. */
const steadySeconds = 600;

/** Collects the failures of all agents, because a failing app moves from one to the next. */
export class FailingApps {
  readonly #failedTasks = new Map<string, Set<string>>();

  /** Give it only readings from before the update of an agent. */
  note(reading: AgentReading, nowSeconds: number = Date.now() / 1000): void {
    if (reading.kind !== 'known') return;
    for (const { id, app, state, lastAt } of reading.history) {
      if (state !== 'TASK_FAILED' || lastAt === null || nowSeconds - lastAt > recentSeconds) continue;
      const failed = this.#failedTasks.get(app) ?? new Set();
      if (failed.size < leastFailures) this.#failedTasks.set(app, failed.add(id));
    }
  }

  /** The ids of the agent's running tasks that are likely to fail soon. */
  tasksIn(reading: AgentReading, nowSeconds: number = Date.now() / 1000): readonly string[] {
    if (reading.kind !== 'known') return [];
    return reading.history
      .filter(
        ({ id, app }) => this.#failedTasks.get(app)?.size === leastFailures && reading.tasks.includes(id),
      )
      .filter(({ firstAt }) => firstAt !== null && nowSeconds - firstAt < steadySeconds)
      .map(({ id }) => id);
  }
}
