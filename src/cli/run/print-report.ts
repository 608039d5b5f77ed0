// Prints the report of a run.

import { reportHtml } from '../../output/html/report-page.js';
import { reportMarkdown, reportText } from '../../output/report/report-document.js';
import type { RunReport } from '../../output/report/report.js';
import { printResult } from '../terminal/print-result.js';
import type { CommandContext } from '../terminal/terminal.js';

/** As text the report is short, unless `--details` is given. */
export function printReport(context: CommandContext, report: RunReport): void {
  const extent = context.details ? 'full' : 'short';
  printResult(context, report, {
    text: (value, palette, columns) => reportText(value, palette, columns, extent),
    markdown: reportMarkdown,
    html: reportHtml,
  });
  if (context.output === 'text' && extent === 'short')
    context.say(`Everything else: succession show ${report.run} --details, or -o html`);
}
