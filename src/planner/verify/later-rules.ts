// The rules that have become stricter since a release stored plans. Such a plan must still run, so they only warn.

import { isSecretSetting } from '../../model/secrets.js';
import { newerReleaseFindings } from '../findings/upgrade-findings.js';
import type { Finding, Plan } from '../plan.js';
import { newSettingsOf } from '../work/stage-work.js';

/** The warnings that the plan's own findings lack. None of them has a secret value. */
export function laterRuleFindings({ stages, zookeeper, findings }: Plan): readonly Finding[] {
  const lines = stages.flatMap((stage) => Object.entries(newSettingsOf(stage)));
  const secretKeys = new Set(lines.flatMap(([key, value]) => (isSecretSetting(key, value) ? key : [])));
  const newer = newerReleaseFindings(zookeeper, stages).filter(
    ({ rule, subject }) => !findings.some((own) => own.rule === rule && own.subject === subject),
  );
  return [...[...secretKeys].map(secretFinding), ...newer];
}

function secretFinding(key: string): Finding {
  return {
    rule: 'secret-setting',
    severity: 'warning',
    subject: key,
    message: `The value of ${key} can be a secret. The plan file contains it, and so will the folder of a run.`,
    remedy:
      'If it is a secret, do not share these files, or let the command of --while-stopped copy it from a file on the host.',
  };
}
