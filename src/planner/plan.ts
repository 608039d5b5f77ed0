// The plan document: `plan` writes it, an operator approves it, and `apply` runs it.

import * as z from 'zod';
import { stepKinds } from '../model/stage.js';
import { plannedTasksSchema } from './planned-tasks.js';
import { isPlatform, registeredPlatforms } from './platform-traits.js';
import { recoverySchema } from './recovery/recovery.js';
import { moveSchema } from './work/move.js';
import { restoreSchema } from './restore/restore.js';

const address = z.string().min(1);
const addresses = z.array(address).readonly();
const count = z.int().min(0);
const memberSchema = z.object({ id: z.int().min(0), address });
const ensemble = z
  .array(memberSchema)
  .min(1)
  .refine(
    (members) => new Set(members.map((member) => member.id)).size === members.length,
    'an id occurs twice',
  )
  .refine(
    (members) => new Set(members.map((member) => member.address)).size === members.length,
    'an address occurs twice',
  )
  .refine(
    (members) => members.every((member, index) => index === 0 || member.id > (members[index - 1]?.id ?? 0)),
    'ids must ascend',
  )
  .readonly();

/** Observers in the order of their ids, before and after a change. */
const observersSchema = z.object({
  from: z.array(memberSchema).readonly(),
  to: z.array(memberSchema).readonly(),
  /** Observers that stay, and start again from an empty disk. Absent: none. */
  rebuilt: addresses.optional(),
});
export type ObserverChange = Readonly<z.infer<typeof observersSchema>>;

const stepSchema = z.object({
  /** `<stage>.<step>`, both from 1. */
  id: z.string(),
  kind: z.enum(stepKinds),
  host: address,
  /** Why this step comes now, in one sentence. */
  reason: z.string(),
  /**
   * Number of further servers that can fail during the step. -1: the ensemble does not serve during the step.
   */
  failureTolerance: z.int().min(-1),
  /** Predicted serving members after the step, in id order. */
  serving: addresses,
  /** Predicted leader after the step. Null without service. */
  leader: address.nullable(),
  /** Number of elections that the step causes and that clients notice. */
  elections: count,
});
/** One action on one host, and its predicted effect. */
export type Step = Readonly<z.infer<typeof stepSchema>>;

/**
 * Only `renumber` changes the ids of members that stay. `observers` changes no voting member. In `admit`
 * every member restarts with new hosts on its list: with Kerberos between the servers it accepts no others.
 * `restart` and `move` change no list. In `recover` all servers stop, and get the same data.
 */
export const stageKindSchema = z.enum([
  'admit',
  'replace',
  'rebuild',
  'grow',
  'shrink',
  'renumber',
  'observers',
  'restart',
  'recover',
  'move',
]);
export type StageKind = z.infer<typeof stageKindSchema>;

/** A changed configuration of the platform that restarts give to all hosts. It has no secrets. */
const newConfigurationSchema = z.object({
  /** Names the configuration that the members run before. */
  replaces: z.string().min(1),
  /** sha256 of the files that were compared. A run refuses other files. */
  digest: z.string(),
  /** `before` and `after` are texts for people. */
  changes: z.array(z.object({ key: z.string(), before: z.string(), after: z.string() })).readonly(),
});
export type NewConfiguration = Readonly<z.infer<typeof newConfigurationSchema>>;

const release = z.string().regex(/^3\.\d+\.\d[\w.]*$/);
/** `VersionStep`. */
export const versionStepSchema = z.object({ from: release, to: release });

export const stageSchema = z.object({
  /** From 1. */
  number: z.int().min(1),
  kind: stageKindSchema,
  /**
   * How the server list changes: each server restarts with the new list, or the running ensemble changes it
   * (3.5.4 and later). Plans from before reconfiguration have no method.
   */
  method: z.enum(['restart', 'reconfigure']).default('restart'),
  /** The ensemble before the stage. */
  from: ensemble,
  /** The ensemble after the stage. */
  ensemble,
  /** Members that stay and get another id. */
  renumbered: addresses,
  /** New members and rebuilt hosts. They start from an empty disk, except observers that become voters. */
  fresh: addresses,
  /** Whether all servers stop before the first one starts with the new list. */
  fullStop: z.boolean(),
  /**
   * With `fullStop`: the release of ZooKeeper that needs it, because the stage ends a leader. It needs no consent. Such
   * a plan has the version 11.
   */
  fullStopFor: z.string().optional(),
  /** Why this stage comes now, and which stages must wait for it. */
  reason: z.string(),
  steps: z.array(stepSchema).readonly(),
  // The fields below store the work of the stage. Read them with `workOf`, and write them with `stageOf`.
  /** The new hosts of an `admit` stage. Every server list gets them as observers. */
  admits: z.array(memberSchema).readonly().optional(),
  /** The members of a `restart` stage, and the observers that restart after them. */
  restarts: addresses.optional(),
  /** A shell command that runs on each host of `restarts` while its server is stopped. */
  whileStopped: z.string().min(1).optional(),
  /** Lines for the `zoo.cfg` of each server in `restarts`. */
  settings: z.record(z.string(), z.string()).optional(),
  /**
   * The version of ZooKeeper that the servers in `restarts` run before and after their step. `to` is the
   * value of `{version}` in `whileStopped`.
   */
  upgrade: versionStepSchema.optional(),
  /**
   * The hosts in `restarts` reboot while their server is stopped, and each must return within `limitMs`. Such a plan
   * has the version 3.
   */
  reboot: z.object({ limitMs: z.int().min(1) }).optional(),
  /** Only the containers of the pods in `restarts` restart. Such a plan has the version 9. */
  keepsPods: z.literal(true).optional(),
  /**
   * With `keepsPods`: these pods are new all the same, and so is each pod that needs a successor by the time of its step. Such
   * a plan has the version 11.
   */
  newPods: addresses.optional(),
  /** The configuration that the servers in `restarts` get on DC/OS. */
  newConfiguration: newConfigurationSchema.optional(),
  /** In a rollback, the stamp of the stage whose `settings` or `newConfiguration` it undoes. */
  restores: z.string().optional(),
  /** With `restores`: the stage that it undoes has turned dynamic reconfiguration on. */
  endsReconfiguration: z.literal(true).optional(),
  /** How the stage changes the observers. Tasks around the steps make this change. */
  observers: observersSchema.optional(),
  /** The source of the data and the hosts of a `recover` stage. */
  recovery: recoverySchema.optional(),
  /** The member of a `move` stage, and its two machines. Such a plan has the version 6. */
  move: moveSchema.optional(),
});
/** One change between two ensembles, as plans and journals store it. */
export type Stage = Readonly<z.infer<typeof stageSchema>>;

/** A server at the start of a plan that completes a half-done change. The fields are those of `ServerState`. */
const halfDoneServerSchema = z.object({
  address,
  holds: z.enum(['from', 'to', 'nothing']),
  running: z.boolean(),
  fenced: z.boolean(),
  installed: z.boolean(),
});
export type HalfDoneServer = Readonly<z.infer<typeof halfDoneServerSchema>>;

export const findingSchema = z.object({
  /** Stable name in kebab-case, explained in docs/reference/findings.md. */
  rule: z.string(),
  /** An `error` prevents the plan. A `warning` needs a decision. An `info` explains. */
  severity: z.enum(['error', 'warning', 'info']),
  /** An address, an id, or a place in a file. */
  subject: z.string(),
  message: z.string(),
  remedy: z.string(),
});
/** A problem or a fact that the operator must know. */
export type Finding = Readonly<z.infer<typeof findingSchema>>;

const consentsSchema = z.object({
  /** Hosts that stay can be wiped and rebuilt. */
  allowRebuild: z.boolean(),
  /** All servers can be stopped at the same time. */
  allowOutage: z.boolean(),
  /**
   * Hosts that stay can get new ids one after the other, if a proof shows that it is safe. Plans of 0.1.0
   * lack it.
   */
  allowRenumber: z.boolean().default(false),
});
/** What the operator allows. */
export type Consents = Readonly<z.infer<typeof consentsSchema>>;

const consentSchema = z.enum(['allow-rebuild', 'allow-renumber', 'allow-outage']);
/** A consent as a command line option, without the dashes. */
export type Consent = z.infer<typeof consentSchema>;

const serviceGateSchema = z.enum(['all', 'majority', 'own']);
/** Which ZooKeeper servers of its list must serve before the services of a restarted DC/OS master start. */
export type ServiceGate = z.infer<typeof serviceGateSchema>;

const shortcutSchema = z.enum(['early-start', 'early-start-at-new-size', 'leader-node', 'unreachable-route']);
/** A measure that shortens an outage. `shortcuts.ts` explains each. */
export type Shortcut = z.infer<typeof shortcutSchema>;
export const shortcutsSchema = z.array(shortcutSchema).readonly();

/** Rounded, so that two plans for the same ensemble are equal. */
const dataSizeSchema = z.object({
  nodes: z.int().min(0),
  /** Of the paths and the contents of all nodes. Null: the servers allow neither `mntr` nor their admin server. */
  bytes: z.int().min(0).nullable(),
  /** The connections of clients to all members. */
  sessions: z.int().min(0),
});
export type DataSize = Readonly<z.infer<typeof dataSizeSchema>>;

const expectedSchema = z.object({
  elections: count,
  /** Time without an acknowledged write, in ms, from measured medians (`timeline/`). */
  unavailableMs: z.number().min(0),
  /**
   * Number of stages of earlier runs that the time is based on. 0: our own measurements. Plans of 0.1.0 lack
   * it.
   */
  measuredStages: count.default(0),
  /** Time without a leading Mesos master, in ms. Absent for a plain ensemble, and in plans of 0.1.0. */
  withoutMesosLeaderMs: z.number().min(0).optional(),
  /**
   * Both times if Exhibitor refuses each request to start ZooKeeper at once. Present whenever
   * `withoutMesosLeaderMs` is.
   */
  ifStartRefused: z
    .object({ unavailableMs: z.number().min(0), withoutMesosLeaderMs: z.number().min(0) })
    .optional(),
  /** Number of former members that start from an empty disk. */
  rebuiltHosts: count,
  /** Number of changes of the server list. */
  configurationRounds: count,
});
/** The expected cost of a plan. */
export type Expected = Readonly<z.infer<typeof expectedSchema>>;

const alternativeSchema = z.object({
  needs: z.array(consentSchema).readonly(),
  summary: z.string(),
  stages: z.array(stageSchema).readonly(),
  expected: expectedSchema,
});
/** A plan that reaches the target, but needs further consents. */
export type Alternative = Readonly<z.infer<typeof alternativeSchema>>;

const otherAddressSchema = z.object({
  /** `in-order`: new addresses that keep all ids. `same`: new machines take the addresses of `hosts`. */
  kind: z.enum(['in-order', 'same']),
  /** For `in-order`, the requested addresses that must change. */
  hosts: addresses,
  expected: expectedSchema,
});
/** What a refused change would cost if the new members had other addresses. */
export type OtherAddress = Readonly<z.infer<typeof otherAddressSchema>>;

export const proofSchema = z.object({
  /** `unproved`: the limit of states was reached, or no stage was explored. */
  verdict: z.enum(['safe', 'unsafe', 'unproved']),
  /** Number of faults that can happen in each stage, at any moment. */
  faults: count,
  /** Number of explored states of all stages. */
  states: count,
  /** The shortest sequence of events that breaks a rule, one sentence for each event. Null unless unsafe. */
  counterexample: z.object({ stage: z.int().min(1), events: z.array(z.string()).readonly() }).nullable(),
});
/** The result of the exploration of all stages (docs/explanation/proof.md). */
export type Proof = Readonly<z.infer<typeof proofSchema>>;

/**
 * Unknown keys are dropped, because a newer minor version can add some. The JSON Schema is
 * `schemas/plan.json`.
 */
export const planSchema = z.object({
  schema: z.enum([
    'succession.plan/1',
    'succession.plan/2',
    'succession.plan/3',
    'succession.plan/4',
    'succession.plan/5',
    'succession.plan/6',
    'succession.plan/7',
    'succession.plan/8',
    'succession.plan/9',
    'succession.plan/10',
    'succession.plan/11',
  ]),
  createdBy: z.string(),
  /** The name in the cluster file. Null for a plan without one. */
  cluster: z.string().nullable(),
  platform: z.string().refine(isPlatform, {
    error: () =>
      `must be one of ${registeredPlatforms()
        .map((traits) => traits.name)
        .join(', ')}`,
  }),
  idPolicy: z.enum(['sorted', 'explicit']),
  /** The ZooKeeper version whose joining rules apply. */
  zookeeper: z.string(),
  /** Further releases that the servers run. Such a plan has the version 11. Absent: none. */
  otherReleases: z.array(z.string()).readonly().optional(),
  /** `ServiceGate`, by the version of DC/OS. Absent: a plain ensemble, or the version is not known. */
  serviceGate: serviceGateSchema.optional(),
  /**
   * The shortcuts that the run takes. With this field, also if it is empty, the order of the steps spares the dependent
   * service. Absent: a plain ensemble, or a plan of 0.2.0 or earlier, whose order only ZooKeeper decides.
   */
  shortcuts: shortcutsSchema.optional(),
  consents: consentsSchema,
  leader: address.nullable(),
  /** Members that were down when the plan was made. Plans of 0.1.0 lack it. */
  down: addresses.default([]),
  /**
   * Members of `down` whose machines are permanently lost. They are not observed. If one responds, the run
   * stops.
   */
  gone: addresses.default([]),
  from: ensemble,
  to: ensemble,
  /** Absent: the ensemble has no observers. */
  observers: observersSchema.optional(),
  /**
   * Whether the servers authenticate each other by Kerberos. They then refuse hosts that are not on their
   * list. Absent: no.
   */
  quorumKerberos: z.literal(true).optional(),
  /**
   * The servers of `from` and `to` as they were found, if members had both lists. The only stage then starts from this
   * state. Such a plan has the version 2. Absent: all members have the list `from`.
   */
  halfDone: z.array(halfDoneServerSchema).readonly().optional(),
  /**
   * `HOST:PORT` at which clients reach each member, if no present member stays and a cluster file tells the ports.
   * Absent: the address of the member, and the port 2181.
   */
  clientAddresses: z.record(z.string(), z.string()).optional(),
  /** Members that recent runs have added. Clients may not know them yet. Absent: none. */
  recentMembers: z.array(address).readonly().optional(),
  stages: z.array(stageSchema).readonly(),
  /** What `succession restore` writes. Such a plan has no stages, and at least the version 10. */
  restore: restoreSchema.optional(),
  /** Absent if the platform has no tasks around the stages, or the plan was made without a cluster file. */
  plannedTasks: plannedTasksSchema.optional(),
  /** The length of the soak that the operator chose with `--soak`. Absent: the cluster file decides. */
  soakMs: z.number().min(0).optional(),
  /**
   * The estimated duration of the run, and the part of it that is soak, in ms. It does not depend on earlier
   * runs. Absent for a plain ensemble without a soak, in plans of `makePlan`, and in plans of 0.1.0.
   */
  duration: z.object({ totalMs: z.number().min(0), soakMs: z.number().min(0) }).optional(),
  /** The size that the members reported, which the times depend on. Absent: the times are those of a small ensemble. */
  size: dataSizeSchema.optional(),
  /** The longest `initLimit` × `tickTime` that a member had, in ms. Absent: not known. */
  syncTimeMs: z.number().min(0).optional(),
  proof: proofSchema,
  expected: expectedSchema,
  alternatives: z.array(alternativeSchema).readonly(),
  /** Only in a refusal on a platform with a dependent service. */
  otherAddresses: z.array(otherAddressSchema).readonly().optional(),
  findings: z.array(findingSchema).readonly(),
});
export type Plan = Readonly<z.infer<typeof planSchema>>;
