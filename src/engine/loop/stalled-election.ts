// Keeps a voter that has missed an election out of it, on the releases where its vote can lose writes (ZOOKEEPER-4685).
//
// Example: the leader zk1 stops, zk2 wins the election, and zk3 is behind. zk2 misreads the answer of zk3, and never serves. After
// `syncLimit`, zk3 votes again, with the new epoch and its old zxid. If zk1 starts now, it elects zk3, and drops the writes that
// zk3 lacks. So zk1 stays stopped until another member serves as the leader. If none will, the others restart first: a new
// process votes with the end of its log.
//
// Five voters need no other rule. A quorum of those that took part in the election has each acknowledged write, so they may elect
// again among themselves. But any voter with the former epoch would elect one that is behind. So no step starts a voter during a
// stall, whether it has led or not. A voter that returns by itself at that moment is a crash, which we can't prevent.

import type { Address } from '../../model/ensemble.js';
import { leavesServerDown } from '../../model/stage.js';
import { formatList } from '../../model/wording.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { ActionContext, Outcome } from '../contract/platform.js';
import { conditionByPort, leadersOf, observeServices, servingOf } from '../observe/cluster-snapshot.js';
import type { Run } from '../run/run.js';

type ElectionPorts = Pick<Run, 'platform' | 'settings' | 'elapsedMs' | 'sleep' | 'signal' | 'onTaskProgress'>;

/** A step, and the state before it. */
interface StepAhead {
  readonly step: Pick<PlannedStep, 'kind' | 'host' | 'serving' | 'failureTolerance'>;
  readonly stageState: Pick<StageState, 'leader' | 'servers'>;
  /** See `canElectionStall`. */
  readonly canStall: boolean;
}

/** Null: the server may start. */
type Obstacle = Exclude<Outcome, { kind: 'done' }> | null;

const pollMs = 100;
/** The longest time for which a former leader stays stopped only for the sake of clients. */
const clientsLimitMs = 15_000;

/** The `awaitSuccessor` of a step, if it stops the leader and the election can stall. */
export function successorWait(
  ports: ElectionPorts,
  { step, stageState, canStall }: StepAhead,
): ActionContext['awaitSuccessor'] {
  if (!canStall || stageState.leader !== step.host || step.failureTolerance < 0) return undefined;
  const voters = step.serving.filter((address) => address !== step.host);
  return () => awaitSuccessor(ports, step, voters);
}

async function awaitSuccessor(
  ports: ElectionPorts,
  { host, failureTolerance }: StepAhead['step'],
  voters: readonly Address[],
): Promise<Obstacle> {
  const { platform, settings, signal } = ports;
  const begunMs = ports.elapsedMs();
  let electionMs = 0;
  while (!signal.aborted) {
    // A repeated action can find its work done, and leave `host` running.
    const services = await observeServices(platform, [...voters, host], signal);
    const waitedMs = ports.elapsedMs() - begunMs;
    if (leadersOf(services).length > 0) {
      // The clients get as long again to find the leader: see await-new-leader.ts.
      if (waitedMs >= Math.min(2 * electionMs, clientsLimitMs)) return null;
    } else {
      electionMs = waitedMs;
      const running = voters.filter((address) => conditionByPort(services, address).kind !== 'stopped');
      const lacksQuorum = voters.length - running.length > failureTolerance;
      const isOverdue = waitedMs >= settings.gateLimitMs / 2;
      if (servingOf(services).length === 0 && (lacksQuorum || isOverdue))
        return restartVoters(ports, host, running);
      if (isOverdue) break;
      const awaited = `a new leader, before ${host} starts again`;
      if (waitedMs > settings.downMs)
        ports.onTaskProgress?.({
          kind: 'waiting',
          for: [awaited],
          leftMs: settings.gateLimitMs / 2 - waitedMs,
        });
    }
    await ports.sleep(pollMs, signal);
  }
  return {
    kind: 'unknown',
    reason: `${host} stays stopped, because no other member was seen to lead`,
    evidence: [],
    remedy: `resume the run. Do not start ${host} by hand`,
  };
}

/**
 * Call it before each step. If the step starts a voter although the election that the run has expected gave no leader, the
 * running voters restart first.
 *
 * @param earlier the step before this one. After a step that takes the quorum away, as in a full stop, nobody elects.
 */
export function endStalledElection(
  ports: ElectionPorts,
  { step, stageState, canStall }: StepAhead,
  earlier: Pick<PlannedStep, 'failureTolerance'> | undefined,
): Promise<Obstacle> {
  const hasFailed = stageState.leader === null && earlier !== undefined && earlier.failureTolerance >= 0;
  if (!canStall || !hasFailed || leavesServerDown(step.kind) || step.kind === 'seed')
    return Promise.resolve(null);
  const voters = stageState.servers
    .filter(({ address, running, holds }) => running && holds !== 'nothing' && address !== step.host)
    .map(({ address }) => address);
  return restartVoters(ports, step.host, voters);
}

/** All at once, so that none of them misses the next election. A voter that fails to start again does no harm. */
async function restartVoters(
  { platform, signal, onTaskProgress }: ElectionPorts,
  host: Address,
  voters: readonly Address[],
): Promise<Obstacle> {
  const { restartProcess } = platform;
  if (restartProcess === undefined || voters.length === 0) return null;
  onTaskProgress?.({
    kind: 'note',
    text: `no member leads: restarting ${formatList(voters)} before ${host}`,
  });
  const ends = await Promise.all(voters.map((address) => restartProcess(address, signal)));
  const services = await observeServices(platform, voters, signal);
  const [obstacle] = voters.flatMap((address, index): readonly NonNullable<Obstacle>[] => {
    const end = ends[index];
    if (end === undefined || end.kind === 'done' || conditionByPort(services, address).kind === 'stopped')
      return [];
    return [
      {
        ...end,
        reason: `${host} stays stopped, because no member leads and ${address} was not restarted: ${end.reason}`,
        remedy: `${end.remedy}. Do not start ${host} by hand: its vote could lose writes`,
      },
    ];
  });
  return obstacle ?? null;
}
