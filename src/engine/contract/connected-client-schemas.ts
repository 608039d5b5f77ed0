// The schemas of connected-clients.ts. The dashboard uses that file, and has no zod.

import * as z from 'zod';

const address = z.string().min(1);
const count = z.int().min(1);

/** The clients of one member, by address. Those with the most connections come first. */
export const connectedClientsSchema = z.object({
  member: address,
  /** At most 200 of them. */
  clients: z.array(z.object({ address, connections: count })).readonly(),
  /** The number of all connections, also of clients that are not listed. */
  connections: z.int().min(0),
  /** The number of further clients, if there are any. */
  unlisted: count.optional(),
});

/** The clients that an outgoing member had before the run. */
export const formerClientsSchema = connectedClientsSchema.extend({
  /** Added at the end of the run: those of them that are then connected to no member. */
  lost: z.array(address).readonly().optional(),
});
