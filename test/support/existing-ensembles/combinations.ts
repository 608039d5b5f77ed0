// What differs between ensembles that operators have, and a selection of all combinations.

import { securities, type Security } from './security.js';
import { type ServiceManager, serviceManagers } from './service-managers.js';

/** As `findDistribution` accepts them. */
const versions = ['3.4.14', '3.8', '3.9'] as const;

export interface Combination {
  /** Of the member that is replaced, and of the new one. */
  readonly manager: ServiceManager;
  /** Of the two other members; default: the same. */
  readonly others?: readonly [ServiceManager, ServiceManager];
  readonly version: (typeof versions)[number] | '3.4.5';
  readonly security: Security;
}

/** Each usual service manager with each version and security. 3.4 has no TLS. */
export const combinations: readonly Combination[] = serviceManagers.flatMap((manager) =>
  versions.flatMap((version) =>
    securities
      .filter((security) => version !== '3.4.14' || !security.endsWith('TLS'))
      .map((security) => ({ manager, version, security })),
  ),
);

/** With the file of the how-to page. */
const compose: Combination = { manager: 'docker-compose', version: '3.9', security: 'plain' };

/** Each rare service manager once, and the version of CDH 5, whose servers can't share a machine. */
export const rareCombinations: readonly Combination[] = [
  { manager: 'Confluent', version: '3.8', security: 'plain' },
  { manager: 'Kafka', version: '3.8', security: 'plain' },
  { manager: 'runit', version: '3.9', security: 'quorum TLS' },
  { manager: '/etc/init.d', version: '3.8', security: 'plain' },
  { manager: 'podman', version: '3.9', security: 'plain' },
  { manager: 'docker run in a unit', version: '3.9', security: 'plain' },
  { manager: 'zkServer.sh', version: '3.4.5', security: 'plain' },
  { manager: 'docker with published ports', version: '3.9', security: 'plain' },
];

const withoutContainers = ['systemd', 'zkServer.sh', 'supervisord'] as const;

/**
 * A selection in which each possible pair of two values occurs. The members of an ensemble have three service managers, as during a
 * move from one to another: then 10 ensembles are enough, instead of 16. One of them is the how-to page for Docker Compose.
 */
export const pairwise: readonly Combination[] = versions.flatMap((version, row) =>
  securities.flatMap((security, column): readonly Combination[] => {
    if (version === compose.version && security === compose.security) return [compose];
    const turn = row + column;
    const managerAfter = (steps: number): ServiceManager =>
      withoutContainers[(Math.floor(turn / 2) + steps) % withoutContainers.length] ?? 'systemd';
    const manager = turn === 1 || turn === 3 ? 'docker' : managerAfter(0);
    const others = [managerAfter(1), managerAfter(2)] as const;
    return combinations
      .filter((one) => one.version === version && one.security === security && one.manager === manager)
      .map((one) => ({ ...one, others }));
  }),
);

/** The service manager of the host at this place: two members and a third, of which the second is replaced, and the new one. */
export function managerOf({ manager, others }: Combination, index: number): ServiceManager {
  const [first = manager, third = manager] = others ?? [];
  return [first, manager, third][index] ?? manager;
}
