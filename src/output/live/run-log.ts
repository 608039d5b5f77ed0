// The log of a run in a terminal: what the run does, and what is unusual. `--verbose` and the journal have each record.

import type { TaskKind } from '../../engine/contract/task-kinds.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import type { RunState } from '../../engine/journal/run-state.js';

/** When these succeed, their evidence only lists the files and units that they have changed. */
const onlyWriting: readonly TaskKind[] = [
  'configure',
  'download',
  'write-key',
  'claim-hosts',
  'install-masters',
  'stop-all',
  'start-all',
  'copy-data',
  'keep-disks',
  'replace-data',
  'release-hosts',
];

/** Tasks of these kinds often only look. The start of any other task is news. */
const looking: readonly TaskKind[] = ['checks', 'server-list', 'authority', 'certificates', 'decommission'];

function isRoutine(record: JournalRecord, { tasks }: RunState): boolean {
  if (record.kind === 'step-done') return (record.mesos?.leaderlessMs ?? 0) === 0;
  // The last lines of the process have the failure in full.
  if (record.kind === 'run-stopped' || (record.kind === 'step-acted' && record.result === 'failed'))
    return true;
  if (record.kind !== 'task-done' || record.ignoredBy !== null) return false;
  return (
    record.isRoutine === true || tasks.some(({ id, kind }) => id === record.id && onlyWriting.includes(kind))
  );
}

/** Holds the name of a looking task back until it acts, waits, or finds something. So a task with nothing to do prints nothing. */
export class ShortLog {
  #held: readonly string[] = [];

  /** The lines to print for this record. `verbose`: its line in a verbose log. */
  add(record: JournalRecord, state: RunState, verbose: string | null): readonly string[] {
    const line = isRoutine(record, state) ? null : verbose;
    const lines = line === null ? [] : [line];
    const before = this.release();
    if (record.kind === 'task-intent' && looking.includes(record.task)) {
      this.#held = lines;
      return before;
    }
    return record.kind === 'task-done' && line === null ? [] : [...before, ...lines];
  }

  /** The name of the present task, if it was not printed yet. */
  release(): readonly string[] {
    const held = this.#held;
    this.#held = [];
    return held;
  }
}
