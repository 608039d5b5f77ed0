// The report of a run as one HTML file.

import type { JSX } from 'preact';
import { clock } from '../../model/wording.js';
import { reportDocument, reportTitle } from '../report/report-document.js';
import type { RunReport } from '../report/report.js';
import { openRunIn } from '../status/failure-text.js';
import { WritesFigure } from './availability.js';
import { ChangePicture } from './change-picture.js';
import { FailureBox } from './failure-box.js';
import { pageHtml } from './page.js';
import { statusBadges } from './parts.js';

/** The file, ending in a line break. */
export function reportHtml(report: RunReport): string {
  return pageHtml({
    document: reportDocument(report),
    title: reportTitle(report),
    badge: statusBadges[report.status],
    about: 'Report of a run',
    pictures: {
      failure: report.failure && <FailureBox failure={report.failure} run={openRunIn(report)} />,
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

function ensembleAtEnd({ hosts, health, from, healthSeenAt }: RunReport): JSX.Element | null {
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
      caption={`The ensemble ${healthSeenAt === undefined ? 'at the end of the run' : `as the run saw it last, at ${clock(healthSeenAt)} UTC`}. The crown marks the leader, + a new member.`}
    />
  );
}
