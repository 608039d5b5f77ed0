// A rollback brings the masters back first, and restores the bootstrap node afterwards. While the masters are
// down, no task can take the cluster's lock, and the bootstrap node can be the reason for the rollback.

import { outputsOf, type Task, type TaskContext } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import type { Transport } from '../../../../remote/transport.js';
import { configureId } from './configuration-job.js';
import { mastersLacking } from './kept-configuration.js';

/** `configure` before the steps. It is done without the bootstrap node if the `masters` that stay have kept the former configuration. */
export function unlessKept(
  transport: Transport,
  stage: number,
  masters: readonly Address[],
  configure: Task,
): Task {
  return {
    ...configure,
    check: async (context) => {
      const undone = context.journal.tasks().find(({ id }) => id === configureId(stage - 1));
      const made = undone?.done?.outputs.configuration;
      if (made === undefined || made.previous.package === '') return configure.check(context);
      const { previous, package: name, upgradeUrl, masters: listed } = made;
      const lacks = await mastersLacking({ transport, signal: context.signal }, masters, previous.package);
      if (lacks.length > 0) return configure.check(context);
      // dcos_install.sh still installs the configuration that is undone, so no step may use it.
      const former = {
        ...previous,
        installUrl: '',
        previous: { package: name, upgradeUrl, masters: listed },
      };
      return {
        kind: 'done',
        evidence: [
          `the masters have kept ${previous.package}, so the bootstrap node is restored after the steps`,
        ],
        outputs: { configuration: former },
      };
    },
  };
}

/** The same `configure` after the steps, if {@link unlessKept} has left it out. */
export function ifPostponed(stage: number, configure: Task): Task {
  const asBeforeSteps = (context: TaskContext): TaskContext => {
    const tasks = context.journal.tasks().filter(({ id }) => id !== configure.id);
    return { ...context, id: `${context.run}-${configure.id}`, outputs: outputsOf({ tasks }) };
  };
  return {
    ...configure,
    id: `${stage}.bootstrap`,
    check: (context) =>
      context.outputs.configuration?.installUrl === ''
        ? configure.check(asBeforeSteps(context))
        : Promise.resolve({ kind: 'done', evidence: [] }),
    perform: (context) => configure.perform(asBeforeSteps(context)),
  };
}
