// The whole plan on a terminal.

import { upgradeWarnings } from '../../planner/findings/release-change-findings.js';
import type { Plan } from '../../planner/plan.js';
import { documentText } from '../text/document-text.js';
import { type Block, list, paragraph, section, verbatim } from '../text/document.js';
import { plainPalette, type Palette } from '../text/palette.js';
import { assumedLeaderSentences } from './assumed-leader.js';
import { clientsSection, handoverBlocks } from './client-wording.js';
import { fullFigures } from './figures.js';
import { findingList, findingsSection } from './findings.js';
import {
  alternativesSection,
  counterexampleSection,
  memberTable,
  needsSection,
  plannedTasksSection,
  stageSection,
  stepKindsSection,
} from './plan-sections.js';
import { waysSection } from './refusal.js';
import { shortcutsSection } from './shortcut-wording.js';
import { settingsTable, stageTable } from './stage-table.js';
import type { SummaryContext } from './summary-context.js';
import { sourceWords, timetable } from './timetable.js';
import { verdictBlocks } from './verdict-blocks.js';
import { headline, isExplored, proofWords, settingWords, wipeSentences } from './wording.js';
import { sizeSentence } from './size-wording.js';

/** The whole plan for a terminal, ending in a line break. */
export function planText(plan: Plan, palette: Palette = plainPalette, about: SummaryContext = {}): string {
  const { measured = null, notes = [], next = null, columns } = about;
  const isPlanned = plan.stages.length > 0;
  const first = upgradeWarnings(plan);
  const document = {
    blocks: isPlanned ? plannedBlocks(plan, about) : [paragraph(headline(plan)), memberTable(plan)],
    sections: [
      ...section('Before you upgrade', findingList(first)),
      ...section(
        'About this plan',
        list([
          ...notes.filter((note) => note !== about.correction?.note),
          ...wipeSentences(plan),
          settingWords(plan),
          ...assumedLeaderSentences(plan),
          ...(isExplored(plan) ? [`Proof: ${proofWords(plan)}`] : []),
          ...(isPlanned ? [sourceWords(timetable(plan, measured)), sizeSentence(plan)] : []),
        ]),
      ),
      ...(about.laterCommands ?? []).flatMap(({ purpose, command }) => section(purpose, verbatim([command]))),
      ...shortcutsSection(plan),
      ...clientsSection(plan),
      ...stepKindsSection(plan),
      ...plan.stages.flatMap((stage) => stageSection(plan, stage, measured, 'short')),
      ...plannedTasksSection(plan),
      ...needsSection(plan),
      ...counterexampleSection(plan),
      ...waysSection(plan),
      ...alternativesSection(plan),
      ...findingsSection({ findings: plan.findings.filter((one) => !first.includes(one)) }),
      ...[...(about.variants ?? []), ...(next === null ? [] : [next])].flatMap(({ purpose, command }) =>
        section(purpose, verbatim([command])),
      ),
    ],
  };
  return documentText(document, palette, columns);
}

function plannedBlocks(plan: Plan, about: SummaryContext): readonly Block[] {
  return [
    ...verdictBlocks(plan, about, 'full'),
    ...handoverBlocks(plan),
    settingsTable(plan) ?? stageTable(plan),
    list(fullFigures(plan, about)),
  ];
}
