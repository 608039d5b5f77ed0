// The jobs of the manual runbook, and the two ways to do them.

import type { Address } from '../../../src/model/ensemble.js';

export const jobNames = ['replace', 'recover', 'expand', 'expand-last'] as const;
export type JobName = (typeof jobNames)[number];

export const ways = ['runbook', 'succession'] as const;
export type Way = (typeof ways)[number];

export const variants = ['open', 'enterprise'] as const;
export type Variant = (typeof variants)[number];

/** Who leads Mesos at the start: the outgoing master, or the one that the plan of `succession` updates first or last. */
export const mesosLeaders = ['outgoing', 'first', 'last'] as const;
export type MesosLeader = (typeof mesosLeaders)[number];

/** `replace` takes out a master that runs, `recover` one that has lost its power. */
export type MasterChange =
  | { readonly kind: 'replace' | 'recover'; readonly outgoing: Address; readonly added: readonly [Address] }
  | { readonly kind: 'expand'; readonly added: readonly Address[] };

export interface Job {
  readonly masters: readonly Address[];
  /** ZooKeeper's leader at the start. Both ways get the same one, because the order of the upgrades depends on it. */
  readonly leader: Address;
  /** A job has `outgoing` only if a running master leaves. */
  readonly mesosLeaders: Readonly<Partial<Record<MesosLeader, Address>>>;
  readonly change: MasterChange;
  /** What `succession plan` needs to accept the change. */
  readonly consents: readonly string[];
}

/** The version that the runbook was written for. */
export const dcosRelease = '1.9.10';
export const bootstrapNode = '172.31.16.198';
/** With only one agent, its own restart would be a time in which no task can start. */
export const privateAgents: readonly Address[] = ['172.31.20.11', '172.31.20.12'];

export const jobs: Readonly<Record<JobName, Job>> = {
  // The new addresses of `replace` and `recover` keep all server ids, as the three rules of the runbook demand.
  replace: {
    masters: ['172.31.16.60', '172.31.18.152', '172.31.29.145', '172.31.29.82', '172.31.31.63'],
    leader: '172.31.29.82',
    mesosLeaders: { outgoing: '172.31.31.63', first: '172.31.16.60', last: '172.31.29.82' },
    change: { kind: 'replace', outgoing: '172.31.31.63', added: ['172.31.31.70'] },
    consents: [],
  },
  recover: {
    masters: ['172.31.16.60', '172.31.18.152', '172.31.22.240', '172.31.29.145', '172.31.29.82'],
    leader: '172.31.29.82',
    mesosLeaders: { first: '172.31.29.145', last: '172.31.18.152' },
    change: { kind: 'recover', outgoing: '172.31.22.240', added: ['172.31.22.250'] },
    consents: [],
  },
  // The addresses and the leader of the runbook's example. The server id of the leader changes from 3 to 5.
  expand: {
    masters: ['172.31.27.182', '172.31.27.57', '172.31.31.133'],
    leader: '172.31.31.133',
    mesosLeaders: { first: '172.31.27.182' },
    change: { kind: 'expand', added: ['172.31.30.129', '172.31.30.220'] },
    consents: ['--allow-rebuild'],
  },
  // The new addresses sort last, so all server ids stay.
  'expand-last': {
    masters: ['172.31.27.182', '172.31.27.57', '172.31.31.150'],
    leader: '172.31.31.150',
    mesosLeaders: { first: '172.31.27.182', last: '172.31.31.150' },
    change: { kind: 'expand', added: ['172.31.31.160', '172.31.31.170'] },
    consents: [],
  },
};

/** The masters that are in the cluster before and after the job. */
export function stayingMasters({ masters, change }: Job): readonly Address[] {
  return change.kind === 'expand' ? masters : masters.filter((address) => address !== change.outgoing);
}

/** The masters after the job. */
export function finalMasters(job: Job): readonly Address[] {
  return [...stayingMasters(job), ...job.change.added];
}

/** The old and new masters whose hosts have power. */
export function runningMasters(job: Job): readonly Address[] {
  return job.change.kind === 'recover' ? finalMasters(job) : [...job.masters, ...job.change.added];
}
