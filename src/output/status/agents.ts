// The result of `succession agents`, as data and as a document.

import * as z from 'zod';
import { agentsLeftSchema } from '../../engine/contract/task-data-dcos.js';
import { countWords } from '../../model/wording.js';
import { type Document, list, paragraph, section, verbatim } from '../text/document.js';
import { hostText } from '../text/exact-text.js';

export const agentsReportSchema = z.object({
  schema: z.literal('succession.agents/1'),
  cluster: z.string(),
  /** The configuration of the masters, and its list of them. */
  package: z.string(),
  masters: z.array(z.string()).readonly(),
  total: z.int().min(0),
  /** The agents that are not done. */
  left: agentsLeftSchema,
  notes: z.array(z.string()).readonly(),
});

export type AgentsReport = z.infer<typeof agentsReportSchema>;

/** `command`: finishes the agents that are left. */
export function agentsDocument(report: AgentsReport, command: string): Document {
  const { cluster, masters, total, left, notes } = report;
  const done = `${total - left.length} of ${countWords(total, 'agent')} done`;
  return {
    title: `Agents of ${cluster}`,
    blocks: [
      paragraph(`${done}. Done means healthy, and with the masters ${masters.join(', ')}.`),
      ...notes.map((note) => paragraph(`Note: ${note}.`)),
    ],
    sections:
      left.length === 0
        ? []
        : section(
            'Not done',
            list(left.map(({ agent, seen }) => hostText(`${agent}: ${seen}`))),
            verbatim([`Finish them: ${command}`]),
          ),
  };
}
