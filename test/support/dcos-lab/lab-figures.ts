import { duration } from '../../../src/model/duration.js';
import type { RunReport } from '../../../src/output/report/report.js';

/**
 * Prints the figures of a run: `| name | stages | took | writes | lost | longest gap | unavailable | elections |`.
 * The labs of the tests have short intervals, so these figures are not for the docs: see `npm run bench:dcos`.
 */
export function figures(name: string, report: Omit<RunReport, 'failure'>): void {
  const { stages, tookMs, total, verifiedWrites } = report;
  const cells = [
    name,
    stages.length,
    duration(tookMs),
    verifiedWrites?.acknowledged ?? '-',
    verifiedWrites?.lost ?? '-',
    duration(total.longestGapMs),
    duration(total.unavailableMs),
    total.elections ?? '-',
  ];
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
}
