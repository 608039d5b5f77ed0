// A change request as one HTML file.

import type { JSX } from 'preact';
import type { Plan } from '../../planner/plan.js';
import { picturePlanned } from '../dashboard/ensemble-picture.js';
import { changeRequest } from '../plan/change-request.js';
import type { MeasuredTimes } from '../plan/timetable.js';
import { planTitle } from '../plan/wording.js';
import type { Document } from '../text/document.js';
import { ChangePicture } from './change-picture.js';
import { pageHtml } from './page.js';
import { type BadgeProps, Figure, verdictBadges } from './parts.js';
import { ToleranceChart } from './tolerance-chart.js';

/** The file, ending in a line break. */
export function planHtml(plan: Plan, measured: MeasuredTimes | null = null): string {
  return pageHtml({
    document: changeRequest(plan, measured),
    title: planTitle(plan),
    badge: planBadge(plan),
    about: 'Change request',
    pictures: {
      ensemble: ensembleAfter(plan),
      tolerance: (
        <Figure caption="Failure tolerance during each step: how many further servers can fail before the ensemble stops serving. × means that it does not serve.">
          <ToleranceChart plan={plan} />
        </Figure>
      ),
    },
    signed: 'Approval',
    foot: null,
  });
}

/** The checklist of a plan as a file, ending in a line break. */
export function checklistHtml(plan: Plan, document: Document): string {
  const [title, badge] = [planTitle(plan), planBadge(plan)];
  return pageHtml({
    document,
    title,
    badge,
    about: 'Checklist',
    pictures: {},
    signed: 'Approval',
    foot: null,
  });
}

function ensembleAfter(plan: Plan): JSX.Element | null {
  const stage = plan.stages.at(-1);
  if (stage === undefined) return null;
  const picture = picturePlanned(plan, stage, stage.steps.length);
  return (
    <ChangePicture
      from={plan.from}
      members={picture.servers}
      picture={picture}
      caption="The ensemble after the change, as predicted. The crown marks the leader, + a new member."
    />
  );
}

function planBadge({ stages, findings, proof }: Plan): BadgeProps {
  if (stages.length > 0) return verdictBadges[proof.verdict];
  return findings.some((finding) => finding.severity === 'error')
    ? { tone: 'bad', sign: '■', words: 'refused' }
    : { tone: 'good', sign: '✓', words: 'nothing to do' };
}
