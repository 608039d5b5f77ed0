import { bracketed } from '../../../clients/zookeeper/server-value.js';
import type { RunTasks, Task } from '../../../engine/contract/task.js';
import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
  noObservers,
} from '../../../model/ensemble.js';
import type { Plan } from '../../../planner/plan.js';
import { notRebuiltYet } from '../../../planner/stage-state.js';
import type { Transport } from '../../../remote/transport.js';
import type { Cluster, ClusterHosts } from '../cluster-file/cluster-file.js';
import { observeHost } from '../../../servers/member/observe-host.js';
import { listOf } from '../../../servers/member/zoo-cfg/server-files.js';
import type { TaskOutputs } from '../../../engine/contract/task-data.js';
import type { NamedServer } from '../../../servers/member/zoo-cfg/named-list.js';
import { containerValues } from '../containers/container-values.js';
import { readNextContainer } from '../containers/next-container.js';
import { hostView } from '../managers/host-view.js';

interface ListOnHost {
  readonly host: Address;
  readonly servers: readonly NamedServer[];
}

/**
 * At the end of a run that changes the server list, compares the list in the files of all members. A
 * configuration management can have written the former one meanwhile. The output is what its operators must
 * commit. Read-only.
 */
export function serverListTasks(
  cluster: Cluster,
  transport: Transport,
  {
    from,
    to,
    gone,
    stages,
    observers = noObservers,
  }: Pick<Plan, 'from' | 'to' | 'gone' | 'stages' | 'observers'>,
): RunTasks {
  let reached: Ensemble = to;
  const task: Task = {
    id: 'end.server-list',
    kind: 'server-list',
    sentence: 'compare the server lists in the files of all members',
    check: async ({ signal }) => {
      const living = reached.filter(({ address }) => !notRebuiltYet(gone, stages).includes(address));
      const hosts = await Promise.all(
        living.map(({ address }) => observeHost({ cluster, transport, signal }, address)),
      );
      const lists = hosts.flatMap((host) => {
        if (host.kind === 'unknown' || host.files === null) return [];
        const list = listOf(cluster, host.address, host.files);
        // The file of a standalone server needs no line.
        const ensemble = host.ensemble ?? [];
        return list.kind === 'list' ? [{ host: host.address, ...list, ensemble }] : [];
      });
      const others = lists.filter(({ ensemble }) => !sameEnsemble(ensemble, reached));
      if (others.length > 0)
        return {
          kind: 'refused',
          failure: {
            code: 'server-list',
            responsible: 'operator',
            message: 'the file of a member has another server list than the plan',
            seen: others.map(({ host, ensemble }) => `${host}: ${describeEnsemble(ensemble)}`),
            expected: describeEnsemble(reached),
            next: [
              'write the new server list into your configuration management, and let it write the file again',
            ],
          },
        };
      const serverList = commonLines(lists).map(({ id, addresses: [{ host }], value, role }) => ({
        id,
        host: bracketed(host),
        value,
        role,
      }));
      const evidence = serverList.map(({ id, value }) => `server.${id}=${value}`);
      const withoutBoot = await newWithoutBoot({ cluster, transport, signal }, from, living);
      const values = await valuesOfContainers({ cluster, transport, signal }, lists);
      return {
        kind: 'done',
        evidence,
        isRoutine: true,
        outputs: {
          serverList,
          ...(values.length > 0 ? { containerValues: values } : {}),
          ...(withoutBoot.length > 0 ? { withoutBoot } : {}),
        },
      };
    },
    perform: () => Promise.resolve({ kind: 'done', evidence: [] }),
  };
  return {
    beforeRun: () => [],
    beforeStage: () => [],
    afterStage: ({ ensemble }) => {
      reached = ensemble;
      return [];
    },
    afterRun: () => (sameEnsemble(from, to) && sameEnsemble(observers.from, observers.to) ? [] : [task]),
  };
}

/** An observer, whose file is not among `lists`, gets the lines that the members have for each other. */
async function valuesOfContainers(
  hosts: ClusterHosts,
  lists: readonly ListOnHost[],
): Promise<NonNullable<TaskOutputs['containerValues']>> {
  const common = commonLines(lists);
  const values = common.map(async ({ address, id }) => {
    const servers = lists.find(({ host }) => host === address)?.servers ?? common;
    const view = hostView(hosts.cluster, address);
    const next = view && (await readNextContainer(hosts, view));
    if (next?.kind === 'unknown') return [{ host: address, lines: [] }];
    if (next?.kind !== 'known' || next.variables === null) return [];
    return [{ host: address, lines: containerValues(next.variables, servers, id) }];
  });
  return (await Promise.all(values)).flat();
}

/** The line of a server in its own file can have a wildcard address, so the line of another member counts. */
function commonLines(lists: readonly ListOnHost[]): readonly NamedServer[] {
  const lines = lists.flatMap(({ host, servers }) =>
    servers.filter(({ address }) => address !== host || lists.length === 1),
  );
  return [...new Map(lines.map((line) => [line.id, line])).values()].sort((a, b) => a.id - b.id);
}

/** New members that do not start after a reboot. Empty if no other member does. */
async function newWithoutBoot(
  hosts: ClusterHosts,
  from: Ensemble,
  reached: Ensemble,
): Promise<readonly Address[]> {
  const isNew = (address: Address): boolean => idOf(from, address) === undefined;
  if (!reached.some(({ address }) => isNew(address))) return [];
  const observations = await Promise.all(
    reached.map(({ address }) => observeHost(hosts, address, { boot: true })),
  );
  const known = observations.filter((host) => host.kind === 'observed');
  if (!known.some(({ enabled }) => enabled === true)) return [];
  return known
    .filter(({ address, enabled }) => enabled === false && isNew(address))
    .map(({ address }) => address);
}
