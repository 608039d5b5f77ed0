// The page with all its panels.

import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { clockTime } from '../src/model/wording.js';
import { pictureNow } from '../src/output/dashboard/ensemble-picture.js';
import { counterexamplesOf } from '../src/output/dashboard/plan-draft.js';
import { agentsGrid } from '../src/output/dashboard/task-rows.js';
import { returnedMembers } from '../src/output/dashboard/returned-members.js';
import { buildReportBody } from '../src/output/report/report-body.js';
import { AvailabilityPanel, useMeasured } from './availability.js';
import { useNow } from './clock.js';
import { CopyCommand } from './copy.js';
import { CounterexamplePanel } from './counterexample.js';
import { DraftPage } from './draft.js';
import { EnsemblePanel, ServersPanel } from './ensemble.js';
import { isRunAlive, headWords, RunHead } from './head.js';
import { Log } from './log.js';
import { AgentsPanel } from './now/agents.js';
import { Approvals } from './now/approvals.js';
import { EndedPanel, FactsPanel } from './now/ended.js';
import { GatePanel, LatestEvents } from './now/gate.js';
import { PlanPanel } from './plan-panel.js';
import type { Feed, Presence, RunView } from './run-feed.js';

/** The page of a run, or of a plan that was not started. */
export function App({ feed }: { readonly feed: Feed }): JSX.Element {
  const { state, presence, link } = feed;
  if (state === null || presence === null)
    return (
      <main class="first" aria-busy="true">
        {link === 'refused' ? <Refused /> : <p>Reading the run…</p>}
      </main>
    );
  const { draft } = presence;
  const notices = (
    <>
      {link === 'lost' && <Lost presence={presence} heardAt={feed.heardAt} />}
      {link === 'refused' && <Refused />}
      {presence.damage !== null && <Notice>{presence.damage}</Notice>}
    </>
  );
  if (draft === null) return <RunPage feed={feed} state={state} presence={presence} notices={notices} />;
  return <DraftPage state={state} draft={draft} notices={notices} version={presence.version} />;
}

function RunPage({
  feed: { records, log, link, heardAt },
  state: journalled,
  presence,
  notices,
}: {
  readonly feed: Feed;
  readonly state: RunView['state'];
  readonly presence: Presence;
  readonly notices: JSX.Element;
}): JSX.Element {
  const { live } = presence;
  const isStale = link !== 'open';
  const clock = useNow(presence.aheadMs);
  const now = isStale ? heardAt + presence.aheadMs : clock;
  const isAlive = isRunAlive(journalled, live, now);
  const isInterrupted = journalled.status === 'running' && !isAlive;
  // The journal does not show that its process was killed. Nothing runs then, as in a pause.
  const state = useMemo(
    () => (isInterrupted ? { ...journalled, status: 'paused' as const } : journalled),
    [journalled, isInterrupted],
  );
  const measured = useMeasured(isAlive, state.records, isStale);
  const report = useMemo(() => {
    const body = buildReportBody({ state, records, measured });
    // The page shows no fingerprint of the plan.
    return { ...body, plan: '', status: isInterrupted ? ('interrupted' as const) : body.status };
  }, [state, records, measured, isInterrupted]);
  const picture = pictureNow(state, live ?? presence.members);
  const returned = returnedMembers(state, picture);
  const view = { state, records, presence, live, now, measured, report, isStale, isAlive, returned };
  const words = headWords(view);
  const { tab } = words;
  useEffect(() => {
    document.title = `${tab} · ${presence.run}`;
  }, [tab, presence.run]);
  const agents = agentsGrid(state, live?.task ?? null);
  return (
    <>
      <a class="skip" href="#main">
        Skip to the panels
      </a>
      {notices}
      <RunHead {...view} words={words} picture={picture} />
      <p class="hidden" role="status">
        {log.at(-1)?.sentence ?? ''}
      </p>
      <main id="main" class={isAlive ? 'has-log' : 'has-log ended'} tabIndex={-1}>
        <NowPanel {...view} log={log} />
        {!isAlive && <FactsPanel {...view} />}
        {picture !== null && <EnsemblePanel {...view} picture={picture} />}
        {agents !== null && !isUpdatingAgents(view) && <AgentsPanel grid={agents} />}
        <PlanPanel state={state} now={isAlive ? now : state.lastAt} />
        <AvailabilityPanel {...view} />
        {counterexamplesOf(state, null).map((counterexample, index) => (
          <CounterexamplePanel key={index} counterexample={counterexample} number={index + 1} />
        ))}
        {picture !== null && <ServersPanel picture={picture} />}
        <Log lines={log} />
      </main>
      <footer>
        Run {state.run}, started by {state.by}. Times are in UTC. Succession {presence.version}
        {presence.readOnly ? ', read-only' : ''}.
      </footer>
    </>
  );
}

/** The panel beside the ensemble: what happens now, and what you must do. */
function NowPanel({ log, ...view }: RunView & { readonly log: Feed['log'] }): JSX.Element {
  const { state, live, isAlive } = view;
  const { approvals } = state;
  if (!isAlive) return <EndedPanel {...view} />;
  const pending = approvals.filter(({ isOpen }) => isOpen === true);
  if (pending.length > 0) return <Approvals {...view} pending={pending} />;
  const agents = agentsGrid(state, live?.task ?? null);
  if (agents !== null && isUpdatingAgents(view))
    return (
      <AgentsPanel grid={agents}>
        <LatestEvents log={log} />
      </AgentsPanel>
    );
  return <GatePanel {...view} log={log} />;
}

function isUpdatingAgents({ state: { tasks }, isAlive }: RunView): boolean {
  const last = tasks.at(-1);
  return isAlive && last?.kind === 'agents' && last.done === null;
}

function Notice({ children }: { readonly children: ComponentChildren }): JSX.Element {
  return (
    <p class="notice" role="alert">
      {children}
    </p>
  );
}

function Lost({ presence, heardAt }: { readonly presence: Presence; readonly heardAt: number }): JSX.Element {
  return (
    <Notice>
      <b>This page shows the state of {clockTime(heardAt + presence.aheadMs)} UTC.</b> The server of the
      dashboard does not answer. Check your connection, or start the server again:{' '}
      <CopyCommand text={presence.restart} />
    </Notice>
  );
}

function Refused(): JSX.Element {
  return (
    <Notice>
      This address has no valid token. Open the address that <code>succession watch</code> printed.
    </Notice>
  );
}
