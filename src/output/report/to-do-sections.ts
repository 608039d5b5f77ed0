// The commands and values that belong to the "To do" of a report. The dashboard uses this file in the browser.

import { commandBlocks } from '../status/failure-text.js';
import { type Block, type Section, section, span, verbatim } from '../text/document.js';
import { newConnectionString } from './client-facts.js';
import { operatorSection } from './paused-operator.js';
import type { RunReport } from './report.js';
import { containerSection } from './server-list-values.js';

/** They follow the summary. */
export function toDoBlocks(report: RunReport): readonly Block[] {
  const connection = newConnectionString(report);
  return connection === undefined ? [] : [verbatim([`Connection string: ${connection}`])];
}

export function toDoSections(report: RunReport): readonly Section[] {
  const repairs = report.status === 'finished' ? (report.lost?.commands ?? []) : [];
  return [
    ...section(span('warn', 'Make the ensemble complete'), ...commandBlocks(repairs)),
    ...operatorSection(report),
    ...containerSection(report),
  ];
}
