// The panel of the log, with the evidence of each line.

import type { JSX } from 'preact';
import { seenLines, serverLines, stepWords } from '../src/engine/journal/event-wording.js';
import { unneededSteps } from '../src/engine/journal/unneeded-steps.js';
import { eventRegistry } from '../src/engine/journal/event-registry.js';
import type { JournalRecord } from '../src/engine/journal/events.js';
import { Blocks } from '../src/output/html/blocks.js';
import { list } from '../src/output/text/document.js';
import type { LogLine } from './run-feed.js';

/** The panel. */
export function Log({ lines }: { readonly lines: readonly LogLine[] }): JSX.Element {
  return (
    <section class="panel wide log" aria-labelledby="log-title">
      <h2 id="log-title">
        Log <small>newest first, times in UTC; open a line for its evidence</small>
      </h2>
      <LogLines lines={lines} />
    </section>
  );
}

/** The lines, newest first. */
export function LogLines({ lines }: { readonly lines: readonly LogLine[] }): JSX.Element {
  return (
    <ol class="lines">
      {lines.toReversed().map(({ record, sentence }) => (
        <Line key={record.seq} record={record} sentence={sentence} />
      ))}
    </ol>
  );
}

function Line({ record, sentence }: LogLine): JSX.Element {
  const evidence = recordEvidence(record);
  return (
    <li class={isRoutine(record) ? 'detail' : eventRegistry[record.kind].level}>
      <time dateTime={record.at}>{record.at.slice(11, 19)}</time>
      {evidence.length === 0 ? (
        <span>{sentence}</span>
      ) : (
        <Blocks blocks={[{ kind: 'details', title: sentence, blocks: [list(evidence)] }]} />
      )}
    </li>
  );
}

/** What the sentence of a record leaves out. */
function recordEvidence(record: JournalRecord): readonly string[] {
  switch (record.kind) {
    case 'step-done':
      return serverLines(record.gate.servers);
    case 'task-done':
      return record.evidence;
    case 'agents-listed':
      return record.down.map(({ agent, seen }) => `${agent}: ${seen}`);
    case 'run-stopped':
      return [...seenLines(record.failure), `expected: ${record.failure.expected}`];
    case 'steps-reordered':
    case 'fewer-faults-tolerated':
      return record.remaining.map(stepWords);
    case 'approval-requested':
      return record.about;
    case 'writes-verified':
      return record.members.map(
        ({ address, checked, lost }) => `${address}: ${checked} looked up, ${lost} lost`,
      );
    case 'run-started':
    case 'run-resumed':
    case 'stage-started':
    case 'step-intent':
    case 'step-acted':
    case 'approval-given':
    case 'task-intent':
    case 'agent-ended':
    case 'task-acted':
    case 'reseed':
    case 'disk-kept':
    case 'mesos-restart':
    case 'process-read':
    case 'stage-done':
    case 'seeds-given-up':
    case 'members-given-up':
    case 'rollback-started':
    case 'run-paused':
    case 'run-finished':
    case 'run-abandoned':
      return [];
  }
}

/** A step that was not needed has the kind of a warning in the journal, but it is none. */
function isRoutine(record: LogLine['record']): boolean {
  return record.kind === 'steps-reordered' && unneededSteps(record) !== null;
}
