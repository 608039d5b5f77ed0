import { type Address, idOf, sameEnsemble } from '../../../model/ensemble.js';
import type { Transport } from '../../../remote/transport.js';
import type { RunTasks, Task } from '../../../engine/contract/task.js';
import type { KnownObserver } from '../../../engine/contract/observer.js';
import type { Plan, Stage } from '../../../planner/plan.js';
import type { Cluster } from '../cluster-file.js';
import { hostView } from '../host/host-view.js';
import { zookeeperPlatform } from '../platform.js';
import { changesObservers, tasksAfterStage, tasksBeforeStage } from './change-observers.js';
import { restartObserverTask } from './restart-observer.js';
import { updateObserverTask } from './update-observer.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { Platform } from '../../../engine/contract/platform.js';

/**
 * The tasks of an ensemble with observers. After each stage that changes the server list, the observers get it one after the
 * other, each within `limitMs`.
 */
export function observerTasks(
  cluster: Cluster,
  transport: Transport,
  plan: Pick<Plan, 'from' | 'observers' | 'stages'>,
  observers: readonly KnownObserver[],
  limitMs: number,
): RunTasks {
  const platform = zookeeperPlatform(cluster, transport, observers);
  // The check before the run reports the others.
  const updated = observers.filter(({ address }) => hostView(cluster, address) !== undefined);
  const changes = plan.stages.filter(
    (stage) => !sameEnsemble(stage.from, stage.ensemble) || restartedIn(stage, observers).length > 0,
  );
  const upgraded = plan.stages.flatMap(({ upgrade, restarts = [] }) =>
    upgrade === undefined ? [] : restarts,
  );
  const work = { platform, plan, known: observers, limitMs };
  return {
    beforeRun: () =>
      changes.length + upgraded.length === 0 || observers.length === 0
        ? []
        : [checkObserversTask(cluster, platform, observers, upgraded)],
    beforeStage: (stage) => (changesObservers(stage) ? tasksBeforeStage(work, stage) : []),
    afterStage: (stage) => {
      const stay = updated.filter((observer) => staysObserver(stage, observer));
      const updates = sameEnsemble(stage.from, stage.ensemble)
        ? []
        : stay.map((observer, index) =>
            updateObserverTask(platform, { stage, observer, part: index + 1, parts: stay.length, limitMs }),
          );
      return [
        ...updates,
        ...restartedIn(stage, updated).map((observer) =>
          restartObserverTask(platform, stage, observer, limitMs),
        ),
        ...(changesObservers(stage) ? tasksAfterStage(work, stage) : []),
      ];
    },
    afterRun: () => [],
  };
}

/** An observer that did not serve when the run began stays as it is. */
function restartedIn(
  { restarts = [] }: Stage,
  observers: readonly KnownObserver[],
): readonly KnownObserver[] {
  return observers.filter(({ address, served }) => served && restarts.includes(address));
}

function staysObserver({ ensemble, observers }: Stage, { address }: KnownObserver): boolean {
  const lists = observers === undefined ? [] : [observers.from, observers.to];
  return idOf(ensemble, address) === undefined && lists.every((list) => idOf(list, address) !== undefined);
}

/** Read-only. An observer that does not serve now stops the run only if it is among the `upgraded`. `checkPlannedHosts` checks their files. */
export function checkObserversTask(
  cluster: Cluster,
  platform: Platform,
  observers: readonly KnownObserver[],
  upgraded: readonly Address[],
): Task {
  const names = observers.map(({ address }) => address).join(', ');
  return {
    id: 'observers',
    kind: 'observers',
    sentence: `check that the ${observers.length === 1 ? 'observer' : 'observers'} ${names} can be changed`,
    look: async ({ signal }) => {
      const found = await Promise.all(
        observers.map((observer) => check(cluster, platform, observer, upgraded, signal)),
      );
      const faults = found.filter((one) => typeof one !== 'string');
      if (faults.length === 0)
        return { kind: 'done', evidence: found.filter((one) => typeof one === 'string') };
      return {
        kind: 'refused',
        failure: {
          code: 'observers',
          responsible: 'operator',
          message: `${faults.length === 1 ? 'an observer' : `${faults.length} observers`} can't be changed`,
          seen: faults.map(({ seen }) => seen),
          expected: 'the run can write the server list of every observer and restart it',
          next: [
            ...new Set(faults.map(({ remedy }) => remedy)),
            'ignored observers keep the former server list and version, and can lose the ensemble',
          ],
        },
      };
    },
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
}

/** Returns the fault that prevents an update, or the state of the observer as evidence. */
async function check(
  cluster: Cluster,
  platform: Platform,
  { id, address: host, served }: KnownObserver,
  upgraded: readonly Address[],
  signal: AbortSignal,
): Promise<HostFault | string> {
  if (hostView(cluster, host) === undefined)
    return {
      host,
      seen: `${host} is an observer (server.${id}), and the cluster file has no host ${host}`,
      remedy: `add ${host} to \`hosts\` in the cluster file, or remove server.${id} from every zoo.cfg if ${host} is lost`,
    };
  if (!served && upgraded.includes(host))
    return {
      host,
      seen: `the observer ${host} does not serve, so it would keep its version of ZooKeeper`,
      remedy: `start the service on ${host}, or remove the observer: succession apply --remove ${host}`,
    };
  const seen = await platform.observeHost(host, signal);
  const reason = seen.kind === 'unknown' ? seen.reason : null;
  if (!served)
    return `the observer ${host} does not serve now${reason === null ? '' : ` (${reason})`}; the run does not wait for it`;
  if (reason === null) return `${host} serves as observer`;
  return {
    host,
    seen: `the observer ${host} serves, but its host does not answer: ${reason}`,
    remedy: `make ${host} reachable`,
  };
}
