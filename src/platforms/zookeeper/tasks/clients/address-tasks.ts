// The tasks that give the addresses of new members to the clients of a plain ensemble.

import type { RunTasks } from '../../../../engine/contract/task.js';
import { clientAddresses } from '../../../../planner/observer-changes.js';
import type { Plan } from '../../../../planner/plan.js';
import type { Transport } from '../../../../remote/transport.js';
import {
  type ClientKnowledge,
  finalAddressTasks,
  handoverTasks,
} from '../../../../servers/actions/addresses/address-tasks.js';
import type { Cluster } from '../../cluster-file/cluster-file.js';
import { haveNoClients } from '../../../../servers/actions/clients/session-tasks.js';

/** The handover, and at the end the hook and the names of the key `clients`. */
export function newAddressTasks(cluster: Cluster, transport: Transport, plan: Plan): RunTasks {
  const { added, removed } = clientAddresses(plan);
  const clients: ClientKnowledge = {
    addressing:
      cluster.clients === undefined ? null : { settings: cluster.clients, key: 'clients', noun: 'member' },
    haveNoClients: (members, signal) => haveNoClients({ cluster, transport, signal }, members),
  };
  return {
    beforeRun: () => [],
    beforeStage: (stage) => handoverTasks(plan, stage, clients),
    afterStage: () => [],
    afterRun: (stages) =>
      added.length + removed.length === 0 ? [] : finalAddressTasks(plan, stages, clients.addressing),
  };
}
