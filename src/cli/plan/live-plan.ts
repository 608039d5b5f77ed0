// Plans the change that the options name, for a running cluster or for members that the options list.

import { notReady } from '../../engine/contract/host-fault.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import { plannedTasksOf } from '../../engine/tasks/planned-tasks.js';
import { type Address, addressesIn, idOf, noObservers } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { failureLines } from '../../output/status/failure-text.js';
import { silenceWords } from '../../output/status/silence.js';
import type { Palette } from '../../output/text/palette.js';
import type { Plan } from '../../planner/plan.js';
import type { PlanResult } from '../../planner/request.js';
import type { LiveCluster, PlannedHost } from '../../platforms/live-cluster.js';
import { clientNotes } from '../cluster/client-notes.js';
import { deadline, withTransport } from '../cluster/cluster.js';
import { planningFacts } from '../cluster/observe-cluster.js';
import { observerNotes } from '../cluster/observers.js';
import { badInput, CommandError, exitStatus } from '../exit-status.js';
import { measuredElections } from '../history/measured-times.js';
import { type ChangeOptions, currentEnsemble } from '../options/change-options.js';
import { checkAgrees } from '../options/dcos-option.js';
import type { CommandContext } from '../terminal/terminal.js';
import { type PlanningFacts, planFromOptions, versionFor } from './plan-document.js';

/** A cluster file and the cluster that it describes. */
export interface NamedCluster {
  readonly file: string;
  readonly cluster: LiveCluster;
}

/** A plan, and what the operator must know about the hosts. */
export interface NewPlan {
  readonly kind: Exclude<PlanResult['kind'], 'invalid'>;
  readonly plan: Plan;
  readonly notes: readonly string[];
  /** Whether a member does not respond to this machine, and the plan assumes that it is healthy. */
  readonly assumesHealth: boolean;
  /** Of the cluster, right before the plan was made; null: none. */
  readonly snapshot: ClusterSnapshot | null;
  /** When all hosts were ready for the plan, by `performance.now()`; null: they are not, or that is unknown. */
  readonly readyAtMs: number | null;
}

/**
 * Throws when the request is invalid, or the hosts are not ready for it. `listed`: returns the members in the order of a
 * configuration file, after it has compared them.
 */
export async function planLive(
  context: CommandContext,
  given: ChangeOptions,
  named: NamedCluster | null,
  listed?: (current: PlanningFacts['current']) => Promise<readonly Address[]>,
): Promise<NewPlan> {
  if (named !== null) checkAgrees(given, named.cluster.platformVersion, named.file);
  const live: PlanningFacts =
    named === null ? { current: currentEnsemble(given) } : await planningFacts(named.cluster, named.file);
  const options = { ...given, platform: live.platform ?? given.platform };
  const observers = live.observers ?? [];
  const order = await listed?.(live.current);
  const measured = await measuredElections(context.home, versionFor(options, live));
  const { kind, plan } = planFromOptions(context, options, live, measured, order);
  const unexplained = unexplainedSilence(options, live);
  const { closed = [] } = live;
  const assumesHealth = unexplained.length + closed.length > 0;
  const notes = [
    ...silenceNotes(unexplained, live),
    ...silenceWords(closed),
    ...observerNotes(observers, named?.cluster.hosts.listed ?? []),
    ...(live.unchecked ?? []),
  ];
  const { snapshot = null } = live;
  if (named === null || plan.stages.length === 0)
    return { kind, plan, notes, assumesHealth, snapshot, readyAtMs: null };
  const unlisted = unlistedHosts(plan, named.cluster);
  if (unlisted.length > 0)
    throw badInput(
      `The plan needs ${formatList(unlisted)}, but ${named.file} has no such entry under hosts.`,
      '  Add the address and the directory, then try again. With `transport: local`, each host must be on this machine.',
    );
  const cluster = await withPlannedHosts(named.cluster, plan);
  const { areReady, lines } = await checkReadiness(cluster, plan, observers, context.palette);
  return {
    kind,
    plan: await withPlannedTasks(
      cluster,
      await withNewConfiguration(cluster, plan, context.palette),
      observers,
    ),
    notes: [...notes, ...(await clientNotes(cluster, plan)), ...lines],
    assumesHealth,
    snapshot,
    readyAtMs: areReady ? performance.now() : null,
  };
}

/** The cluster with all hosts of the plan. */
export function withPlannedHosts(cluster: LiveCluster, plan: Plan): Promise<LiveCluster> {
  return withTransport(cluster, (transport) => cluster.withHosts(hostsOf(plan), transport));
}

/** The members of any stage that the cluster file must list under `hosts`, and does not. */
export function unlistedHosts(plan: Plan, { hosts }: LiveCluster): readonly Address[] {
  if (hosts.others === 'allowed') return [];
  return hostsOf(plan)
    .map(({ address }) => address)
    .filter((address) => !hosts.listed.includes(address));
}

/** The members of all stages, and the new observers. Outgoing and new members are paired in the order of their ids. */
function hostsOf({ from, to, stages, observers = noObservers }: Plan): readonly PlannedHost[] {
  const newObservers = observers.to.filter(({ address }) => idOf(observers.from, address) === undefined);
  const outgoing = from.filter(({ address }) => idOf(to, address) === undefined);
  const fresh = to.filter(({ address }) => idOf(from, address) === undefined);
  return addressesIn(from, to, ...stages.map((stage) => stage.ensemble), newObservers).map((address) => ({
    address,
    replaces: outgoing[fresh.findIndex((member) => member.address === address)]?.address ?? null,
  }));
}

/** Members that do not answer. Only the operator knows whether a machine is lost. */
function unexplainedSilence(
  { down, gone }: ChangeOptions,
  { silent = [] }: PlanningFacts,
): readonly Address[] {
  return silent.filter((address) => ![...down, ...gone].includes(address));
}

function silenceNotes(unexplained: readonly Address[], { unseen = [] }: PlanningFacts): readonly string[] {
  return [
    ...silenceWords(unseen.map((host) => ({ ...host, serves: true }))),
    ...(unseen.length === 0
      ? []
      : ['Server lists were compared only on hosts that answer. apply needs all hosts.']),
    ...(unexplained.length === 0
      ? []
      : [
          `No response from ${formatList(unexplained)}; the plan assumes that ${unexplained.length === 1 ? 'it is' : 'they are'} healthy. For a lost machine, add --gone ADDRESS.`,
        ]),
  ];
}

/**
 * A line for each hint, and for each fault of a new member, which the operator can correct before `apply`. Throws with exit
 * status 5 for other faults.
 */
async function checkReadiness(
  cluster: LiveCluster,
  plan: Plan,
  observers: readonly KnownObserver[],
  palette: Palette,
): Promise<{ readonly areReady: boolean; readonly lines: readonly string[] }> {
  const found = await withTransport(cluster, async (transport) =>
    cluster.platformOver(transport, observers).checkHosts?.(plan, deadline(30_000)),
  );
  const hints = found?.filter((fault) => fault.isHint) ?? [];
  const faults = found?.filter((fault) => !fault.isHint) ?? [];
  if (faults.some((fault) => !fault.isOfNewMember)) {
    const failure = notReady(faults, 'hosts that are ready for every step of the plan');
    throw new CommandError(exitStatus.notAsExpected, failureLines(failure, palette));
  }
  const lines = [
    ...faults.map(({ host, seen, remedy }) => `${host} is not ready: ${seen}. Before apply, ${remedy}.`),
    ...hints.map(({ host, seen, remedy }) => `${host} ${seen}; ${remedy}.`),
  ];
  return { areReady: faults.length === 0, lines };
}

/** Throws with exit status 5 when the changed configuration of the platform can't be rolled out. */
async function withNewConfiguration(cluster: LiveCluster, plan: Plan, palette: Palette): Promise<Plan> {
  const found = await withTransport(
    cluster,
    async (transport) => (await cluster.withNewConfiguration?.(transport, plan, deadline(180_000))) ?? plan,
  );
  if (!('faults' in found)) return found;
  const failure = notReady(found.faults, 'a configuration that restarts can give to all hosts');
  throw new CommandError(exitStatus.notAsExpected, failureLines(failure, palette));
}

/** Adds the tasks that the run will do around the stages. */
async function withPlannedTasks(
  cluster: LiveCluster,
  plan: Plan,
  observers: readonly KnownObserver[],
): Promise<Plan> {
  return withTransport(cluster, async (transport) => {
    const runTasks = cluster.runTasks(transport, plan, observers);
    return runTasks === null ? plan : { ...plan, plannedTasks: plannedTasksOf(runTasks, plan.stages) };
  });
}
