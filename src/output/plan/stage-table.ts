// What a plan changes, in the order of its stages.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn, idOf } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Plan, Stage } from '../../planner/plan.js';
import { isRequestedFullStop } from '../../planner/stage-state.js';
import { stageChange } from '../../planner/wording.js';
import { factsOf, type KeptPods } from '../../planner/work/rolling.js';
import { emptyHostsOf, rollingWorkOf, stageOf } from '../../planner/work/stage-work.js';
import { type Block, span, table } from '../text/document.js';

/** One row for each stage, and one for the members that stay. Stages after `maxRows` share one row. */
export function stageTable(plan: Plan, head: string = 'change', maxRows: number = Infinity): Block {
  const { stages } = plan;
  const shown = stages.length > maxRows ? stages.slice(0, maxRows - 1) : stages;
  const more = stages.slice(shown.length);
  const staying = stages.length < maxRows ? untouched(plan) : [];
  const stay = `${formatList(staying)} ${staying.length === 1 ? 'stays, with its id' : 'stay, with their ids'} and data`;
  return table(
    ['stage', head],
    [
      ...shown.map((stage) => [String(stage.number), stageWords(plan, stage)]),
      ...(more.length > 0 ? [['…', laterWords(more)]] : []),
      ...(staying.length > 0 ? [['-', span('dim', stay)]] : []),
    ],
  );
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

function keptPodWords(kept: KeptPods): string {
  const except = kept.kind === 'all' ? [] : kept.except;
  return except.length === 0
    ? '; only the containers, so the pods keep their addresses'
    : `; a new pod only for ${formatList(except)}`;
}

function stageWords({ from, stages }: Plan, stage: Stage): string {
  const work = rollingWorkOf(stage);
  if (work !== null) {
    const inSteps = stage.steps.map(({ host }) => host).filter((host) => work.servers.includes(host));
    // Observers have no steps. They restart after the members.
    const servers = [...new Set([...inSteps, ...work.servers])];
    const words = stageChange(stageOf(stage, { ...work, servers }));
    const { versions } = factsOf(work.how);
    const inPods = work.how.kind === 'container' ? keptPodWords(work.how.kept) : '';
    if (isRequestedFullStop(stage)) return `${words}: all stop before the first one starts`;
    const isListed = versions === null || versions.from === versions.to;
    return `${words}${isListed ? '' : `: ${formatList(servers)}`}${servers.length > 1 && !stage.fullStop ? ', in this order' : ''}${inPods}`;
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
