// The status of a cluster as data: what `status --output json` prints, and what the text is made from.

import * as z from 'zod';
import { offeredCommandSchema } from '../../engine/contract/lost-member-schemas.js';
import { memberChecksSchema } from '../../engine/contract/member-check-schemas.js';
import { serviceStatusSchema } from '../../engine/contract/service-status.js';
import { conflictKinds } from '../../engine/observe/ensemble-conflicts.js';
import { loadAlarmSchema, serverLoadSchema } from '../../model/server-load.js';
import { openRunSchema } from './open-run.js';

/** One host of `status`, as JSON. */
const memberSchema = z.object({
  id: z.int().nullable(),
  address: z.string(),
  mode: z.string().nullable(),
  /** Whether its client port accepts only TLS, so that it can't be observed. */
  speaksTls: z.boolean().optional(),
  /** Whether the members' server lists name it as an observer. Absent: see `mode`. */
  observer: z.boolean().optional(),
  /** False: neither `mntr` nor the admin server tells its synced followers and digests. Absent: one does. */
  monitored: z.boolean().optional(),
  epoch: z.int().min(0).nullable(),
  zxid: z.string().nullable(),
  version: z.string().nullable(),
  running: z.boolean().nullable(),
  /** True: it runs, but certainly does not follow the leader, or only as a seed. Absent: it follows, or that is not known. */
  idle: z.literal(true).optional(),
  /** True: a member is stopped, and its data folder is empty. Absent: it is not, or that is not known. */
  empty: z.literal(true).optional(),
  /** It is stopped, and its files have another server list than the ensemble. */
  otherList: z.literal(true).optional(),
  enabled: z.boolean().nullable(),
  /** Why the host or the server did not answer; null when both did. */
  noAnswer: z.string().nullable(),
  /** A code that is equal for all hosts that fail in the same way, such as `unreachable`. `busy`: a step changes the host. */
  noAnswerCause: z.string().optional(),
  /** A command has not ended, but the client port accepts or refuses connections. So the machine runs. */
  slow: z.literal(true).optional(),
  /** Absent: it does not serve. */
  load: serverLoadSchema.optional(),
  /** Absent: nothing is alarming. An alarm does not change the verdict. */
  loadAlarms: z.array(loadAlarmSchema).readonly().optional(),
});

export type MemberStatus = z.infer<typeof memberSchema>;

export const verdictNames = ['healthy', 'at-risk', 'failing', 'unknown'] as const;

export type StatusVerdict = (typeof verdictNames)[number];

/** `succession.status/1`: what `status` prints. */
export const statusSchema = z.object({
  schema: z.literal('succession.status/1'),
  cluster: z.string(),
  /** See docs/how-to/check-an-ensemble.md. Absent before 0.4.0. */
  verdict: z.enum(verdictNames).optional(),
  /** As in the cluster file. Absent before 0.3.0. */
  platform: z.string().optional(),
  /**
   * Set for a connection string: no host was read. Unless the quorum is `counted`, `failureTolerance` is at most 0, because
   * no server tells the server list, or because the list has `group.N` lines.
   */
  portsOnly: z.object({ quorum: z.enum(['counted', 'no-list', 'groups']) }).optional(),
  /** Null: no leader, or several. */
  leader: z.string().nullable(),
  /**
   * How many further servers can fail, at least. Members do not count if they do not answer, were not read, have
   * other data, or could not survive an election and start again. On DC/OS, Mesos counts too.
   * -1: ZooKeeper has no quorum, or that is unknown.
   */
  failureTolerance: z.int().min(-1),
  /** Whether clients can write. */
  writes: z.enum(['yes', 'no', 'unknown']),
  /** Contradictions between the members. */
  conflicts: z
    .array(
      z.object({
        kind: z.enum(conflictKinds),
        about: z.array(z.string()).readonly(),
        found: z.string().nullable(),
      }),
    )
    .readonly(),
  members: z.array(memberSchema).readonly(),
  /** The oldest series of ZooKeeper on a member that Apache no longer supports, and since when. Absent: none. */
  endOfSupport: z.object({ series: z.string(), date: z.iso.date() }).optional(),
  /** Who has which server list, if no run explains that. Absent: all have that of the cluster file. */
  lists: z
    .array(
      z.object({
        list: z.array(z.object({ id: z.int(), address: z.string() })).readonly(),
        holders: z.array(z.string()).readonly(),
        /** Whether it is the list of the cluster file. */
        isFiled: z.boolean().optional(),
      }),
    )
    .readonly()
    .optional(),
  /** Commands that lead to a complete ensemble. `NEW_HOST` stands for a host that the operator chooses. Absent: none. */
  next: z
    .array(
      offeredCommandSchema.extend({
        /** Lines for a shell that come before `command`. They do the work by hand that `purpose` names. */
        before: z.array(z.string()).readonly().optional(),
      }),
    )
    .readonly()
    .optional(),
  /** The run that holds the lock of the cluster. */
  run: z.string().nullable(),
  /** What the unfinished run on this cluster does. Absent: there is none, or its journal is on another machine. */
  openRun: openRunSchema.optional(),
  /** Set while a run changes the cluster. `members` omits the hosts that take no part at this moment. */
  change: z
    .object({
      run: z.string(),
      /** Hosts that the run adds, and that do not serve yet. Only the journal of the run names all of them. */
      joining: z.array(z.string()).readonly(),
      /** Former members and observers: the server list lacks them, and no server runs there. */
      left: z.array(z.string()).readonly(),
      /** Outgoing members that the run has stopped and fenced, and that a server list still names. Absent: none. */
      fenced: z.array(z.string()).readonly().optional(),
      /** Whether the cluster file has other members than the server list in force. */
      isFileOutdated: z.boolean(),
    })
    .optional(),
  /**
   * Why no run can take the lock, and the remedy. Absent: the lock was read, or the cluster did not answer.
   */
  lockRefusal: z.string().optional(),
  /** An unfinished run of this machine whose lock is gone. Absent: there is none, or the lock was not read. */
  lostLock: z.string().optional(),
  /** What the checks of the members have found. Absent: they did not run. */
  checks: memberChecksSchema.optional(),
  /** The services of the platform beside ZooKeeper; absent for a plain ensemble. */
  services: serviceStatusSchema.optional(),
});

export type ClusterStatus = z.infer<typeof statusSchema>;
