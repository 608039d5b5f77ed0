// The stage that gives a StatefulSet another size, and what the operator must change in its chart for that.

import { missingFrom } from '../../model/change.js';
import { compact } from '../../model/compact.js';
import { type Ensemble, fitsOneQuorum, quorumOf } from '../../model/ensemble.js';
import { hazardIn, hazardWords, needsRemedy } from '../../model/releases.js';
import { formatList } from '../../model/wording.js';
import type { Finding, Stage, HalfDoneServer } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { provedSchedule } from '../schedule/proved-schedule.js';
import { requestedReleases } from '../stage-releases.js';
import { buildStages, type BuiltStages, rulesIn, type StageOptions } from './build-stages.js';

/** With `halfDone`, it is the same stage, from its middle. So a new pod counts as one that has begun empty. */
export function resizeStages(
  from: Ensemble,
  to: Ensemble,
  setting: StageOptions,
  halfDone?: readonly HalfDoneServer[],
): BuiltStages {
  const kind = to.length > from.length ? 'grow' : 'shrink';
  const fresh = missingFrom(from, to);
  const route = [{ kind, from, to, fresh, work: { kind: 'resize' } }] as const;
  if (halfDone === undefined) return buildStages(route, setting);
  const { family, leader, faults, replicated } = setting;
  const rules = rulesIn(route, route[0], setting);
  return buildStages(route, setting, () => ({
    fullStop: false,
    reason: 'A change of size was left half done. This stage gives all pods the same server list.',
    found: provedSchedule(
      { from, to, fresh, family, leader, fullStop: false, ...rules, servers: halfDone },
      faults,
      replicated,
    ),
  }));
}

/** Why the pods can't get another list one after the other. */
export function resizeObstacles(request: PlanRequest): readonly Finding[] {
  const { change, reconfigure, quorumKerberos, zookeeper } = request;
  const [reason] = compact([
    reconfigure === true &&
      'The servers run with reconfigEnabled=true, so a new pod takes the server list of the others.',
    quorumKerberos === true &&
      'With Kerberos between the servers, the members refuse a pod that is not on their list.',
    needsRemedy([zookeeper], 'full-stop-for-list') &&
      `ZooKeeper ${zookeeper} can elect a leader that can't commit while the list changes (ZOOKEEPER-3829).`,
  ]);
  if (change.kind !== 'replicas' || reason === undefined) return leaderObstacles(request);
  const remedy =
    reconfigure === true
      ? 'If the scripts of the pods change the list, change `replicas` by one at a time, and check `succession status` after each. Otherwise turn that setting off in the chart.'
      : 'Change that in the chart, and roll it out with `succession apply --restart`. Then plan again.';
  return [{ rule: 'replicas', severity: 'error', subject: '--replicas', message: reason, remedy }];
}

/**
 * In a full stop, the leaving pods must go first and the leader last, and a StatefulSet gives up only its last pod. After a
 * restart, one of the first pods that form a quorum leads.
 */
function leaderObstacles(request: PlanRequest): readonly Finding[] {
  const { change, current, leader } = request;
  const hazard = hazardIn(requestedReleases(request), 'full-stop');
  const position = current.findIndex(({ address }) => address === leader);
  if (change.kind !== 'replicas' || hazard === undefined || request.halfDone !== undefined) return [];
  if (position < Math.max(change.count, quorumOf(current.length))) return [];
  return [
    {
      rule: 'replicas',
      severity: 'error',
      subject: '--replicas',
      message: `${leader} leads, and would leave. ${hazardWords(hazard)}, and a StatefulSet can't end that pod last and keep the latest writes on the pods that stay.`,
      remedy: `Let a lower pod lead first: succession apply --restart ${leader}`,
    },
  ];
}

/** What a step needs in the chart. */
export interface ChartValues {
  readonly replicas: number;
  readonly list: Ensemble;
}

/** For example `replicas: 4, and zk-0 to zk-4 in the server list`. */
export function describeValues({ replicas, list }: ChartValues): string {
  const names = list.map(({ address }) => address);
  const listed = names.length > 2 ? `${names[0]} to ${names.at(-1)}` : formatList(names);
  return `replicas: ${replicas}, and ${listed} in the server list`;
}

/** Tells the operator beforehand which changes the run will ask for. */
export function chartFinding(
  { from, ensemble, steps, fullStop }: Stage,
  halfDone?: readonly HalfDoneServer[],
): Finding {
  const all = from.length > ensemble.length ? from : ensemble;
  let values: ChartValues =
    halfDone === undefined
      ? { replicas: from.length, list: from }
      : { replicas: halfDone.filter(({ fenced }) => !fenced).length, list: all };
  const changes = steps.flatMap(({ kind, host }, index) => {
    const before = describeValues(values);
    const position = all.findIndex(({ address }) => address === host);
    const isLast = position === ensemble.length && steps.slice(index).every((step) => step.kind !== 'update');
    const stays = position < ensemble.length;
    if (kind === 'stop' && stays && fullStop) {
      // The pod is held. The list comes before the outage, if no two quorums can form then.
      if (fitsOneQuorum(values.replicas, from.length, ensemble.length))
        values = { ...values, list: ensemble };
    } else if (kind === 'stop' || kind === 'fence')
      values = { replicas: position, list: isLast ? ensemble : values.list };
    else if (kind === 'restart') values = { ...values, list: from };
    else if (kind !== 'start') values = { replicas: Math.max(values.replicas, position + 1), list: ensemble };
    const outage = fullStop && steps[index - 1]?.leader === null ? ', while no member serves' : '';
    return describeValues(values) === before
      ? []
      : [`To ${kind} ${host}${outage}: ${describeValues(values)}.`];
  });
  return {
    rule: 'chart-changes',
    severity: 'warning',
    subject: '--replicas',
    message: `The run waits for these changes of the chart, with the update strategy OnDelete. ${changes.join(' ')}`,
    remedy: 'Make each change only when the run asks for it. Until the last one, keep OnDelete.',
  };
}
