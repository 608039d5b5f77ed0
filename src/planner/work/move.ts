// A member that goes to a new machine, and keeps its name or address. No server list changes, so no other member must restart.

import * as z from 'zod';

/** These texts reach the options of `ssh`. */
const hostName = z.string().regex(/^[\w:[][\w.:%\]-]*$/, 'must be a host name or an IP address');

const machineSchema = z.object({
  /** The name with which Succession logs in. For the old machine, that is the member's name. */
  host: hostName,
  /** Its IP address, as the members know it. */
  address: hostName,
  /** Where `ssh` connects for `host`, also after that name has moved. Absent: wherever `host` leads. */
  fixedAddress: hostName.optional(),
  /** The name of its host key in `known_hosts`. */
  keyName: hostName,
  /** A digest of its `machine-id` and the UUID of its hardware. No command runs on a machine that has another one. */
  identity: z.string().regex(/^[0-9a-f]{16}$/),
});
export type MoveMachine = Readonly<z.infer<typeof machineSchema>>;

export const moveSchema = z.object({
  member: hostName,
  from: machineSchema,
  to: machineSchema,
  /** The time to live of the member's DNS record. Null: it is not known. 0 for an IP address. */
  ttlMs: z.int().min(0).nullable(),
  /** The longest time for which the Java of another server keeps the old address, apart from those in `stale`. */
  cacheMs: z.int().min(0),
  /** The servers that keep the old address until they restart. The next stage restarts them. */
  stale: z.array(hostName).readonly(),
});
export type Move = Readonly<z.infer<typeof moveSchema>>;
