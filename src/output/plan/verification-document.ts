// The result of `verify` as a document.

import { countWords } from '../../model/wording.js';
import type { StageVerification, Verification } from '../../planner/verify/verification.js';
import { type Document, paragraph, section, span, table } from '../text/document.js';
import { duration } from '../../model/duration.js';
import { findingsSection } from './findings.js';
import { withKnownLoss } from './loss-wording.js';
import { eventList } from './plan-sections.js';
import { faultWords } from './wording.js';

const verdictStyle = { safe: 'good', unsafe: 'bad', unproved: 'warn' } as const;

/** The result of `verify`. The short form fits a screen: the shortest counterexample and the errors, or the warnings. */
export function verificationDocument(
  verification: Verification,
  extent: 'short' | 'full' = 'full',
): Document {
  const { plan, verdict, states, tookMs, zookeeper, stages, findings } = verification;
  const isShort = extent === 'short';
  const refuted = stages.filter((stage) => stage.counterexample !== null);
  const errors = findings.filter((finding) => finding.severity === 'error');
  const shown = isShort && errors.length > 0 ? errors : findings;
  const isShortened = isShort && (refuted.length > 1 || shown.length < findings.length);
  return {
    title: [`Proof of ${plan}: `, span(verdictStyle[verdict], verdict)],
    blocks: [
      paragraph(verdict === 'safe' ? withKnownLoss(result(verification), [zookeeper]) : result(verification)),
      paragraph(
        `${countWords(states, 'state')} explored in ${duration(tookMs)}, for ZooKeeper ${zookeeper}.`,
      ),
      ...(isShort || stages.length === 0
        ? []
        : [
            table(
              ['stage', 'kind', 'steps', 'verdict', 'states', 'transitions', 'took'],
              stages.map((stage) => [
                stage.stage,
                stage.kind,
                stage.steps,
                stage.verdict,
                stage.states,
                stage.transitions,
                duration(stage.tookMs),
              ]),
            ),
          ]),
    ],
    sections: [
      ...(isShort ? refuted.slice(0, 1) : refuted).flatMap((stage) =>
        stage.counterexample === null
          ? []
          : section(counterexampleTitle(stage), eventList(stage.counterexample)),
      ),
      ...findingsSection({ findings: shown }),
      ...(isShortened ? section('More', paragraph('Add --details for all stages and findings.')) : []),
    ],
  };
}

function result({ verdict, faults, stages, findings }: Verification): string {
  const least = Math.min(...stages.flatMap((stage) => stage.breaksWith ?? []));
  switch (verdict) {
    case 'safe':
      return faults === 0
        ? 'The plan keeps every rule while nothing fails.'
        : `The plan keeps every rule when ${countWords(faults, 'fault')} can happen in each stage, at any moment.`;
    case 'unsafe':
      return `The plan breaks a rule ${least === 0 ? 'even without a fault' : `when ${countWords(least, 'fault')} can happen`}.`;
    case 'unproved':
      return findings.some((finding) => finding.severity === 'error')
        ? 'The plan has errors, see the findings. The explored part breaks no rule.'
        : `The explored part breaks no rule under ${faultWords(faults)}, but not everything was explored.`;
  }
}

function counterexampleTitle({ stage, breaksWith }: StageVerification): string {
  return `What goes wrong in stage ${stage}, ${breaksWith === 0 ? 'without a fault' : `with ${countWords(breaksWith ?? 0, 'fault')}`}`;
}
