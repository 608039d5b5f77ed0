// The page of a plan that was not started: its steps with the predicted ensemble, its proof, and the next command.

import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import type { RunState } from '../src/engine/journal/run-state.js';
import { shellWord } from '../src/model/shell-word.js';
import { capital, countWords, formatList, secondsWords } from '../src/model/wording.js';
import { counterexamplesOf, harmWords, type PlanDraft } from '../src/output/dashboard/plan-draft.js';
import { Sections } from '../src/output/html/blocks.js';
import { Commands } from '../src/output/html/commands.js';
import { verdictBadges } from '../src/output/html/parts.js';
import { mesosSentences, soakSentences } from '../src/output/plan/time-wording.js';
import { roundTime, plannedSoakMs } from '../src/output/plan/timetable.js';
import { isExplored, planTitle, proofWords, serviceWords, settingWords } from '../src/output/plan/wording.js';
import type { Plan } from '../src/planner/plan.js';
import { CopyCommand } from './copy.js';
import { CounterexamplePanel } from './counterexample.js';
import { planSections } from './plan-panel.js';
import { Head, type Tile } from './page-head.js';
import { PlanPath, ShownStep, usePlanWalk } from './plan-path.js';

/** The page. */
export function DraftPage({
  state,
  draft,
  notices,
  version,
}: {
  readonly state: RunState;
  readonly draft: PlanDraft;
  readonly notices: JSX.Element;
  readonly version: string;
}): JSX.Element {
  const { plan } = state;
  const walk = usePlanWalk(state, draft.breaks);
  const title = planTitle(plan);
  useEffect(() => {
    document.title = `Plan · ${title}`;
  }, [title]);
  const counterexamples = counterexamplesOf(state, draft);
  const sections = planSections(state, state.startedAt);
  const isUnsafe = draft.verification.verdict === 'unsafe';
  const hasCost = plan.stages.length > 0 && !isUnsafe;
  return (
    <>
      {notices}
      <header>
        <Head
          badge={verdictBadges[draft.verification.verdict]}
          about={`Plan, not started. ${settingWords(plan)}`}
          title={isUnsafe ? `Do not run this plan: ${harmClause(draft)}` : title}
          details={[
            ...(isUnsafe ? [`The plan: ${title}.${breakSentence(draft)}`] : []),
            ...(hasCost
              ? [serviceWords(plan), ...mesosSentences(plan, 'full'), ...soakSentences(plannedSoakMs(plan))]
              : []),
          ]}
          tiles={hasCost ? planTiles(plan, draft.totalMs) : []}
        />
      </header>
      <main id="main" tabIndex={-1}>
        {counterexamples.length === 0 && <NextPanel plan={plan} file={draft.file} />}
        {counterexamples.map((counterexample, index) => (
          <CounterexamplePanel
            key={index}
            counterexample={counterexample}
            number={index + 1}
            isNow={index === 0}
          />
        ))}
        {walk.all.length > 0 && (
          <section class="panel ensemble" aria-labelledby="step-title">
            <ShownStep walk={walk} />
          </section>
        )}
        <section
          class={`panel ${counterexamples.length > 0 ? 'below' : 'wide'}`}
          aria-labelledby="plan-title"
        >
          <h2 id="plan-title">Plan</h2>
          <PlanPath walk={walk} />
        </section>
        {sections.length > 0 && (
          <section class="panel wide" aria-label="Tasks and findings">
            <Sections sections={sections} />
          </section>
        )}
      </main>
      <footer>
        Plan {draft.file}. Origin: {state.by}. Succession {version}.
      </footer>
    </>
  );
}

function harmClause({ breaks: [first] }: PlanDraft): string {
  return first === undefined ? 'it breaks a safety rule' : harmWords[first.rule][0];
}

/** With a blank before it. */
function breakSentence({ breaks }: PlanDraft): string {
  const steps = breaks.flatMap(({ step }) => step ?? []);
  return steps.length === 0 ? '' : ` It goes wrong at step ${formatList(steps)}.`;
}

/** The plan must have stages. `totalMs`: its expected duration. */
function planTiles({ stages, expected }: Plan, totalMs: number): readonly Tile[] {
  const steps = stages.flatMap((stage) => stage.steps);
  return [
    [`≈ ${secondsWords(expected.unavailableMs)}`, 'without writes'],
    toleranceTile(steps.map((step) => step.failureTolerance)),
    [`≈ ${roundTime(totalMs)}`, 'from start to end'],
    [countWords(steps.length, 'step'), `in ${countWords(stages.length, 'stage')}`],
  ];
}

function toleranceTile(tolerances: readonly number[]): Tile {
  if (tolerances.length === 0) return ['No restart', 'of a voting member'];
  const least = Math.min(...tolerances);
  const part = `in ${tolerances.filter((one) => one === least).length} of ${countWords(tolerances.length, 'step')}`;
  if (least < 0) return ['No service', part, 'bad'];
  if (least === 0) return ['No failure', `tolerated ${part}`, 'warn'];
  return [countWords(least, 'failure'), 'always tolerated'];
}

function NextPanel({ plan, file }: { readonly plan: Plan; readonly file: string }): JSX.Element {
  return (
    <section class="panel now" aria-labelledby="now-title">
      <h2 id="now-title">What to do next</h2>
      <Commands
        commands={[
          { command: `succession rehearse ${shellWord(file)}`, purpose: 'rehearse it on this machine' },
          { command: `succession apply ${shellWord(file)}`, purpose: 'run it on the cluster' },
        ]}
        Command={CopyCommand}
      />
      {isExplored(plan) && <p class="soft">{capital(proofWords(plan))}.</p>}
    </section>
  );
}
