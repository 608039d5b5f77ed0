// Prints the report of a run.

import { reportHtml } from '../../output/html/report-page.js';
import { reportMarkdown, reportText } from '../../output/report/report-document.js';
import type { RunReport } from '../../output/report/report.js';
import { printResult } from '../terminal/print-result.js';
import type { CommandContext } from '../terminal/terminal.js';

/** As text the report is short, unless `--details` is given. */
export function printReport(
  context: CommandContext,
  report: RunReport,
  text: typeof reportText = reportText,
): void {
  printResult(context, report, {
    text: (value, palette, columns) => text(value, palette, columns, context.details ? 'full' : 'short'),
    markdown: reportMarkdown,
    html: reportHtml,
  });
}
