import type { Change } from '../../../src/model/change.js';
import { makePlan } from '../../../src/planner/plan-change.js';
import type { Plan } from '../../../src/planner/plan.js';
import type { PlanRequest } from '../../../src/planner/request.js';
import { type Move } from '../../../src/planner/work/move.js';

/** Applies edits, in which a test names only what it changes. */
export function edits(given: Partial<Extract<Change, { kind: 'edits' }>>): Change {
  return { kind: 'edits', replace: [], add: [], remove: [], rebuild: [], ...given };
}

type Base = Omit<PlanRequest, 'current' | 'change'>;

/** A request for DC/OS without consents, spares and candidates. */
export const dcosRequest: Base = {
  platform: 'dcos',
  idPolicy: 'sorted',
  zookeeper: '3.4.8',
  cluster: null,
  createdBy: 'test',
  leader: null,
  consents: { allowRebuild: false, allowRenumber: false, allowOutage: false },
  spares: [],
  candidates: [],
};

/** The same for a plain ensemble. */
export const zookeeperRequest: Base = {
  ...dcosRequest,
  platform: 'zookeeper',
  idPolicy: 'explicit',
  zookeeper: '3.8.0',
};

/** The plan of a request. Throws if the target can't be reached or nothing has to change. */
export function planFrom(request: PlanRequest): Plan {
  const result = makePlan(request);
  if (result.kind !== 'planned') throw new Error(JSON.stringify(result, null, 1));
  return result.plan;
}

/** An upgrade of zk1, zk2 and zk3. zk2 leads. */
export function upgradeRequest(from: string, to: string): PlanRequest {
  return {
    ...zookeeperRequest,
    zookeeper: from,
    current: [1, 2, 3].map((id) => ({ id, address: `zk${id}` })),
    leader: 'zk2',
    change: { kind: 'restart', members: [], upgradeTo: [to], work: { whileStopped: 'install {version}' } },
  };
}

export const machine = (host: string, id: number) => ({
  host,
  address: `10.0.0.${id}`,
  keyName: host,
  identity: `${id}`.padStart(16, '0'),
});

/** A move of these ones of zk1, zk2 and zk3. zk2 leads. */
export function moveRequest(
  ids: readonly number[],
  more: Partial<PlanRequest> = {},
  facts: Partial<Move> = {},
): PlanRequest {
  const moves = ids.map((id) => ({
    member: `zk${id}`,
    from: machine(`zk${id}`, id),
    to: machine(`new${id}`, id + 10),
    ttlMs: 5000,
    cacheMs: 30_000,
    stale: [],
    ...facts,
  }));
  const change = {
    kind: 'move',
    moves: moves.map(({ member, to }) => ({ old: member, new: to.host })),
  } as const;
  return {
    ...zookeeperRequest,
    current: [1, 2, 3].map((id) => ({ id, address: `zk${id}` })),
    leader: 'zk2',
    change,
    moves,
    ...more,
  };
}
