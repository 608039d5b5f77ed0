import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import { backupVerificationSchema } from '../../output/recovery/backup-verification.js';
import { auditSchema } from '../../platforms/contract/address-audit.js';
import { journalRecordSchema } from '../../engine/journal/events.js';
import { liveReadingSchema } from '../../engine/journal/live-state.js';
import { notificationSchema } from '../../engine/journal/notification.js';
import { historySchema } from '../../output/history/history-schema.js';
import { replaySchema } from '../../output/plan/replay-document.js';
import { backupListSchema } from '../../output/recovery/backup-list.js';
import { savedBackupSchema } from '../../output/recovery/backup-document.js';
import { reportSchema } from '../../output/report/report.js';
import { agentsReportSchema } from '../../output/status/agents.js';
import { explanationSchema, explanationsSchema } from '../../output/status/failure-pages.js';
import { logExplanationSchema } from '../../output/status/log-explanation.js';
import { statusSchema } from '../../output/status/status-schema.js';
import { treeSchema } from '../../output/tree/tree-schema.js';
import { planSchema } from '../../planner/plan.js';
import { verificationSchema } from '../../planner/verify/verification.js';
import { runsSchema } from '../commands/runs.js';
import { availabilitySchema, labSchema, runSchema } from './view-schemas.js';
import { ruleSchema } from '../manual/explained-rule.js';

const folder = fileURLToPath(new URL('../../../schemas', import.meta.url));

/** The documents that programs read, each with the name of its file. */
const documentSchemas: Readonly<Record<string, z.ZodType>> = {
  plan: planSchema,
  report: reportSchema,
  status: statusSchema,
  verification: verificationSchema,
  'backup-verification': backupVerificationSchema,
  replay: replaySchema,
  audit: auditSchema,
  backup: savedBackupSchema,
  backups: backupListSchema,
  tree: treeSchema,
  history: historySchema,
  agents: agentsReportSchema,
  runs: runsSchema,
  notification: notificationSchema,
  explanation: explanationSchema,
  explanations: explanationsSchema,
  rule: ruleSchema,
  'log-explanation': logExplanationSchema,
  'journal-record': journalRecordSchema,
  live: liveReadingSchema,
  run: runSchema,
  availability: availabilitySchema,
  lab: labSchema,
};

/** The text of `schemas/NAME.json`. */
function jsonSchemaOf(schema: z.ZodType): string {
  // `readOnly` concerns our types, not the readers of a document.
  const document = z.toJSONSchema(schema, {
    io: 'output',
    override: ({ jsonSchema }) => {delete jsonSchema.readOnly;},
  });
  // With two blanks for each level, more than half of these files would be indentation.
  const text = JSON.stringify(document, null, '\t');
  const innermost = /[[{]\n(?:\t+[^\t\n].*[^[{\n]\n)+?\t+[\]}]/g;
  const joined = (part: string, longest: number): string =>
    part.replaceAll(innermost, (lines) => {
      const line = lines.replaceAll(/\n\t+/g, ' ');
      return line.length > longest ? lines : line;
    });
  // The next two levels get one line too, if that is short.
  return `${joined(joined(joined(text, Infinity), 300), 300)}\n`;
}

describe('schemas/', () => {
  test.each(Object.entries(documentSchemas))(
    '%s.json matches the present schema (SUCCESSION_WRITE_SCHEMAS=1 writes it)',
    async (name, schema) => {
      const file = `${folder}/${name}.json`;
      if (process.env['SUCCESSION_WRITE_SCHEMAS']) {
        await mkdir(folder, { recursive: true });
        await writeFile(file, jsonSchemaOf(schema));
      }
      expect(await readFile(file, 'utf8')).toBe(jsonSchemaOf(schema));
    },
  );
});
