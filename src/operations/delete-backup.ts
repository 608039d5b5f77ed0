// `deleteBackup`: deletes a backup or a kept disk of the catalogue, after the operator has seen what it can lose.

import * as z from 'zod';
import { spell } from '../engine/contract/next-command.js';
import type { Address } from '../model/ensemble.js';
import { formatList } from '../model/wording.js';
import type { BackupList } from '../output/recovery/backup-list.js';
import { deleteCopy } from '../servers/storage/copies/host-copies.js';
import {
  backupListOf,
  type Catalogue,
  type CatalogueScope,
  catalogueScope,
  readCatalogue,
  withOpenDisks,
} from './backup/read-catalogue.js';
import { waysToEndRun, runThatNeeds } from './backup/unfinished-runs.js';
import { commonFields, lineSchema, operate } from './operate.js';
import type { Operator } from './operator.js';
import { badInput, type Failed, notAsExpected, refuseIfAborted } from './problem.js';
import { didYouMean } from './suggestions.js';

const requestSchema = z.strictObject({
  ...commonFields,
  name: lineSchema,
  cluster: lineSchema.optional(),
  /** Only on this host. Default: on each host that has a copy with this name. */
  on: lineSchema.optional(),
});

/** What the operator is asked to delete. */
export interface DeletionReview {
  readonly list: BackupList;
  /** What can be lost, a sentence each. With any, a plain yes is not enough. */
  readonly risks: readonly string[];
}

/** `fault`: why the copy can still be there. */
export interface HostDeletion {
  readonly host: Address;
  readonly freedBytes: number;
  readonly fault: string | null;
}

type Deleted =
  | { readonly kind: 'ended'; readonly hosts: readonly HostDeletion[]; readonly unread: BackupList['unread'] }
  | { readonly kind: 'declined' };

/** Nothing is changed before `consents` has answered. A question can stay open for hours, so all is then read again. */
export function deleteBackup(
  options: z.input<typeof requestSchema>,
  operator: Operator,
  consents: (review: DeletionReview) => Promise<boolean>,
): Promise<Deleted | Failed> {
  return operate(
    requestSchema,
    options,
    operator,
    async (context, { name, ...request }): Promise<Deleted> => {
      const scope = await catalogueScope(context, request);
      const reviewOf = (catalogue: Catalogue) =>
        deletionReview(scope, catalogue, name, request.cluster ?? '');
      const shown = reviewOf(
        await withOpenDisks(context, scope, 'read', (disks) => readCatalogue(context, scope, disks, name)),
      );
      if (!(await consents(shown))) return { kind: 'declined' };
      refuseIfAborted(context.signal);
      const holders = { ...scope, hosts: shown.list.backups.map(({ host }) => host) };
      return withOpenDisks(context, holders, 'delete', async (disks) => {
        const catalogue = await readCatalogue(context, holders, disks, name);
        refuseNewRisks(shown, reviewOf(catalogue));
        const deletions = catalogue.hosts.flatMap((host) =>
          host.copies.map(async (copy) => ({
            host: copy.host,
            freedBytes: copy.ownBytes,
            fault: await deleteCopy(disks.access, host, copy),
          })),
        );
        const unread = new Map([...shown.list.unread, ...catalogue.unread].map((one) => [one.host, one]));
        const hosts = await Promise.all(deletions);
        for (const line of formerHostLines(shown.list, name, request.cluster ?? '')) context.warn(line);
        return { kind: 'ended', hosts, unread: [...unread.values()] };
      });
    },
  );
}

/** Throws if no host has the copy, or a run needs it. `clusterFile`: as the operator has named it. Pure. */
export function deletionReview(
  scope: CatalogueScope,
  catalogue: Catalogue,
  name: string,
  clusterFile: string,
): DeletionReview {
  const list = backupListOf(scope, catalogue);
  if (list.backups.length === 0)
    throw notInCatalogue(catalogue, name, clusterFile, formerHostLines(list, name, clusterFile));
  const [needing] = list.backups.flatMap((copy) => runThatNeeds(copy, catalogue.runs) ?? []);
  if (needing !== undefined)
    throw notAsExpected(
      `The unfinished run ${needing.run} needs ${name === needing.run ? 'its own copy' : name}. Nothing was deleted.`,
      ...waysToEndRun(needing, clusterFile),
    );
  const losses = (
    [
      ['no', 'has writes that the ensemble lacks'],
      ['unknown', 'can have writes that the ensemble lacks'],
    ] as const
  ).flatMap(([answer, words]) => {
    const hosts = list.backups.filter(({ inEnsemble }) => inEnsemble === answer).map(({ host }) => host);
    return hosts.length === 0
      ? []
      : [`On ${formatList(hosts)}, ${name} ${words}. It can be their only copy.`];
  });
  return { list, risks: [...losses, ...catalogue.doubts] };
}

/** The commands for the copies of this name on hosts that were not asked. */
function formerHostLines(
  { onFormerHosts }: BackupList,
  name: string,
  clusterFile: string,
): readonly string[] {
  return onFormerHosts
    .filter((copy) => copy.name === name)
    .map(
      ({ host }) =>
        `The former member ${host} can still have it. To delete it there: ${spell({ kind: 'delete-backup', name, host }, clusterFile)}`,
    );
}

function notInCatalogue(
  { hosts, unread }: Catalogue,
  name: string,
  clusterFile: string,
  more: readonly string[],
): Error {
  const names = [...new Set(hosts.flatMap((host) => host.names))];
  const rest = names.find((one) => one === `${name}.deleted.partial`);
  return (unread.length === 0 ? badInput : notAsExpected)(
    `No host that was read has a backup or kept disk '${name}'. Nothing was deleted.${rest === undefined ? didYouMean(name, names) : ` An interrupted deletion has left ${rest}.`}`,
    ...unread.map(({ host, reason }) => `  ${host} was not read: ${reason}`),
    ...more.map((line) => `  ${line}`),
    `  To see their names: ${spell({ kind: 'backups' }, clusterFile)}`,
  );
}

/** Who has confirmed a risk has accepted the loss of the copy. */
export function refuseNewRisks(shown: DeletionReview, now: DeletionReview): void {
  if (shown.risks.length > 0 || now.risks.length === 0) return;
  throw notAsExpected(
    'The cluster has changed since the question. Nothing was deleted.',
    ...[...now.risks, 'Repeat the command.'].map((line) => `  ${line}`),
  );
}
