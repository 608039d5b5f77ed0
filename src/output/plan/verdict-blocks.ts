// The first lines of a plan: whether it is safe, and what it does to the service.

import { hazardIn, hazardWords, isSeries } from '../../model/releases.js';
import { countWords } from '../../model/wording.js';
import type { Plan, Step } from '../../planner/plan.js';
import { hazardOfFullStops, releasesInPlan } from '../../planner/stage-releases.js';
import { type Block, type Inline, list, paragraph, type Span, span } from '../text/document.js';
import { shortTimeSentences } from './move-wording.js';
import { stepsByTolerance } from './step-tolerance.js';
import { namedSteps } from './step-wording.js';
import type { SummaryContext } from './summary-context.js';
import { changeWords, faultWords } from './wording.js';

type Extent = 'short' | 'full';

export function verdictBlocks(
  plan: Plan,
  { assumesHealth = false, notReady: [obstacle] = [], correction, notes = [] }: SummaryContext,
  extent: Extent,
): readonly Block[] {
  const change = `${changeWords(plan)}${plan.cluster === null ? '' : ` on ${plan.cluster}`}`;
  const answer: readonly Inline[] =
    obstacle === undefined
      ? [[verdict(plan, assumesHealth), span('strong', `: ${change}`)]]
      : [
          [span('bad', 'Not ready'), span('strong', `: ${obstacle}`)],
          ...(correction === undefined ? [] : [correction.instruction]),
          '',
          `When all is ready, the run will ${change}.`,
        ];
  return [
    ...answer.map(paragraph),
    list(serviceSentences(plan)),
    ...(extent === 'short' && isBugInNotes(plan, notes) ? [] : [paragraph(proofSentence(plan, extent))]),
    list(shortTimeSentences(plan)),
  ];
}

function verdict({ proof }: Plan, assumesHealth: boolean): Span {
  if (proof.verdict !== 'safe') return span('warn', 'Not fully proved');
  if (proof.faults === 0) return span('warn', 'Safe only if nothing fails');
  return assumesHealth ? span('warn', 'Safe only if all members are healthy') : span('good', 'Safe');
}

/** With a cluster, a warning names the bug, with its hosts and its remedy. */
function isBugInNotes(plan: Plan, notes: readonly string[]): boolean {
  const { verdict: result, faults } = plan.proof;
  const hazard = hazardIn(releasesInPlan(plan), 'avoid');
  return (
    result === 'safe' &&
    faults > 0 &&
    hazard?.losesWrites === true &&
    notes.some((note) => note.includes(hazardWords(hazard)))
  );
}

/** The proof is about a ZooKeeper without bugs. So it says more for a release without a known loss. */
function proofSentence(plan: Plan, extent: Extent): string {
  const { proof } = plan;
  if (proof.verdict === 'safe' && proof.faults === 0)
    return 'The proof allows no fault: a server that fails can cause lost writes.';
  const faults = `${faultWords(proof.faults)} in each stage`;
  if (proof.verdict !== 'safe')
    return `For ${faults}, no rule is broken in ${countWords(proof.states, 'state')}. The other states were not explored.`;
  const releases = releasesInPlan(plan);
  const unavoidable = hazardIn(releases, 'avoid');
  if (unavoidable?.losesWrites === true)
    return `The steps are proved for ${faults}, but ${hazardWords(unavoidable)}.`;
  const bug = hazardIn(releases, 'advise')?.release;
  const assumed = isSeries(plan.zookeeper) ? ` The plan assumes the newest ${plan.zookeeper}.` : '';
  if (extent === 'short')
    return bug === undefined
      ? `No acknowledged write is lost, even with ${faultWords(proof.faults)}.${assumed}`
      : `The steps lose no write. In a crash, a bug of ZooKeeper ${bug} can lose some.${assumed}`;
  return bug === undefined
    ? `The steps are proved for ${faults}, at any moment: no acknowledged write is lost.${assumed}`
    : `The steps are proved for ${faults}: no step provokes a known loss of writes. A crash still can, by a bug of ZooKeeper ${bug}.${assumed}`;
}

/** What the steps do to the service, the worst first. */
function serviceSentences(plan: Plan): readonly Inline[] {
  const { steps, stopped, fragile, least } = stepsByTolerance(plan);
  if (steps.length === 0) return ['No voting member restarts.'];
  const hazard = hazardOfFullStops(plan.stages);
  const outage =
    hazard === undefined
      ? `clients can’t write during ${partOf(stopped, steps)}`
      : `all servers stop, because ${hazardWords(hazard)}`;
  const pause =
    fragile.length === steps.length
      ? 'Writes pause if another server fails.'
      : `In ${partOf(fragile, steps)}, writes pause if another server fails.`;
  return [
    ...(stopped.length > 0 ? [[span('bad', 'Outage'), `: ${outage}.`]] : []),
    ...(fragile.length > 0 ? [span('warn', pause)] : []),
    ...(least > 0 ? [`The ensemble tolerates ${countWords(least, 'failure')} during every step.`] : []),
  ];
}

/** `steps 2.2 and 2.3`, `7 of 11 steps`, `every step`. */
function partOf(some: readonly Step[], all: readonly Step[]): string {
  if (some.length === all.length) return 'every step';
  return some.length > 3 ? `${some.length} of ${all.length} steps` : namedSteps(some);
}
