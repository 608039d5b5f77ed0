// A plan as a change request: first what people must decide on, then the reference. Markdown and HTML are views of it.

import { capital, countWords, formatList, secondsWords } from '../../model/wording.js';
import { upgradeWayBack } from '../../planner/findings/upgrade-findings.js';
import type { Plan } from '../../planner/plan.js';
import { documentMarkdown } from '../text/document-markdown.js';
import {
  type Answer,
  type Document,
  type Fact,
  paragraph,
  pictured,
  reference,
  type Section,
  section,
  span,
  table,
} from '../text/document.js';
import { withValuesAsCode } from '../text/exact-text.js';
import { assumedLeaderSentences } from './assumed-leader.js';
import { stageTable } from './stage-table.js';
import { findingList, findingsSection } from './findings.js';
import { planFingerprint } from './fingerprint.js';
import {
  alternativesSection,
  counterexampleSection,
  memberTable,
  needsSection,
  orderSection,
  plannedTasksSection,
  stageSection,
  stepKindsSection,
  timesSection,
} from './plan-sections.js';
import { clientsSection, handoverBlocks } from './client-wording.js';
import { refusedNote } from '../../planner/wording.js';
import { stepsByTolerance } from './step-tolerance.js';
import { namedSteps } from './step-wording.js';
import {
  failedElectionSentences,
  gapTime,
  longestWriteGapNote,
  mesosSentences,
  soakSentences,
} from './time-wording.js';
import { agentSentences } from './agent-wording.js';
import { risksOf } from './risks.js';
import { aboutTime, type MeasuredTimes, sourceWords, timetable } from './timetable.js';
import {
  faultWords,
  planTitle,
  settingLines,
  settingWords,
  unavailableBasis,
  wipeSentences,
} from './wording.js';
import {
  type ConfigChange,
  type RollingWork,
  rollingWorkOf,
  type CommonWork,
  workOf,
} from '../../planner/work/stage-work.js';
import { waysSection } from './refusal.js';
import { shortcutsSection } from './shortcut-wording.js';
import { sizeSentence } from './size-wording.js';
import { stagesOfChange } from '../../planner/work/added-restarts.js';
import { enablesReconfiguration } from '../../model/change/setting.js';

export function changeRequest(plan: Plan, measured: MeasuredTimes | null): Document {
  const { stages } = plan;
  const facts = planFacts(plan, measured);
  const document: Document = {
    title: `Change request: ${planTitle(plan)}`,
    blocks: [
      ...(facts.length === 0 ? [] : [{ kind: 'facts' as const, facts }]),
      ...handoverBlocks(plan),
      paragraph(span('dim', `${settingWords(plan)}. Source of the plan: ${plan.createdBy}.`)),
    ],
    sections: [
      ...counterexampleSection(plan),
      ...pictured('ensemble', changeSection(plan)),
      ...(stages.length === 0 ? findingsSection(plan) : pictured('tolerance', risksSection(plan))),
      ...waysSection(plan),
      ...alternativesSection(plan),
      ...shortcutsSection(plan),
      ...needsSection(plan),
      ...wayBackSection(plan),
      ...reference(
        ...clientsSection(plan),
        ...timesSection(plan, measured),
        ...orderSection(plan),
        ...stepKindsSection(plan),
        ...stages.flatMap((stage) => stageSection(plan, stage, measured, 'full')),
        ...plannedTasksSection(plan),
        ...section(
          'Fingerprint of the plan',
          paragraph([
            span('code', planFingerprint(plan)),
            ', the output of ',
            span('code', 'jq -S . plan.json | sha256sum'),
            '.',
          ]),
        ),
      ),
    ],
  };
  const commands = stages.flatMap((stage) => rollingWorkOf(stage)?.whileStopped ?? []);
  return withValuesAsCode(document, [...commands, ...settingLines(stages)]);
}

function changeSection(plan: Plan): readonly Section[] {
  if (plan.stages.length === 0) return section('What changes', memberTable(plan));
  return section(
    'What changes, in this order',
    stageTable(plan),
    ...wipeSentences(plan).map((text) => paragraph(span('warn', text))),
    ...assumedLeaderSentences(plan).map((text) => paragraph(text)),
  );
}

/** The findings of the planner, and what can go wrong during the run. */
function risksSection(plan: Plan): readonly Section[] {
  const rows = risksOf(plan).map(({ what, tool, people, codes }) => [
    span('strong', what),
    tool,
    people,
    codes.length === 0 ? '-' : codes.flatMap((code, index) => [index === 0 ? '' : ', ', span('code', code)]),
  ]);
  const head = ['what can go wrong', 'what the run does', 'what you do', 'failure codes'];
  return section('Risks and warnings', findingList(plan.findings), {
    kind: 'details',
    title: 'What can go wrong, and what the run does then',
    blocks: [table(head, rows, 0)],
  });
}

/** Facts: docs/how-to/resume-and-rollback.md. */
function wayBackSection({ stages }: Plan): readonly Section[] {
  const [first] = stagesOfChange(stages);
  if (first === undefined) return [];
  // A restart or an upgrade shares its plan with no other change, so the first stage decides.
  const sentences = wayBackSentences(workOf(first), stages);
  return section('Way back', ...sentences.map((text) => paragraph(text)));
}

function wayBackSentences(work: CommonWork, stages: Plan['stages']): readonly string[] {
  switch (work.kind) {
    case 'membership':
    case 'observers':
    case 'admit': {
      const rebuilds = stages.filter(({ kind }) => kind === 'rebuild').map(({ number }) => `stage ${number}`);
      return [
        'Until a stage ends, `succession rollback` restores the members before it: the outgoing member returns with its own disk. To undo a finished stage, plan a new change.',
        ...(rebuilds.length === 0 ? [] : [`A rebuild cannot be rolled back: ${formatList(rebuilds)}.`]),
      ];
    }
    case 'move':
      return [
        'Until a stage ends, `succession rollback` has the name or address moved back, and the old machine returns with its own disk. To undo a finished stage, plan a new move.',
      ];
    case 'recovery':
      return [
        'Each survivor keeps its former files. `succession recover --from-backup RUN` brings them back.',
      ];
    case 'rolling':
      return rollingWayBack(work, stages);
  }
}

function rollingWayBack({ how, config }: RollingWork, stages: Plan['stages']): readonly string[] {
  switch (how.kind) {
    case 'restart':
    case 'container':
      return [restartWayBack(config)];
    case 'reboot':
      return [
        '`succession rollback` starts the server that is stopped, and reboots no further host. It does not undo what your command has changed.',
      ];
    case 'upgrade':
      return [
        `${upgradeWayBack(stages)} \`succession rollback\` installs the former version with your command, and restores \`zoo.cfg\`.`,
      ];
  }
}

function restartWayBack(config: ConfigChange): string {
  switch (config.kind) {
    case 'set':
      if (enablesReconfiguration(config.settings))
        return 'Until the stage ends, `succession rollback` restores the former `zoo.cfg` of each member, and restarts those that have started with the key. Once a member with the key has led, the server list stays in its `dynamicConfigFile`.';
      return 'Until the run ends, `succession rollback` restores the former `zoo.cfg` of each member that has the new one, and restarts it.';
    case 'roll-out':
      return 'Until the last agent has the new configuration, `succession rollback` gives the former one to each host that has the new one.';
    case 'none':
    case 'restore':
      return '`succession rollback` starts a stopped member again, and restarts no further one.';
  }
}

/** The whole change request as Markdown, ending in a line break. */
export function planMarkdown(plan: Plan, measured: MeasuredTimes | null = null): string {
  return documentMarkdown(changeRequest(plan, measured));
}

/** The answers that every reader needs first. None for a plan without stages. */
function planFacts(plan: Plan, measured: MeasuredTimes | null): readonly Fact[] {
  if (plan.stages.length === 0) return [];
  const times = timetable(plan, measured);
  return [
    { label: 'Proof', ...proofAnswer(plan) },
    { label: 'Service', ...serviceAnswer(plan) },
    { label: 'Risk', ...riskAnswer(plan) },
    {
      label: 'Duration',
      text: capital(aboutTime(times.totalMs)),
      more: [
        `${countWords(plan.stages.length, 'stage')}, one host at a time.`,
        ...soakSentences(times.soakMs),
        sourceWords(times),
        sizeSentence(plan),
      ].join(' '),
    },
  ];
}

function serviceAnswer(plan: Plan): Answer {
  const { elections, unavailableMs, withoutMesosLeaderMs = 0 } = plan.expected;
  const { steps, stopped } = stepsByTolerance(plan);
  const writes = [
    `Expect about ${secondsWords(unavailableMs)} without writes in ${countWords(elections, 'election')}${refusedNote(plan.expected)}, ${unavailableBasis(plan)}${longestWriteGapNote(plan)}.`,
    ...failedElectionSentences(plan),
    ...mesosSentences(plan, 'full'),
    ...agentSentences(plan, 'full'),
  ].join(' ');
  if (stopped.length > 0)
    return {
      text: `Stops during ${stopped.length} of ${countWords(steps.length, 'step')}`,
      more: `${capital(namedSteps(stopped))}. ${writes}`,
      tone: 'bad',
    };
  if (withoutMesosLeaderMs > 0)
    return {
      text: `DC/OS services are out for about ${gapTime(withoutMesosLeaderMs)}`,
      more: writes,
      tone: 'warn',
    };
  return { text: elections === 0 ? 'No election expected' : 'Writes pause only for elections', more: writes };
}

function riskAnswer(plan: Plan): Answer {
  const { steps, fragile, least } = stepsByTolerance(plan);
  if (fragile.length === 0)
    return least < 0
      ? { text: 'No server can fail while the service stops', more: '', tone: 'warn' }
      : { text: `The ensemble always tolerates ${countWords(least, 'failure')}`, more: '' };
  return {
    text: `A failure would pause writes in ${fragile.length === steps.length ? 'every step' : `${fragile.length} of ${countWords(steps.length, 'step')}`}`,
    more: `If a member fails in ${namedSteps(fragile)}, writes pause until it is back.`,
    tone: 'warn',
  };
}

function proofAnswer({ proof: { verdict, faults, states } }: Plan): Answer {
  const explored = `${countWords(states, 'state')} explored`;
  switch (verdict) {
    case 'safe':
      return {
        text: `Safe under ${faultWords(faults)}`,
        more: `Every order of events, with crashes, lost disks and partitions: ${explored}.`,
      };
    case 'unsafe':
      return { text: `Unsafe under ${faultWords(faults)}`, more: `${explored}.`, tone: 'bad' };
    case 'unproved':
      return {
        text: 'Not proved',
        more:
          states === 0
            ? 'Nothing was explored.'
            : `No rule is broken in ${countWords(states, 'state')}; there are more.`,
        tone: 'warn',
      };
  }
}
