// Which pods a restart keeps, and what new pods mean for the clients.

import type { PlannedSteps } from '../../../engine/contract/examination.js';
import {
  ensembleHint,
  hostProblem,
  type HostProblem,
  hostHint,
} from '../../../engine/contract/host-problem.js';
import { addressesIn, type Address } from '../../../model/ensemble.js';
import { hazardWords } from '../../../model/releases.js';
import { countWords, formatList } from '../../../model/wording.js';
import type { Plan } from '../../../planner/plan.js';
import { plannedReleases } from '../../../planner/stage-releases.js';
import type { KeptPods } from '../../../planner/work/rolling.js';
import { isPlainRestart, keptPodsIn, withKeptPods } from '../../../planner/work/stage-work.js';
import { readConnections } from '../../../servers/actions/clients/read-clients.js';
import type { HostClient } from '../../../servers/host/run-script.js';
import type { SetView } from '../api/read-set.js';
import { containerNeed, type NewPodNeed, newPodNeeds } from '../observe/new-pod-need.js';
import { podState, hasJustRestarted, hasOldTemplate } from '../observe/pod-state.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { type HeldPods, heldPods } from './held-pods.js';

type Hosts = SetHosts & HostClient;

/** The kubelet forgets the restarts of a container after this time. */
const backOffResetMs = 600_000;

const keepPods = { flag: '--keep-pods', purpose: 'If nothing has changed, keep the pods' };
const withNewPods = 'leave out --keep-pods';

function touchedBy({ from, stages }: PlannedSteps): readonly Address[] {
  const touched = stages.flatMap(({ steps }) => steps.map(({ host }) => host));
  return addressesIn(from).filter((pod) => touched.includes(pod));
}

/** A member that does not serve gets a new pod: its fault can be in the network or an `emptyDir` of the present one. */
function isStopped({ found }: SetHosts, view: SetView, { down }: PlannedSteps, pod: Address): boolean {
  return down.includes(pod) || podState(view, pod, found.container).kind !== 'runs';
}

/** The plan of a restart, which now keeps each pod that needs no successor. Without an answer, the examination refuses it. */
export async function withNeededPods(hosts: Hosts, plan: Plan): Promise<Plan> {
  const answer = await hosts.view(hosts.signal, 0);
  if (answer.kind === 'failed') return plan;
  const [view, pods] = [answer.value, touchedBy(plan)];
  const held = heldPods(plan, plannedReleases(plan))?.pods ?? [];
  const open = pods.filter((pod) => !held.includes(pod) && !isStopped(hosts, view, plan, pod));
  const needs = await newPodNeeds(hosts, view, open);
  const except = pods.filter((pod) => !open.includes(pod) || needs.has(pod));
  return except.length === pods.length ? plan : withKeptPods(plan, { kind: 'unchanged', except });
}

export interface PodFates {
  /** The members whose pods the plan would keep now. */
  readonly staying: readonly Address[];
  readonly problems: readonly HostProblem[];
}

/** Says which pods are new and why, and what is in the way of the kept ones. Read-only. */
export async function checkKeptPods(
  hosts: Hosts,
  view: SetView,
  plan: PlannedSteps,
  held: HeldPods | null,
): Promise<PodFates> {
  const [pods, kept] = [touchedBy(plan), keptPodsIn(plan)];
  const isHeld = (pod: Address): boolean => held?.pods.includes(pod) === true;
  const isRestart = plan.stages.every(isPlainRestart);
  const running = pods.filter((pod) => !isStopped(hosts, view, plan, pod));
  const needs = [...(await newPodNeeds(hosts, view, isRestart ? running : []))];
  const replaced = pods.filter(
    (pod) => kept.kind === 'none' || isHeld(pod) || (kept.kind === 'unchanged' && kept.except.includes(pod)),
  );
  const fateOf = (pod: Address): Fate => {
    if (isHeld(pod)) return 'held';
    return replaced.includes(pod) || kept.kind === 'none' ? 'new' : kept.kind;
  };
  const staying = pods.filter((pod) => !replaced.includes(pod));
  const faults = await Promise.all(
    (kept.kind === 'all' ? pods : []).map((pod) => keptPodProblems(hosts, view, pod)),
  );
  const problems = [
    ...faults.flat(),
    ...(held === null || !isRestart ? [] : heldHint(held, kept.kind === 'all')),
    ...needProblems(needs.map(([pod, need]) => ({ pod, ...need, fate: fateOf(pod) }))),
    ...hintFor(
      isRestart ? replaced.filter((pod) => !running.includes(pod)) : [],
      'will get a new pod, because the server does not serve',
      'the claims stay',
    ),
    ...(await sessionHints(
      hosts,
      plan,
      replaced.filter((pod) => view.pods.has(pod)),
    )),
    ...hintFor(
      staying.filter((pod) => hasOldTemplate(view, pod)),
      'will not get the new template of the StatefulSet',
      `to roll it out, ${withNewPods}`,
    ),
    ...hintFor(
      staying.filter((pod) => hasJustRestarted(view, pod, hosts.found.container, backOffResetMs)),
      'restarted in the last 10 minutes',
      'Kubernetes delays the next start by 10 s to 5 minutes',
    ),
  ];
  return { staying, problems };
}

function heldHint({ pods, hazard }: HeldPods, isDespite: boolean): readonly HostProblem[] {
  return hintFor(
    pods,
    `will get a new pod${isDespite ? ' despite --keep-pods' : ''}, because ${hazardWords(hazard)}`,
    "Kubernetes can't keep a container stopped",
  );
}

/** What the plan does with a pod. `all` and `unchanged` keep it, as in `KeptPods`. */
type Fate = 'new' | 'held' | KeptPods['kind'];
type PodNeed = NewPodNeed & { readonly pod: Address; readonly fate: Fate };

/** One line for each reason. */
function needProblems(needs: readonly PodNeed[]): readonly HostProblem[] {
  return [...Map.groupBy(needs, ({ fate, reason }) => `${fate} ${reason}`).values()].flatMap((group) =>
    group.slice(0, 1).flatMap((need) => needProblem(formatList(group.map(({ pod }) => pod)), need) ?? []),
  );
}

function needProblem(pods: string, { kind, reason, fate }: PodNeed): HostProblem | null {
  if (kind === 'missing')
    return hostProblem(pods, `${reason}, so the server would not start again`, 'put it back');
  switch (fate) {
    case 'held':
      return null;
    case 'all':
      return kind === 'changed'
        ? hostHint(pods, `can miss a change: ${reason}`, `to roll it out, ${withNewPods}`)
        : null;
    case 'unchanged':
      return hostProblem(pods, `the plan keeps the pod, but ${reason}`, 'make the plan again');
    case 'new': {
      const seen = `will get a new pod, because ${reason}`;
      if (kind === 'unseen' || kind === 'unanswered')
        return { ...hostHint(pods, seen, 'if nothing has changed, add --keep-pods'), option: keepPods };
      // `imageHints` has the line for a new template.
      return kind === 'template'
        ? null
        : hostHint(pods, seen, 'the run stops at the first pod that does not return');
    }
  }
}

/** Any client can have resolved the name of a replaced pod, whichever member serves it now. */
async function sessionHints(
  hosts: Hosts,
  { from, down }: PlannedSteps,
  replaced: readonly Address[],
): Promise<readonly HostProblem[]> {
  if (replaced.length === 0) return [];
  const serving = addressesIn(from).filter((pod) => !down.includes(pod));
  const readings = await Promise.all(serving.map((pod) => readConnections(hosts, pod)));
  const counts = readings.flatMap((reading) => (reading.kind === 'known' ? [reading.clients.length] : []));
  const count = counts.length === serving.length ? counts.reduce((sum, one) => sum + one, 0) : null;
  if (count === 0) return [];
  return [
    ensembleHint(
      count === null ? 'Client sessions' : `Up to ${countWords(count, 'client session')}`,
      `can expire, because ${formatList(replaced)} will get ${replaced.length === 1 ? 'a new address' : 'new addresses'}`,
      'that happens to clients that know the pods by name and wait for a former address, as kazoo does',
    ),
  ];
}

function hintFor(pods: readonly Address[], seen: string, remedy: string): readonly HostProblem[] {
  return pods.length === 0 ? [] : [hostHint(formatList(pods), seen, remedy)];
}

/** What is in the way of `--keep-pods`. */
export async function keptPodProblems(
  hosts: Hosts,
  view: SetView,
  address: Address,
): Promise<readonly HostProblem[]> {
  const [pod, state] = [view.pods.get(address), podState(view, address, hosts.found.container)];
  if (state.kind !== 'runs')
    return [hostProblem(address, state.reason, `it needs a new pod: ${withNewPods}`)];
  const need = pod === undefined ? null : await containerNeed(hosts, address, pod);
  if (need === null) return [];
  return [
    hostProblem(address, need.reason, `${need.kind === 'unanswered' ? 'try again, or ' : ''}${withNewPods}`),
  ];
}
