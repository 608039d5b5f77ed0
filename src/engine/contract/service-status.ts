// The services of a platform beside ZooKeeper, as `status` reports them.

import * as z from 'zod';

const address = z.string();
const count = z.int().min(0);

export const serviceStatusSchema = z.object({
  /** The state of each service on each member, by the name of the service. Null: not known. */
  members: z.array(z.object({ address, states: z.record(z.string(), z.string().nullable()) })).readonly(),
  /** Hosts that register with the members. `hosts`: what they are, in the plural. `unregistered`: in the order of the file. */
  registrations: z
    .array(
      z.object({
        hosts: z.string(),
        listed: count,
        registered: count,
        unregistered: z.array(address).readonly(),
        /** How many the service has given up. It does not name them, so `listed` can count more than `unregistered` has. */
        unreachable: count.optional(),
        /** Set if no leader has listed them. None then counts as registered. */
        unread: z.literal(true).optional(),
      }),
    )
    .readonly(),
  /** Services that refused every question, and why. */
  refusals: z.array(z.object({ service: z.string(), reason: z.string() })).readonly(),
  /** The service that has a leader and a quorum of its own: Mesos. Absent before 0.4.0. */
  dependent: z
    .object({
      service: z.string(),
      /** Whether a leader works, and a quorum votes. */
      works: z.enum(['yes', 'no', 'unknown']),
      /** Null: no member is known to lead and to work. */
      leader: address.nullable(),
      /** How many further members can fail, at least. */
      failureTolerance: count,
      /** The worst first. `host` is null for the whole service. `unchecked`: something was not read. */
      findings: z
        .array(
          z.object({
            effect: z.enum(['outage', 'risk', 'unchecked']),
            host: address.nullable(),
            seen: z.string(),
            remedy: z.string(),
            /** Set if a lasting limit prevents the check. The verdict can then be `healthy`. */
            lasting: z.literal(true).optional(),
          }),
        )
        .readonly(),
    })
    .optional(),
});

export type ServiceStatus = z.infer<typeof serviceStatusSchema>;
