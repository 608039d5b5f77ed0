import { queryMesosMaster } from '../../../../clients/mesos.js';
import { observeService } from '../../../../clients/zookeeper/observe-service.js';
import { type RestartAction, stampOf } from '../../../../engine/contract/action.js';
import type { Task, TaskContext } from '../../../../engine/contract/task.js';
import { type Address, addressesIn } from '../../../../model/ensemble.js';
import type { Stage } from '../../../../planner/plan.js';
import { rollingWorkOf } from '../../../../planner/work/stage-work.js';
import type { DcosHosts } from '../../cluster-file.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import { observeMaster } from '../../observe/observe-master.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';
import { clusterVersion } from '../../versions.js';
import { restartMaster } from '../../actions/restart.js';
import { connectorOver } from '../../../../servers/host/connections/cluster-connector.js';
import { plainAccess } from '../../../../clients/zookeeper/access.js';
import { clientPort } from '../../master-ports.js';
import { conditionOf } from '../../../../model/member-condition.js';

/**
 * The first task of a rollback: gives the former configuration back to the one master on which ZooKeeper or
 * Mesos fails with the new one. Exhibitor still runs there, so the engine counts that master as running, and
 * the first gate would wait for it in vain. The task acts only if all other masters work, so the restart
 * can't cost the quorum.
 */
export function repairTask(hosts: DcosHosts, access: MesosAccess, stage: Stage): Task {
  const { cluster, transport } = hosts;
  const { number, ensemble } = stage;
  const restarts = rollingWorkOf(stage)?.servers ?? [];
  const masters = addressesIn(ensemble);
  const works = async (address: Address, signal: AbortSignal): Promise<boolean> => {
    const options = { timeoutMs: 9000, signal, ask: access.clientThrough(masters) };
    const [report, mesos] = await Promise.all([
      observeService(address, clientPort, { signal, access: plainAccess(connectorOver(transport)) }),
      queryMesosMaster(address, clusterVersion(cluster), options),
    ]);
    if (conditionOf({ report }).kind !== 'serves' || mesos.kind !== 'answered') return false;
    return mesos.value.registrar.recovered && mesos.value.overlay?.recovered !== false;
  };
  const brokenMaster = async (context: TaskContext): Promise<Address | null> => {
    const { signal } = context;
    const working = await mapConcurrent(masters, (address) => works(address, signal));
    const [broken, ...others] = masters.filter((_, index) => working[index] !== true);
    if (broken === undefined || others.length > 0 || !restarts.includes(broken)) return null;
    const observation = await observeMaster({ transport, signal }, broken);
    return observation.kind === 'observed' && observation.stamp === stampOf(context.run, number)
      ? null
      : broken;
  };
  return {
    id: `${number}.repair`,
    kind: 'configure',
    sentence: 'if one master fails with the new configuration, give it the former one first',
    check: async (context) => {
      const broken = await brokenMaster(context);
      return broken === null
        ? { kind: 'done', evidence: [] }
        : {
            kind: 'to-do',
            evidence: [`ZooKeeper or Mesos does not work on ${broken}, but on all other masters`],
          };
    },
    perform: async (context) => {
      const address = await brokenMaster(context);
      if (address === null) return { kind: 'done', evidence: [] };
      const action: RestartAction = {
        kind: 'restart',
        address,
        ensemble,
        isInUse: false,
        stamp: stampOf(context.run, number),
        change: { kind: 'restore', savedBy: stampOf(context.run, number - 1) },
        whileStopped: null,
      };
      const say = (text: string): void => context.progress({ kind: 'note', text });
      const outcome = await restartMaster(hosts, action, { ...context, say });
      return { ...outcome, evidence: outcome.evidence.map((line) => `${address}: ${line}`) };
    },
  };
}
