// The head of the page. Its figures answer: is the service up, must you act, how long still, how far is the run?

import type { JSX } from 'preact';
import { stageTitle } from '../src/engine/journal/event-registry.js';
import type { LiveReading } from '../src/engine/journal/live-state.js';
import { isOver, isRollback, type RunState, stepUnderWay } from '../src/engine/journal/run-state.js';
import { isSoakRequest } from '../src/engine/journal/soak-state.js';
import { capital, clockTime, formatList, moment } from '../src/model/wording.js';
import { type EnsemblePicture, stageAt } from '../src/output/dashboard/ensemble-picture.js';
import { outcomeBadge, stopTitle } from '../src/output/html/outcome.js';
import { type BadgeProps, statusBadges } from '../src/output/html/parts.js';
import { toDoAnswer } from '../src/output/report/to-do-answer.js';
import { isOverdue, remainingMs } from '../src/output/live/time-left.js';
import { writeSilenceMs } from '../src/output/status/health-wording.js';
import { stepVerb } from '../src/planner/work/stage-work.js';
import { lasting } from './clock.js';
import { type Alarm, alarmIn } from './now/gate.js';
import { Head, type Tile } from './page-head.js';
import type { RunView } from './run-feed.js';
import { taskRows } from '../src/output/dashboard/task-rows.js';
import { planPath } from '../src/output/dashboard/plan-path.js';
import { changeWords } from '../src/output/plan/wording.js';
import { stageChange } from '../src/planner/wording.js';
import { runKindOf } from '../src/planner/work/run-kind.js';
import { troubleOf, type RunTrouble, longElectionMs } from '../src/output/dashboard/run-trouble.js';

/** The state of a run in words. */
export interface HeadWords {
  readonly badge: BadgeProps;
  readonly title: string;
  /** One line below the title. */
  readonly detail: string;
  /** The short form for the tab of the browser. */
  readonly tab: string;
  /** Whether you must act, and why. Its words fit in one line on a phone. */
  readonly act: Tile;
}

/** A new process reports within this time, in ms. */
const SILENT_MS = 5000;

const noAction: Tile = ['Nothing to do', 'the run continues'];

export function isRunAlive({ status, lastAt }: RunState, live: LiveReading | null, now: number): boolean {
  return status === 'running' && (live !== null || now - lastAt <= SILENT_MS);
}

export function headWords(view: RunView): HeadWords {
  const words = view.isAlive ? aliveWords(view) : endedWords(view);
  if (!view.isStale || isOver(view.state)) return words;
  return {
    badge: { tone: 'warn', sign: '?', words: 'out of date' },
    title: `Last known: ${words.title}`,
    detail: '',
    tab: 'out of date',
    act: ['Reconnect', 'to see the run', 'warn'],
  };
}

function endedWords(view: RunView): HeadWords {
  const { state, report, returned } = view;
  const badge = outcomeBadge(report);
  const detail = `Last event: ${moment(report.endedAt)}.`;
  const resume: Tile = ['Resume', 'to continue the run', 'warn', 'now-title'];
  const words = { badge, detail, tab: badge.words };
  if (returned.length > 0) {
    const title = `${formatList(returned)} ${returned.length === 1 ? 'is' : 'are'} back: resume the run`;
    return { ...words, title, act: resume };
  }
  if (state.failure !== null)
    return {
      ...words,
      title: stopTitle(state.failure),
      act: ['Act now', 'the run has stopped', badge.tone, 'now-title'],
    };
  if (!isOver(state)) return { ...words, title: pauseTitle(view), act: resume };
  const { text, tone } = toDoAnswer(report);
  const act: Tile =
    text === 'Nothing' ? ['Nothing to do', 'the run has ended'] : ['To do', 'see below', tone, 'now-title'];
  return { ...words, title: endTitle(state, badge), act };
}

function pauseTitle({ records, report }: RunView): string {
  if (report.status === 'interrupted') return 'No process works on this run';
  const paused = records.findLast((record) => record.kind === 'run-paused');
  return capital(paused?.reason ?? 'paused between two steps');
}

function endTitle(state: RunState, { tone, words }: BadgeProps): string {
  if (tone !== 'good') return `${capital(words)}: ${changeTitle(state)}`;
  return isRollback(state) ? 'Rolled back to the members before the stage' : `Done: ${changeTitle(state)}`;
}

function aliveWords({ state, live, now, presence }: RunView): HeadWords {
  const stage = stageAt(state);
  const stageWords = stage === undefined ? '' : `${capital(stageTitle(stage, state.plan))}.`;
  const badge = {
    ...statusBadges.running,
    words: live?.pausing === true ? 'pausing after this step' : 'running',
  };
  const alarm = alarmIn(live?.gate ?? null, state, now);
  if (alarm !== null) return alarmWords(alarm);
  const trouble = live && troubleOf(state, live);
  if (trouble !== null) return troubleWords(trouble);
  if (live?.request !== undefined)
    return {
      badge: { tone: 'warn', sign: '?', words: 'waits for you' },
      title: 'Your turn',
      detail: capital(live.request),
      tab: 'your turn',
      act: ['Act now', 'the run waits for you', 'warn'],
    };
  const pending = state.approvals.find(({ isOpen }) => isOpen === true);
  if (pending !== undefined && isSoakRequest(pending))
    return {
      badge,
      title: 'Soak: the change is complete',
      detail: 'The run changes nothing more and watches the cluster.',
      tab: 'soak',
      act: noAction,
    };
  if (pending?.until !== undefined)
    return {
      badge,
      title: 'Quiet time',
      detail: 'The run changes nothing and watches the cluster.',
      tab: 'quiet time',
      act: noAction,
    };
  if (pending !== undefined)
    return {
      badge: { tone: 'warn', sign: '?', words: 'approval needed' },
      title: 'Waiting for an approval',
      detail: stageWords,
      tab: 'approval needed',
      act: presence.readOnly
        ? ['Waiting', 'for an operator', 'warn', 'approvals']
        : ['Approve', 'or decline', 'warn', 'approvals'],
    };
  const task = state.tasks.at(-1);
  if (task !== undefined && task.done === null)
    return { badge, title: capital(task.sentence), detail: stageWords, tab: task.kind, act: noAction };
  const step = stepUnderWay(state)?.step;
  if (step === undefined)
    return { badge, title: 'Checking the cluster', detail: stageWords, tab: 'between steps', act: noAction };
  const title = `${capital(stepVerb(step.kind, stage))} ${step.host}`;
  return { badge, title, detail: `${capital(step.reason)}.`, tab: `${step.id} ${title}`, act: noAction };
}

function troubleWords({ title, detail, why }: RunTrouble): HeadWords {
  return {
    badge: { tone: 'bad', sign: '!', words: 'needs attention' },
    title: capital(title),
    detail,
    tab: 'needs attention',
    act: ['Check servers', why, 'warn', 'now-title'],
  };
}

function alarmWords({ seen, lastedMs, limitMs }: Alarm): HeadWords {
  const when = lastedMs >= limitMs ? 'now' : `in ${lasting(limitMs - lastedMs)}`;
  return {
    badge: { tone: 'bad', sign: '!', words: 'alarm' },
    title: `Alarm: ${seen}`,
    detail: `If this lasts, the run stops ${when} and changes nothing more.`,
    tab: 'alarm',
    act: ['Check servers', `the run stops ${when}`, 'warn', 'now-title'],
  };
}

/** The head of the page. */
export function RunHead(
  view: RunView & { readonly words: HeadWords; readonly picture: EnsemblePicture | null },
): JSX.Element {
  const { state, isAlive, isStale, picture } = view;
  const { badge, title, detail, act } = view.words;
  const purpose = isRollback(state) ? 'rollback' : state.purpose;
  const service = isStale && !isOver(state) ? unknownService : serviceTile(view.live, picture);
  return (
    <header class={isAlive ? 'run' : 'run ended'}>
      {/* Without the seconds in the figure, so that a screen reader says it once. */}
      <p class="hidden" role="alert">
        {service[2] === 'bad' ? `Service: ${service[0]}` : ''}
      </p>
      <Head
        badge={badge}
        about={
          <>
            <strong>{capital(changeTitle(state))}</strong> {purpose === 'apply' ? '' : '· '}
            {purpose === 'apply' ? '' : `${purpose} `}on {state.cluster}
            {state.simulation === null ? '' : ', simulated'}
          </>
        }
        title={title}
        details={[detail]}
        tiles={[service, act, timeTile(view), stepsTile(state)]}
      />
    </header>
  );
}

/** `replace zk2 by zk4, id 2`, or for several stages `replace 5 of 5 masters`. */
function changeTitle({ plan, undoes }: RunState): string {
  const [only, ...others] = plan.stages;
  const undone = plan.stages.find(({ number }) => number === undoes);
  if (undone !== undefined) return `undo stage ${undone.number}: ${stageChange(undone)}`;
  return only?.kind === 'replace' && others.length === 0 ? stageChange(only) : changeWords(plan);
}

const unknownService: Tile = ['Unknown', 'if clients can write', 'warn'];

/** From the write probe, or from the members while no process runs. */
function serviceTile(live: LiveReading | null, picture: EnsemblePicture | null): Tile {
  const health = picture?.health ?? null;
  if (health !== null && picture?.basis === 'seen' && health.leaders.length > 1)
    return ['Two leaders', 'writes can be lost', 'bad'];
  const silenceMs = live === null ? null : writeSilenceMs(live.writeProbe);
  if (silenceMs !== null)
    return ['Down', `no write for ${lasting(silenceMs)}`, silenceMs < longElectionMs ? 'warn' : 'bad'];
  if (health === null || health.writes === 'unknown') return unknownService;
  const seenAt = picture?.seenAt ?? null;
  const isUp = health.writes === 'yes';
  const words = seenAt === null ? `clients ${isUp ? 'can' : 'cannot'} write` : `at ${clockTime(seenAt)} UTC`;
  const [up, down] = seenAt === null ? ['Up', 'Down'] : ['Was up', 'Was down'];
  return isUp ? [up, words] : [down, words, 'bad'];
}

function timeTile({ state, isAlive, isStale, now }: RunView): Tile {
  const { status, tookMs, lastAt, approvals } = state;
  if (status === 'finished' || status === 'abandoned') return [lasting(tookMs), 'from start to end'];
  if (isStale) return ['Unknown', 'time left'];
  const at = isAlive ? now : lastAt;
  if (isOverdue(state, at)) return ['Near the end', 'time left unknown'];
  const left = `≈ ${lasting(remainingMs(state, at))}`;
  if (!isAlive) return [left, 'left after you resume'];
  const isWaiting = approvals.some(({ isOpen, until }) => isOpen === true && until === undefined);
  return [left, isWaiting ? 'left after approval' : 'left'];
}

function stepsTile(state: RunState): Tile {
  if (runKindOf(state.plan).kind !== 'change') {
    const tasks = taskRows(state);
    return [`${tasks.filter(({ progress }) => progress === 'done').length} of ${tasks.length}`, 'tasks done'];
  }
  // The run takes an interrupted step again, unless it has ended there.
  const steps = planPath(state)
    .flatMap((stage) => stage.steps)
    .filter(({ progress, position }) => progress !== 'interrupted' || position !== null);
  const done = steps.filter(({ progress }) => progress === 'done' || progress === 'unneeded');
  return [`${done.length} of ${steps.length}`, 'steps done'];
}
