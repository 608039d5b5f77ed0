// The steps of a stage with what a person must see before and after each of them.

import { type Address, addressesIn, idOf, quorumOf } from '../../../model/ensemble.js';
import { at, invariant } from '../../../model/invariant.js';
import { isByRestart, type RestartStepKind, type ServerState } from '../../../model/stage.js';
import type { Plan, Stage } from '../../../planner/plan.js';
import { playSteps, predict } from '../../../planner/predict/predict.js';
import type { StageState } from '../../../planner/stage-state.js';
import { type DependentStep, dependentSteps } from '../../../planner/timeline/dependents.js';

/**
 * What `check` must see on a host.
 *
 * - `old`, `new`: the server list that it runs with. ZooKeeper serves, and Mesos votes.
 * - With `-zk`, Mesos needs a later step. With `-waits`, ZooKeeper does too.
 * - `down`: it refuses connections. `off`: it is fenced or lost, so it may also be silent.
 * - `off-zk`: its ZooKeeper was down before the plan. Its Mesos can still run.
 * - `any`: not known, because its step may have failed.
 */
export type HostWord = `${'old' | 'new'}${'' | '-zk' | '-waits'}` | 'down' | 'off' | 'off-zk' | 'any';

export interface HandStep {
  readonly id: string;
  readonly kind: RestartStepKind;
  readonly host: Address;
  /** In the order of `stageHosts`. */
  readonly before: readonly HostWord[];
  readonly after: readonly HostWord[];
  /** The masters whose services a shortcut starts after the step. */
  readonly early: readonly Address[];
  /** The old masters whose Mesos must start before the empty one of `host`. */
  readonly awaited: readonly Address[];
  /** The votes that the next leader of Mesos needs. Null without the shortcut `leader-node`. */
  readonly handOverQuorum: number | null;
}

/** The old masters, and then the new ones, as `stage_hosts` in hand-basics.sh prints them. */
export function stageHosts({ from, ensemble }: Stage): readonly Address[] {
  return [...new Set([...addressesIn(from), ...addressesIn(ensemble)])];
}

export function forwardSteps(plan: Plan, stage: Stage, start: StageState): readonly HandStep[] {
  const all = dependentSteps(plan.stages, plan);
  const first = all.findIndex((now) => now.stage === stage);
  const hosts = stageHosts(stage);
  const wordsAfter = (count: number): readonly HostWord[] => {
    const done = stage.steps.slice(0, count);
    const { serving } = done.at(-1) ?? predict(start);
    const last = all[first + count - 1];
    const { servers } = playSteps(start, done).end;
    return hostWords(stage, servers, serving, last === undefined ? serving : votingAfter(last)).map(
      (word, index) => {
        const host = at(hosts, index);
        const wasDown = idOf(stage.from, host) !== undefined && !done.some((step) => step.host === host);
        return word === 'down' && wasDown ? 'off-zk' : word;
      },
    );
  };
  return stage.steps.map(({ id, kind, host }, index) => {
    invariant(isByRestart(kind), `DC/OS has no step ${kind}`);
    const now = at(all, first + index);
    const before = wordsAfter(index);
    const isHandedOver =
      plan.shortcuts?.includes('leader-node') === true &&
      (kind === 'stop' || kind === 'update') &&
      isServing(at(before, hosts.indexOf(host)));
    const sizes = [
      stage.from.length,
      before.some((word) => word.startsWith('new')) ? stage.ensemble.length : 0,
    ];
    const old = addressesIn(stage.ensemble).filter(
      (address) => !stage.fresh.includes(address) && now.step.serving.includes(address),
    );
    const quorum = quorumOf(stage.ensemble.length);
    return {
      id,
      kind,
      host,
      before,
      after: wordsAfter(index + 1),
      early: now.early,
      awaited: kind === 'install' && before.filter(isVoting).length < quorum ? old.slice(0, quorum) : [],
      handOverQuorum: isHandedOver ? quorumOf(Math.max(...sizes)) : null,
    };
  });
}

/** The masters whose Mesos a check can wait for. */
export function votingAfter({ hasQuorumAfter, running }: DependentStep): readonly Address[] {
  return hasQuorumAfter ? running : [];
}

export function hostWords(
  stage: Stage,
  servers: readonly ServerState[],
  serving: readonly Address[],
  voting: readonly Address[],
): readonly HostWord[] {
  return stageHosts(stage).map((host): HostWord => {
    const server = servers.find(({ address }) => address === host);
    invariant(server !== undefined, `${host} is a server of stage ${stage.number}`);
    if (!server.running) return server.fenced ? 'off' : 'down';
    const list = server.holds === 'to' ? 'new' : 'old';
    return !serving.includes(host) ? `${list}-waits` : voting.includes(host) ? list : `${list}-zk`;
  });
}

export function isVoting(word: HostWord): word is 'old' | 'new' {
  return word === 'old' || word === 'new';
}

export function isServing(word: HostWord): boolean {
  return isVoting(word) || word === 'old-zk' || word === 'new-zk';
}

export function withoutMesos(word: HostWord): HostWord {
  return isVoting(word) ? `${word}-zk` : word;
}
