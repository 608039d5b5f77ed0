// The report of a run as one HTML file.

import type { JSX } from 'preact';
import { clock } from '../../model/wording.js';
import { reportDocument, reportTitle } from '../report/report-document.js';
import type { RunReport } from '../report/report.js';
import { reportTopics } from '../report/report-facts.js';
import { toDoSections } from '../report/to-do-sections.js';
import { summaryOf } from '../report/weights.js';
import { plainText } from '../text/document.js';
import { WritesFigure } from './availability.js';
import { ChangePicture } from './change-picture.js';
import { outcomeBadge, stopTitle } from './outcome.js';
import { pageHtml } from './page.js';
import { ToDoBox } from './to-do-box.js';

/** The file, ending in a line break. */
export function reportHtml(report: RunReport): string {
  const { failure } = report;
  const { title = '', blocks, sections = [] } = reportDocument(report);
  // The box has all that is to do.
  const inBox = toDoSections(report).map((part) => plainText(part.title));
  return pageHtml({
    document: {
      title,
      blocks: [
        ...blocks.filter(({ kind }) => kind === 'paragraph'),
        { kind: 'facts', facts: summaryOf(reportTopics(report)) },
      ],
      sections: sections.filter(
        (part) => part.picture !== 'failure' && !inBox.includes(plainText(part.title)),
      ),
    },
    title: failure === null ? reportTitle(report) : stopTitle(failure),
    badge: outcomeBadge(report),
    about: failure === null ? 'Report of a run' : reportTitle(report),
    first: <ToDoBox report={report} />,
    pictures: {
      ensemble: ensembleAtEnd(report),
      writes: <WritesFigure report={report} />,
    },
    signed: 'Acceptance',
    foot: (
      <>
        Fingerprint of the plan: <code>{report.plan}</code>. All times are UTC.
      </>
    ),
  });
}

/** Earlier releases did not record the members at the end. */
function seenWords({ status, verdict, healthSeenAt }: RunReport): string {
  if (healthSeenAt !== undefined) return `as the run saw it last, at ${clock(healthSeenAt)} UTC`;
  if (status !== 'finished') return 'when the run stopped';
  return verdict?.servers === undefined ? 'after the last step' : 'at the end of the run';
}

function ensembleAtEnd(report: RunReport): JSX.Element | null {
  const { hosts, health, from } = report;
  if (health === null) return null;
  const members = hosts
    .filter(({ idAfter, role }) => idAfter !== null || (role !== 'silent' && role !== 'unknown'))
    .map((host) => ({ ...host, missing: host.isMissing }))
    .toSorted((a, b) => a.id - b.id);
  const [leader = null, ...others] = health.leaders;
  return (
    <ChangePicture
      from={from}
      members={members}
      picture={{ leader: others.length > 0 ? null : leader, health, seenAt: null }}
      caption={`The ensemble ${seenWords(report)}. The crown marks the leader, + a new member.`}
    />
  );
}
