import {
  type FormerClients,
  formerWords,
  outgoingMembers,
  readingWords,
} from '../../../../engine/contract/connected-clients.js';
import type { RunTasks, Task } from '../../../../engine/contract/task.js';
import { sameEnsemble, type Ensemble, idOf, noObservers } from '../../../../model/ensemble.js';
import { formatList } from '../../../../model/wording.js';
import { observersAtEnd } from '../../../../planner/observer-changes.js';
import type { Plan, Stage } from '../../../../planner/plan.js';
import { notRebuiltYet } from '../../../../planner/stage-state.js';
import type { Transport } from '../../../../remote/transport.js';
import type { Cluster, ClusterHosts } from '../../cluster-file/cluster-file.js';
import { readClients, readConnections } from '../../../../servers/actions/clients/read-clients.js';
import { hostAndPort } from '../../../../planner/client-impact.js';
import { clientReach } from '../../managers/host-view.js';

/**
 * Lists the clients of the outgoing members before the run, because their connection strings must change. At the end, looks
 * where they are connected now. Read-only; never stops a run.
 */
export function clientsTasks(
  cluster: Cluster,
  transport: Transport,
  plan: Pick<Plan, 'from' | 'to' | 'down' | 'gone' | 'stages' | 'observers'>,
): RunTasks {
  const outgoing = outgoingMembers(plan);
  const what = `the clients of ${formatList(outgoing)}`;
  const hosts = (signal: AbortSignal): ClusterHosts => ({ cluster, transport, signal });
  const first: Task = {
    id: 'clients',
    kind: 'server-list',
    sentence: `list ${what}`,
    check: async ({ signal }) => {
      const readings = await Promise.all(outgoing.map((member) => readClients(hosts(signal), member)));
      return {
        kind: 'done',
        evidence: readings.map(readingWords),
        isRoutine: readings.every((one) => one.kind === 'known' && one.connected.clients.length === 0),
        outputs: {
          formerClients: readings.flatMap((reading) => (reading.kind === 'known' ? reading.connected : [])),
        },
      };
    },
    perform: nothing,
  };
  const last = (reached: Ensemble): Task => ({
    id: 'end.clients',
    kind: 'server-list',
    sentence: `look where ${what} are connected now`,
    check: async ({ signal, outputs: { formerClients = [] } }) => {
      // After a rollback, the members have returned.
      const gone = formerClients.filter(({ member }) => idOf(reached, member) === undefined);
      const readings = await Promise.all(
        reached
          .filter(({ address }) => !notRebuiltYet(plan.gone, plan.stages).includes(address))
          .map(({ address }) => readConnections(hosts(signal), address)),
      );
      const unknown = readings.find((reading) => reading.kind === 'unknown');
      if (unknown !== undefined)
        return {
          kind: 'done',
          evidence: [readingWords(unknown)],
          outputs: { formerClients: gone },
        };
      const now = new Set(readings.flatMap((reading) => (reading.kind === 'known' ? reading.clients : [])));
      const compared = gone.map((former) => whereNow(former, now));
      return {
        kind: 'done',
        evidence: compared.map(formerWords),
        isRoutine: compared.every(({ clients }) => clients.length === 0),
        outputs: { formerClients: compared },
      };
    },
    perform: nothing,
  });
  return {
    beforeRun: () => (outgoing.length === 0 ? [] : [first]),
    beforeStage: () => [],
    afterStage: () => [],
    afterRun: (stages) => {
      const reached = serversAfter(plan, stages);
      const isSame = sameEnsemble(reached, serversAfter(plan, []));
      return [
        ...(outgoing.length === 0 ? [] : [last(reached)]),
        ...(isSame ? [] : [stringTask(cluster, reached)]),
      ];
    },
  };
}

function stringTask(cluster: Cluster, reached: Ensemble): Task {
  const { dial, clientPort } = clientReach(cluster);
  const connectionString = reached
    .map(({ address }) => hostAndPort(dial(address), clientPort(address)))
    .join();
  return {
    id: 'end.connection-string',
    kind: 'server-list',
    sentence: 'note the new connection string',
    check: () =>
      Promise.resolve({
        kind: 'done',
        evidence: [connectionString],
        isRoutine: true,
        outputs: { connectionString },
      }),
    perform: nothing,
  };
}

/** The voters and the observers after these stages. */
function serversAfter(plan: Pick<Plan, 'from' | 'observers'>, stages: readonly Stage[]): Ensemble {
  const voters = stages.at(-1)?.ensemble ?? plan.from;
  return [...voters, ...observersAtEnd(plan.observers ?? noObservers, stages)];
}

const nothing: Task['perform'] = () => Promise.resolve({ kind: 'done', evidence: [] });

function whereNow(former: FormerClients, connected: ReadonlySet<string>): FormerClients {
  const lost = former.clients.map(({ address }) => address).filter((address) => !connected.has(address));
  return { ...former, lost };
}
