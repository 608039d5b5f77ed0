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
      }),
    )
    .readonly(),
  /** Services that refused every question, and why. */
  refusals: z.array(z.object({ service: z.string(), reason: z.string() })).readonly(),
});

export type ServiceStatus = z.infer<typeof serviceStatusSchema>;
