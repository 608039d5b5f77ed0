// What a plan changes, in the order of its stages.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn, idOf } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { formatList } from '../../model/wording.js';
import type { Plan, Stage } from '../../planner/plan.js';
import { isRequestedFullStop } from '../../planner/stage-state.js';
import { stageChange } from '../../planner/wording.js';
import { factsOf } from '../../planner/work/rolling.js';
import {
  emptyHostsOf,
  newConfigurationOf,
  type RollingWork,
  rollingWorkOf,
  stageOf,
} from '../../planner/work/stage-work.js';
import { type Block, span, table } from '../text/document.js';

/** One row for each stage. `full` has one for the members that stay. Stages after `maxRows` share one row. */
export function stageTable(plan: Plan, extent: 'short' | 'full' = 'full', maxRows: number = Infinity): Block {
  const { stages } = plan;
  const shown = stages.length > maxRows ? stages.slice(0, maxRows - 1) : stages;
  const more = stages.slice(shown.length);
  const staying = extent === 'full' ? untouched(plan) : [];
  const stay = `${formatList(staying)} ${staying.length === 1 ? 'stays, with its id' : 'stay, with their ids'} and data`;
  return table(
    ['stage', 'change'],
    [
      ...shown.map((stage) => [String(stage.number), stageWords(plan, stage)]),
      ...(more.length > 0 ? [['…', laterWords(more)]] : []),
      ...(staying.length > 0 ? [['-', span('dim', stay)]] : []),
    ],
  );
}

/** In place of a table with one row. For restarts, the first line of the plan lacks only their order. */
export function onlyStageLine(plan: Plan): string {
  const [stage] = plan.stages;
  invariant(stage !== undefined, 'the plan has a stage');
  const work = rollingWorkOf(stage);
  return work === null || work.servers.length < 2 || stage.fullStop
    ? `Change: ${stageWords(plan, stage)}`
    : `Order: ${inOrder(stage, work).join(', ')}${keptPodWords(work)}`;
}

/** The settings of a new configuration. All members restart then, so the table of stages would say nothing. */
export function settingsTable({ stages }: Plan, most: number = Infinity): Block | null {
  const changes = stages.flatMap((stage) => newConfigurationOf(stage)?.changes ?? []);
  const rows = changes.slice(0, most).map(({ key, before, after }) => [key, before, span('strong', after)]);
  const more = changes.length > most ? [['…', `${changes.length - most} more: add --details`, '']] : [];
  return changes.length === 0 ? null : table(['setting', 'now', 'after'], [...rows, ...more]);
}

/** For replacements, the order of the outgoing members is what the reader must know. */
function laterWords(stages: readonly Stage[]): string {
  if (stages.some(({ kind }) => kind !== 'replace')) return `${stages.length} more stages`;
  return `then replace ${formatList(stages.flatMap(({ from, ensemble }) => missingFrom(ensemble, from)))}`;
}

/** The members that keep their id and their data, and that no row names. */
function untouched({ from, to, stages }: Plan): readonly Address[] {
  const named = stages.flatMap((stage) => [...stage.fresh, ...(rollingWorkOf(stage)?.servers ?? [])]);
  return addressesIn(from).filter(
    (address) => idOf(to, address) === idOf(from, address) && !named.includes(address),
  );
}

/** Observers have no steps. They restart after the members. */
function inOrder({ steps }: Stage, { servers }: RollingWork): readonly Address[] {
  return [
    ...new Set([...steps.map(({ host }) => host).filter((host) => servers.includes(host)), ...servers]),
  ];
}

function keptPodWords({ how }: RollingWork): string {
  if (how.kind !== 'container') return '';
  const except = how.kept.kind === 'all' ? [] : how.kept.except;
  return except.length === 0
    ? '; only the containers, so the pods keep their addresses'
    : `; a new pod only for ${formatList(except)}`;
}

function stageWords({ from, stages }: Plan, stage: Stage): string {
  const work = rollingWorkOf(stage);
  if (work !== null) {
    const servers = inOrder(stage, work);
    const words = stageChange(stageOf(stage, { ...work, servers }));
    const { versions } = factsOf(work.how);
    if (isRequestedFullStop(stage)) return `${words}: all stop before the first one starts`;
    const isListed = versions === null || versions.from === versions.to;
    return `${words}${isListed ? '' : `: ${formatList(servers)}`}${servers.length > 1 && !stage.fullStop ? ', in this order' : ''}${keptPodWords(work)}`;
  }
  const later = stages.filter(({ number }) => number > stage.number);
  const returns = missingFrom(stage.ensemble, stage.from).flatMap((address) => {
    const back = later.find(({ fresh }) => fresh.includes(address));
    return back === undefined ? [] : [`${address} returns in stage ${back.number}`];
  });
  const wiped = emptyHostsOf(stage).filter((address) => idOf(from, address) !== undefined);
  return [
    ...(stage.kind === 'renumber' ? renumberWords(stage) : [stageChange(stage)]),
    ...returns,
    ...(wiped.length > 0 ? [`this wipes ${formatList(wiped)}`] : []),
  ].join('; ');
}

function renumberWords({ from, ensemble, renumbered, fullStop }: Stage): readonly string[] {
  const gone = missingFrom(ensemble, from);
  return [
    ...(fullStop ? ['stop all servers'] : []),
    ...(gone.length > 0 ? [`remove ${formatList(gone)}`] : []),
    ...missingFrom(from, ensemble).map((address) => `add ${address}, id ${idOf(ensemble, address)}`),
    ...renumbered.map(
      (address) => `${address} changes from id ${idOf(from, address)} to ${idOf(ensemble, address)}`,
    ),
  ];
}
