import { expect, test } from 'vitest';
import { planFrom, upgradeRequest } from '../../../test/support/run-model/plan-request.js';
import { sampleReport } from '../../../test/support/run-model/sample-run.js';
import { upgradeWarnings } from '../../planner/findings/release-change-findings.js';
import { backupSection } from '../report/backup-section.js';
import { reportMarkdown, reportText } from '../report/report-document.js';
import { toDoAnswer } from '../report/to-do-answer.js';
import { plainPalette } from '../text/palette.js';
import { planText } from './plan-document.js';
import { summaryLines } from './summary.js';

const plan = planFrom({ ...upgradeRequest('3.4.6', '3.10.0'), faults: 0 });
const notes = Array.from({ length: 20 }, (_, index) => `Note ${index} about a host.`);

test.each([
  ['the summary', summaryLines(plan, plainPalette, { notes, columns: 80 }).join('\n')],
  ['the whole plan', planText(plan, plainPalette, { notes })],
])('%s has the point of no return first, then each change, and cuts nothing off', (_, lines) => {
  const text = lines.replaceAll(/\s+/g, ' ');
  const messages = upgradeWarnings(plan).map(({ message }) => message);
  expect(messages[0]).toMatch(/^No way back to 3\.4\.6/);
  expect(messages.join()).toMatch(/were not checked.*zk_followers.*clients of 3\.5.*log4j/);
  const places = [...messages, ...notes].map((message) => text.indexOf(message));
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

test('the report leaves the notes to do, and does not say that clients connect as before', () => {
  const upgradeNotes = ['From 3.8.4, exists needs a right. Give it.'];
  const report = { ...sampleReport, purpose: 'apply', failure: null, upgradeNotes } as const;
  const { text, more, points = [], tone } = toDoAnswer(report);
  expect([text, tone]).toEqual([expect.stringMatching(/\bCheck 1 change/), 'warn']);
  for (const view of [[...reportText(report, plainPalette)].join('\n'), reportMarkdown(report)])
    expect(view).toMatch(/^ +- From 3\.8\.4, exists needs a right\. Give it\.$/m);
  expect([more, ...points].join(' ')).not.toContain('as before');
});

test.each([
  ['3.4.14', true],
  ['3.5.7', false],
])('after an upgrade from %s, the report says that the backup stays: %s', (from, stays) => {
  const backups = [{ host: '10.0.0.1', folder: '/data/succession-backup/run', bytes: 1 }];
  const text = JSON.stringify(
    backupSection({
      ...sampleReport,
      purpose: 'apply',
      stages: sampleReport.stages.map((stage) => ({ ...stage, upgrade: { from, to: '3.5.10' } })),
      tasks: [
        {
          id: 'backup',
          kind: 'backup',
          sentence: '',
          startedAt: '',
          tookMs: 0,
          result: '',
          evidence: [],
          ignoredBy: null,
          outputs: { backups },
        },
      ],
    }),
  );
  expect([text.includes('backups delete'), text.includes('two newest')]).toEqual([stays, !stays]);
});
