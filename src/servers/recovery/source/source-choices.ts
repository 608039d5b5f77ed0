// A refusal that shows the disks, and offers the other sources of a recovery.

import type { OfferedCommand } from '../../../engine/contract/next-command.js';
import type { Ensemble } from '../../../model/ensemble.js';
import { rankedDisks, isKeptDiskName } from '../../../planner/recovery/choose-disk.js';
import { diskLine } from '../../../planner/recovery/recovery-wording.js';
import type { Disk, Recovery } from '../../../planner/recovery/recovery.js';
import type { AnsweringHost } from '../preflight/host-state.js';
import {
  type RecoveryRequest,
  recoverCommandLine,
  type RecoveryRefusal,
  withSource,
  type WantedSource,
} from '../recovery-request.js';

/** What the choice of a source depends on. `others`: the hosts that answer and are no survivors. They can have backups. */
export interface SourceSearch {
  readonly request: RecoveryRequest;
  readonly members: Ensemble;
  readonly survivors: readonly AnsweringHost[];
  readonly others: readonly AnsweringHost[];
  readonly leaders: Recovery['leaders'];
}

export type SourceRefused = Extract<RecoveryRefusal, { readonly kind: 'refused' }>;

export function sourceOption(
  { request }: SourceSearch,
  source: WantedSource,
  purpose: string,
): OfferedCommand {
  return { command: recoverCommandLine(withSource(request, source)), purpose };
}

export function survivingDisks({ survivors }: SourceSearch): readonly Disk[] {
  return survivors.map(({ content }) => content.disk);
}

export function diskOptions(
  search: SourceSearch,
  isOffered: (disk: Disk) => boolean,
): readonly OfferedCommand[] {
  return rankedDisks(survivingDisks(search).filter(isOffered)).map(({ host }) =>
    sourceOption(
      search,
      { kind: 'disk', host },
      `${search.request.subtree === undefined ? 'give all servers' : 'read'} the data of ${host}`,
    ),
  );
}

export function sourceOptions(search: SourceSearch): readonly OfferedCommand[] {
  return [...diskOptions(search, () => true), ...backupOptions(search)];
}

/** So many backups fit on a screen beside the disks. */
const shownBackups = 3;

/** The newest backups. The name of a run begins with its time. */
export function backupOptions(search: SourceSearch, except?: string): readonly OfferedCommand[] {
  const runs = new Set(
    [...search.survivors, ...search.others].flatMap(({ content }) =>
      content.at.backups.map(({ name }) => name),
    ),
  );
  const ofRuns = [...runs]
    .filter((run) => run !== except && !isKeptDiskName(run))
    .toSorted()
    .toReversed()
    .slice(0, shownBackups)
    .map((run) =>
      sourceOption(search, { kind: 'backup', run, host: null }, `go back to the data from before run ${run}`),
    );
  const kept = [...runs].filter((run) => run !== except && isKeptDiskName(run)).slice(0, shownBackups);
  return [
    ...ofRuns,
    ...kept.map((run) => sourceOption(search, { kind: 'backup', run, host: null }, `use the kept ${run}`)),
  ];
}

export function sourceRefusal(
  search: SourceSearch,
  message: string,
  next: readonly string[],
  commands: readonly OfferedCommand[],
  disks: readonly Disk[] = survivingDisks(search),
): SourceRefused {
  const expected = 'one set of data that all servers can get';
  const seen = disks.length === 0 ? ['no host with a server of this ensemble answers'] : disks.map(diskLine);
  return {
    kind: 'refused',
    failure: { code: 'compare-disks', responsible: 'operator', message, seen, expected, next, commands },
  };
}
