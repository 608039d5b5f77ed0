// What the plan of a recovery stores: the hosts that are lost, the disks that survived, and the data that it keeps.

import * as z from 'zod';
import { applicationSchema } from './applications.js';
import { treeChangesSchema } from './tree-changes.js';
import { mesosLogFateSchema } from './mesos-logs.js';

const address = z.string().min(1);
const addresses = z.array(address).readonly();
const count = z.int().min(0);
export const zxidSchema = z.string().regex(/^0x[0-9a-f]{1,16}$/);
/** The name of a run becomes the name of a folder on the hosts. */
export const runNameSchema = z.string().regex(/^\w[\w.-]{0,99}$/, 'It is not the name of a run');

/** The newest transaction in a set of snapshots and logs. */
export const lastTransactionSchema = z.object({
  zxid: zxidSchema,
  /** `log`: `at` is the time of the transaction. `snapshot`: no log has it, and `at` is the time of that file. */
  foundIn: z.enum(['log', 'snapshot']),
  /** In ms since 1970. */
  at: z.number().min(0).max(8.64e15),
});
export type LastTransaction = Readonly<z.infer<typeof lastTransactionSchema>>;

/** Why a set of snapshots and logs is not intact. */
export const damageSchema = z.object({
  /**
   * - `gap`: a log is broken, or transactions are missing before later ones.
   * - `short`: the last log is cut off, or a snapshot shows later transactions than the logs have.
   * - `no-logs`: there is no log, as if its disk were not mounted.
   * - `unreadable`: a file can't be read.
   * - `unproved`: all files are valid, but transactions can be missing before the first one of an epoch, or in the snapshot.
   */
  kind: z.enum(['gap', 'short', 'no-logs', 'unreadable', 'unproved']),
  /** The file and the missing range, for people. */
  reason: z.string(),
  /** The newest transaction that the server has had, if it is known and no start reaches it. */
  newest: zxidSchema.nullable(),
});
export type Damage = Readonly<z.infer<typeof damageSchema>>;

const dataFields = {
  host: address,
  /** `currentEpoch`. Without that file, the epoch of the last transaction. */
  epoch: count,
  /** No transaction is missing up to this one. */
  last: lastTransactionSchema,
  /** The size of the snapshot and the logs that a server needs to reach it. */
  bytes: count,
};

/** What the `version-2` folders of one host contain. */
export const diskSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('data'), ...dataFields }),
  z.object({ kind: z.literal('empty'), host: address }),
  /** It has files, but no server could start from them. `newest`: as in {@link damageSchema}. */
  z.object({ kind: z.literal('unusable'), host: address, reason: z.string(), newest: zxidSchema.optional() }),
  /** It has had more than `last`, or can have had. A plan with such a disk has the schema `succession.plan/4`. */
  z.object({ kind: z.literal('damaged'), ...dataFields, damage: damageSchema }),
]);
export type Disk = Readonly<z.infer<typeof diskSchema>>;
export type DiskWithData = Extract<Disk, { readonly kind: 'data' | 'damaged' }>;

/** The digest of the tree after the last transaction, as the leader has recorded it. Null before ZooKeeper 3.6. */
const digest = z
  .string()
  .regex(/^-?\d{1,19}$/)
  .nullable();

/** In ms since 1970. */
const time = lastTransactionSchema.shape.at;

/** The moment of `--before` or `--before-delete`. `assumedZone`: that of this machine, if the operator has named none. */
const pastMomentSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('zxid'), zxid: zxidSchema }),
  z.object({ kind: z.literal('time'), at: time, assumedZone: z.string().nullable() }),
  /** `zxid`: a transaction of the deletion, from `--deletion`. Absent: Succession chooses. */
  z.object({ kind: z.literal('deletion'), path: z.string().min(1), zxid: zxidSchema.optional() }),
]);
export type PastMoment = Readonly<z.infer<typeof pastMomentSchema>>;

/** `path`: the first of the `znodes` that it changes. */
const shownTransactionSchema = z.object({
  zxid: zxidSchema,
  at: time,
  kind: z.string(),
  path: z.string().nullable(),
  znodes: count,
});
export type ShownTransaction = Readonly<z.infer<typeof shownTransactionSchema>>;

const cutSchema = z.object({
  moment: pastMomentSchema,
  /** The zxid of the newest snapshot that has no part of a later transaction. Null: the logs begin with an empty tree. */
  snapshot: zxidSchema.nullable(),
  /** Some transactions on each side of the cut. */
  kept: z.array(shownTransactionSchema).readonly(),
  givenUp: z.array(shownTransactionSchema).readonly(),
  /** How many later transactions the logs of the source had for the plan, and how many change other znodes than ours. */
  givenUpTransactions: count,
  givenUpWrites: count,
});
export type Cut = Readonly<z.infer<typeof cutSchema>>;

/** What the manifest of `succession backup` says about the source. */
const backupOriginSchema = z.object({
  cluster: z.string(),
  zookeeper: z.string(),
  members: z.array(z.string()).readonly(),
  createdAt: time,
  /** Its members are not those of the cluster that is recovered. */
  isOtherCluster: z.boolean(),
});
export type BackupOrigin = Readonly<z.infer<typeof backupOriginSchema>>;

const sourceFields = {
  last: lastTransactionSchema,
  bytes: count,
  /** `--before`: only the transactions below this zxid count. A plan with it has the schema `succession.plan/9`. */
  before: zxidSchema.optional(),
  /** How `before` was found. A stored plan can have `before` alone: it starts from the newest snapshot below that zxid. */
  cut: cutSchema.optional(),
  /** What the reading of all its files has shown. Absent in the plans of 0.2.0, which read only the last record. */
  integrity: z
    .discriminatedUnion('kind', [
      z.object({ kind: z.literal('whole'), digest }),
      z.object({ kind: z.literal('damaged'), digest, damage: damageSchema }),
    ])
    .optional(),
};

/** Where the data come from. `best-disk`: Succession has chosen the host. `disk`: the operator has named it. */
export const recoverySourceSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('best-disk'), host: address, ...sourceFields }),
  z.object({ kind: z.literal('disk'), host: address, ...sourceFields }),
  z.object({ kind: z.literal('backup'), run: runNameSchema, host: address, ...sourceFields }),
  /** `path` is absolute, on the operator's machine. */
  z.object({ kind: z.literal('folder'), path: z.string().min(1), ...sourceFields }),
  /** An archive, or a single snapshot. A plan with it has the schema `succession.plan/9`. */
  z.object({ kind: z.literal('file'), path: z.string().min(1), ...sourceFields }),
]);
export type RecoverySource = Readonly<z.infer<typeof recoverySourceSchema>>;

/** A source before it is read. */
export type SourcePlace = RecoverySource extends infer Source
  ? Source extends unknown
    ? Omit<Source, 'last' | 'bytes'>
    : never
  : never;

/** What becomes of the sessions in the data. `asked`: by `--sessions`. `goes-back`: writes are known to be given up. */
const sessionChoiceSchema = z.object({
  kind: z.enum(['end', 'keep']),
  because: z.enum(['asked', 'goes-back', 'current']),
});
export type SessionChoice = Readonly<z.infer<typeof sessionChoiceSchema>>;

/** What the log that ends the sessions does. */
export const endedSessionsSchema = z.object({
  sessions: count,
  ephemerals: count,
  lastZxid: zxidSchema,
  /** That of the tree after this log. Null: the source has recorded none, or another one than its files give. */
  digest,
});
export type EndedSessions = Readonly<z.infer<typeof endedSessionsSchema>>;

export const recoverySchema = z.object({
  source: recoverySourceSchema,
  /** Absent: the source has no manifest. */
  origin: backupOriginSchema.optional(),
  /** A plan that ends them has the schema `succession.plan/10`. Absent up to 0.4.0, which kept them. */
  sessions: sessionChoiceSchema.optional(),
  /** In the source, as `srvr` counts them. Absent: its tree was not read. */
  znodes: count.optional(),
  /** Those that have znodes in the source, or znodes that vanish. Absent: its tree was not read, or an earlier release has made the plan. */
  applications: z.array(applicationSchema).readonly().optional(),
  /** Against the present tree. Absent: the source is that tree, or a release up to 0.4.0 has made the plan. */
  changes: treeChangesSchema.optional(),
  /** All hosts of `--gone`. Unlike `Plan.gone`, they can be observers, or new members of an unfinished run. */
  gone: addresses,
  /** The hosts that answer, and have or had a server of this ensemble. The run stops all of them. */
  survivors: addresses,
  /** Survivors that are not on the new server list, such as the new member of an unfinished run. They stay stopped. */
  leftOut: addresses,
  /** The disks of the survivors when the plan was made. */
  disks: z.array(diskSchema).readonly(),
  /** Backups and older logs with writes that the source lacks, as the values of `--from-disk`, `--from-backup` and `--before`. Absent: none. */
  formerData: z
    .array(z.object({ host: address, run: runNameSchema.optional(), before: zxidSchema.optional() }))
    .readonly()
    .optional(),
  /** The leaders when the plan was made. Empty: the quorum was lost. */
  leaders: z
    .array(z.object({ host: address, zxid: z.string().nullable(), nodeCount: count.nullable() }))
    .readonly(),
  /** The highest epoch that a disk, a server, a server list or an earlier run has shown. */
  highestEpoch: count,
  /** Unfinished recoveries that this one replaces. */
  takesOver: z.array(runNameSchema).readonly(),
  /** Only on DC/OS: the machines on which the run installs it, and what becomes of each log of Mesos. */
  installs: addresses.optional(),
  mesosLogs: z.array(mesosLogFateSchema).readonly().optional(),
  /** When the hosts were read, in ms since 1970. */
  observedAt: z.number().min(0),
});
export type Recovery = Readonly<z.infer<typeof recoverySchema>>;

/** What a recovery has decided after it has stopped the survivors. */
export const recoveryChoiceSchema = z.object({
  source: recoverySourceSchema,
  /** The disks of the stopped survivors. */
  disks: z.array(diskSchema).readonly(),
  /** The value for `currentEpoch` and `acceptedEpoch` of every server. */
  epoch: count,
});
export type RecoveryChoice = Readonly<z.infer<typeof recoveryChoiceSchema>>;

/** Whether the servers have loaded the tree whose digest the source has recorded for its last transaction. */
const sourceComparisonSchema = z.discriminatedUnion('kind', [
  /** `first-transaction`: by the digest that the new leader has logged first. `servers`: by their counts of mismatches. */
  z.object({ kind: z.enum(['equal', 'differs']), by: z.enum(['first-transaction', 'servers']) }),
  /** `no-digest`: the source has recorded none for that tree. `not-reported`: the servers show none. */
  z.object({ kind: z.literal('not-compared'), because: z.enum(['no-digest', 'not-reported']) }),
]);
export type SourceComparison = Readonly<z.infer<typeof sourceComparisonSchema>>;

/** What a recovery has compared after the start of the servers. */
export const dataComparisonSchema = z.object({
  withSource: sourceComparisonSchema,
  betweenServers: z.enum(['digests', 'znodes', 'node-counts', 'nothing']),
});
export type DataComparison = Readonly<z.infer<typeof dataComparisonSchema>>;
